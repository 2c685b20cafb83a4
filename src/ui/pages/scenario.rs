//! Opens the script or the built-in scenario of a URL, in the playground, with the embed's panels, or in the
//! workbench.

use super::{EmbedRoute, Page, PlaygroundRoute, Route, chunks};
use crate::ui::player::{Effect, Lifecycle, ViewId};
use crate::ui::router::{Parameter, RouteId, ScenarioSource};
use crate::ui::tools::{scenario_bar, scenarios};
use crate::view::scenarios::CaptionedRun;
use crate::words::tr;
use yew::prelude::*;

impl Page {
    pub(super) fn open_scenario(&mut self, source: ScenarioSource) {
        self.player.playback.is_playing = false;
        let message = match source {
            ScenarioSource::Script(text) => scenario_bar::Message::OpenScript(text),
            ScenarioSource::BuiltIn(name) => scenario_bar::Message::OpenBuiltIn(name),
        };
        self.update(message.into());
    }

    /// Opens the scenario of `?workbench=scenarios&scenario=NAME`, as its button in the list does. The name leaves the
    /// URL, so that a reload resumes the run instead of replacing it.
    pub(super) fn open_scenario_in_workbench(&mut self) {
        if self.location.route != RouteId::Workbench || self.location.run().is_some() {
            return;
        }
        let name = self.location.get(Parameter::Scenario);
        let Some(scenario) = name.and_then(chunks::workbench::find_scenario) else {
            return;
        };
        self.update(scenarios::Message::Open(scenario).into());
        self.location.set(Parameter::Scenario, None);
        self.effects
            .push(Effect::ReplaceUrl(self.location.to_url()));
    }

    /// Switches to the scenario's run, which is paused.
    pub(super) fn show_scenario(&mut self, run: CaptionedRun) {
        self.save_before_leaving();
        self.player.replace_session(run.session, false);
        self.player.script = Some(run.usage);
        self.runs.initial_generation = self.player.run_generation();
        chunks::apply_lifecycle(&mut self.tools, Lifecycle::Reset);
        let has_playground = self.location.route == PlaygroundRoute::STANDALONE.id();
        self.set_route(if run.fits_playground && has_playground {
            &PlaygroundRoute::STANDALONE
        } else {
            &EmbedRoute
        });
        self.tools.client.start(&self.player);
        self.tools.playground.init_for_session(&self.player, false);
        if run.shows_logs && self.location.get(Parameter::View).is_none() {
            self.layout.stage_view = ViewId::Logs;
        }
        self.layout.close(ViewId::Why);
        self.layout.close_overlays();
    }

    /// Returns whether the URL's scenario has neither opened nor failed yet.
    pub(super) fn is_opening_scenario(&self) -> bool {
        self.transition.is_some() && self.location.has_scenario()
    }

    /// Returns whether a scenario or its problems are on screen.
    pub(super) fn shows_scenario(&self) -> bool {
        self.player.script.is_some() || !self.tools.scenario_bar.problems.is_empty()
    }

    pub(super) fn view_scenario_bar(&self) -> Html {
        html! { if self.player.script.is_some() { {chunks::lesson::view_scenario_bar(self)} } }
    }

    /// Renders the page's content while its scenario can't be shown.
    pub(super) fn view_instead_of_scenario(&self) -> Option<Html> {
        if !self.tools.scenario_bar.problems.is_empty() {
            return Some(html! {
                <main class="pg-script-error" data-fixed-height="">
                    <div role="alert"><h1>{tr!("block.failed")}</h1>{chunks::lesson::view_script_problems(self)}</div>
                </main>
            });
        }
        (self.is_opening_scenario() && self.player.script.is_none()).then(|| {
            html! { <main class="pg-script-loading" data-unknown-height=""><h1>{tr!("playground.loading")}</h1></main> }
        })
    }
}
