//! A directed link, with its delays and losses.

use super::layers::{Change, Layered};
use super::random::jittered_duration;
use super::time::SimTime;
use rand::RngExt;
use rand_pcg::Pcg32;
use serde::Serialize;

/// A probability of 1, in parts per million.
pub const PPM: u32 = 1_000_000;

/// The delays, losses and copies on a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub struct LinkOptions {
    /// The shortest time from sending to delivery, in microseconds.
    pub latency_us: u64,
    /// The delay is up to this much longer, at random, in microseconds. So messages may overtake
    /// each other.
    pub jitter_us: u64,
    /// The share of messages that get lost, in parts per million. Decided when a message would be
    /// delivered.
    pub loss_ppm: u32,
    /// The share of messages that are delivered twice, in parts per million. Each copy has its own
    /// delay.
    pub duplicate_ppm: u32,
}

/// All settings of a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LinkSettings {
    pub options: LinkOptions,
    /// Whether all messages are lost. Decided when a message would be delivered.
    pub cut: bool,
    /// Whether messages wait at the end of the link until it is released.
    pub held: bool,
}

/// A change of one setting of a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkChange {
    /// The delay of messages that are sent from now on.
    Delay {
        /// The shortest delay, in microseconds.
        latency_us: u64,
        /// How much longer the delay can be, in microseconds.
        jitter_us: u64,
    },
    /// The share of messages that get lost, in parts per million.
    Loss(u32),
    /// The share of messages that are delivered twice, in parts per million.
    Duplication(u32),
    Cut(bool),
    Held(bool),
}

impl Change<LinkSettings> for LinkChange {
    fn apply(self, settings: &mut LinkSettings) {
        match self {
            LinkChange::Delay {
                latency_us,
                jitter_us,
            } => {
                settings.options.latency_us = latency_us;
                settings.options.jitter_us = jitter_us;
            }
            LinkChange::Loss(ppm) => settings.options.loss_ppm = ppm,
            LinkChange::Duplication(ppm) => settings.options.duplicate_ppm = ppm,
            LinkChange::Cut(cut) => settings.cut = cut,
            LinkChange::Held(held) => settings.held = held,
        }
    }

    fn same_setting(self, other: Self) -> bool {
        std::mem::discriminant(&self) == std::mem::discriminant(&other)
    }
}

/// What a link does with a message that has come to its end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkVerdict {
    /// The message gets through.
    Open,
    /// The message is lost, because the link is cut.
    Cut,
    /// The message is lost at random.
    Lost,
    /// The message waits, because the link is held.
    Held,
}

#[derive(Clone, Debug)]
pub struct Link {
    pub(super) settings: Layered<LinkSettings, LinkChange>,
    default_options: LinkOptions,
    rng: Pcg32,
}

impl Link {
    /// An open link, with a random stream of its own.
    pub(super) fn new(default_options: LinkOptions, rng: Pcg32) -> Link {
        let settings = LinkSettings {
            options: default_options,
            ..LinkSettings::default()
        };
        Link {
            settings: Layered::new(settings),
            default_options,
            rng,
        }
    }

    /// The settings that are in force now.
    pub fn settings(&self) -> &LinkSettings {
        self.settings.current()
    }

    /// The options with which the link was created.
    pub fn default_options(&self) -> &LinkOptions {
        &self.default_options
    }

    /// Returns whether the link is as it was when it was created.
    pub fn has_default_settings(&self) -> bool {
        let settings = self.settings();
        settings.options == self.default_options && !settings.cut && !settings.held
    }

    /// When a message that is sent now comes to the end of the link. The delay is drawn at random.
    pub(super) fn sample_arrival_time(&mut self, now: SimTime) -> SimTime {
        let options = self.settings.current().options;
        let delay = jittered_duration(&mut self.rng, options.latency_us, options.jitter_us);
        now.after(delay)
    }

    /// Draws whether the message that is being sent is delivered twice.
    pub(super) fn sample_duplication(&mut self) -> bool {
        let ppm = self.settings.current().options.duplicate_ppm;
        ppm > 0 && self.sample_probability(ppm)
    }

    /// Decides what becomes of a message at the end of the link. A random number is drawn only if
    /// nothing else decides.
    pub(super) fn decide_delivery(&mut self) -> LinkVerdict {
        let settings = self.settings.current();
        let loss = settings.options.loss_ppm;
        if settings.cut {
            LinkVerdict::Cut
        } else if settings.held {
            LinkVerdict::Held
        } else if loss > 0 && self.sample_probability(loss) {
            LinkVerdict::Lost
        } else {
            LinkVerdict::Open
        }
    }

    fn sample_probability(&mut self, ppm: u32) -> bool {
        self.rng.random_range(0..PPM) < ppm
    }
}
