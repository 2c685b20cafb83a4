//! The table of URL parameters. `tests.rs` checks the lists of the loader, the custom element and the manual against it.

use super::RouteId::{
    self, Embed, Home, Incident, Lesson, LogEditor, Member, Notes, Playground, Submissions,
    Workbench,
};
use quorum_script::BlockView;

/// The panels that `show` can list.
pub(crate) const PANEL_NAMES: [&str; 4] = ["log", "write", "console", "timeline"];
/// The words without effect in `show` and `allow`. They name features that are always on.
pub(crate) const ALWAYS_ON_FEATURES: [&str; 3] = ["stage", "play", ""];

/// The values that a parameter accepts.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ValueType {
    /// Any text, or none. The code that uses the value reports its errors.
    Text,
    /// One of these words. The second field has the examples for the error message.
    OneOf(&'static [&'static str], &'static str),
    YesOrNo,
    /// A lesson step, counted from 1.
    StepNumber,
    Seconds,
    Speed,
    /// A list of [`PANEL_NAMES`].
    Panels,
    /// A list of permissions, or `all`.
    Permissions,
    Language,
}

/// The time for which a parameter stays in the URL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Lifetime {
    /// Until a reload can resume the run or the lesson from storage. The parameter describes its start.
    Start,
    /// Until the user moves to another route or lesson.
    Screen,
    Visit,
}

/// The route of a URL that has only this parameter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum DefaultRoute {
    /// A route that `Location::select_route` chooses by this parameter.
    OwnRoute,
    /// The workbench, because the parameter configures a run.
    Workbench,
    Home,
}

pub(crate) struct ParameterInfo {
    pub name: &'static str,
    pub value_type: ValueType,
    /// The routes on which the parameter has an effect.
    pub routes: &'static [RouteId],
    pub lifetime: Lifetime,
    pub default_route: DefaultRoute,
    /// Whether `<quorum-cluster>` has an attribute of this name. Tests compare that element and the manual with it.
    #[cfg(test)]
    pub is_attribute: bool,
}

macro_rules! parameters {
    ($($variant:ident $name:literal $value_type:expr, $routes:expr, $lifetime:ident, $default_route:ident, $is_attribute:literal;)*) => {
        /// A URL parameter that the app knows. `docs/embedding.md` describes each.
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
        pub(crate) enum Parameter { $($variant,)* }

        impl Parameter {
            /// All parameters, in the order in which a URL lists them.
            pub(crate) const ALL: &[Parameter] = &[$(Parameter::$variant,)*];

            pub(crate) fn info(self) -> &'static ParameterInfo {
                use ValueType::*;
                const INFOS: &[ParameterInfo] = &[$(ParameterInfo {
                    name: $name,
                    value_type: $value_type,
                    routes: &$routes,
                    lifetime: Lifetime::$lifetime,
                    default_route: DefaultRoute::$default_route,
                    #[cfg(test)]
                    is_attribute: $is_attribute,
                },)*];
                &INFOS[self as usize]
            }
        }
    };
}

const ANSWERS: ValueType = ValueType::OneOf(&["hidden", "shown"], "answers=hidden, answers=shown");
const PAPER: ValueType = ValueType::OneOf(&["", "yes", "true", "1"], "playground&paper");
const THEME: ValueType = ValueType::OneOf(&["light", "dark"], "theme=light, theme=dark");
const VIEW: ValueType = ValueType::OneOf(
    &BlockView::NAMES,
    "view=ring, view=logs, view=states, view=sequence, view=quorum",
);

parameters! {
    // variant name         type         routes                           lifetime opens      attribute
    Playground "playground" Text,        [Home, Playground],              Screen,  OwnRoute,  true;
    Workbench  "workbench"  Text,        [Workbench, Member],             Screen,  OwnRoute,  false;
    Incident   "incident"   Text,        [Incident],                      Screen,  OwnRoute,  false;
    Proofs     "proofs"     Text,        [Submissions],                   Screen,  OwnRoute,  false;
    Notes      "notes"      Text,        [Notes],                         Screen,  OwnRoute,  false;
    Logs       "logs"       Text,        [LogEditor],                     Screen,  OwnRoute,  true;
    Answers    "answers"    ANSWERS,     [LogEditor],                     Screen,  Workbench, true;
    Lesson     "lesson"     Text,        [Lesson, Workbench, Member],     Screen,  OwnRoute,  true;
    Step       "step"       StepNumber,  [Lesson, Workbench, Member],     Start,   Workbench, true;
    At         "at"         Seconds,     RouteId::ALL,                    Start,   Workbench, true;
    Speed      "speed"      Speed,       RouteId::ALL,                    Start,   Workbench, true;
    Play       "play"       YesOrNo,     RouteId::ALL,                    Start,   Workbench, true;
    Member     "member"     Text,        [Member],                        Screen,  Home,      false;
    Show       "show"       Panels,      RouteId::ALL,                    Visit,   OwnRoute,  true;
    View       "view"       VIEW,        [Home, Playground, Workbench, Embed], Screen, Workbench, true;
    Scenario   "scenario"   Text,        [Playground, Embed, Workbench],  Screen,  OwnRoute,  true;
    Experiment "experiment" Text,        [Home, Playground],              Start,   Workbench, true;
    Paper      "paper"      PAPER,       [Home, Playground],              Start,   Workbench, true;
    Compare    "compare"    Text,        [Home, Workbench, Lesson],       Start,   Workbench, false;
    Poster     "poster"     Text,        RouteId::ALL,                    Start,   Workbench, true;
    Title      "title"      Text,        RouteId::ALL,                    Start,   Workbench, true;
    Lang       "lang"       Language,    RouteId::ALL,                    Visit,   Home,      true;
    Theme      "theme"      THEME,       RouteId::ALL,                    Visit,   Home,      true;
    Allow      "allow"      Permissions, RouteId::ALL,                    Visit,   Workbench, true;
    Alone      "alone"      Text,        RouteId::ALL,                    Visit,   Workbench, true;
    Host       "host"       Text,        RouteId::ALL,                    Visit,   Workbench, false;
}

impl Parameter {
    pub(crate) fn named(name: &str) -> Option<Parameter> {
        Parameter::ALL
            .iter()
            .copied()
            .find(|parameter| parameter.name() == name)
    }

    pub(crate) fn name(self) -> &'static str {
        self.info().name
    }

    pub(crate) fn applies_to(self, route: RouteId) -> bool {
        self.info().routes.contains(&route)
    }
}
