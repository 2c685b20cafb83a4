//! Members as scripts name them.

use quorum_raft::{NodeId, Term};

/// One member, by name or by description. It is looked up when the statement runs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Target {
    /// `infra2`
    Member(NodeId),
    /// `leader`: the running leader of the highest term.
    Leader,
    /// `leader of term 3`: the running member that leads in this term.
    LeaderOf(Term),
    /// `follower:1`: the nth of a group in the order of the ids, from 1.
    Nth(Group, usize),
    /// A name that an earlier `let` gave.
    Name(String),
}

/// Several members by what they have in common.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Group {
    /// Every member, running or not.
    All,
    Running,
    Crashed,
    /// All running members that are followers, as far as they know.
    Followers,
    /// All running candidates, pre-candidates included.
    Candidates,
    /// The side of the current partition that has a majority of the voters.
    Majority,
    /// All members that are not on that side.
    Minority,
}

/// Several members.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Members {
    pub items: Vec<MembersItem>,
    pub except: Vec<MembersItem>,
}

impl Members {
    pub(super) fn all() -> Members {
        Members {
            items: vec![MembersItem::Group(Group::All)],
            except: Vec::new(),
        }
    }
}

/// A part of a list of members.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum MembersItem {
    One(Target),
    Group(Group),
}

/// The members that a test is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MemberSelection {
    /// For how many of them the test has to hold.
    pub quantifier: Quantifier,
    pub members: Members,
}

/// For how many members a test has to hold.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Quantifier {
    All,
    Any,
    None,
    AtLeast(usize),
}
