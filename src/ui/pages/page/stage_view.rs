//! Decides which view has the stage: the user's choice, the URL's, or that of a lesson's or a scenario's step.

use super::Page;
use crate::ui::player::ViewId;
use crate::ui::router::Parameter;
use quorum_lessons::UiPart;
use quorum_script::BlockView;

/// The parts of a lesson that take the stage's place.
const LESSON_FIGURES: [(UiPart, ViewId); 3] = [
    (UiPart::LogsView, ViewId::Logs),
    (UiPart::StatesView, ViewId::States),
    (UiPart::QuorumTable, ViewId::QuorumTable),
];

impl Page {
    /// Returns the view that has the stage. The ring returns while the user chooses the sides of a partition.
    pub(in crate::ui::pages) fn shown_view(&self) -> ViewId {
        let (route, chosen) = (self.route.info(), self.layout.stage_view);
        // Server logs reveal too little for the other views.
        if self.tools.cards.is_choosing_sides() || !route.shows_run && chosen != ViewId::Sequence {
            ViewId::Stage
        } else if route.lesson_chooses_view {
            let mentioned = LESSON_FIGURES
                .into_iter()
                .find(|it| self.tools.lesson.step_mentions_ui_part(it.0));
            mentioned.map_or(ViewId::Stage, |it| it.1)
        } else {
            chosen
        }
    }

    pub(in crate::ui::pages) fn shows_logs_view(&self) -> bool {
        self.shown_view() == ViewId::Logs
    }

    /// Returns whether another view has the place of the ring.
    pub(in crate::ui::pages) fn shows_figure(&self) -> bool {
        ![ViewId::Stage, ViewId::SideBySide].contains(&self.shown_view())
    }

    /// Returns the views of the scenario's `view` lines. There are none if the URL overrides them.
    pub(in crate::ui::pages) fn scripted_views(&self) -> &[BlockView] {
        let script = self
            .player
            .script
            .as_ref()
            .filter(|_| !self.layout.overrides_script);
        script.map_or(&[], |it| &it.views)
    }

    pub(in crate::ui::pages) fn hides_controls(&self) -> bool {
        self.player
            .script
            .as_ref()
            .is_some_and(|it| it.hides_controls)
    }

    /// Passes the scenario's step on to the stage. Returns whether that has changed anything.
    pub(super) fn follow_scenario_step(&mut self) -> bool {
        let step = self.tools.scenario_bar.shown_step;
        let range = step.and_then(|it| it.range);
        let has_moved = self.tools.sequence.step != range;
        if has_moved {
            self.tools.sequence.step = range;
        }
        // The reader's own choice lasts until the script asks for another view.
        let view = step
            .filter(|_| !self.scripted_views().is_empty())
            .map(|it| ViewId::of(it.view));
        let is_new = std::mem::replace(&mut self.layout.scripted_view, view) != view;
        if let Some(view) = view.filter(|_| is_new) {
            self.layout.stage_view = view;
        }
        has_moved || is_new
    }

    pub(super) fn show_view_of_location(&mut self) {
        let requested = self.location().get(Parameter::View).map(str::trim);
        if requested != self.view_parameter() {
            self.layout.stage_view =
                ViewId::of(requested.and_then(BlockView::from_name).unwrap_or_default());
        }
    }

    /// Returns the value of `view` that a link to the run needs for the stage's content.
    pub(in crate::ui::pages) fn view_parameter(&self) -> Option<&'static str> {
        let view = self.layout.stage_view.block_view()?;
        (view != BlockView::Ring).then(|| view.name())
    }

    /// Returns the value of `view` in the page's own URL, where it would override a script's `view` lines.
    pub(in crate::ui::pages) fn own_view_parameter(&self) -> Option<&'static str> {
        match self
            .player
            .script
            .as_ref()
            .filter(|it| !it.views.is_empty())
        {
            Some(_) => self
                .layout
                .stage_view
                .block_view()
                .filter(|_| self.layout.overrides_script)
                .map(BlockView::name),
            None => self.view_parameter(),
        }
    }
}
