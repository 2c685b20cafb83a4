//! App startup: creates the page for the first URL, and applies its parameters.

use super::navigation::{Transition, route_for};
use super::url_parameters::invalid_value_error;
use super::{Page, UrlParameters};
use crate::cluster::EtcdVersion;
use crate::timeline::Session;
use crate::ui::player::{FastForwardTarget, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use crate::ui::storage::RunStore;
use crate::ui::tools::{lesson, what_if};
use crate::view::settings::Preset;
use crate::words::tr;

/// The cluster size and seed of the workbench on a first visit.
const DEFAULT_MEMBERS_AND_SEED: (usize, u64) = (5, 7);

pub(super) fn default_cluster(version: EtcdVersion) -> Session {
    let (members, seed) = DEFAULT_MEMBERS_AND_SEED;
    let options = Preset::default().options_with_members(members);
    Session::with_etcd_version(options, seed, version).expect("the default cluster is valid")
}

/// Returns the etcd version of the default cluster. An embed keeps the older one: the page around it may tell readers
/// which commands to type.
pub(super) fn etcd_version(location: &Location, is_framed: bool) -> EtcdVersion {
    if is_framed || location.has(Parameter::Show) {
        EtcdVersion::default()
    } else {
        EtcdVersion::LATEST
    }
}

impl Page {
    /// Creates the page for the first URL. [`Page::settle`] then opens its content.
    pub(crate) fn start(
        location: Location,
        store: RunStore,
        is_framed: bool,
        has_finished_tour: bool,
    ) -> Page {
        let mut page = match location.route {
            RouteId::Home | RouteId::Playground => {
                Page::new_playground(location.route == RouteId::Playground, has_finished_tour)
            }
            _ => Page::workbench_with_version(etcd_version(&location, is_framed)),
        };
        let mut parameters = UrlParameters::parse(location.parameters().to_vec());
        page.url_errors = std::mem::take(&mut parameters.errors);
        page.player.permissions = parameters.permissions.clone();
        let for_exercise =
            (is_framed && location.route == RouteId::LogEditor).then(|| vec![ViewId::Write]);
        if let Some(views) = parameters.embedded_views.take().or(for_exercise) {
            (page.layout.embed_views, page.is_embedded) = (views, true);
        }
        page.url_parameters = Some(parameters);
        (page.runs.store, page.is_framed) = (store, is_framed);
        (page.location, page.transition) = (location, Some(Transition::AwaitingChunks));
        page.set_route(route_for(page.location.route));
        page.report_unavailable_view();
        page
    }

    /// Creates the workbench as it appears on a first visit.
    pub(crate) fn default_workbench() -> Page {
        Page::workbench_with_version(EtcdVersion::LATEST)
    }

    fn workbench_with_version(version: EtcdVersion) -> Page {
        let mut page = Page::new(default_cluster(version));
        page.player.playback.enable_auto_speed();
        page
    }

    /// Applies the pending URL parameters, once. Call it after the run or lesson that they refer to has loaded.
    pub fn apply_url_parameters(&mut self) {
        let Some(parameters) = self.url_parameters.take() else {
            return;
        };
        if parameters.uses_paper_preset && !self.player.session.world().uses_paper_preset() {
            if Parameter::Paper.applies_to(self.route.id())
                && self.player.run_generation() == 0
                && parameters.experiment.is_none()
            {
                self.start_paper_cluster();
            } else {
                self.url_errors.push(tr!("embed.paper-alone").to_owned());
            }
        }
        if parameters.opens_scenarios {
            self.layout.open(ViewId::Scenarios);
            self.open_scenario_in_workbench();
        }
        if let Some(name) = parameters.experiment {
            self.open_experiment(name);
        }
        if let Some(speed) = parameters.speed {
            self.player.playback.set_speed(speed);
        }
        let position = self.tools.lesson.name_step_and_count();
        if let (Some(step), Some((_, resumed, steps))) = (parameters.step, position) {
            // `step == steps` is valid: it is the lesson's end screen.
            self.url_errors.extend((step > steps).then(|| {
                invalid_value_error("step", &(step + 1).to_string(), &format!("step={steps}"))
            }));
            // Opening the step again would restart its task.
            if step != resumed {
                self.update(lesson::Message::GoToStep(step).into());
            }
        }
        if let Some(at) = parameters.seek_to {
            self.player.seek_time(at);
        }
        self.starts_paused = self.is_embedded && parameters.autoplay == Some(false);
        // Lessons control their own playback.
        let was_started = parameters.started_from_poster && !self.tools.lesson.is_active();
        if let Some(play) = parameters.autoplay.or(was_started.then_some(true)) {
            self.player.playback.is_playing = play
                && self.route.shows_run()
                && self.tools.lesson.pending_decision(&self.player).is_none();
        }
        if let Some(at) = parameters.seek_to {
            // A new run must first be simulated up to this time.
            self.player.fast_forward_to(FastForwardTarget::Time(at));
        }
        if let Some(code) = parameters
            .what_if_code
            .filter(|_| Parameter::Compare.applies_to(self.route.id()))
        {
            self.update(what_if::Message::OpenEncoded(code).into());
        }
        self.refresh();
    }
}
