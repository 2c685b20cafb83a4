//! The *Embed* tab of the *Share* dialog, which generates and previews the snippet that embeds a run, a lesson or typed
//! logs in a host page.

mod panel;
mod scorm;
#[cfg(test)]
mod tests;

use crate::ui::player::{Chunk, Permission, Player, Tool, ViewId};
use crate::ui::router::{Location, Parameter};
pub(crate) use panel::view;
use quorum_script::BlockView;
use quorum_sharing::embed::{
    EmbedContent, EmbedFormat, EmbedOptions, ShareableLesson, cut_links_url_value, roles_url_value,
};
use quorum_view::frame;
use quorum_view::playground::supports_session;
use quorum_words::tr;

#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Message {
    /// Selects the embed's layout: the playground, the workbench or a custom set of panels.
    SetLayout(EmbedLayout),
    /// Shows or hides the panel at this index of [`ViewId::EMBEDDABLE`].
    TogglePanel(usize),
    /// Grants or revokes the permission at this index of [`Permission::ALL`].
    TogglePermission(usize),
    /// Sets the text of the field that selects the embedded lesson's starting step. Empty means the first step.
    SetStartStep(String),
    /// Sets the text of the width field, in pixels. Empty means the full available width.
    SetWidth(String),
    /// Sets the text of the height field, in pixels.
    SetHeight(String),
    /// Sets the language code. Empty means the visitor's language.
    SetLanguage(String),
    /// Sets the colour theme. Empty means the visitor's theme.
    SetTheme(String),
    /// Sets whether the embed shows a static poster image until the visitor clicks it.
    SetPosterEnabled(bool),
    SetStartsPaused(bool),
    SetView(BlockView),
    SetIncludesExperiment(bool),
    /// Selects the snippet's format: iframe or custom element.
    SetFormat(EmbedFormat),
    /// Reports whether the snippet was copied to the clipboard.
    Copied(bool),
    /// Reports that the SCORM package was downloaded, or why it could not be built.
    ScormExportFinished(Result<(), String>),
}

/// The page of the app that displays an embedded simulation run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) enum EmbedLayout {
    #[default]
    Playground,
    /// The stage (cluster diagram) with the panels that the user has selected.
    CustomPanels,
    Workbench,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct State {
    /// The URL fragment that encodes the simulation run as of when the dialog opened, or the error from encoding it.
    run_fragment: Option<Result<String, String>>,
    /// The `poster` query parameter, which encodes the preview image's roles and cut links.
    poster_param: String,
    /// The open lesson, unless the user has chosen to share its run.
    lesson: Option<ShareableLesson>,
    /// The link to the typed logs, which are embedded instead of a run.
    logs: Option<Location>,
    /// The link to the scenario, which is embedded with its captions instead of its run.
    pub scenario: Option<Location>,
    layout: EmbedLayout,
    /// Whether the playground page supports the simulation run's cluster.
    fits_playground: bool,
    /// For each embeddable panel, whether the user has changed its visibility from [`DEFAULT_PANELS`].
    toggled_panels: [bool; ViewId::EMBEDDABLE.len()],
    denied_permissions: [bool; Permission::ALL.len()],
    start_step: String,
    width: String,
    height: String,
    language: String,
    theme: String,
    skips_poster: bool,
    starts_paused: bool,
    view: BlockView,
    /// The name of the experiment to which the run belongs, if any.
    pub experiment: Option<String>,
    omits_experiment: bool,
    format: EmbedFormat,
    copied: Option<bool>,
    scorm_export_result: Option<Result<(), String>>,
}

/// The default visibility of each panel in [`ViewId::EMBEDDABLE`]. Only two panels fit an iframe of the default height.
const DEFAULT_PANELS: [bool; ViewId::EMBEDDABLE.len()] = [true, true, false, false];
const MIN_HEIGHT_PX: u32 = 320;
const DEFAULT_HEIGHT_PX: u32 = 500;
const DEFAULT_LOGS_HEIGHT_PX: u32 = 640;

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Export;

    fn update(&mut self, message: Message, _: &mut Player) {
        self.copied = None;
        match message {
            Message::SetLayout(page) => self.layout = page,
            Message::TogglePanel(index) => self.toggled_panels[index] = !self.toggled_panels[index],
            Message::TogglePermission(index) => {
                self.denied_permissions[index] = !self.denied_permissions[index]
            }
            Message::SetStartStep(text) => self.start_step = text,
            Message::SetWidth(text) => self.width = text,
            Message::SetHeight(text) => self.height = text,
            Message::SetLanguage(language) => self.language = language,
            Message::SetTheme(theme) => self.theme = theme,
            Message::SetPosterEnabled(poster) => self.skips_poster = !poster,
            Message::SetStartsPaused(paused) => self.starts_paused = paused,
            Message::SetView(view) => self.view = view,
            Message::SetIncludesExperiment(includes) => self.omits_experiment = !includes,
            Message::SetFormat(format) => self.format = format,
            Message::Copied(copied) => self.copied = Some(copied),
            Message::ScormExportFinished(result) => self.scorm_export_result = Some(result),
        }
    }

    fn refresh(&mut self, player: &Player) {
        if !player.open_views.iter().any(|view| view.is_share_tab()) {
            self.run_fragment = None;
        }
    }
}

impl State {
    /// Sets the content to embed: `logs`, or else `lesson`, or else the run as it is when the dialog opens.
    pub(crate) fn prepare(
        &mut self,
        player: &Player,
        lesson: Option<&ShareableLesson>,
        logs: Option<&Location>,
    ) {
        let is_changed = (lesson, logs) != (self.lesson.as_ref(), self.logs.as_ref());
        if is_changed || self.run_fragment.is_none() {
            (self.lesson, self.logs) = (lesson.cloned(), logs.cloned());
            (self.copied, self.scorm_export_result) = (None, None);
        }
        if self.run_fragment.is_none() {
            self.run_fragment = Some(player.share_fragment());
            self.view = player
                .open_views
                .iter()
                .find_map(|it| it.block_view())
                .unwrap_or_default();
            self.fits_playground = supports_session(&player.session);
            let members = frame(&player.session).members;
            self.poster_param =
                roles_url_value(&members) + &cut_links_url_value(&members, player.session.world());
        }
    }

    /// Returns the selected embed page, or `CustomPanels` if the playground is selected but can't show the run.
    fn effective_layout(&self) -> EmbedLayout {
        match self.layout {
            EmbedLayout::Playground if !self.fits_playground => EmbedLayout::CustomPanels,
            page => page,
        }
    }

    /// Returns, for each entry of [`ViewId::EMBEDDABLE`], whether the embed hides that panel.
    fn hidden_panels(&self) -> [bool; DEFAULT_PANELS.len()] {
        std::array::from_fn(|index| DEFAULT_PANELS[index] == self.toggled_panels[index])
    }

    fn default_height(&self) -> u32 {
        if self.logs.is_some() {
            DEFAULT_LOGS_HEIGHT_PX
        } else {
            DEFAULT_HEIGHT_PX
        }
    }

    /// Builds the `EmbedOptions` from the dialog's options, or returns the message that says why embedding is impossible.
    fn build_embedding(&self) -> Result<EmbedOptions, String> {
        if let Some(logs) = &self.logs {
            let parameters = named_values(logs, [Parameter::Logs, Parameter::Answers]);
            let parameters = parameters.chain(self.appearance_parameters()).collect();
            return Ok(self.with_size(
                EmbedContent::Run(String::new()),
                tr!("given.question").to_owned(),
                parameters,
            ));
        }
        let (content, title) = match (&self.lesson, &self.run_fragment) {
            _ if let Some(scenario) = &self.scenario => (
                EmbedContent::Run(scenario.fragment.clone()),
                tr!("embed.run").to_owned(),
            ),
            (Some(lesson), _) => {
                let step = self.start_step.trim().parse().unwrap_or(1).max(1);
                (lesson.content_at_step(step)?, lesson.title.clone())
            }
            (None, Some(link)) => (
                EmbedContent::Run(link.clone()?),
                tr!("embed.run").to_owned(),
            ),
            (None, None) => return Err(String::new()),
        };
        let mut parameters = Vec::new();
        let list = |names: &[&str], excluded: &[bool], none: &str| {
            let names = names.iter().zip(excluded).filter(|(_, out)| !**out);
            let names: Vec<&str> = names.map(|(name, _)| *name).collect();
            if names.is_empty() {
                none.to_owned()
            } else {
                names.join(",")
            }
        };
        if let Some(scenario) = &self.scenario {
            parameters.push(("playground", String::new()));
            parameters.extend(named_values(
                scenario,
                [Parameter::Scenario, Parameter::View],
            ));
        } else if self.lesson.is_none() {
            let names = ViewId::EMBEDDABLE.map(|(name, _)| name);
            match self.effective_layout() {
                EmbedLayout::Playground => {
                    parameters.push(("playground", String::new()));
                    let experiment = self.experiment.clone().filter(|_| !self.omits_experiment);
                    parameters.extend(experiment.map(|name| ("experiment", name)));
                }
                EmbedLayout::CustomPanels => {
                    parameters.push(("show", list(&names, &self.hidden_panels(), "stage")))
                }
                EmbedLayout::Workbench => {}
            }
            parameters.extend(
                (self.view != BlockView::Ring).then(|| ("view", self.view.name().to_owned())),
            );
            // No `play` is needed for the playground, which autoplays, or with a poster, which plays when clicked.
            if self.skips_poster
                && !self.starts_paused
                && self.effective_layout() != EmbedLayout::Playground
            {
                parameters.push(("play", "yes".to_owned()));
            }
        }
        parameters.extend(self.starts_paused.then(|| ("play", "no".to_owned())));
        if self.denied_permissions.contains(&true) {
            let names = Permission::ALL.map(|(name, _)| name);
            parameters.push(("allow", list(&names, &self.denied_permissions, "play")));
        }
        parameters.extend(self.appearance_parameters());
        if !self.skips_poster {
            let mut poster = self.poster_param.clone();
            // A lesson or a scenario doesn't start at the current moment, so it gets only the roles.
            let is_run = self.lesson.is_none() && self.scenario.is_none();
            poster.retain(|it| it.is_ascii_alphabetic() || is_run);
            parameters.push(("poster", poster));
        }
        Ok(self.with_size(content, title, parameters))
    }

    fn appearance_parameters(&self) -> impl Iterator<Item = (&'static str, String)> {
        let overrides = [
            ("lang", self.language.clone()),
            ("theme", self.theme.clone()),
        ];
        overrides.into_iter().filter(|(_, value)| !value.is_empty())
    }

    fn with_size(
        &self,
        content: EmbedContent,
        title: String,
        parameters: Vec<(&'static str, String)>,
    ) -> EmbedOptions {
        let height = self.height.trim().parse();
        EmbedOptions {
            content,
            title,
            parameters,
            width: self.width.trim().parse().unwrap_or(0),
            height: height.unwrap_or(self.default_height()).max(MIN_HEIGHT_PX),
        }
    }
}

/// Returns the names and values of those `parameters` that `location` has.
fn named_values(
    location: &Location,
    parameters: [Parameter; 2],
) -> impl Iterator<Item = (&'static str, String)> {
    let parameters = parameters.into_iter();
    parameters.filter_map(|it| Some((it.name(), location.get(it)?.to_owned())))
}
