//! A directed network link with configurable latency, loss and duplication.

use super::layers::{Change, Layered};
use super::random::jittered_duration;
use super::time::SimTime;
use rand::RngExt;
use rand_pcg::Pcg32;
use serde::Serialize;

/// A probability of 1, in parts per million.
pub const PPM: u32 = 1_000_000;

/// The latency, loss rate and duplication rate of a network link.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
pub struct LinkOptions {
    /// The minimum time from sending to delivery, in microseconds.
    pub latency_us: u64,
    /// The maximum random delay added to each message, in microseconds. Jitter can reorder messages.
    pub jitter_us: u64,
    /// The probability that a message is dropped, in parts per million. Loss is decided on arrival.
    pub loss_ppm: u32,
    /// The probability that a message is duplicated, in parts per million. Each copy gets its own delay.
    pub duplicate_ppm: u32,
}

/// The complete configuration of a link: its [`LinkOptions`], whether it is cut, and whether it holds back arriving
/// messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LinkSettings {
    pub options: LinkOptions,
    /// Whether the link drops all messages. Checked when a message arrives, not when it is sent.
    pub cut: bool,
    /// Whether arriving messages wait at the end of the link instead of being delivered.
    pub held: bool,
}

/// A change to one setting of a link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkChange {
    /// Sets the delay for messages sent after the change.
    Delay {
        /// The minimum delay, in microseconds.
        latency_us: u64,
        /// The maximum random extra delay, in microseconds.
        jitter_us: u64,
    },
    /// Sets the probability that a message is dropped, in parts per million.
    Loss(u32),
    /// Sets the probability that a message is duplicated, in parts per million.
    Duplication(u32),
    /// Sets whether the link drops all messages.
    Cut(bool),
    /// Sets whether arriving messages wait at the end of the link instead of being delivered.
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

/// The outcome for a message that reaches the end of its link.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum LinkVerdict {
    /// The link is open, so the message is delivered.
    Open,
    /// The message is dropped because the link is cut.
    Cut,
    /// The message is dropped by random packet loss.
    Lost,
    /// The message waits at the end of the link until [`LinkSettings::held`] is cleared.
    Held,
}

/// A one-way network connection between two addresses, with its own settings and random number generator.
#[derive(Clone, Debug)]
pub struct Link {
    pub(super) settings: Layered<LinkSettings, LinkChange>,
    default_options: LinkOptions,
    rng: Pcg32,
}

impl Link {
    /// Creates a link with the given options. It is not cut and doesn't hold back messages.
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

    /// Returns the effective settings, including changes made by active faults.
    pub fn settings(&self) -> &LinkSettings {
        self.settings.current()
    }

    /// Returns the options that the link was created with.
    pub fn default_options(&self) -> &LinkOptions {
        &self.default_options
    }

    /// Returns whether the link is in its initial state: it has the options that it was created with, it is not cut,
    /// and its deliveries are not suspended.
    pub fn has_default_settings(&self) -> bool {
        let settings = self.settings();
        settings.options == self.default_options && !settings.cut && !settings.held
    }

    /// Samples a delay and returns the arrival time of a message sent at `now`.
    pub(super) fn sample_arrival_time(&mut self, now: SimTime) -> SimTime {
        let options = self.settings.current().options;
        let delay = jittered_duration(&mut self.rng, options.latency_us, options.jitter_us);
        now.after(delay)
    }

    /// Randomly decides whether to duplicate the message being sent.
    pub(super) fn sample_duplication(&mut self) -> bool {
        let ppm = self.settings.current().options.duplicate_ppm;
        ppm > 0 && self.sample_probability(ppm)
    }

    /// Decides whether an arriving message is delivered, dropped or kept waiting. Random packet loss applies only if
    /// the link would otherwise deliver the message.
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
