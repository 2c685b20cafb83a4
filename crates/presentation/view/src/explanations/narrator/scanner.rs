//! Follows the status line through a copy of a run, for *Step* and for animations.

use super::choose::choose_claim;
use super::claim::Claim;
use super::statement::{Gist, Sentence, StopPolicy};
use super::subjects::health::HealthClaim;
use crate::model::member_names::Names;
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_words::Key;

/// The identity of a sentence, which a changed count keeps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SentenceId {
    message: Option<Key>,
    gist: Gist,
}

/// The status line at one moment.
pub(super) struct ShownStatusLine {
    claim: Claim,
    /// The message of the sentence, or `None` if it quotes an event.
    message: Option<Key>,
    pub text: String,
    pub gist: Gist,
    pub stop: StopPolicy,
}

impl ShownStatusLine {
    fn new(claim: Claim, session: &Session) -> ShownStatusLine {
        let (statement, args) = claim.describe(session);
        ShownStatusLine {
            claim,
            message: match statement.sentence {
                Sentence::Message(key) => Some(key),
                Sentence::Verbatim(_) => None,
            },
            text: Names::default().plain_text(&statement.text(&args)),
            gist: statement.gist,
            stop: statement.with_stop_policy,
        }
    }
}

/// A copy of a session that advances one event at a time, since several acknowledgements can arrive at one moment.
pub struct Scanner {
    pub(super) session: Session,
    pub(super) shown: ShownStatusLine,
    shown_until: Option<SimTime>,
}

impl Scanner {
    pub fn new(session: Session) -> Scanner {
        let (claim, shown_until) = choose_claim(&session);
        Scanner {
            shown: ShownStatusLine::new(claim, &session),
            session,
            shown_until,
        }
    }

    pub fn session(&self) -> &Session {
        &self.session
    }

    pub fn sentence(&self) -> SentenceId {
        SentenceId {
            message: self.shown.message,
            gist: self.shown.gist,
        }
    }

    /// Returns whether the sentence describes an idle cluster.
    pub fn is_steady(&self) -> bool {
        matches!(self.shown.claim, Claim::Health(HealthClaim::Leads { .. }))
    }

    /// Returns the time of the next event or action, or of the sentence's expiry.
    pub fn next_time(&self) -> Option<SimTime> {
        let expiry = self
            .shown_until
            .map(|at| at.max(self.session.now()).after(1));
        self.next_step_time().into_iter().chain(expiry).min()
    }

    /// Advances to [`Scanner::next_time`]. Returns `false` if that is after `limit`.
    pub fn advance(&mut self, limit: SimTime) -> bool {
        self.advance_observing(limit).is_some()
    }

    /// Moves the playhead with `seek`.
    pub fn jump(&mut self, seek: impl FnOnce(&mut Session)) {
        seek(&mut self.session);
        self.observe(true);
    }

    /// Like [`Scanner::advance`], but also returns the result of [`Scanner::observe`].
    pub(super) fn advance_observing(&mut self, limit: SimTime) -> Option<Option<ShownStatusLine>> {
        let next = self.next_time().filter(|at| *at <= limit)?;
        if self.next_step_time() != Some(next) {
            advance_to(&mut self.session, next);
            return Some(self.observe(false));
        }
        let is_action = self.due_action_time().is_some();
        self.session.step().then(|| self.observe(is_action))
    }

    /// Updates the status line, and returns the old one if it may differ. An action can renumber a write's attempts.
    pub(super) fn observe(&mut self, is_action: bool) -> Option<ShownStatusLine> {
        let (claim, shown_until) = choose_claim(&self.session);
        self.shown_until = shown_until;
        (is_action || claim != self.shown.claim)
            .then(|| std::mem::replace(&mut self.shown, ShownStatusLine::new(claim, &self.session)))
    }

    fn next_step_time(&self) -> Option<SimTime> {
        self.due_action_time().or(self.session.world().next_time())
    }

    /// Returns the time of the next step if that is a recorded action.
    fn due_action_time(&self) -> Option<SimTime> {
        let action = self.session.next_action()?;
        (action.step == self.session.steps() + 1).then_some(action.time)
    }
}

/// Advances to a later time. Advancing a rewound session by no time would run the other events of the same moment.
pub(super) fn advance_to(session: &mut Session, time: SimTime) {
    if time > session.now() {
        session.advance(time.since(session.now()));
    }
}
