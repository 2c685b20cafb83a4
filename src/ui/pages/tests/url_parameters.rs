//! The routes to which each URL parameter applies.

use super::*;
use crate::ui::router::Parameter;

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
