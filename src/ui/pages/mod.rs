//! The pages: what each shows, and which tools it has. [`Page`] is the state of whatever is shown, and the one place where
//! requests are carried out. Nothing here uses a browser, so that tests run it natively.

mod begin;
mod calls;
pub mod chunks;
mod embedded;
mod incident;
mod keys;
mod lesson;
mod member;
mod page;
mod playground;
mod press;
mod printout;
mod proofs;
mod refresh;
mod saved_position;
mod shared;
#[cfg(test)]
mod tests;
mod title;
mod turn;
mod url_parameters;
mod viewpoint;
mod waiting;
mod workbench;

pub use calls::Reported;
pub use embedded::Embedded;
pub use incident::Incident;
pub use keys::{Focus, message, name};
pub use lesson::Lesson;
pub use member::Member;
pub use page::Page;
pub use playground::Playground;
pub use press::pressed;
pub use proofs::Proofs;
pub use saved_position::{SavedPosition, checksum, saved_run};
pub use url_parameters::UrlParameters;
pub use workbench::Workbench;

use crate::raft::NodeId;
use crate::ui::run::{Chunk, ViewId};
use crate::ui::tools::Message;
use crate::words::Key;
use yew::{Classes, Html};

/// Where a view is shown when somebody asks for it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Place {
    /// On this page.
    Here,
    /// In the workbench, which has everything.
    Workbench,
    /// Nowhere: this page has no such tool, and leads to no other page.
    Nowhere,
}

/// A kind of page. All of them share the run and the tools.
pub trait Kind: Sync {
    fn name(&self) -> &'static str;

    /// The classes of the whole page.
    fn classes(&self, page: &Page) -> Classes;

    fn draw(&self, page: &Page) -> Html;

    /// The chunks of the program without which it cannot be drawn.
    fn needs(&self) -> &'static [Chunk] {
        &[]
    }

    /// Where a view is shown when somebody asks for it here.
    fn place(&self, page: &Page, view: ViewId) -> Place;

    /// The title of the tab, if it is always the same.
    fn title(&self) -> Option<Key> {
        None
    }

    /// Whether it shows the run. Otherwise the run waits.
    fn has_run(&self) -> bool {
        true
    }

    /// The member whose knowledge is shown in place of the whole run.
    fn member(&self, _page: &Page) -> Option<NodeId> {
        None
    }

    /// What a message means here. `None` if it does nothing.
    fn divert(&self, _page: &Page, message: Message) -> Option<Message> {
        Some(message)
    }

    /// What follows everything that somebody does.
    fn follow(&self, _page: &mut Page) {}

    /// Cleans up before another kind of page is shown.
    fn leave(&self, _page: &mut Page) {}

    /// Whether keyboard shortcuts other than Escape work.
    fn has_shortcuts(&self) -> bool {
        true
    }

    /// Whether the text of a lesson leads through the run.
    fn leads(&self) -> bool {
        false
    }
}
