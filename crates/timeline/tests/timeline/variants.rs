//! The variants of stored enums, read from the source.

const SOURCES: &str = concat!(
    include_str!("../../../cluster/src/action.rs"),
    include_str!("../../../cluster/src/trace.rs")
);

/// The names of the variants of an enum, in their order.
pub fn variant_names(name: &str) -> impl Iterator<Item = &'static str> {
    let begin = format!("pub enum {name} {{\n");
    let (_, rest) = SOURCES.split_once(&begin).expect(name);
    let (body, _) = rest.split_once("\n}").expect(name);
    let lines = body.lines().filter_map(|line| line.strip_prefix("    "));
    let variants = lines.filter(|line| line.starts_with(char::is_uppercase));
    variants.filter_map(first_word)
}

/// The first word of a line of code, or of a value in debug format.
pub fn first_word(line: &str) -> Option<&str> {
    line.split(|c: char| !c.is_alphanumeric()).next()
}

/// The hash has the place of each variant, not its name. If one were put before these, every run that somebody has
/// stored would get another hash.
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
