//! Deprecated items of [`crate::inspector::why`].

use crate::explanations::inspector::why::context::Context;
use crate::explanations::inspector::why::suggestions::{entry_topic, violation_topic};
use crate::explanations::inspector::why::{
    EntryCopy, EntryHistory, Explanation, SuggestedQuestion, Topic, entry_history, explain,
    suggest_questions,
};
use crate::model::members::leader_node;
use crate::text::wording::describe::HEADLINE_VISIBLE_US;
use quorum_cluster::{Member, TraceEvent, TraceEventKind};
use quorum_raft::Event;
use quorum_timeline::Session;

/// Returns the topic to explain when the user opens *Why?* without selecting anything. In order of preference: a safety
/// violation, a member that failed to start, a pending or just committed log entry, and the leader.
#[deprecated = "use `narrator::answer`"]
pub fn default_topic(session: &Session) -> Topic {
    let ctx = Context::new(session);
    let failed = |member: &Member| member.failure().map(|_| Topic::Start(member.id()));
    let failure = violation_topic(&ctx).or_else(|| ctx.world.members().find_map(failed));
    let leader = leader_node(ctx.world);
    let uncommitted = leader.is_some_and(|leader| leader.commit_index() < leader.last_index());
    let committed = |kind: &TraceEventKind| matches!(kind, TraceEventKind::Learned { event, .. } if matches!(event, Event::Committed { .. }));
    let since = session.now().0.saturating_sub(HEADLINE_VISIBLE_US);
    let is_recent = |event: &TraceEvent| event.time.0 >= since;
    let writes = uncommitted || ctx.find_recent_event(&committed).is_some_and(is_recent);
    failure
        .or_else(|| entry_topic(&ctx).filter(|_| leader.is_some() && writes))
        .unwrap_or(Topic::Leader)
}

quorum_base::deprecated_aliases! {
    "EntryCopy" => pub type Copy = EntryCopy;
    "EntryHistory" => pub type Life = EntryHistory;
    "Explanation" => pub type Why = Explanation;
    "OutcomeTone" => pub use crate::explanations::inspector::why::OutcomeTone as Tone;
    "SuggestedQuestion" => pub type Offer = SuggestedQuestion;
    "default_topic" => pub fn present(session: &quorum_timeline::Session) -> crate::explanations::inspector::why::Topic { default_topic(session) }
    "entry_history" => pub fn life(session: &quorum_timeline::Session, index: quorum_raft::Index, term: quorum_raft::Term) -> crate::explanations::inspector::why::EntryHistory { entry_history(session, index, term) }
    "explain" => pub fn why(session: &quorum_timeline::Session, topic: crate::explanations::inspector::why::Topic) -> crate::explanations::inspector::why::Explanation { explain(session, topic) }
    "suggest_questions" => pub fn offers(session: &quorum_timeline::Session) -> Vec<crate::explanations::inspector::why::SuggestedQuestion> { suggest_questions(session) }
}
