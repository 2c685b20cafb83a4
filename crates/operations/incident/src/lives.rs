//! The processes of a member, one after the other.

use super::said::{Phase, Record, Said};
use super::stamp::{SECOND, Timestamp};

/// One process.
#[derive(Clone, Copy, Debug)]
pub struct Life<'a> {
    /// Its lines, and those of the service manager about its end. There is at least one.
    pub records: &'a [Record],
    /// Whether the log contains its start.
    pub has_begun: bool,
}

impl<'a> Life<'a> {
    pub fn first(&self) -> &'a Record {
        &self.records[0]
    }

    pub fn last(&self) -> &'a Record {
        &self.records[self.records.len() - 1]
    }

    pub fn find(&self, wanted: impl Fn(Said) -> bool) -> Option<&'a Record> {
        self.records.iter().find(|record| wanted(record.said))
    }

    /// Whether its member had no data before.
    pub fn is_new(&self) -> bool {
        self.find(|said| said == Said::Restarts { index: 0 })
            .is_some()
    }

    /// When it was ready to serve clients, if it ever was.
    pub fn ready(&self) -> Option<Timestamp> {
        self.find(|said| matches!(said, Said::Ready | Said::Named { .. }))
            .map(|ready| ready.at)
    }
}

pub fn lives(records: &[Record]) -> Vec<Life<'_>> {
    let mut starts: Vec<usize> = Vec::new();
    let (mut reached, mut is_up, mut has_exited) = (None::<Phase>, false, false);
    for (place, record) in records.iter().enumerate() {
        let phase = match record.said {
            Said::Begins(phase) => Some(phase),
            Said::Configured(_) => Some(Phase::Server),
            Said::Restarts { .. } => Some(Phase::Member),
            _ => None,
        };
        // Each phase comes once in the life of a process. If the process started before its log begins, all its phases
        // are over.
        let goes_on = |phase: Phase| match reached {
            Some(last) => phase > last && !(is_up && phase < Phase::Raft),
            None => (phase >= Phase::Raft && is_up) || !(is_up || starts.is_empty()),
        };
        let is_end = matches!(record.said, Said::Exits(_) | Said::Rebooted(_));
        if (has_exited && !is_end) || phase.is_some_and(|phase| !goes_on(phase)) {
            // A process may log warnings before its start.
            let before = records[starts.last().map_or(0, |last| last + 1)..place].iter();
            let is_near = |before: &&Record| {
                let is_other = before.said == Said::Runs || before.said.is_unknown();
                is_other && before.at >= record.at - SECOND / 10
            };
            starts.push(place - before.rev().take_while(is_near).count());
            (reached, is_up) = (None, false);
        }
        (reached, has_exited) = (phase.or(reached), is_end);
        is_up |= matches!(
            record.said,
            Said::Ready | Said::Becomes(..) | Said::Campaigns { .. }
        );
    }
    let ends = starts.iter().copied().chain([records.len()]);
    let spans = [0].into_iter().chain(starts.iter().copied()).zip(ends);
    let lives = spans.enumerate().map(|(place, (first, after))| Life {
        records: &records[first..after],
        has_begun: place > 0,
    });
    lives.filter(|life| !life.records.is_empty()).collect()
}
