//! The table of URL parameters, compared with the routes, the chunks and the panels.

use super::*;
use crate::ui::player::Chunk;
use crate::ui::router::{PANEL_NAMES, Parameter, ValueType};

/// Returns the screen at `location`, without the notices about its parameters.
fn screen_at(location: &Location) -> (RouteId, String) {
    let mut tab = Tab::open(&location.to_url());
    tab.send(layout::Message::DismissUrlErrors);
    (tab.route.id(), tab.html())
}

#[test]
fn parameter_changes_nothing_on_other_routes() {
    for route in RouteId::ALL {
        let plain = match route {
            RouteId::Lesson => Location::of_lesson("keys"),
            RouteId::Member => Location::new(route).with(Parameter::Member, "1"),
            RouteId::LogEditor => Location::new(route).with(Parameter::Logs, "1,2/1/1"),
            _ => Location::new(route),
        };
        let expected = screen_at(&plain);
        for (parameter, value) in [
            (Parameter::Answers, "hidden"),
            (Parameter::Step, "2"),
            (Parameter::Member, "2"),
            (Parameter::View, "logs"),
            (Parameter::Scenario, "figure-7"),
            (Parameter::Experiment, "race"),
            (Parameter::Paper, ""),
            (Parameter::Compare, "damaged"),
        ] {
            let location = plain.clone().with(parameter, value);
            let url = location.to_url();
            // Some parameters lead to their own route.
            if !parameter.applies_to(Location::parse(&url, false).route) {
                assert!(screen_at(&location) == expected, "{url}");
            }
        }
    }
}

#[test]
fn chunks_are_preloaded_for_known_parameters_and_values() {
    let conditions = Chunk::ALL
        .iter()
        .flat_map(|chunk| chunk.preload_parameters());
    for condition in conditions.filter(|condition| !condition.starts_with('#')) {
        let (name, value) = condition.split_once('=').unwrap_or((condition, ""));
        let words = match Parameter::named(name).expect(condition).info().value_type {
            ValueType::OneOf(words, _) => words,
            ValueType::Panels => &PANEL_NAMES,
            _ => &[""][..],
        };
        assert!(words.contains(&value), "{condition}");
    }
}

#[test]
fn each_panel_name_has_a_view() {
    assert_eq!(ViewId::EMBEDDABLE.map(|(name, _)| name), PANEL_NAMES);
}

#[test]
fn each_value_of_view_selects_a_view_of_its_own() {
    let ValueType::OneOf(words, _) = Parameter::View.info().value_type else {
        panic!("view is one of some words")
    };
    let open = |word| {
        Tab::open(&format!("?workbench&view={word}"))
            .layout
            .stage_view
    };
    let views: Vec<ViewId> = words.iter().map(open).collect();
    assert_eq!(
        views,
        [
            ViewId::Stage,
            ViewId::Logs,
            ViewId::States,
            ViewId::Sequence,
            ViewId::QuorumTable
        ]
    );
}
