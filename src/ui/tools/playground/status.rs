//! The playground's status line, which narrates events below the stage (cluster diagram).

use crate::ui::components::{button, status_color_class, view_spans};
use crate::ui::player::{Navigation, Player, ViewId};
use crate::view::{Names, TextSpan};
use crate::words::tr;
use yew::prelude::*;

/// Renders the status line. `announcement` is the screen reader's text, which changes less often.
pub fn view_status_line(player: &Player, announcement: &AttrValue) -> Html {
    let error = player.error_for_view(ViewId::Stage);
    let status = error.is_none().then_some(&player.narration);
    html! {
        <div class="pg-status">
            <p>
                <span role="alert" class="pg-error">{error}</span>
                <span data-testid="status" data-tone={status.map(|s| status_color_class(s.tone))}>{status.map(|s| view_markup(&s.text, &player.frame.names))}</span>
                {" "}
                if status.is_some_and(|s| s.has_answer) { {button("say-why pg-why", tr!("why.page.ask"), Navigation::ExplainStatusLine)} }
            </p>
            <div class="visually-hidden" role="status">{announcement}</div>
        </div>
    }
}

/// Renders text in which `**bold**` is emphasized and `[brackets]` link to the course. Markup is parsed only in
/// [`TextSpan::Text`], so user-entered values, which are [`TextSpan::Code`], are shown verbatim.
pub fn view_markup(spans: &[TextSpan], names: &Names) -> Html {
    let rendered = spans.iter().map(|span| {
        let TextSpan::Text(text) = span else {
            return view_spans(std::slice::from_ref(span), names);
        };
        let emphasized = |text: &str| -> Html {
            let parts = text.split("**").enumerate();
            let parts = parts.map(|(i, part)| match i % 2 {
                0 => html! { {part.to_owned()} },
                _ => html! { <b>{part.to_owned()}</b> },
            });
            parts.collect()
        };
        let parts = text.split(['[', ']']).enumerate();
        let parts = parts.map(|(i, part)| match i % 2 {
            0 => emphasized(part),
            _ => html! { <a href="#course">{part.to_owned()}</a> },
        });
        parts.collect()
    });
    rendered.collect()
}
