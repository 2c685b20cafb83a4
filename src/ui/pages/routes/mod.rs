//! The screens of the app. [`RouteInfo`] has the data in which they differ, and [`Route`] the behaviour.

mod embedded;
mod incident;
mod lesson;
mod log_editor;
mod member;
mod notes;
mod playground;
mod submissions;
mod workbench;

pub(crate) use embedded::EmbedRoute;
pub(crate) use incident::IncidentRoute;
pub(crate) use lesson::LessonRoute;
pub(crate) use log_editor::LogEditorRoute;
pub(crate) use member::MemberRoute;
pub(crate) use notes::NotesRoute;
pub(crate) use playground::PlaygroundRoute;
pub(crate) use submissions::SubmissionsRoute;
pub(crate) use workbench::WorkbenchRoute;

use super::Page;
use crate::ui::player::{Chunk, Policy, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::RunSlot;
use crate::ui::tools::Message;
use quorum_raft::NodeId;
use quorum_words::Key;
use yew::{Classes, Html};

pub(crate) fn route_for(id: RouteId) -> &'static dyn Route {
    match id {
        RouteId::Home => &PlaygroundRoute::HOME,
        RouteId::Playground => &PlaygroundRoute::STANDALONE,
        RouteId::Workbench => &WorkbenchRoute,
        RouteId::Member => &MemberRoute,
        RouteId::Embed => &EmbedRoute,
        RouteId::Lesson => &LessonRoute,
        RouteId::LogEditor => &LogEditorRoute,
        RouteId::Incident => &IncidentRoute,
        RouteId::Submissions => &SubmissionsRoute,
        RouteId::Notes => &NotesRoute,
    }
}

/// The route on which a requested view (panel) opens.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum TargetRoute {
    ThisRoute,
    /// The app switches to the workbench (the full simulator), which has every view.
    Workbench,
    /// The view can't be opened from the current route.
    Unavailable,
}

/// The way in which a route saves and resumes its run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Persistence {
    /// All branches and the playhead. If the URL names no run, the one in this slot opens.
    WholeRun(RunSlot),
    /// The current branch and the playground's state, from the user's first action on.
    Playground,
}

/// The times at which screen readers are told of a new status line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Announcements {
    Always,
    WhilePaused,
    Never,
}

/// The facts about a route that don't depend on the app's state.
pub(crate) struct RouteInfo {
    pub id: RouteId,
    /// The Wasm chunk that must be loaded before `view` can be called.
    pub chunk: Chunk,
    pub view: fn(&Page) -> Html,
    /// The CSS class to add to the `.page` root element.
    pub css_class: &'static str,
    /// The browser tab's title, or `None` if it depends on the open lesson or scenario.
    pub title: Option<Key>,
    /// Whether the route displays the simulation run. If not, the run is suspended.
    pub shows_run: bool,
    pub persistence: Persistence,
    /// The Wasm chunks to load in the background, in order.
    pub prefetched_chunks: &'static [Chunk],
    /// Whether they also load if the app is a part of a host page.
    pub prefetches_when_embedded: bool,
    /// Whether the route needs parts of `index.html` that other routes remove.
    pub needs_static_html: bool,
    /// Whether the lesson's step chooses between the ring and the *Logs* view, instead of the user.
    pub lesson_chooses_view: bool,
    pub announcements: Announcements,
    /// Whether keyboard shortcuts other than Escape are enabled.
    pub has_shortcuts: bool,
}

impl RouteInfo {
    /// Returns the facts of a route that is like the workbench in everything else.
    const fn new(
        id: RouteId,
        chunk: Chunk,
        view: fn(&Page) -> Html,
        css_class: &'static str,
    ) -> RouteInfo {
        RouteInfo {
            id,
            chunk,
            view,
            css_class,
            title: None,
            shows_run: true,
            persistence: Persistence::WholeRun(RunSlot::Workbench),
            prefetched_chunks: Chunk::PREFETCHED,
            prefetches_when_embedded: true,
            needs_static_html: false,
            lesson_chooses_view: false,
            announcements: Announcements::Always,
            has_shortcuts: true,
        }
    }
}

/// A top-level screen of the app, such as the workbench or a lesson. Routes have no state: they all share one [`Page`].
pub(crate) trait Route: Sync {
    fn info(&self) -> &RouteInfo;

    /// Returns the behaviour that the route asks of the tools.
    fn policy(&self, _page: &Page) -> Policy {
        Policy::without_run()
    }

    /// Returns the route on which the UI panel `view` opens, if the user requests the panel while `self` is shown.
    fn route_for_view(&self, _page: &Page, _view: ViewId) -> TargetRoute {
        TargetRoute::Unavailable
    }

    /// Returns the CSS classes of the `.page` root element that depend on the app's state.
    fn state_classes(&self, _page: &Page) -> Classes {
        Classes::new()
    }

    /// Returns the member whose local knowledge is shown instead of the whole cluster, if any.
    fn viewed_member(&self, _page: &Page) -> Option<NodeId> {
        None
    }

    /// Starts to show the navigator's location, which names this route. The required chunk is loaded.
    fn open(&self, page: &mut Page) {
        page.open_run_of_location();
    }

    /// Completes [`Route::open`], once the run or the lesson has opened or failed to.
    fn on_arrival(&self, _page: &mut Page) {}

    /// Cleans up before the app switches to another route.
    fn on_leave(&self, _page: &mut Page) {}

    /// Returns the route that the URL names while this one is shown.
    fn url_route(&self, _page: &Page) -> RouteId {
        self.info().id
    }

    /// Adds the state that a reload needs to `location`.
    fn describe(&self, page: &Page, mut location: Location) -> Location {
        location.set(Parameter::View, page.own_view_parameter());
        location
    }

    /// Returns the location of a link to the current run, without the run itself.
    fn share_location(&self, page: &Page) -> Location {
        let mut location = Location::new(RouteId::Workbench);
        location.set(Parameter::View, page.view_parameter());
        location
    }

    /// Replaces a message before it is handled, or drops it by returning `None`.
    fn intercept_message(&self, _page: &Page, message: Message) -> Option<Message> {
        Some(message)
    }

    /// Runs after each message has been handled.
    fn after_update(&self, _page: &mut Page) {}

    /// Runs after `wall_us` of playback. Returns whether to re-render.
    fn after_playback(&self, _page: &mut Page, _wall_us: u64) -> bool {
        false
    }

    /// Runs after the tools have refreshed their view models.
    fn after_refresh(&self, _page: &mut Page) {}
}

impl dyn Route {
    pub(crate) fn id(&self) -> RouteId {
        self.info().id
    }
}
