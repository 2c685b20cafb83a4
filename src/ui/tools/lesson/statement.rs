use crate::script::{Progress, Runner, Script, StatementKind, Verdict};
use crate::ui::player::Player;

/// Carries out a statement of the script language in the present run.
///
/// # Errors
/// The statement cannot be read, is impossible now, or waits.
pub fn run_statement(statement: &str, player: &mut Player) -> Result<(), String> {
    // A script has to begin with a cluster, but the run already has one.
    let members = player.frame.member_ids.len().clamp(1, 9);
    let script = Script::parse(&format!("start {members} members\n{statement}"));
    let script = script.map_err(|errors| errors.render("act").replace("act:2:", "act:1:"))?;
    let waits = |kind: &StatementKind| {
        matches!(
            kind,
            StatementKind::Wait(_) | StatementKind::WaitUntil { .. } | StatementKind::Step(_)
        )
    };
    if script
        .statements
        .iter()
        .any(|statement| waits(&statement.kind))
    {
        return Err("act does not wait; listen to the events instead".to_owned());
    }
    let branch = player.session.current_branch();
    let mut runner = Runner::new(script);
    let now = player.session.now();
    loop {
        match runner.next(&mut player.session, now) {
            Progress::Finished(Verdict::Failed(failure)) => return Err(failure.found),
            Progress::Finished(Verdict::Passed) | Progress::Paused => break,
            Progress::Began { .. } | Progress::Moved => {}
        }
    }
    player.report_new_branch(branch);
    Ok(())
}
