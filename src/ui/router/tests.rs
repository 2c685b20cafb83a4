//! Tests of both directions of the router.

use super::*;
use proptest::prelude::*;
use std::collections::BTreeSet;

fn table() -> impl Iterator<Item = [&'static str; 4]> {
    let lines = include_str!("../../../tests/routes.txt").lines();
    lines.filter(|line| !line.starts_with("//")).map(|line| {
        let cells = line.split_whitespace().map(|it| it.trim_start_matches('-'));
        cells.collect::<Vec<_>>().try_into().unwrap()
    })
}

#[test]
fn each_url_has_the_route_and_the_canonical_form_in_the_table() {
    for [url, route, framed, canonical] in table() {
        let location = Location::parse(&format!("https://example.org/{url}"), false);
        assert_eq!(location.route.name(), route, "{url}");
        assert_eq!(Location::parse(url, true).route.name(), framed, "{url}");
        assert_eq!(
            location.to_url(),
            if canonical == "=" { url } else { canonical }
        );
    }
}

#[test]
fn table_has_every_known_parameter() {
    for name in names_where(|_| true) {
        assert!(
            table().any(|[url, ..]| url.split(['?', '&', '=']).any(|it| it == name)),
            "{name}"
        );
    }
}

fn names_where(is_wanted: impl Fn(&parameters::ParameterInfo) -> bool) -> BTreeSet<&'static str> {
    let infos = Parameter::ALL.iter().map(|parameter| parameter.info());
    infos
        .filter(|info| is_wanted(info))
        .map(|info| info.name)
        .collect()
}

/// Returns the words between `start` and the next `end`.
fn words_between<'a>(text: &'a str, start: &str, end: &str) -> BTreeSet<&'a str> {
    let (_, rest) = text.split_once(start).expect(start);
    let (list, _) = rest.split_once(end).expect(end);
    list.split(|c: char| !c.is_alphanumeric())
        .filter(|word| !word.is_empty())
        .collect()
}

#[test]
fn parameter_alone_opens_the_route_in_its_row() {
    for parameter in Parameter::ALL {
        let (info, url) = (parameter.info(), format!("?{}", parameter.name()));
        let route = Location::parse(&url, false).route;
        match info.default_route {
            DefaultRoute::OwnRoute => assert!(
                parameter.applies_to(route) && route != RouteId::Home,
                "{url}"
            ),
            DefaultRoute::Workbench => assert_eq!(route, RouteId::Workbench, "{url}"),
            DefaultRoute::Home => assert_eq!(route, RouteId::Home, "{url}"),
        }
    }
}

#[test]
fn loader_has_the_parameters_and_panels_of_the_table() {
    let loader = include_str!("../../../start/route.js");
    assert_eq!(
        words_between(loader, "const RUN_PARAMETERS = '", "'"),
        names_where(|info| info.default_route == DefaultRoute::Workbench)
    );
    let words = PANEL_NAMES.into_iter().chain(ALWAYS_ON_FEATURES);
    assert_eq!(
        words_between(loader, "=> /^(", ")"),
        words.filter(|word| !word.is_empty()).collect()
    );
}

#[test]
fn custom_element_has_the_attributes_of_the_table() {
    let element = include_str!("../../../embed/quorum-cluster.js");
    assert_eq!(
        words_between(element, "const PARAMETERS = [", "]"),
        names_where(|info| info.is_attribute)
    );
}

#[test]
fn manual_describes_each_parameter() {
    let manual = include_str!("../../../docs/embedding.md");
    for parameter in Parameter::ALL {
        let start = format!("| `{}` |", parameter.name());
        let row = manual
            .lines()
            .find(|line| line.starts_with(&start))
            .expect(&start);
        assert_eq!(
            row.contains("URL only"),
            !parameter.info().is_attribute,
            "{row}"
        );
    }
}

proptest! {
    #[test]
    fn any_location_survives_a_round_trip(
        parameters in prop::collection::vec((prop::sample::select(Vec::from_iter(names_where(|_| true))), "|home|lesson|log|scenarios|[^#]{1,5}"), 0..5),
        fragment in "|#|#course|#[rln]=AA",
        is_framed: bool,
    ) {
        let query = parameters.iter().fold(String::new(), |all, (name, value)| format!("{all}&{name}={value}"));
        let location = Location::parse(&format!("?{query}{fragment}"), is_framed);
        prop_assert_eq!(&Location::parse(&location.to_url(), is_framed), &location);
        let decorated = Location::parse(&format!("?utm_source=x&lang=pt&theme=dark{query}{fragment}"), is_framed);
        prop_assert_eq!(decorated.route, location.route);
    }
}
