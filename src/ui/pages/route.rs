//! The [`Route`] trait: everything in which the screens differ.

use super::{Page, SavedPosition};
use crate::raft::NodeId;
use crate::ui::player::{Chunk, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::{RunSlot, StoredRun};
use crate::ui::tools::Message;
use crate::words::Key;
use yew::{Classes, Html};

/// The route on which a requested view (panel) opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TargetRoute {
    ThisRoute,
    /// The app switches to the workbench (the full simulator), which has every view.
    Workbench,
    /// The view can't be opened from the current route.
    Unavailable,
}

/// A top-level screen of the app, such as the workbench or a lesson. Routes have no state: they all share one [`Page`].
pub trait Route: Sync {
    fn id(&self) -> RouteId;

    /// Returns the behaviour that the route asks of the tools.
    fn policy(&self, page: &Page) -> Policy;

    /// Starts to show `Page::location`, which names this route. The required chunk is loaded.
    fn open(&self, page: &mut Page) {
        page.open_run_of_location();
    }

    /// Opens the run to show if the location names none.
    fn open_saved_run(&self, page: &mut Page) {
        page.open_slot(RunSlot::Workbench);
    }

    /// Completes [`Route::open`], once the run or the lesson has opened or failed to.
    fn on_arrival(&self, _page: &mut Page) {}

    /// Returns the route that the URL names while this one is shown.
    fn url_route(&self, _page: &Page) -> RouteId {
        self.id()
    }

    /// Adds the state that a reload needs to `location`.
    fn describe(&self, page: &Page, mut location: Location) -> Location {
        location.set(Parameter::View, page.view_parameter());
        location
    }

    /// Returns the location of a link to the current run, without the run itself.
    fn share_location(&self, page: &Page) -> Location {
        let mut location = Location::new(RouteId::Workbench);
        location.set(Parameter::View, page.view_parameter());
        location
    }

    /// Returns the encoded run and its playback state. `last_code` is the last result, if there was no action since.
    fn encode_run(&self, page: &Page, last_code: Option<&str>) -> (String, String) {
        let code =
            last_code.map_or_else(|| page.player.session.save().to_base64url(), str::to_owned);
        let state = SavedPosition::capture(page, &code).to_text();
        (code, state)
    }

    /// Returns whether the first run is saved before the user acts in it.
    fn saves_initial_run(&self) -> bool {
        true
    }

    /// Continues a run that has just been opened, possibly from storage. Returns `false` to leave it to the workbench.
    fn adopt_run(&self, _page: &mut Page, _stored: Option<&StoredRun>) -> bool {
        false
    }

    /// Returns whether the route needs parts of `index.html` that other routes remove.
    fn needs_static_html(&self) -> bool {
        false
    }

    /// Returns the Wasm chunks to load in the background, in order.
    fn prefetched_chunks(&self, _page: &Page) -> &'static [Chunk] {
        Chunk::PREFETCHED
    }

    /// Returns whether the *Logs* view is selected instead of the ring.
    fn selects_logs_view(&self, page: &Page) -> bool {
        page.layout.stage_view == ViewId::Logs
    }

    /// Returns whether screen readers are told of a new status line.
    fn announces_status(&self, _page: &Page) -> bool {
        true
    }

    /// Runs after `wall_us` of playback. Returns whether to re-render.
    fn after_playback(&self, _page: &mut Page, _wall_us: u64) -> bool {
        false
    }

    /// Runs after the tools have refreshed their view models.
    fn after_refresh(&self, _page: &mut Page) {}

    /// Returns the CSS classes to add to the `.page` root element.
    fn css_classes(&self, page: &Page) -> Classes;

    fn view(&self, page: &Page) -> Html;

    /// Returns the Wasm chunk that must be loaded before the route can render.
    fn required_chunk(&self) -> Chunk {
        Chunk::Core
    }

    /// Returns the route on which the UI panel `view` opens, if the user requests the panel while `self` is shown.
    fn route_for_view(&self, page: &Page, view: ViewId) -> TargetRoute;

    /// Returns the browser tab's title, or `None` if it depends on the open lesson or scenario.
    fn title(&self) -> Option<Key> {
        None
    }

    /// Returns whether the route displays the simulation run. If not, the run is suspended.
    fn shows_run(&self) -> bool {
        true
    }

    /// Returns the member whose local knowledge is shown instead of the whole cluster, if any.
    fn viewed_member(&self, _page: &Page) -> Option<NodeId> {
        None
    }

    /// Replaces a message before it is handled, or drops it by returning `None`.
    fn intercept_message(&self, _page: &Page, message: Message) -> Option<Message> {
        Some(message)
    }

    /// Runs after each message has been handled.
    fn after_update(&self, _page: &mut Page) {}

    /// Cleans up before the app switches to another route.
    fn on_leave(&self, _page: &mut Page) {}

    /// Returns whether keyboard shortcuts other than Escape are enabled.
    fn has_shortcuts(&self) -> bool {
        true
    }
}
