//! The global dispatcher: any component can send a message to the root component, without a callback in its props.

use super::ViewId;
use quorum_cluster::{ClientId, OperationId};
use quorum_script::BlockView;
use quorum_timeline::Position;
use quorum_view::commands::CommandTarget;
use quorum_view::inspector::why::Topic;
use quorum_view::playground::ClientCommand;
use yew::Callback;

/// A message type that any component can send to the root component through [`dispatcher`].
pub(crate) trait Dispatch: Sized + 'static {
    /// Returns the callback that delivers the message. It is always the same one, so as a prop it causes no re-render.
    fn root_callback() -> Callback<Self>;
}

/// Returns the global callback that sends messages of type `R` to the root component's `update`.
pub(crate) fn dispatcher<R: Dispatch>() -> Callback<R> {
    R::root_callback()
}

/// A message that changes what the page shows and belongs to no single UI panel. `pages::Page` handles it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Navigation {
    /// Opens a view (panel or tab), or brings it to the front.
    OpenView(ViewId),
    CloseView(ViewId),
    ToggleView(ViewId),
    /// Gives the stage to a view without leaving the route.
    SwitchView(BlockView),
    /// Selects a member, link, client or other target. If the flag is `true`, the keyboard focus follows the selection.
    Select(CommandTarget, bool),
    /// Opens the *Why?* panel, which explains the given topic or, for `None`, lists the topics. In a `Topic::Entry`, a
    /// Raft term of 0 means that the term is unknown.
    Explain(Option<Topic>),
    /// Opens the *Why?* panel with the answer to the sentence in the status line.
    ExplainStatusLine,
    /// Toggles between the whole cluster's state and only what the selected member knows.
    ToggleMemberView,
    /// Opens or closes the card that prepares a partition.
    ChooseSides,
    /// Presses a button that every screen has.
    Press(Control),
    /// Moves the playhead.
    Seek(Position),
    /// Pauses the playground at the next sentence of the status line (`true`), or at the previous one.
    StepStatusLine(bool),
    /// Opens the panel that lists client operations, and selects the given operation.
    ShowOperation(OperationId),
}

/// A button that every screen has. `pages/page/input.rs` passes it to the tool that handles it on the current route.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Control {
    PlayOrPause,
    /// Steps forward (`true`) or back.
    Step(bool),
    PartitionOrHeal,
    Send(ClientId, ClientCommand),
}

/// Implements `From` and [`Dispatch`] for child message types, by wrapping each in a variant of the parent message: a
/// tool's message in the page's, or a tab's message in its tool's.
macro_rules! impl_dispatch {
    ($parent:ident { $($variant:ident($child:ty),)* }) => {
        $(impl From<$child> for $parent {
            fn from(message: $child) -> $parent {
                $parent::$variant(message)
            }
        }

        impl $crate::ui::player::Dispatch for $child {
            fn root_callback() -> yew::Callback<$child> {
                thread_local! {
                    static CALLBACK: yew::Callback<$child> =
                        yew::Callback::from(|message| $crate::ui::player::dispatcher().emit($parent::$variant(message)));
                }
                CALLBACK.with(Clone::clone)
            }
        })*
    };
}
pub(crate) use impl_dispatch;
