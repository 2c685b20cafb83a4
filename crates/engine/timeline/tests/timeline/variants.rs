//! Checks the variant order of serialized enums by parsing their source code.

const SOURCES: &str = concat!(
    include_str!("../../../cluster/src/action.rs"),
    include_str!("../../../cluster/src/trace.rs")
);

/// Returns the variant names of the enum `name`, in declaration order.
pub(crate) fn variant_names(name: &str) -> impl Iterator<Item = &'static str> {
    let begin = format!("pub enum {name} {{\n");
    let (_, rest) = SOURCES.split_once(&begin).expect(name);
    let (body, _) = rest.split_once("\n}").expect(name);
    let lines = body.lines().filter_map(|line| line.strip_prefix("    "));
    let variants = lines.filter(|line| line.starts_with(char::is_uppercase));
    variants.filter_map(first_word)
}

/// Returns the first word of a line of code or of a `Debug` string.
pub(crate) fn first_word(line: &str) -> Option<&str> {
    line.split(|c: char| !c.is_alphanumeric()).next()
}

/// Trace hashes depend on each variant's index, not on its name. Inserting a variant before an existing one would
/// change the hashes of stored runs.
#[test]
fn variant_order_is_stable_for_trace_hashes() {
    for (name, known) in [
        (
            "Action",
            "Request Run Feed Interrupt Join SetLoad Crash Restart Partition Heal TimeOutNow SetDelay \
             SetLoss SetDuplication CutLinks MendLinks HoldLinks ReleaseLinks ResetNetwork DropMessage \
             HoldMessage ReleaseMessage DuplicateMessage DeliverMessage TearWrite DamageDisk WipeDisk \
             StallDisk ResumeDisk SetDisk Pause Resume SlowDown SetClockRate JumpClock During At Stop \
             Launch Data Signal",
        ),
        ("Signal", "Stop Continue Kill"),
        ("Links", "BetweenMembers Of From To List"),
        (
            "TraceEventKind",
            "Acted Started Crashed Sent Delivered Lost Learned Wrote Synced Applied Called Held Returned \
             Violated Duplicated Waiting Torn Repaired FailedToStart Ran Ended Refused",
        ),
        ("WaitReason", "LinkHeld Hand Paused Busy"),
        (
            "Packet",
            "Raft Request Response Streamed Upstream Removed Dial Accepted Closed",
        ),
        ("StreamRequest", "Cancel Ping Progress"),
        (
            "LossReason",
            "Cut ReceiverCrashed Chance Dropped Repeated OtherCluster Expired",
        ),
    ] {
        let mut variants = variant_names(name);
        for (index, variant) in known.split_whitespace().enumerate() {
            assert_eq!(
                variants.next(),
                Some(variant),
                "{name}::{variant} is number {index} in stored hashes, so new variants of {name} go last"
            );
        }
    }
}
