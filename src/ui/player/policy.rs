//! [`Policy`]: the behaviour that a route asks of the tools. Tools read it instead of asking which screen they are on.

use crate::ui::storage::RunSlot;
use quorum_cluster::ClientId;
use quorum_view::narrator::EntryNaming;
use quorum_view::playground::CLIENT_IDS;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Policy {
    /// The clients that have a form.
    pub clients: &'static [ClientId],
    /// Whether the user may act and seek. A scenario with `hide controls` only plays its steps.
    pub has_controls: bool,
    /// Whether *Write* is on screen, so that the status line may advise pressing it.
    pub shows_write_button: bool,
    pub step_mode: StepMode,
    pub cards: CardPlacement,
    pub why: WhyPlacement,
    pub corners: StageCorners,
    /// Whether members show their roles and terms. The first lessons haven't taught them yet.
    pub shows_roles: bool,
    /// The place where the run is saved, or `None` if the route shows no run yet.
    pub storage: Option<RunSlot>,
    pub exports: Exports,
    /// Whether cards offer more than crashes and partitions, links can be selected, and a message stays selected.
    pub has_inspector_commands: bool,
    /// Whether the timeline's view model is needed.
    pub has_timeline: bool,
    /// Whether the stage shows the errors of actions. Otherwise the status line does.
    pub shows_errors_on_stage: bool,
    /// The way in which the narrator names entries. It follows the view on the stage, on every route.
    pub entry_naming: EntryNaming,
}

/// The place of a code block, which its host page reports. The host page sets the block's size, and the app fits it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum BlockMode {
    /// In the text of a page.
    Inline,
    Slide,
    FullScreen,
}

impl Default for Policy {
    fn default() -> Policy {
        Policy {
            clients: &CLIENT_IDS[..1],
            has_controls: true,
            shows_write_button: true,
            step_mode: StepMode::StatusLine,
            cards: CardPlacement::OnLargeStage,
            why: WhyPlacement::None,
            corners: StageCorners::Free,
            shows_roles: true,
            storage: None,
            exports: Exports::Run,
            has_inspector_commands: true,
            has_timeline: true,
            shows_errors_on_stage: true,
            entry_naming: EntryNaming::Value,
        }
    }
}

impl Policy {
    /// Returns the policy of a route that shows no simulated run.
    pub(crate) fn without_run() -> Policy {
        Policy {
            cards: CardPlacement::None,
            corners: StageCorners::Buttons,
            exports: Exports::None,
            ..Policy::default()
        }
    }
}

/// The unit of *Step*.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StepMode {
    /// A sentence of the status line.
    StatusLine,
    /// The unit that the user has chosen. The arrow keys step by single events.
    Selectable,
}

/// The place of the open card. One that doesn't fit on the stage is docked beside or below it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum CardPlacement {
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
pub(crate) enum WhyPlacement {
    /// The route has no *Why?*.
    None,
    /// A section that suspends playback until it is closed.
    Inline,
    /// A tab of the inspector, which stays open.
    Inspector,
}

/// The controls that cover the stage's upper corners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum StageCorners {
    Free,
    /// The view switch and the network button, on a screen whose inspector and shortcuts act on the selection.
    Buttons,
    /// One client's form each. Elsewhere the forms are beside the stage, which draws the clients without them.
    Clients,
}

/// The content that can be printed or saved as an image.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Exports {
    /// No image, and the browser prints the page as it is.
    None,
    /// The current moment of the run, in the view that the user has chosen.
    Run,
    /// A printout of all steps, and the step's cluster if it `has_image`.
    Lesson { has_image: bool },
    /// The typed logs, as an exam question or its answer key.
    GivenLogs,
}
