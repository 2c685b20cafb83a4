//! Serializes the keyframes of an FAQ animation for `start/faq-player.js`.

use super::diagram::{DiagramLayout, term_color_class, view_client_cards};
use crate::ui::components::render_to_string;
use crate::ui::prerender::content::FaqQuestion;
use crate::ui::prerender::markup::HtmlInterner;
use quorum_lesson_view::{FaqMessage, FaqScene, KeyframeContent};
use quorum_lessons::Step;
use quorum_view::MessageShape;
use quorum_view::stage::geometry::format_coord;
use serde_json::{Value, json};
use yew::prelude::*;

/// Returns a question's animation as JSON. `steps` provides the caption of each scene.
pub(super) async fn to_json(question: &FaqQuestion, steps: &[Step]) -> String {
    let layout = DiagramLayout::new(question);
    let (mut parts, mut scenes) = (HtmlInterner::default(), Vec::new());
    for (scene, step) in question.scenes.iter().zip(steps) {
        let mut keyframes = Vec::new();
        for frame in &scene.keyframes {
            keyframes.push(match &frame.content {
                KeyframeContent::State(state) => {
                    let cluster_svg = parts.split_and_intern(&render_to_string(layout.draw_cluster(state)).await);
                    let clients = parts.split_and_intern(&render_to_string(view_client_cards(question, state)).await);
                    json!({ "ms": frame.at_ms, "picture": cluster_svg, "clients": clients })
                }
                KeyframeContent::Message(message) => {
                    json!({ "ms": frame.at_ms, "message": message_json(message, &layout, &mut parts).await })
                }
            });
        }
        scenes.push(json!({ "ms": scene_duration_ms(scene, step), "keyframes": keyframes }));
    }
    json!({ "parts": parts, "scenes": scenes, "moment": question.initial_scene_index }).to_string()
}

async fn message_json(
    message: &FaqMessage,
    layout: &DiagramLayout,
    parts: &mut HtmlInterner,
) -> Value {
    let path = layout.message_ends(message.from, message.to);
    let [from, to] = path.map(|at| [at.x.round() as i64, at.y.round() as i64]);
    let width = message.label.chars().count() as f64 * 7.2 + 14.0;
    let corner = if message.shape == Some(MessageShape::Success) {
        "11"
    } else {
        "4"
    };
    let card = html! {
        <>
            <rect x={format_coord(-width / 2.0)} y="-11" width={format_coord(width)} height="22" rx={corner} />
            <text y="4">{message.label.clone()}</text>
        </>
    };
    let is_response = message
        .shape
        .is_some_and(|shape| shape != MessageShape::Request);
    let classes = term_color_class(message.term) + if is_response { " answer" } else { "" };
    let mut flight = json!({ "from": from, "to": to, "ms": message.duration_ms, "part": parts.intern(&render_to_string(card).await), "classes": classes });
    if message.shape.is_none() {
        let cross = html! { <path class="loss" d="M-6 -6l12 12m0 -12l-12 12" /> };
        flight["loss"] = parts.intern(&render_to_string(cross).await).into();
    }
    flight
}

pub(super) fn caption_chars(step: &Step) -> u64 {
    let spans = step.text.spans();
    spans.map(|span| span.text.chars().count() as u64).sum()
}

/// Returns a scene's duration: long enough for its last message to arrive and for the user to read its caption.
pub(super) fn scene_duration_ms(scene: &FaqScene, step: &Step) -> u64 {
    (scene.end_ms() + 1_200).max(1_500 + 45 * caption_chars(step))
}
