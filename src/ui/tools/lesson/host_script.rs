//! Implements the `act` command, with which a page that embeds the app runs one script statement in the simulation.

use crate::ui::player::Player;
use quorum_script::run_immediately;

/// Executes one statement of a `.quorum` script in the current simulation run.
///
/// # Errors
/// Returns an error if the statement doesn't parse, is impossible in the current state, or advances time (like `wait`).
pub(crate) fn run_statement(statement: &str, player: &mut Player) -> Result<(), String> {
    let branch = player.session.current_branch();
    run_immediately(statement, &mut player.session)?;
    player.report_new_branch(branch);
    Ok(())
}
