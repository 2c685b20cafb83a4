//! Deprecated items of the crate root.
#![deprecated(note = "each item in this module names its replacement")]

/// Now [`cluster::Address`](quorum_cluster::Address).
pub use quorum_cluster::Address as ActorView;

pub use super::log::log_matrix;

use super::names::named;
use crate::diagrams::stage::{LookAhead, look_ahead};
use crate::model::frame::TextSpan;
use crate::text::wording::describe::EventDescription;
use crate::text::wording::labels::MessageLabel;
use quorum_cluster::{Address, Packet, TraceEvent};
use quorum_raft::{Entry, Envelope, NodeId, Term, VoteRefusal};
use quorum_timeline::Session;

/// Now [`view::stage::LookAhead`](LookAhead).
#[deprecated(note = "now `view::stage::LookAhead`")]
pub type Outlook = LookAhead;

/// Now [`view::stage::look_ahead`](look_ahead).
#[deprecated(note = "now `view::stage::look_ahead`")]
pub fn outlook(session: &Session, us: u64) -> LookAhead {
    look_ahead(session, us)
}

named! {
    describe = describe(event: &TraceEvent, term_of: &dyn Fn(NodeId) -> Term) -> Option<EventDescription>
    plain = plain_text(sentence: &[TextSpan]) -> String
    address_name = address_name(address: Address) -> String
    entry_label = entry_label(entry: &Entry) -> String
    message_label = message_label(envelope: &Envelope) -> MessageLabel
    packet_label = packet_label(packet: &Packet) -> MessageLabel
    refusal_words = vote_refusal_text(refusal: &VoteRefusal) -> String
}

/// Now [`view::inspector::checks`](crate::inspector::checks).
#[deprecated(note = "now `view::inspector::checks`")]
pub mod checks {
    pub use crate::explanations::inspector::checks::*;
}

/// Now [`view::inspector::operations`](crate::inspector::operations).
#[deprecated(note = "now `view::inspector::operations`")]
pub mod clients {
    pub use crate::explanations::inspector::operations::*;
}

/// Now [`view::stage::geometry`](crate::stage::geometry).
#[deprecated(note = "now `view::stage::geometry`")]
pub mod geometry {
    pub use crate::diagrams::stage::geometry::*;
}

/// Now [`view::inspector::keys`](crate::inspector::keys).
#[deprecated(note = "now `view::inspector::keys`")]
pub mod keys {
    pub use crate::explanations::inspector::keys::*;
}

/// Now [`view::scenarios`](crate::scenarios).
#[deprecated(note = "now `view::scenarios`")]
pub mod scenario {
    pub use crate::guided::scenarios::*;
}

/// Now [`view::stage::partition_lines`](crate::stage::cut).
#[deprecated(note = "now `view::stage::partition_lines`")]
pub mod wall {
    use crate::diagrams::stage::geometry::{Point, StageLayout};
    use crate::model::frame::LinkView;
    use quorum_raft::NodeId;

    pub use crate::diagrams::stage::partition_lines::*;

    /// Now [`Cut`].
    pub type Wall = Cut;

    /// Now [`cut_off`].
    pub fn walled(groups: &[Vec<NodeId>], links: &[LinkView]) -> Vec<Vec<NodeId>> {
        isolated_groups(groups, links)
    }

    /// Now [`cuts`].
    pub fn walls(layout: &StageLayout, groups: &[Vec<NodeId>]) -> Vec<Wall> {
        crate::deprecated::partition_lines::cuts_ignoring_obstacles(layout, groups)
    }

    /// Now [`meets_cut`].
    pub fn meets_wall(walls: &[Wall], from: Point, to: Point) -> Option<f64> {
        cut_crossing_fraction(walls, from, to)
    }
}

/// Now [`view::inspector::why`](crate::inspector::why).
#[deprecated(note = "now `view::inspector::why`")]
pub mod why {
    pub use crate::explanations::inspector::why::*;
}

/// Now [`view::commands`](crate::commands).
#[deprecated(note = "now `view::commands`")]
pub mod deeds {
    use crate::forms::commands::{self, Command, CommandTarget, Direction, NumberSpec, Parameter};
    use quorum_cluster::{Action, World};
    use quorum_words::Key;

    #[expect(deprecated, reason = "released names")]
    pub use crate::forms::commands::{Knob, KnobError, Target, Unit, Way, is_isolated, parse_knob};

    const COUNT: usize = Parameter::ALL.len();

    /// Now [`Parameter::ALL`], each with its [`Parameter::knob`].
    pub const KNOBS: [NumberSpec; COUNT] = {
        let mut all = [Parameter::ALL[0].knob(); COUNT];
        let mut at = 0;
        while at < COUNT {
            all[at] = Parameter::ALL[at].knob();
            at += 1;
        }
        all
    };

    /// The positions in [`KNOBS`]. The parameters of a command follow each other there.
    static PLACES: [usize; COUNT] = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16];

    /// The current name of a variant: the same as before, unless another one follows.
    macro_rules! now {
        ($type:ident $same:ident) => {
            commands::$type::$same
        };
        ($type:ident $old:ident $new:ident) => {
            commands::$type::$new
        };
    }

    /// Defines an enum as it was released, with conversions to and from the current one.
    macro_rules! released {
        ($(#[$doc:meta])* $old:ident, now $new:ident: $($variant:ident $(=> $now:ident)?),*) => {
            $(#[$doc])*
            #[derive(Clone, Copy, PartialEq, Eq, Debug)]
            pub enum $old { $($variant),* }

            impl From<$old> for commands::$new {
                fn from(old: $old) -> commands::$new {
                    match old { $($old::$variant => now!($new $variant $($now)?)),* }
                }
            }

            impl $old {
                /// The released name of a current variant; `None` if the variant came later.
                #[allow(unreachable_patterns, reason = "until there is a later one")]
                fn of(new: commands::$new) -> Option<$old> {
                    match new {
                        $(now!($new $variant $($now)?) => Some($old::$variant),)*
                        _ => None,
                    }
                }
            }
        };
    }

    released! {
        /// Now [`Command`].
        Deed, now Command:
        Crash, Restart, Pause, Resume, Isolate, Rejoin, TimeOut, Transfer, Slow, Stall, ResumeDisk, SlowDisk, Tear,
        Damage, Wipe, ClockRate, ClockJump, Cut, Mend, Hold, Release, Delay, Loss, Duplication, Heal, Reset, Drop,
        HoldMessage, ReleaseMessage, Duplicate, Deliver, StartLoad, StopLoad
    }

    released! {
        /// Now [`commands::Section`].
        Section, now Section:
        Main, Process, Disk, Clock, Traffic, Load => Workload
    }

    impl Deed {
        /// Its name in the catalogue.
        pub fn name(self) -> Key {
            Command::from(self).label_key()
        }

        /// The section of the form that it belongs to.
        pub fn section(self) -> Section {
            Section::of(Command::from(self).section()).unwrap_or(Section::Main)
        }

        /// The numbers that it needs: positions in [`KNOBS`].
        pub fn knobs(self) -> &'static [usize] {
            let parameters = Command::from(self).parameters();
            let first = parameters.first().map_or(0, |first| *first as usize);
            &PLACES[first..first + parameters.len()]
        }
    }

    impl Section {
        /// The sections of the form, in their order. What is in `Main` has buttons.
        pub const FORM: [Section; 5] = [
            Section::Process,
            Section::Disk,
            Section::Clock,
            Section::Traffic,
            Section::Load,
        ];

        /// The key of its title in the catalogue.
        pub fn title(self) -> Key {
            commands::Section::from(self).title()
        }
    }

    /// Now [`commands::CommandView`], whose field `command` was `deed`.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub struct DeedView {
        pub deed: Deed,
        /// The reason why the command is currently unavailable.
        pub refused: Option<String>,
        /// Whether it can end by itself after a while.
        pub can_end: bool,
        /// Whether there is a change that it can take back.
        pub changed: bool,
    }

    /// Now [`commands::commands`]. Lists only the commands of the first release.
    pub fn deeds(world: &World, target: CommandTarget, way: Direction) -> Vec<DeedView> {
        let views = commands::command_views(world, target, way).into_iter();
        let deeds = views.filter_map(|view| match (target, Deed::of(view.command)?) {
            // Clients could not be paused.
            (CommandTarget::Client(_), Deed::Pause | Deed::Resume) => None,
            (_, deed) => Some(DeedView {
                deed,
                refused: view.refused,
                can_end: view.can_end,
                changed: view.changed,
            }),
        });
        deeds.collect()
    }

    /// Now [`commands::action`].
    pub fn action(
        world: &World,
        target: CommandTarget,
        way: Direction,
        deed: Deed,
        values: &[i64],
    ) -> Action {
        let command = Command::from(deed);
        // Missing values were taken as 0.
        let values = values.iter().copied().chain(std::iter::repeat(0));
        let values: Vec<(Parameter, i64)> =
            command.parameters().iter().copied().zip(values).collect();
        commands::build_action(world, target, way, command, &values)
    }

    /// Now [`commands::usual`].
    pub fn usual(
        world: &World,
        target: CommandTarget,
        way: Direction,
        deed: Deed,
    ) -> Option<Vec<i64>> {
        let usual = commands::values_to_reset_target(world, target, way, deed.into())?;
        Some(usual.into_iter().map(|(_, value)| value).collect())
    }
}

quorum_base::deprecated_aliases! {
    "EventDescription" => pub type Described = crate::text::wording::describe::EventDescription;
    "TextSpan" => pub use crate::model::frame::TextSpan as Span;
    "TimedFaultView" => pub type FaultView = crate::model::frame::TimedFaultView;
    "WriteAvailability" => pub use crate::model::frame::WriteAvailability as WritesView;
    "cluster_export" => pub mod real { pub use crate::workbench::cluster_export::*; }
    "format_etcdctl_command" => pub fn command_line(request: &quorum_kv::Request) -> String { crate::text::wording::labels::format_etcdctl_command(request) }
    "image_export" => pub mod picture { pub use crate::sharing::image_export::*; }
    "kubernetes" => pub mod shop { pub use crate::facts::kubernetes::*; }
    "lossy_text" => pub fn text(bytes: &[u8]) -> String { crate::text::wording::labels::lossy_text(bytes) }
    "request_form" => pub mod write { pub use crate::requests::request_form::*; }
    "text_span" => pub fn word(value: impl std::fmt::Display) -> crate::model::frame::TextSpan { crate::text::wording::spans::text_span(value) }
    "topology" => pub mod places { pub use crate::workbench::topology::*; }
    "tr_spans" => pub fn phrase(key: quorum_words::Key, args: &[(&str, crate::model::frame::TextSpan)]) -> Vec<crate::model::frame::TextSpan> { crate::text::wording::spans::tr_spans(key, args) }
    "worker_tasks" => pub mod aside { pub use crate::workbench::worker_tasks::*; }
}
