//! The size of a quorum meter (vote or acknowledgement counter), given its content and the space available.

use super::geometry::{QuorumMeterSize, StageLayout};
use crate::model::replication::QuorumMeter;

/// The most candidates that get a row of slots each. More candidates are listed with their counts, in two columns.
pub const MAX_CANDIDATE_ROWS: usize = 3;

/// Returns the sizes of a meter without rows, largest first: the usual one, one without a heading, and the smallest.
pub(super) fn empty_meter_sizes(layout: &StageLayout) -> [QuorumMeterSize; 3] {
    let smallest = QuorumMeterSize {
        width: 108.0,
        height: 20.0,
        slot_diameter: (96.0 / layout.members.len() as f64 - 2.0).clamp(1.0, 14.0),
        gap: 2.0,
        has_heading: false,
    };
    [
        layout.quorum_meter_size(0),
        layout.meter_size_with_heading(0, false),
        smallest,
    ]
}

impl QuorumMeterSize {
    /// Returns the total height of a meter's rows of slots or candidates, in pixels.
    pub fn rows_height(&self, meter: &QuorumMeter) -> f64 {
        match meter.candidates.len() {
            0 => meter.tallies.len() as f64 * (self.slot_diameter + 6.0),
            count if count <= MAX_CANDIDATE_ROWS => count as f64 * self.candidate_row_height(),
            count => count.div_ceil(2) as f64 * self.candidate_row_height(),
        }
    }

    /// Returns the height of a row of candidates, in pixels.
    pub fn candidate_row_height(&self) -> f64 {
        if self.has_heading { 19.0 } else { 13.0 }
    }

    pub(super) fn with_rows_of(mut self, meter: &QuorumMeter) -> Self {
        self.height += self.rows_height(meter);
        self
    }

    /// Returns the width and height that this empty meter needs for one row of slots, or for up to `candidates`.
    pub(super) fn required_size(&self, candidates: usize) -> (f64, f64) {
        let rows = candidates
            .min(MAX_CANDIDATE_ROWS)
            .max(candidates.div_ceil(2));
        let rows_height = (rows as f64 * self.candidate_row_height()).max(self.slot_diameter + 6.0);
        (self.width, self.height + rows_height)
    }

    /// Returns the sum of the margins on two opposite sides of the meter, in pixels.
    pub(super) fn margin(&self) -> f64 {
        if self.has_heading { 12.0 } else { 2.0 }
    }
}
