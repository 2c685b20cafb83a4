//! Implements the `act` command, with which a page that embeds the app runs one script statement in the simulation.

use crate::script::{Progress, Runner, Script, StatementKind, Verdict};
use crate::ui::player::Player;

/// Executes one statement of a `.quorum` script in the current simulation run.
///
/// # Errors
/// Returns an error if the statement doesn't parse, is impossible in the current state, or advances time (like `wait`).
pub fn run_statement(statement: &str, player: &mut Player) -> Result<(), String> {
    // A script must begin by starting a cluster, although the run already has one.
    let members = player.frame().member_ids.len().clamp(1, 9);
    let script = Script::parse(&format!("start {members} members\n{statement}"));
    let script = script.map_err(|errors| errors.render("act").replace("act:2:", "act:1:"))?;
    let waits = script.statements.iter().any(|statement| {
        use StatementKind::{Step, Wait, WaitUntil};
        matches!(statement.kind, Wait(_) | WaitUntil { .. } | Step(_))
    });
    if waits {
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
