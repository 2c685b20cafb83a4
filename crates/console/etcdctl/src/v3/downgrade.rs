//! The v3 `downgrade` commands. They only check their arguments, because a simulated cluster keeps its version.

use crate::command::{Command, Invocation, NextStep};
use crate::output::{StopReason, exit, fail};

pub(super) const DOWNGRADE: Command =
    Command::new("downgrade <subcommand>", "Downgrade the cluster").with_subcommands(&[
        Command::new(
            "validate <TARGET_VERSION>",
            "Check a downgrade (not simulated)",
        )
        .with_handler(downgrade_to_target),
        Command::new(
            "enable <TARGET_VERSION>",
            "Start a downgrade (not simulated)",
        )
        .with_handler(downgrade_to_target),
        Command::new("cancel", "Cancel a downgrade (not simulated)")
            .with_handler(fail_not_simulated),
    ]);

fn downgrade_to_target(call: &mut Invocation) -> Result<NextStep, StopReason> {
    match call.args() {
        [] => fail(exit::BAD_ARGS, "TARGET_VERSION not provided"),
        [target] if target.is_empty() => fail(exit::BAD_ARGS, "target version not provided"),
        [_] => fail_not_simulated(call),
        _ => fail(exit::BAD_ARGS, "too many arguments"),
    }
}

fn fail_not_simulated(call: &mut Invocation) -> Result<NextStep, StopReason> {
    call.not_simulated("A simulated cluster keeps the version that it was created with.")
}
