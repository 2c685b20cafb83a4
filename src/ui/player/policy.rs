//! [`Policy`]: the behaviour that a route asks of the tools. Tools read it instead of asking which screen they are on.

use crate::cluster::ClientId;
use crate::ui::storage::RunSlot;
use crate::view::narrator::EntryNaming;
use crate::view::playground::CLIENT_IDS;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Policy {
    /// The clients that have a form.
    pub clients: &'static [ClientId],
    /// Whether each form belongs to one client, which has a letter. Otherwise the only form uses any idle client.
    pub names_clients: bool,
    pub step_mode: StepMode,
    pub cards: CardPlacement,
    pub why: WhyPlacement,
    pub stage: StageStyle,
    /// The place where the run is saved, or `None` if the route shows no run yet.
    pub storage: Option<RunSlot>,
    pub exports: Exports,
    /// Whether cards offer more than crashes and partitions, links can be selected, and a message stays selected.
    pub has_inspector_commands: bool,
    /// Whether the timeline's view model is needed.
    pub has_timeline: bool,
    /// Whether the log's cells show the written values.
    pub shows_log_values: bool,
    /// Whether the stage shows the errors of actions. Otherwise the status line does.
    pub shows_errors_on_stage: bool,
    /// The way in which the narrator names entries. It follows the view on the stage, on every route.
    pub entry_naming: EntryNaming,
}

impl Default for Policy {
    fn default() -> Policy {
        Policy {
            clients: &CLIENT_IDS[..1],
            names_clients: false,
            step_mode: StepMode::Sentence,
            cards: CardPlacement::OnLargeStage,
            why: WhyPlacement::None,
            stage: StageStyle::PLAIN,
            storage: None,
            exports: Exports::Run,
            has_inspector_commands: true,
            has_timeline: true,
            shows_log_values: false,
            shows_errors_on_stage: true,
            entry_naming: EntryNaming::Value,
        }
    }
}

impl Policy {
    /// Returns the policy of a route that shows no simulated run.
    pub fn without_run() -> Policy {
        Policy {
            cards: CardPlacement::None,
            stage: StageStyle::WITH_BUTTONS,
            exports: Exports::None,
            ..Policy::default()
        }
    }
}

/// The unit of *Step*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum StepMode {
    /// A sentence of the status line.
    Sentence,
    /// The unit that the user has chosen. The arrow keys step by single events.
    Selectable,
}

/// The place of the open card. One that doesn't fit on the stage is docked beside or below it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum CardPlacement {
    /// The route has no cards.
    None,
    /// On a stage that has the window to itself.
    OnStage,
    /// On the stage, if the window has room for it besides the panels.
    OnLargeStage,
    /// Like `OnLargeStage`, but an open inspector shows the selection instead.
    StageOrInspector,
    /// Over the client, so that a request has to close it. Unless `always`, a large stage has the card instead.
    OverClient { always: bool },
}

/// The place of the answer to *Why?*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum WhyPlacement {
    /// The route has no *Why?*.
    None,
    /// A section that suspends playback until it is closed.
    Inline,
    /// A tab of the inspector, which stays open.
    Inspector,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct StageStyle {
    pub corners: StageCorners,
    /// Whether the selection is marked even without a card, because shortcuts and the inspector act on it.
    pub marks_selection: bool,
    /// Whether a cluster of one member has a quorum meter.
    pub meters_single_member: bool,
    /// Whether the Kubernetes demo leaves no room for controls.
    pub has_compact_kubernetes: bool,
    /// Whether moving messages keep their labels unless they crowd. Otherwise labels take turns where they would overlap.
    pub keeps_message_labels: bool,
}

impl StageStyle {
    pub const PLAIN: StageStyle = StageStyle {
        corners: StageCorners::Free,
        marks_selection: false,
        meters_single_member: true,
        has_compact_kubernetes: false,
        keeps_message_labels: false,
    };
    /// The style for a stage beside a text, and for stills.
    pub const FIGURE: StageStyle = StageStyle {
        meters_single_member: false,
        has_compact_kubernetes: true,
        ..StageStyle::PLAIN
    };
    pub const WITH_BUTTONS: StageStyle = StageStyle {
        corners: StageCorners::Buttons,
        marks_selection: true,
        ..StageStyle::PLAIN
    };
    pub const WITH_CLIENTS: StageStyle = StageStyle {
        corners: StageCorners::Clients,
        meters_single_member: false,
        keeps_message_labels: true,
        ..StageStyle::PLAIN
    };
    pub const WITH_CLIENT_TAGS: StageStyle = StageStyle {
        corners: StageCorners::ClientTags,
        ..StageStyle::WITH_CLIENTS
    };
}

/// The controls that cover the stage's upper corners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum StageCorners {
    Free,
    /// The view switch and the network button.
    Buttons,
    /// One client's card each. Otherwise the diagram draws the clients itself.
    Clients,
    /// One client's name each, while it waits for a response. The forms are beside the stage.
    ClientTags,
}

impl StageCorners {
    pub fn has_clients(self) -> bool {
        matches!(self, StageCorners::Clients | StageCorners::ClientTags)
    }
}

/// The content that can be printed or saved as an image.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Exports {
    /// No image, and the browser prints the page as it is.
    None,
    /// The current moment of the run, in the view that the user has chosen.
    Run,
    /// A printout of all steps, and the step's cluster if it `has_image`.
    Lesson { has_image: bool },
    /// The typed logs, as an exam question or its answer key.
    GivenLogs,
}
