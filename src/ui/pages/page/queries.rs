//! Questions about the whole page that routes, views and the root component ask. They change nothing.

use super::Page;
use crate::ui::pages::routes::Announcements;
use crate::ui::pages::{EmbedRoute, MemberRoute, Route, WorkbenchRoute, chunks};
use crate::ui::player::{Chunk, ViewId};
use crate::ui::router::{Location, RouteId};
use crate::ui::tools::Message;

impl Page {
    /// Returns the meaning of the current URL.
    pub(crate) fn location(&self) -> &Location {
        self.navigator.location()
    }

    pub(crate) fn is_on_route(&self, route: RouteId) -> bool {
        self.route.id() == route
    }

    /// Returns whether keyboard shortcuts have a simulation run or a replay of real etcd logs on screen to act on.
    pub(crate) fn shows_run_or_incident(&self) -> bool {
        self.route.info().shows_run || self.player.incident.is_some()
    }

    /// Returns the route for showing a simulation run: the iframe route if embedded, otherwise the full simulator.
    pub(crate) fn simulation_route(&self) -> &'static dyn Route {
        if self.is_embedded {
            &EmbedRoute
        } else {
            &WorkbenchRoute
        }
    }

    /// Returns the route that `Navigation::ToggleMemberView` leads to, if any, and the element to focus there.
    pub(crate) fn member_view_toggle(&self) -> Option<(&'static dyn Route, &'static str)> {
        match self.route.id() {
            RouteId::Workbench => Some((&MemberRoute, "#know-leave")),
            RouteId::Member => Some((
                &WorkbenchRoute,
                ".inspector .be, .member[aria-pressed=true]",
            )),
            _ => None,
        }
    }

    /// Returns whether a scenario or its problems are on screen.
    pub(in crate::ui::pages) fn shows_scenario(&self) -> bool {
        self.player.script.is_some() || !self.tools.scenario_bar.problems.is_empty()
    }

    /// Returns whether the Wasm chunk of the current route is loaded.
    pub(in crate::ui::pages) fn is_route_loaded(&self) -> bool {
        self.route.info().chunk.is_loaded()
    }

    /// Returns whether the console is open, but its Wasm chunk is still on its way.
    pub(crate) fn is_console_loading(&self) -> bool {
        self.layout.is_open(ViewId::Console)
            && !Chunk::Console.is_loaded()
            && !self.chunk_queue.has_failed(Chunk::Console)
    }

    /// Returns whether screen readers are told of a new status line.
    pub(crate) fn announces_status(&self) -> bool {
        match self.route.info().announcements {
            Announcements::Always => true,
            Announcements::WhilePaused => !self.player.playback.is_playing,
            Announcements::Never => false,
        }
    }

    /// Returns the message that continues a UI panel's background work (such as a search), and the milliseconds to wait
    /// before sending it. Returns `None` if there is no such work.
    pub(crate) fn next_tool_work_message(&self) -> Option<(Message, u32)> {
        chunks::next_background_message(&self.tools)
    }
}
