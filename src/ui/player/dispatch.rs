//! How a button reaches whoever does what it says. Nothing between the two has to pass it on.

use super::ViewId;
use crate::cluster::OperationId;
use crate::timeline::Position;
use crate::view::commands::CommandTarget;
use crate::view::inspector::why::Topic;
use yew::Callback;

/// Something that a person can ask for.
pub trait Dispatch: Sized + 'static {
    /// Leads to whoever does it. It is always the same callback, so nothing is drawn again because of it.
    fn callback() -> Callback<Self>;
}

/// The callback by which buttons, links and keys ask for something.
pub fn dispatcher<R: Dispatch>() -> Callback<R> {
    R::callback()
}

/// To see something else, which concerns no single tool. `pages::Page` knows where that is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Navigation {
    /// Opens a view, or brings it into sight.
    Open(ViewId),
    Close(ViewId),
    Toggle(ViewId),
    /// Selects something. `true`: with the keyboard, so that the focus follows.
    Select(CommandTarget, bool),
    /// Shows the answer to a question, or the list of questions. A question about an entry may leave out its term, with 0.
    Explain(Option<Topic>),
    /// Shows only what the selected member knows, or everything again.
    ToggleMemberView,
    /// Goes to a moment of the run.
    Seek(Position),
    /// Shows an operation among those of the clients.
    ShowOperation(OperationId),
}

/// Has requests arrive as variants of a larger one: those for a tool as variants of the page's message, and those for a
/// page of a tool as variants of the tool's.
macro_rules! impl_dispatch {
    ($whole:ident { $($variant:ident($request:ty),)* }) => {
        $(impl From<$request> for $whole {
            fn from(request: $request) -> $whole {
                $whole::$variant(request)
            }
        }

        impl $crate::ui::player::Dispatch for $request {
            fn callback() -> yew::Callback<$request> {
                thread_local! {
                    static CALLBACK: yew::Callback<$request> =
                        yew::Callback::from(|request| $crate::ui::player::dispatcher().emit($whole::$variant(request)));
                }
                CALLBACK.with(Clone::clone)
            }
        })*
    };
}
pub(crate) use impl_dispatch;
