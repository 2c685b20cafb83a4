//! Tests of both directions of the router.

use super::*;
use proptest::prelude::*;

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

/// The loader has its own list of names, which only the table checks.
#[test]
fn table_has_every_known_parameter() {
    for name in KNOWN_PARAMETERS {
        assert!(
            table().any(|[url, ..]| url.split(['?', '&', '=']).any(|it| it == name)),
            "{name}"
        );
    }
}

proptest! {
    #[test]
    fn any_location_survives_a_round_trip(
        parameters in prop::collection::vec((prop::sample::select(&KNOWN_PARAMETERS[..]), "|home|lesson|log|scenarios|[^#]{1,5}"), 0..5),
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
