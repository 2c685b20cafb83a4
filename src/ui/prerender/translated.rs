//! Markup that contains every language, for the home page. CSS shows one language at a time.

use crate::ui::pages::chunks::translations::set_language;
use quorum_words::Language;
use yew::prelude::*;

/// Renders `content` once per language, each in a `<span>` with a `lang` attribute.
pub(super) fn per_language<T: Into<Html>>(content: impl Fn() -> T) -> Html {
    let spans = Language::ALL.map(|language| {
        set_language(language);
        html! { <span lang={language.tag()}>{content().into()}</span> }
    });
    spans.into_iter().collect()
}
