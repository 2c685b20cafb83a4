//! A claim about any subject.

use super::placeholders::Placeholders;
use super::statement::Statement;
use super::subjects::commits::CommitClaim;
use super::subjects::elections::ElectionClaim;
use super::subjects::events::EventClaim;
use super::subjects::health::HealthClaim;
use super::subjects::reads::ReadClaim;
use super::subjects::repair::RepairClaim;
use super::subjects::writes::WriteClaim;
use quorum_timeline::Session;

/// A fact about a run at one position, or a prediction.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum Claim {
    Commit(CommitClaim),
    Election(ElectionClaim),
    Event(EventClaim),
    Health(HealthClaim),
    Read(ReadClaim),
    Repair(RepairClaim),
    Write(WriteClaim),
}

impl Claim {
    /// Returns the claim's messages, and the values for their placeholders.
    pub(crate) fn describe<'a>(&self, session: &'a Session) -> (Statement, Placeholders<'a>) {
        let mut args = Placeholders::new(session);
        let statement = match self {
            Claim::Commit(claim) => claim.describe(&mut args),
            Claim::Election(claim) => claim.describe(&mut args),
            Claim::Event(claim) => claim.describe(&mut args),
            Claim::Health(claim) => claim.describe(&mut args),
            Claim::Read(claim) => claim.describe(&mut args),
            Claim::Repair(claim) => claim.describe(&mut args),
            Claim::Write(claim) => claim.describe(&mut args),
        };
        (statement, args)
    }
}
