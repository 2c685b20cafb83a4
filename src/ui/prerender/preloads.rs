//! The part of the manifest that tells `start/chunks.js` which chunks a URL starts with.

use crate::ui::pages::route_for;
use crate::ui::player::Chunk;
use crate::ui::router::RouteId;
use quorum_words::Language;

/// Pairs of a condition and a chunk's name. A condition is `route:NAME`, `language:TAG`, or a URL parameter of `chunk_table!`.
pub(crate) type Preloads = Vec<(String, &'static str)>;

pub(crate) fn preloads() -> Preloads {
    let for_route = |id: RouteId| {
        (
            format!("route:{}", id.name()),
            route_for(id).info().chunk.name(),
        )
    };
    let mut preloads = Vec::from(RouteId::ALL.map(for_route));
    for chunk in Chunk::ALL {
        let parameters = chunk.preload_parameters().iter();
        preloads.extend(parameters.map(|it| (it.to_string(), chunk.name())));
    }
    for language in Language::ALL.iter().filter(|it| **it != Language::English) {
        preloads.push((
            format!("language:{}", language.tag()),
            Chunk::Translations.name(),
        ));
    }
    preloads
}
