//! The keyframes of a question's animation, which `start/faq-player.js` plays.

use super::picture::{Layout, clients, hue};
use crate::lessons::Step;
use crate::ui::elements::render;
use crate::ui::prerender::content::{Event, Message, Question, Scene};
use crate::ui::prerender::markup::Parts;
use crate::view::stage::geometry::format_coord;
use serde_json::{Value, json};
use yew::prelude::*;

/// Returns the animation as JSON. `steps` has the caption of each scene.
pub(super) async fn json(question: &Question, steps: &[Step]) -> String {
    let layout = Layout::of(question);
    let (mut parts, mut scenes) = (Parts::default(), Vec::new());
    for (scene, step) in question.scenes.iter().zip(steps) {
        let mut keyframes = Vec::new();
        for row in &scene.rows {
            keyframes.push(match &row.event {
                Event::Changed(state) => {
                    let picture = parts.split(&render(layout.draw(state)).await);
                    let clients = parts.split(&render(clients(question, state)).await);
                    json!({ "ms": row.ms, "picture": picture, "clients": clients })
                }
                Event::Sent(message) => {
                    json!({ "ms": row.ms, "message": flight(message, &layout, &mut parts).await })
                }
            });
        }
        scenes.push(json!({ "ms": duration_ms(scene, step), "keyframes": keyframes }));
    }
    json!({ "parts": parts, "scenes": scenes, "moment": question.moment }).to_string()
}

async fn flight(message: &Message, layout: &Layout, parts: &mut Parts) -> Value {
    let [from, to] = layout
        .path(&message.from, &message.to)
        .map(|at| [at.x.round() as i64, at.y.round() as i64]);
    let width = message.label.chars().count() as f64 * 7.2 + 14.0;
    let corner = if message.shape == "granted" {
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
    let is_response = ["granted", "refused"].contains(&message.shape.as_str());
    let classes = hue(message.term) + if is_response { " answer" } else { "" };
    let mut flight = json!({ "from": from, "to": to, "ms": message.duration_ms, "part": parts.intern(&render(card).await), "classes": classes });
    if message.shape == "lost" {
        let cross = html! { <path class="loss" d="M-6 -6l12 12m0 -12l-12 12" /> };
        flight["loss"] = parts.intern(&render(cross).await).into();
    }
    flight
}

pub(super) fn caption_length(step: &Step) -> u64 {
    step.text
        .spans()
        .map(|span| span.text.chars().count() as u64)
        .sum()
}

/// Returns how long a scene lasts: until its last message has arrived and its caption can have been read.
pub(super) fn duration_ms(scene: &Scene, step: &Step) -> u64 {
    let ends = scene.rows.iter().map(|row| match &row.event {
        Event::Sent(message) => row.ms + message.duration_ms,
        Event::Changed(_) => row.ms,
    });
    (ends.max().unwrap_or_default() + 1_200).max(1_500 + 45 * caption_length(step))
}
