//! Keeps the feedback on a task in view: a hint, the reason why an attempt does not count, or the conclusion.

use crate::ui::browser::{SizeObserver, query_selector};
use yew::prelude::*;

/// The space that is left above and below the feedback, in pixels.
const SCROLL_MARGIN_PX: f64 = 6.0;

#[derive(Properties, PartialEq)]
pub(crate) struct FeedbackProps {
    /// The text of the feedback. Each change scrolls it into view.
    pub text: String,
    pub children: Html,
}

/// A wrapper for the feedback on a task. It scrolls into view when it appears or changes, and when the lesson's text
/// pane is resized.
#[function_component]
pub(crate) fn Feedback(props: &FeedbackProps) -> Html {
    use_effect_with(props.text.clone(), |_| {
        let observer = query_selector(".lesson-text")
            .map(|text| SizeObserver::new(text, |_, _| scroll_into_view()));
        move || drop(observer)
    });
    html! { <div class="lesson-feedback">{props.children.clone()}</div> }
}

/// Scrolls towards the end of a task's feedback. The start of the latest hint, or else of the feedback, stays visible.
pub(super) fn scroll_into_view() {
    // Scrolling would move the field away from a student who is typing an explanation.
    if query_selector(".lesson-feedback textarea:focus").is_some() {
        return;
    }
    let rect = |selector| query_selector(selector).map(|found| found.get_bounding_client_rect());
    let (Some(text), Some(all)) = (query_selector(".lesson-text"), rect(".lesson-feedback")) else {
        return;
    };
    let latest = rect(".lesson-feedback > .lesson-hint > p:last-of-type");
    let latest = latest.as_ref().unwrap_or(&all);
    let area = text.get_bounding_client_rect();
    let below = (all.bottom() + SCROLL_MARGIN_PX - area.bottom()).max(0.0);
    let down = below.min(latest.top() - SCROLL_MARGIN_PX - area.top());
    text.set_scroll_top(text.scroll_top() + down.ceil() as i32);
}
