//! Reads the messages of the Raft library, which have been the same since version 3.1.

use super::form::id;
use super::said::{Answer, Ballot, Phase, Role, Said, Slow, Texts, Topic};
use quorum_base::SharedSort;

/// The text between two words, or up to the end if the second one is missing.
pub fn between<'a>(text: &'a str, before: &str, after: &str) -> Option<&'a str> {
    let (_, rest) = text.split_once(before)?;
    Some(rest.split_once(after).map_or(rest, |(found, _)| found))
}

/// The characters of a kind that follow `before`.
fn run<'a>(text: &'a str, before: &str, is_part: fn(&char) -> bool) -> Option<&'a str> {
    let (_, rest) = text.split_once(before)?;
    rest.split(|c: char| !is_part(&c)).next()
}

/// The number that follows `before`.
pub fn number(text: &str, before: &str) -> Option<u64> {
    // No term and no index is larger, so they can be counted on.
    let number: i64 = run(text, before, char::is_ascii_digit)?.parse().ok()?;
    Some(number.unsigned_abs())
}

/// The id of the member that follows `before`.
pub fn member(text: &str, before: &str) -> Option<u64> {
    id(run(text, before, char::is_ascii_hexdigit)?)
}

/// Reads a message. Returns the id of the member that wrote it and what it means, if that is known; `None` if it is not one
/// of Raft.
pub fn read(words: &str, texts: &mut Texts) -> Option<(u64, Option<Said>)> {
    let (subject, rest) = words.split_once(' ')?;
    let next = rest.split_once(' ');
    let (own, said) = match subject {
        "raft.node:" => (next?.0, leader(next?.1)),
        "newRaft" => (next?.0, Some(Said::Begins(Phase::Raft))),
        _ => (id(subject).and(Some(subject))?, said(rest, texts)),
    };
    Some((id(own).filter(|own| *own > 0)?, said))
}

/// Reads which leader a member knows.
fn leader(view: &str) -> Option<Said> {
    let (leader, before) = match view.split(' ').next()? {
        "elected" => (member(view, "leader ")?, 0),
        "changed" => (member(view, " to ")?, member(view, "from ")?),
        _ => (0, member(view, "lost leader ")?),
    };
    Some(Said::Follows {
        leader,
        before,
        term: number(view, "at term ")?,
    })
}

fn said(rest: &str, texts: &mut Texts) -> Option<Said> {
    let term = || number(rest, "at term ");
    let begins = |words: &str| rest.starts_with(words);
    Some(match rest.split_once(' ')? {
        ("became", role) => {
            let role = match role.split(' ').next()? {
                "follower" => Role::Follower,
                "pre-candidate" => Role::PreCandidate,
                "candidate" => Role::Candidate,
                "leader" => Role::Leader,
                _ => return None,
            };
            Said::Becomes(role, term()?)
        }
        ("received", answer)
            if answer.starts_with("MsgVoteResp") || answer.starts_with("MsgPreVoteResp") =>
        {
            let ballot = Ballot {
                peer: member(answer, "from ")?,
                term: term()?,
                pre: answer.starts_with("MsgPre"),
            };
            Said::Hears(ballot, !answer.contains(" rejection "))
        }
        _ if begins("is starting a new election") => Said::Campaigns { term: term()? },
        _ if begins("switched to configuration ") => Said::Voters(texts.keep(rest)),
        _ if begins("stepped down to follower since quorum is not active") => Said::StepsDown,
        _ if rest.contains("tick missed to fire") => Said::Slow(Slow::Tick, 0),
        _ if begins("no leader at term ") => Said::tells(Topic::Leaderless, 0, 0),
        _ => {
            let (state, deed) = rest.strip_prefix('[')?.split_once("] ")?;
            match state.starts_with("logterm: ") {
                true => vote(deed)?,
                false => transfer(state, deed)?,
            }
        }
    })
}

/// What a member does because of another one's term, or of a transfer: `[term 2] starts to transfer leadership to Y`.
fn transfer(state: &str, deed: &str) -> Option<Said> {
    let mut before = ["term", "term ", "term: "].into_iter();
    let own_term = before.find_map(|before| number(state, before));
    Some(if deed.starts_with("starts to transfer leadership to ") {
        Said::HandsOver {
            peer: member(deed, "leadership to ")?,
            term: own_term?,
        }
    } else if deed.starts_with("received MsgTimeoutNow from ") {
        Said::TakesOver {
            peer: member(deed, "from ")?,
            term: own_term?,
        }
    } else {
        Said::IsBehind {
            peer: member(deed, "with higher term from ")?,
            term: number(deed, "[term: ")?,
        }
    })
}

/// A request for a vote, or an answer to one: `sent MsgVote request to Y at term 3`,
/// `cast MsgPreVote for Y […] at term 2`.
fn vote(deed: &str) -> Option<Said> {
    let pre = deed.contains("MsgPreVote ");
    let term = number(deed, "at term ")?;
    let (answer, before) = match deed.split(' ').next()? {
        "sent" => (None, "request to "),
        "cast" => (Some(Answer::Granted), " for "),
        "rejected" => (Some(Answer::Refused), " from "),
        "ignored" => (Some(Answer::Ignored), " from "),
        _ => return None,
    };
    let peer = member(deed, before)?;
    let ballot = Ballot { peer, term, pre };
    Some(match answer {
        None => Said::Asks(ballot),
        Some(answer) => Said::Answers(ballot, answer),
    })
}

/// The ids in a list of voters, which are decimal there: `voters=(1 2 3) learners=(4)`. While the membership changes
/// there are two lists.
pub fn voters(list: &str) -> Vec<u64> {
    let inner = between(list, "voters=(", " learners").unwrap_or_default();
    let numbers = inner.split(|c: char| !c.is_ascii_digit());
    let mut voters: Vec<u64> = numbers.filter_map(|number| number.parse().ok()).collect();
    voters.shared_sort();
    voters.dedup();
    voters
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voters_are_decimal_numbers() {
        assert_eq!(voters("voters=(12 3) learners=(7)"), [3, 12]);
        assert_eq!(voters("voters=(3 12)&&(3 4)"), [3, 4, 12]);
        assert_eq!(voters("voters=()"), [] as [u64; 0]);
    }
}
