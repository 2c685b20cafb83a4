//! Parses the log messages of etcd's Raft library, whose wording hasn't changed since etcd 3.1.

use super::log_event::{
    Ballot, LogEvent, LoggedRole, SlowOp, StartupPhase, Symptom, TextInterner, VoteReply,
};
use super::log_format::parse_member_id;
use quorum_base::SharedSort;

/// Returns the text between `before` and `after`, or from `before` to the end if `after` is missing.
pub(crate) fn text_between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(before)?;
    Some(rest.split_once(after).map_or(rest, |(found, _)| found))
}

/// Returns the run of characters matching `is_part` that follows `before`.
fn chars_after<'a>(text: &'a str, before: &str, is_part: fn(&char) -> bool) -> Option<&'a str> {
    let (_, rest) = text.split_once(before)?;
    rest.split(|c: char| !is_part(&c)).next()
}

pub(crate) fn number_after(text: &str, before: &str) -> Option<u64> {
    // Terms and indices fit in an `i64`, which leaves room for arithmetic on the result.
    let digits = chars_after(text, before, char::is_ascii_digit)?;
    digits.parse().ok().map(i64::unsigned_abs)
}

/// Parses the hexadecimal member ID that follows `before`.
pub(crate) fn id_after(text: &str, before: &str) -> Option<u64> {
    parse_member_id(chars_after(text, before, char::is_ascii_hexdigit)?)
}

/// Returns the author's member ID and the event (if recognized) of a Raft log message, or `None` for other messages.
pub(crate) fn parse_message(
    text: &str,
    texts: &mut TextInterner,
) -> Option<(u64, Option<LogEvent>)> {
    let (subject, rest) = text.split_once(' ')?;
    let next = rest.split_once(' ');
    let (author, event) = match subject {
        "raft.node:" => (next?.0, parse_leader_change(next?.1)),
        "newRaft" => (next?.0, Some(LogEvent::Startup(StartupPhase::RaftStarted))),
        _ if parse_member_id(subject).is_some() => (subject, parse_event(rest, texts)),
        _ => return None,
    };
    Some((parse_member_id(author).filter(|author| *author > 0)?, event))
}

/// Parses the rest of a `raft.node:` message, which reports an elected, changed or lost leader.
fn parse_leader_change(text: &str) -> Option<LogEvent> {
    let (leader, previous_leader) = match text.split(' ').next()? {
        "elected" => (id_after(text, "leader ")?, 0),
        "changed" => (id_after(text, " to ")?, id_after(text, "from ")?),
        _ => (0, id_after(text, "lost leader ")?),
    };
    Some(LogEvent::LeaderChanged {
        leader,
        previous_leader,
        term: number_after(text, "at term ")?,
    })
}

fn parse_event(rest: &str, texts: &mut TextInterner) -> Option<LogEvent> {
    let term = || number_after(rest, "at term ");
    let starts = |prefix: &str| rest.starts_with(prefix);
    Some(match rest.split_once(' ')? {
        ("became", role) => {
            let role = match role.split(' ').next()? {
                "follower" => LoggedRole::Follower,
                "pre-candidate" => LoggedRole::PreCandidate,
                "candidate" => LoggedRole::Candidate,
                "leader" => LoggedRole::Leader,
                _ => return None,
            };
            LogEvent::RoleChanged(role, term()?)
        }
        ("received", _) if starts("received MsgVoteResp") || starts("received MsgPreVoteResp") => {
            let (peer, term) = (id_after(rest, "from ")?, term()?);
            let is_pre_vote = starts("received MsgPre");
            LogEvent::VoteResponseReceived(
                Ballot {
                    peer,
                    term,
                    is_pre_vote,
                },
                !rest.contains(" rejection "),
            )
        }
        _ if starts("is starting a new election") => LogEvent::ElectionStarted { term: term()? },
        _ if starts("switched to configuration ") => LogEvent::Voters(texts.intern(rest)),
        _ if starts("stepped down to follower since quorum is not active") => LogEvent::StepsDown,
        _ if rest.contains("tick missed to fire") => LogEvent::Slow(SlowOp::Tick, 0),
        _ if starts("no leader at term ") => LogEvent::from_symptom(Symptom::Leaderless, 0, 0),
        _ => {
            let (state, action) = rest.strip_prefix('[')?.split_once("] ")?;
            if state.starts_with("logterm: ") {
                parse_vote(action)?
            } else {
                parse_transfer_or_term(state, action)?
            }
        }
    })
}

/// Parses a message about a leadership transfer or a higher term, such as
/// `[term 2] starts to transfer leadership to Y`.
fn parse_transfer_or_term(state: &str, action: &str) -> Option<LogEvent> {
    let mut before = ["term", "term ", "term: "].into_iter();
    let own_term = before.find_map(|before| number_after(state, before));
    Some(if action.starts_with("starts to transfer leadership to ") {
        let (peer, term) = (id_after(action, "leadership to ")?, own_term?);
        LogEvent::TransferStarted { peer, term }
    } else if action.starts_with("received MsgTimeoutNow from ") {
        let (peer, term) = (id_after(action, "from ")?, own_term?);
        LogEvent::TimeoutNowReceived { peer, term }
    } else {
        let peer = id_after(action, "with higher term from ")?;
        let term = number_after(action, "[term: ")?;
        LogEvent::HigherTermSeen { peer, term }
    })
}

/// Parses a vote request or response: `sent MsgVote request to Y at term 3`, `cast MsgPreVote for Y […] at term 2`.
fn parse_vote(action: &str) -> Option<LogEvent> {
    let is_pre_vote = action.contains("MsgPreVote ");
    let term = number_after(action, "at term ")?;
    let (reply, before) = match action.split(' ').next()? {
        "sent" => (None, "request to "),
        "cast" => (Some(VoteReply::Granted), " for "),
        "rejected" => (Some(VoteReply::Rejected), " from "),
        "ignored" => (Some(VoteReply::Ignored), " from "),
        _ => return None,
    };
    let peer = id_after(action, before)?;
    let ballot = Ballot {
        peer,
        term,
        is_pre_vote,
    };
    Some(match reply {
        None => LogEvent::VoteRequestSent(ballot),
        Some(reply) => LogEvent::VoteRequestHandled(ballot, reply),
    })
}

/// Parses the decimal voter IDs in `voters=(1 2 3) learners=(4)`. For a joint configuration, returns both lists' union.
pub(crate) fn parse_voters(list: &str) -> Vec<u64> {
    let inner = text_between(list, "voters=(", " learners").unwrap_or_default();
    let numbers = inner.split(|c: char| !c.is_ascii_digit());
    let mut voters: Vec<u64> = numbers.filter_map(|number| number.parse().ok()).collect();
    voters.shared_sort();
    voters.dedup();
    voters
}

/// Returns whether `text` starts with `pattern`, in which `*` matches any text.
pub(crate) fn matches_prefix(pattern: &str, text: &str) -> bool {
    if !pattern.starts_with('*') && pattern.bytes().next() != text.bytes().next() {
        return false;
    }
    let mut parts = pattern.split('*');
    let rest = parts.next().and_then(|first| text.strip_prefix(first));
    let skip = |rest| parts.try_fold(rest, |rest: &str, part| Some(rest.split_once(part)?.1));
    rest.and_then(skip).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voters_are_decimal_numbers() {
        assert_eq!(parse_voters("voters=(12 3) learners=(7)"), [3, 12]);
        assert_eq!(parse_voters("voters=(3 12)&&(3 4)"), [3, 4, 12]);
        assert_eq!(parse_voters("voters=()"), [] as [u64; 0]);
    }
}
