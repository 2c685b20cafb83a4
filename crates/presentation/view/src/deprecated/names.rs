//! Deprecated items of [`crate::wording::names`].

use crate::model::member_names::Names;
use crate::text::wording::names::{
    ascii_monogram, ascii_monograms, default_member_name, format_duration, format_match_and_next,
    format_seconds, outcome_class, role_and_term_text,
};
use crate::text::wording::thread_names::{KNOWN, known};
use quorum_raft::NodeId;

/// Calls the members like this from now on, in this thread, in the order of their ids. With an empty list they have their own
/// names again.
#[deprecated(note = "now `view::Names`")]
pub fn call(names: &[String]) {
    let names = (1..).map(NodeId).zip(names.iter().cloned());
    KNOWN.with_borrow_mut(|known| known[0] = Names(names.collect()));
}

/// Released functions that are methods of [`Names`](crate::Names) now.
macro_rules! named {
    ($($name:ident = $method:ident($($argument:ident: $type:ty),*) -> $result:ty)*) => {
        $(
            #[doc = concat!("Now [`Names::", stringify!($method), "`](crate::Names::", stringify!($method), ").")]
            #[deprecated(note = "now a method of `view::Names`, which each frame has")]
            pub fn $name($($argument: $type),*) -> $result {
                $crate::text::wording::thread_names::known().$method($($argument),*)
            }
        )*
    };
}
pub(crate) use named;

named! {
    member = member(id: NodeId) -> String
}

/// Now [`Names::comma_separated`].
#[deprecated(note = "now `view::Names::comma_separated`")]
pub fn names(ids: &[NodeId]) -> String {
    known().comma_separated(ids)
}

/// Abbreviates a member's name to the first number in it (at most three digits), or to its initial if it has no number.
#[deprecated = "use `ascii_monograms`"]
pub fn monogram(name: &str) -> String {
    ascii_monogram(name).to_uppercase()
}

/// Abbreviates member names to the rightmost number that tells them all apart: `ip-10-0-1-12.ec2` and
/// `ip-10-0-1-45.ec2` become `12` and `45`. If there is no such number, applies [`monogram`] to each name.
#[deprecated = "use `ascii_monograms`"]
pub fn monograms(names: &[&str]) -> Vec<String> {
    ascii_monograms(names)
        .iter()
        .map(|it| it.to_uppercase())
        .collect()
}

quorum_base::deprecated_aliases! {
    "default_member_name" => pub fn simulated(id: quorum_raft::NodeId) -> String { default_member_name(id) }
    "format_duration" => pub fn duration(us: u64) -> String { format_duration(us) }
    "format_match_and_next" => pub fn progress(progress: (quorum_raft::Index, quorum_raft::Index)) -> String { format_match_and_next(progress) }
    "format_seconds" => pub fn seconds(time: quorum_sim::SimTime) -> String { format_seconds(time) }
    "monogram" => pub fn sign(name: &str) -> String { monogram(name) }
    "monograms" => pub fn signs(names: &[&str]) -> Vec<String> { monograms(names) }
    "outcome_class" => pub fn outcome(outcome: &crate::model::frame::OutcomeView) -> &'static str { outcome_class(outcome) }
    "role_and_term_text" => pub fn role(role: crate::RoleView, term: quorum_raft::Term) -> String { role_and_term_text(role, term) }
}
