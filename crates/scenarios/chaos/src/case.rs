//! The inputs of a chaos run, and the randomized cluster options derived from them.

use super::profile::Profile;
use quorum_cluster::WorldOptions;
use quorum_raft::rules::{Rule, Rules};
use quorum_raft::{Options, ReadMode};
use quorum_sim::{DiskOptions, LinkOptions, rng_stream};
use rand::RngExt;
use rand_pcg::Pcg32;

/// The inputs of a chaos run. The same case always produces the same run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Case {
    /// The seed for all randomness: the simulation, its options, the faults and the client requests.
    pub seed: u64,
    /// The initial cluster size.
    pub members: usize,
    /// The length of the fault injection phase, in simulation steps. A step is one event, such as a message delivery or
    /// a timer expiry, or one injected action.
    pub steps: u64,
    /// The kinds of faults to inject.
    pub profile: Profile,
    /// The Raft rules that the members follow, such as pre-vote. Use [`Rules::all`] for correct Raft, or disable a
    /// [`Rule`] to see what breaks without it.
    pub rules: Rules,
}

impl Case {
    /// Derives the simulation's options from the seed.
    ///
    /// Raft must be correct under any settings, so pre-vote, read mode, message size, and network and disk latency are
    /// randomized. The fault-free [`Profile::Calm`] keeps the defaults.
    pub(crate) fn options(&self) -> WorldOptions {
        let mut rng = self.rng_stream("chaos options");
        let mut options = WorldOptions::with_members(self.members);
        options.raft.rules = self.rules;
        if self.profile != Profile::Calm {
            options.raft = randomize_raft_options(options.raft, &mut rng);
            select_read_mode_for_disabled_rules(&mut options.raft);
            // A joining member publishes its name through the log, so followers must be able to forward proposals.
            options.raft.forward_proposals |= self.profile == Profile::Membership;
            options.network = LinkOptions {
                latency_us: rng.random_range(500..=10_000),
                jitter_us: rng.random_range(0..=20_000),
                ..LinkOptions::default()
            };
            options.disk = DiskOptions {
                write_us: rng.random_range(0..=1_000),
                sync_us: rng.random_range(100..=8_000),
                jitter_us: rng.random_range(0..=8_000),
            };
        }
        if self.profile == Profile::Snapshots {
            options.raft.compaction_distance = rng.random_range(1..=30);
            // A member can't respond to a client's write if it receives a snapshot instead of that entry. Keep a log
            // tail long enough that no snapshot is needed in the recovery phase.
            options.raft.compaction_tail = rng.random_range(10..=20);
        }
        options
    }

    /// Returns a random number generator derived from the seed and the label `kind`, such as `"chaos faults"`. Each
    /// label gets its own independent sequence.
    pub(super) fn rng_stream(&self, kind: &str) -> Pcg32 {
        rng_stream(self.seed, kind, [self.members as u64, self.profile as u64])
    }
}

fn randomize_raft_options(options: Options, rng: &mut Pcg32) -> Options {
    let check_quorum = rng.random_ratio(3, 4);
    let leases = check_quorum && rng.random_ratio(1, 4);
    Options {
        pre_vote: rng.random_ratio(1, 2),
        check_quorum,
        read_mode: if leases {
            ReadMode::LeaseBased
        } else {
            ReadMode::Safe
        },
        max_bytes_per_message: rng.random_range(1..=200),
        max_inflight_messages: rng.random_range(1..=8),
        max_uncommitted_bytes: rng.random_range(200..=20_000),
        forward_proposals: rng.random_ratio(9, 10),
        ..options
    }
}

/// Sets `options.read_mode` to the mode that the disabled Raft rules apply to, so that the run can show what breaks
/// without them. For example, disabling a leader lease rule changes nothing unless reads are lease-based.
fn select_read_mode_for_disabled_rules(options: &mut Options) {
    let rules = options.rules;
    let any_disabled = |candidates: &[Rule]| candidates.iter().any(|rule| !rules.is_on(*rule));
    if any_disabled(&[
        Rule::BoundedLease,
        Rule::LeaseEndsOnTransfer,
        Rule::RestartedVoterWaits,
    ]) {
        options.check_quorum = true;
        options.read_mode = ReadMode::LeaseBased;
    } else if any_disabled(&[Rule::ReadFreshRound]) {
        options.read_mode = ReadMode::Safe;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn options_are_valid_and_vary_by_seed() {
        let case = |seed| Case {
            seed,
            members: 5,
            steps: 0,
            profile: Profile::Everything,
            rules: Rules::all(),
        };
        for seed in 0..500 {
            let options = case(seed).options();
            assert_eq!(options.validate(), Ok(()), "seed {seed}");
            assert_eq!(options, case(seed).options());
        }
        assert_ne!(case(1).options(), case(2).options());
    }
}
