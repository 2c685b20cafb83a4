//! Cloud regions and the round-trip times (RTT) between them.

use quorum_base::enum_table;
use quorum_words::{Key, key};

/// The round-trip time between two zones of one region. IBM Cloud's published figures range from 0.6 to 2.8 ms.
pub const INTRA_REGION_RTT_MS: u64 = 2;

enum_table! {
    /// A cloud region, named after its city. The variants are ordered from west to east.
    #[derive(PartialOrd, Ord)]
    enum Region, names: (Key, &'static str) {
        SaoPaulo: (key!("places.sao-paulo"), "saopaulo");
        Dallas: (key!("places.dallas"), "dallas");
        Toronto: (key!("places.toronto"), "toronto");
        Washington: (key!("places.washington"), "washington");
        London: (key!("places.london"), "london");
        Madrid: (key!("places.madrid"), "madrid");
        Frankfurt: (key!("places.frankfurt"), "frankfurt");
        Osaka: (key!("places.osaka"), "osaka");
        Tokyo: (key!("places.tokyo"), "tokyo");
        Sydney: (key!("places.sydney"), "sydney");
    }
}

/// Average round trips between the regions of IBM Cloud from 3 February to 3 March 2024, in milliseconds, as IBM
/// publishes them (documentation of IBM Cloud VPC, "Network latency"). Row `i` lists the times to regions `0..i`.
const INTER_REGION_RTT_MS: [&[u64]; Region::ALL.len()] = [
    &[],
    &[144],
    &[130, 34],
    &[119, 32, 19],
    &[186, 113, 82, 75],
    &[205, 118, 107, 87, 26],
    &[196, 123, 92, 98, 12, 29],
    &[293, 149, 170, 174, 253, 268, 242],
    &[286, 142, 162, 167, 247, 260, 237, 9],
    &[329, 185, 215, 215, 272, 281, 260, 124, 117],
];

impl Region {
    /// Returns the message catalogue key of the region's display name.
    pub const fn name_key(self) -> Key {
        self.names().0
    }

    /// Returns the untranslated identifier used in member names, such as `tokyo` in `infra2-tokyo`.
    pub const fn slug(self) -> &'static str {
        self.names().1
    }

    /// Returns the round-trip time to `other`, or between two zones if `other` is the same region.
    pub(crate) fn rtt_ms(self, other: Region) -> u64 {
        let (first, second) = (self.min(other) as usize, self.max(other) as usize);
        if first == second {
            INTRA_REGION_RTT_MS
        } else {
            INTER_REGION_RTT_MS[second][first]
        }
    }
}
