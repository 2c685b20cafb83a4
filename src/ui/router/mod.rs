//! The meaning of a URL. [`Location::parse`] turns a URL into a route, and [`Location::to_url`] does the reverse.
//!
//! `start/route.js` selects the same route before the Wasm module has loaded. Both are tested with `tests/routes.txt`.

mod query;
#[cfg(test)]
mod tests;

/// The parameters that the app knows, in the order in which a URL lists them.
pub const KNOWN_PARAMETERS: [&str; 26] = [
    "playground",
    "workbench",
    "incident",
    "proofs",
    "notes",
    "logs",
    "answers",
    "lesson",
    "step",
    "at",
    "speed",
    "play",
    "member",
    "show",
    "view",
    "scenario",
    "experiment",
    "paper",
    "compare",
    "poster",
    "title",
    "lang",
    "theme",
    "allow",
    "alone",
    "host",
];
/// The parameters that last when the user moves to another route.
const VISIT_PARAMETERS: [&str; 6] = ["lang", "theme", "allow", "alone", "host", "show"];
/// The parameters that describe the start of a run or a lesson.
const START_PARAMETERS: [&str; 9] = [
    "step",
    "at",
    "speed",
    "play",
    "experiment",
    "paper",
    "compare",
    "poster",
    "title",
];
/// The valid words in `show`.
const SHOW_WORDS: [&str; 7] = ["log", "write", "console", "timeline", "stage", "play", ""];
const LESSON_PREFIX: &str = "#l=";
const SCRIPT_PREFIX: &str = "#s=";
const INCIDENT_PREFIX: &str = "#n=";

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum RouteId {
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
#[non_exhaustive]
pub enum ScenarioSource {
    /// The text of an author's script.
    Script(String),
    /// The name of a built-in scenario.
    BuiltIn(String),
}

impl RouteId {
    pub const ALL: [RouteId; 10] = [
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
    pub fn name(self) -> &'static str {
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
    pub fn url(self) -> String {
        Location::new(self).to_url()
    }
}

/// A route with its content and settings: everything that a URL says.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Location {
    pub route: RouteId,
    /// The parameters, except those that only select a route. A lesson in the fragment is here too, as `lesson`.
    parameters: Vec<(String, String)>,
    /// The fragment with its `#`: a run, a script, an incident, a submission or an anchor. Empty if there is none.
    pub fragment: String,
}

impl Location {
    pub fn new(route: RouteId) -> Location {
        Location {
            route,
            parameters: Vec::new(),
            fragment: String::new(),
        }
    }

    /// Returns the location of a lesson, given its name, its path or the fragment that contains it.
    pub fn of_lesson(lesson: &str) -> Location {
        Location::new(RouteId::Lesson).with("lesson", lesson)
    }

    /// Returns the location at which the playground plays `script`.
    pub fn of_script(script: &str) -> Location {
        let fragment = SCRIPT_PREFIX.to_owned() + &query::encode_fragment(script);
        Location::new(RouteId::Playground).with_fragment(fragment)
    }

    /// Interprets the query and the fragment of `url`. `is_framed` is whether the app is in an iframe.
    pub fn parse(url: &str, is_framed: bool) -> Location {
        let (url, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
        let mut location = Location::new(RouteId::Home);
        for (name, value) in query::parse(url.split_once('?').map_or("", |it| it.1)) {
            location.set(&name, Some(&value));
        }
        if fragment.starts_with(LESSON_PREFIX) {
            location.set("lesson", Some(fragment));
        } else if fragment != "#" {
            location.fragment = fragment.to_owned();
        }
        let (route, has_run) = (location.select_route(is_framed), location.run().is_some());
        location.route = route;
        location.parameters.retain(|(name, value)| match &name[..] {
            "playground" | "incident" | "proofs" | "notes" => false,
            "workbench" => value == "scenarios",
            "lesson" => !has_run,
            "logs" => route == RouteId::LogEditor && !value.is_empty(),
            "member" => route == RouteId::Member,
            _ => true,
        });
        location
    }

    fn select_route(&self, is_framed: bool) -> RouteId {
        let (has, has_run) = (|name| self.get(name).is_some(), self.run().is_some());
        let is_panel_list = |list: &str| {
            list.trim()
                .split([',', ' '])
                .all(|it| SHOW_WORDS.contains(&it))
        };
        let workbench = if has("workbench") && has("member") {
            RouteId::Member
        } else {
            RouteId::Workbench
        };
        if has("lesson") && !has_run {
            if self.get("workbench") == Some("lesson") {
                workbench
            } else {
                RouteId::Lesson
            }
        } else if has("logs") && !has_run {
            RouteId::LogEditor
        } else if has("incident") {
            RouteId::Incident
        } else if has("proofs") {
            RouteId::Submissions
        } else if has("notes") {
            RouteId::Notes
        } else if self.get("show").is_some_and(is_panel_list) {
            RouteId::Embed
        } else if ["workbench", "show", "lesson", "logs"].into_iter().any(has) {
            workbench
        } else if self.names_scenario() {
            RouteId::Playground
        } else {
            match self.get("playground") {
                Some("home") if !is_framed => RouteId::Home,
                Some(_) => RouteId::Playground,
                None if is_framed || self.describes_run() => RouteId::Workbench,
                None => RouteId::Home,
            }
        }
    }

    /// Returns whether the location has a run or a setting for one. Without a route, such a URL opens the workbench.
    fn describes_run(&self) -> bool {
        let mut names = KNOWN_PARAMETERS
            .into_iter()
            .filter(|it| !["lang", "theme", "member"].contains(it));
        self.run().is_some() || names.any(|name| self.get(name).is_some())
    }

    /// Returns the query and the fragment, to be appended to the app's base URL.
    pub fn to_url(&self) -> String {
        let mut url = self.clone();
        let selector = match self.route {
            RouteId::Home => self.describes_run().then_some(("playground", "home")),
            RouteId::Playground => Some(("playground", "")),
            RouteId::Workbench | RouteId::Member if self.get("lesson").is_some() => {
                Some(("workbench", "lesson"))
            }
            RouteId::Workbench if self.run().is_some() => None,
            RouteId::Workbench | RouteId::Member => Some(("workbench", "")),
            RouteId::Embed => Some(("show", "stage")),
            RouteId::Lesson => Some(("lesson", "")),
            RouteId::LogEditor => Some(("logs", "")),
            RouteId::Incident => Some(("incident", "")),
            RouteId::Submissions => Some(("proofs", "")),
            RouteId::Notes => Some(("notes", "")),
        };
        if let Some((name, value)) = selector {
            url.set(name, self.get(name).or(Some(value)));
        }
        // A lesson's text goes in the fragment, which is never sent to a server.
        if let Some(text) = self
            .get("lesson")
            .filter(|it| it.starts_with(LESSON_PREFIX))
        {
            url.set("lesson", Some(""));
            url.fragment = text.to_owned();
        }
        query::format(&url.parameters) + &url.fragment
    }

    pub fn parameters(&self) -> &[(String, String)] {
        &self.parameters
    }

    pub fn get(&self, name: &str) -> Option<&str> {
        self.parameters
            .iter()
            .find(|it| it.0 == name)
            .map(|it| &it.1[..])
    }

    /// Sets a parameter, or removes it for `None`.
    pub fn set(&mut self, name: &str, value: Option<&str>) {
        self.parameters.retain(|it| it.0 != name);
        if let Some(value) = value {
            let rank = |name: &str| {
                KNOWN_PARAMETERS
                    .iter()
                    .take_while(|it| **it != name)
                    .count()
            };
            let index = self
                .parameters
                .partition_point(|it| rank(&it.0) <= rank(name));
            self.parameters
                .insert(index, (name.to_owned(), value.to_owned()));
        }
    }

    pub fn with(mut self, name: &str, value: &str) -> Location {
        self.set(name, Some(value));
        self
    }

    pub fn with_fragment(self, fragment: String) -> Location {
        Location { fragment, ..self }
    }

    /// Returns the fragment if it contains a run.
    pub fn run(&self) -> Option<&str> {
        let has_run = self
            .fragment
            .split(['#', '&'])
            .any(|it| it.starts_with("r="));
        let is_other = self.incident().is_some() || self.fragment.starts_with(SCRIPT_PREFIX);
        (has_run && !is_other).then_some(&self.fragment)
    }

    fn names_scenario(&self) -> bool {
        self.fragment.starts_with(SCRIPT_PREFIX)
            || self.get("scenario").is_some() && self.run().is_none()
    }

    /// Returns whether the location has a scenario, and a route that plays it.
    pub fn has_scenario(&self) -> bool {
        matches!(self.route, RouteId::Playground | RouteId::Embed) && self.names_scenario()
    }

    /// Returns the scenario to play. A script takes precedence over a name.
    pub fn scenario(&self) -> Option<ScenarioSource> {
        let script = self.fragment.strip_prefix(SCRIPT_PREFIX);
        self.has_scenario().then(|| match script {
            Some(text) => ScenarioSource::Script(query::decode(text)),
            None => {
                ScenarioSource::BuiltIn(self.get("scenario").unwrap_or_default().trim().to_owned())
            }
        })
    }

    /// Returns the encoded incident in the fragment.
    pub fn incident(&self) -> Option<&str> {
        self.fragment.strip_prefix(INCIDENT_PREFIX)
    }

    pub fn with_incident(self, code: Option<&str>) -> Location {
        self.with_fragment(
            code.map(|it| format!("{INCIDENT_PREFIX}{it}"))
                .unwrap_or_default(),
        )
    }

    /// Returns the location of another route, with the settings that last for the visit.
    pub fn moved_to(&self, route: RouteId) -> Location {
        let lasting = self
            .parameters
            .iter()
            .filter(|it| VISIT_PARAMETERS.contains(&&it.0[..]));
        Location {
            parameters: lasting.cloned().collect(),
            ..Location::new(route)
        }
    }

    /// Removes the run and the parameters that describe its start, so that a reload resumes the saved run.
    pub fn clear_start(&mut self) {
        self.parameters
            .retain(|it| !START_PARAMETERS.contains(&&it.0[..]));
        if self.run().is_some() {
            self.fragment.clear();
        }
    }

    /// Returns whether both locations start the same run, with the same permissions.
    pub fn has_same_start(&self, other: &Location) -> bool {
        START_PARAMETERS
            .iter()
            .chain(&["allow"])
            .all(|name| self.get(name) == other.get(name))
    }
}
