//! The meaning of a URL. [`Location::parse`] turns a URL into a route, and [`Location::to_url`] does the reverse.
//!
//! `start/route.js` selects the same route before the Wasm module has loaded. Both are tested with `tests/routes.txt`.

mod parameters;
mod query;
#[cfg(test)]
mod tests;

pub(crate) use parameters::{
    ALWAYS_ON_FEATURES, DefaultRoute, Lifetime, PANEL_NAMES, Parameter, ValueType,
};

const LESSON_PREFIX: &str = "#l=";
const SCRIPT_PREFIX: &str = "#s=";
const INCIDENT_PREFIX: &str = "#n=";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RouteId {
    /// The playground with the top bar, the course and the FAQ.
    Home,
    /// The playground on its own.
    Playground,
    Workbench,
    /// The workbench's view of what one member knows.
    Member,
    /// The stage with the panels in `show`.
    Embed,
    Lesson,
    LogEditor,
    Incident,
    Submissions,
    /// *Put a cluster in your notes*.
    Notes,
}

/// The origin of a scenario with captions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ScenarioSource {
    /// The text of an author's script.
    Script(String),
    /// The name of a built-in scenario.
    BuiltIn(String),
}

impl RouteId {
    pub(crate) const ALL: [RouteId; 10] = [
        RouteId::Home,
        RouteId::Playground,
        RouteId::Workbench,
        RouteId::Member,
        RouteId::Embed,
        RouteId::Lesson,
        RouteId::LogEditor,
        RouteId::Incident,
        RouteId::Submissions,
        RouteId::Notes,
    ];

    /// Returns the name that the loader and the previews use.
    pub(crate) fn name(self) -> &'static str {
        match self {
            RouteId::Home => "home",
            RouteId::Playground => "playground",
            RouteId::Workbench => "workbench",
            RouteId::Member => "member",
            RouteId::Embed => "embedded",
            RouteId::Lesson => "lesson",
            RouteId::LogEditor => "log-editor",
            RouteId::Incident => "incident",
            RouteId::Submissions => "proofs",
            RouteId::Notes => "notes",
        }
    }

    /// Returns the query of a link to the route.
    pub(crate) fn url(self) -> String {
        Location::new(self).to_url()
    }
}

/// A route with its content and settings: everything that a URL says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Location {
    pub route: RouteId,
    /// The parameters, except those that only select a route. A lesson in the fragment is here too, as `lesson`.
    parameters: Vec<(String, String)>,
    /// The fragment with its `#`: a run, a script, an incident, a submission or an anchor. Empty if there is none.
    pub fragment: String,
}

impl Location {
    pub(crate) fn new(route: RouteId) -> Location {
        Location {
            route,
            parameters: Vec::new(),
            fragment: String::new(),
        }
    }

    /// Returns the location of a lesson, given its name, its path or the fragment that contains it.
    pub(crate) fn of_lesson(lesson: &str) -> Location {
        Location::new(RouteId::Lesson).with(Parameter::Lesson, lesson)
    }

    /// Returns the location at which the playground plays `script`.
    pub(crate) fn of_script(script: &str) -> Location {
        Location::new(RouteId::Playground).with_script(script)
    }

    /// Returns the location at which *Put a cluster in your notes* edits `script`.
    pub(crate) fn of_editor(script: &str) -> Location {
        Location::new(RouteId::Notes).with_script(script)
    }

    pub(crate) fn with_script(self, script: &str) -> Location {
        self.with_fragment(SCRIPT_PREFIX.to_owned() + &query::encode_fragment(script))
    }

    /// Returns the script in the fragment.
    pub(crate) fn script(&self) -> Option<String> {
        self.fragment.strip_prefix(SCRIPT_PREFIX).map(query::decode)
    }

    /// Interprets the query and the fragment of `url`. `is_framed` is whether the app is in an iframe.
    pub(crate) fn parse(url: &str, is_framed: bool) -> Location {
        let (url, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
        let mut location = Location::new(RouteId::Home);
        for (name, value) in query::parse(url.split_once('?').map_or("", |it| it.1)) {
            location.set_by_name(&name, Some(&value));
        }
        if fragment.starts_with(LESSON_PREFIX) {
            location.set(Parameter::Lesson, Some(fragment));
        } else if fragment != "#" {
            location.fragment = fragment.to_owned();
        }
        let (route, has_run) = (
            location.select_route(is_framed),
            location.run_fragment().is_some(),
        );
        location.route = route;
        location
            .parameters
            .retain(|(name, value)| match Parameter::named(name) {
                Some(
                    Parameter::Playground
                    | Parameter::Incident
                    | Parameter::Proofs
                    | Parameter::Notes,
                ) => false,
                Some(Parameter::Workbench) => value == "scenarios",
                Some(Parameter::Lesson) => !has_run,
                Some(Parameter::Logs) => Parameter::Logs.applies_to(route) && !value.is_empty(),
                Some(Parameter::Member) => Parameter::Member.applies_to(route),
                _ => true,
            });
        location
    }

    fn select_route(&self, is_framed: bool) -> RouteId {
        let (has, has_run) = (
            |parameter| self.has(parameter),
            self.run_fragment().is_some(),
        );
        let is_panel_list = |list: &str| {
            list.trim()
                .split([',', ' '])
                .all(|it| PANEL_NAMES.contains(&it) || ALWAYS_ON_FEATURES.contains(&it))
        };
        let workbench = if has(Parameter::Workbench) && has(Parameter::Member) {
            RouteId::Member
        } else {
            RouteId::Workbench
        };
        if has(Parameter::Lesson) && !has_run {
            if self.get(Parameter::Workbench) == Some("lesson") {
                workbench
            } else {
                RouteId::Lesson
            }
        } else if has(Parameter::Logs) && !has_run {
            RouteId::LogEditor
        } else if has(Parameter::Incident) {
            RouteId::Incident
        } else if has(Parameter::Proofs) {
            RouteId::Submissions
        } else if has(Parameter::Notes) {
            RouteId::Notes
        } else if self.get(Parameter::Show).is_some_and(is_panel_list) {
            RouteId::Embed
        } else if [
            Parameter::Workbench,
            Parameter::Show,
            Parameter::Lesson,
            Parameter::Logs,
        ]
        .into_iter()
        .any(has)
        {
            workbench
        } else if self.names_scenario() {
            RouteId::Playground
        } else {
            match self.get(Parameter::Playground) {
                Some("home") if !is_framed => RouteId::Home,
                Some(_) => RouteId::Playground,
                None if is_framed || self.describes_run() => RouteId::Workbench,
                None => RouteId::Home,
            }
        }
    }

    /// Returns whether the location has a run or a setting for one. Without a route, such a URL opens the workbench.
    fn describes_run(&self) -> bool {
        let is_about_run = |parameter: &Parameter| {
            parameter.info().default_route != DefaultRoute::Home && self.has(*parameter)
        };
        self.run_fragment().is_some() || Parameter::ALL.iter().any(is_about_run)
    }

    /// Returns the query and the fragment, to be appended to the app's base URL.
    pub(crate) fn to_url(&self) -> String {
        let mut url = self.clone();
        let selector = match self.route {
            RouteId::Home => self
                .describes_run()
                .then_some((Parameter::Playground, "home")),
            RouteId::Playground => Some((Parameter::Playground, "")),
            RouteId::Workbench | RouteId::Member if self.has(Parameter::Lesson) => {
                Some((Parameter::Workbench, "lesson"))
            }
            RouteId::Workbench if self.run_fragment().is_some() => None,
            RouteId::Workbench | RouteId::Member => Some((Parameter::Workbench, "")),
            RouteId::Embed => Some((Parameter::Show, "stage")),
            RouteId::Lesson => Some((Parameter::Lesson, "")),
            RouteId::LogEditor => Some((Parameter::Logs, "")),
            RouteId::Incident => Some((Parameter::Incident, "")),
            RouteId::Submissions => Some((Parameter::Proofs, "")),
            RouteId::Notes => Some((Parameter::Notes, "")),
        };
        if let Some((parameter, value)) = selector {
            url.set(parameter, self.get(parameter).or(Some(value)));
        }
        // A lesson's text goes in the fragment, which is never sent to a server.
        if let Some(text) = self
            .get(Parameter::Lesson)
            .filter(|it| it.starts_with(LESSON_PREFIX))
        {
            url.set(Parameter::Lesson, Some(""));
            url.fragment = text.to_owned();
        }
        query::format(&url.parameters) + &url.fragment
    }

    pub(crate) fn parameters(&self) -> &[(String, String)] {
        &self.parameters
    }

    pub(crate) fn get(&self, parameter: Parameter) -> Option<&str> {
        let mut pairs = self.parameters.iter();
        let (_, value) = pairs.find(|(name, _)| name == parameter.name())?;
        Some(value)
    }

    pub(crate) fn has(&self, parameter: Parameter) -> bool {
        self.get(parameter).is_some()
    }

    /// Sets a parameter, or removes it for `None`.
    pub(crate) fn set(&mut self, parameter: Parameter, value: Option<&str>) {
        self.set_by_name(parameter.name(), value);
    }

    /// Keeps the parameters in the order of their table, with unknown ones last.
    fn set_by_name(&mut self, name: &str, value: Option<&str>) {
        self.parameters.retain(|it| it.0 != name);
        if let Some(value) = value {
            let rank =
                |name: &str| Parameter::named(name).map_or(usize::MAX, |known| known as usize);
            let index = self
                .parameters
                .partition_point(|it| rank(&it.0) <= rank(name));
            self.parameters
                .insert(index, (name.to_owned(), value.to_owned()));
        }
    }

    pub(crate) fn with(mut self, parameter: Parameter, value: &str) -> Location {
        self.set(parameter, Some(value));
        self
    }

    pub(crate) fn with_fragment(self, fragment: String) -> Location {
        Location { fragment, ..self }
    }

    /// Returns the fragment if it contains a run.
    pub(crate) fn run_fragment(&self) -> Option<&str> {
        let has_run = self
            .fragment
            .split(['#', '&'])
            .any(|it| it.starts_with("r="));
        let is_other = self.incident().is_some() || self.fragment.starts_with(SCRIPT_PREFIX);
        (has_run && !is_other).then_some(&self.fragment)
    }

    fn names_scenario(&self) -> bool {
        self.fragment.starts_with(SCRIPT_PREFIX)
            || self.has(Parameter::Scenario) && self.run_fragment().is_none()
    }

    /// Returns whether the location has a scenario, and a route that plays it.
    pub(crate) fn has_scenario(&self) -> bool {
        matches!(self.route, RouteId::Playground | RouteId::Embed) && self.names_scenario()
    }

    /// Returns the scenario to play. A script takes precedence over a name.
    pub(crate) fn scenario(&self) -> Option<ScenarioSource> {
        self.has_scenario().then(|| match self.script() {
            Some(text) => ScenarioSource::Script(text),
            None => ScenarioSource::BuiltIn(
                self.get(Parameter::Scenario)
                    .unwrap_or_default()
                    .trim()
                    .to_owned(),
            ),
        })
    }

    /// Returns the encoded incident in the fragment.
    pub(crate) fn incident(&self) -> Option<&str> {
        self.fragment.strip_prefix(INCIDENT_PREFIX)
    }

    pub(crate) fn with_incident(self, code: Option<&str>) -> Location {
        self.with_fragment(
            code.map(|it| format!("{INCIDENT_PREFIX}{it}"))
                .unwrap_or_default(),
        )
    }

    /// Returns the location of another route, with the settings that last for the visit.
    pub(crate) fn moved_to(&self, route: RouteId) -> Location {
        let visit_parameters = self
            .parameters
            .iter()
            .filter(|(name, _)| lifetime_of(name) == Lifetime::Visit);
        Location {
            parameters: visit_parameters.cloned().collect(),
            ..Location::new(route)
        }
    }

    /// Removes the run and the parameters that describe its start, so that a reload resumes the saved run.
    pub(crate) fn clear_start(&mut self) {
        self.parameters
            .retain(|(name, _)| lifetime_of(name) != Lifetime::Start);
        if self.run_fragment().is_some() {
            self.fragment.clear();
        }
    }

    /// Returns whether both locations start the same run, with the same permissions.
    pub(crate) fn has_same_start(&self, other: &Location) -> bool {
        let mut compared = Parameter::ALL.iter().filter(|parameter| {
            parameter.info().lifetime == Lifetime::Start || **parameter == Parameter::Allow
        });
        compared.all(|parameter| self.get(*parameter) == other.get(*parameter))
    }
}

/// Returns the lifetime of the parameter `name`. An unknown one stays until the user moves on.
fn lifetime_of(name: &str) -> Lifetime {
    Parameter::named(name).map_or(Lifetime::Screen, |parameter| parameter.info().lifetime)
}
