//! Deprecated aliases of released names. The project itself uses none of them.

use crate::world::simulate_minutes;

#[doc(hidden)]
#[deprecated = "renamed to `simulate_minutes`"]
pub fn minutes(minutes: u64) -> u64 {
    simulate_minutes(minutes)
}
