//! The static page of one FAQ question: the short answer, the animation, and further instructions.

use super::animation;
use super::diagram::{draw_initial_state, draw_thumbnail, term_color_class, view_client_cards};
use crate::ui::prerender::content::{FaqQuestion, SiteContent};
use crate::ui::prerender::markup::raw_html;
use crate::ui::prerender::rich_text::{
    nowrap_cli_options, split_first_sentence, tr_html, view_backticked, view_blocks, view_inline,
};
use crate::ui::prerender::static_page::PageDraft;
use crate::ui::prerender::urls::{app_url, page_url_suffix};
use quorum_lesson_view::{ClientOutcome, FaqScene, KeyframeContent};
use quorum_lessons::Step;
use quorum_words::{key, language, tr};
use yew::prelude::*;

pub(super) async fn question_page(
    question: &FaqQuestion,
    group: String,
    content: &SiteContent,
) -> PageDraft {
    let document = &question.document;
    let lesson = document.lesson();
    let (played, instructions) = lesson.steps.split_at(question.scenes.len());
    let (answer, details) = split_first_sentence(&lesson.objective);
    // The Kubernetes demo can only be animated by the app.
    let (kind, figure) = if question.config.shows_kubernetes_demo {
        ("still-question", static_figure(question, played))
    } else {
        let json = animation::to_json(question, played).await;
        ("question", animated_figure(question, played, json))
    };
    let sections = instructions.iter().enumerate().map(|(i, step)| {
        html! {
            <><h2 id={(i == 0).then_some("read")}>{step.title.clone()}</h2>{view_blocks(&step.text)}</>
        }
    });
    let main = html! {
        <main class="page" lang={document.fallback_lang_tag()}>
            <section class="intro">
                // scripts/site/pages.mjs puts the page's URL here, for printouts.
                {raw_html("<!-- URL -->")}
                <p class="at"><a href={format!("../{}", page_url_suffix(language()))}>{group}</a></p>
                <h1>{nowrap_cli_options(&lesson.title)}</h1>
                <p class="answer"><b>{view_backticked(answer)}</b>{" "}{view_backticked(details)}</p>
                if let Some(first) = instructions.first() { <p class="down"><a href="#read">{first.title.clone()}</a></p> }
            </section>
            {figure}
            <section class="more">{view_try_links(question, content)}{for sections}{view_related_questions(question, content)}</section>
        </main>
    };
    PageDraft {
        kind,
        folder: document.source_path.clone(),
        title: document.title(),
        description: lesson.objective.clone(),
        preview_image: draw_initial_state(question),
        main_html: main,
    }
}

/// Renders the *Try it yourself* link into the app, with a hint or a link to the related lesson.
fn view_try_links(question: &FaqQuestion, content: &SiteContent) -> Html {
    let target = question.config.lesson.as_ref();
    let lesson = target.and_then(|target| {
        let href = app_url(&format!("lesson={target}"));
        Some((href, content.find_lesson(target)?))
    });
    let run = app_url("play=yes") + &question.run_fragment;
    let default_hint = html! { {tr!("question.try-how")} };
    let (href, hint) = match lesson {
        Some((href, _)) if question.config.shows_kubernetes_demo => (href, default_hint),
        Some((href, lesson)) => {
            let link = html! { <a {href}>{lesson.title()}</a> };
            let hint = tr_html(key!("question.lesson"), &[("lesson", link)]);
            (run, hint)
        }
        None => (run, default_hint),
    };
    html! { <p class="try"><a class="btn" {href}>{tr!("question.try")}</a>{" "}<span>{hint}</span></p> }
}

fn view_related_questions(question: &FaqQuestion, content: &SiteContent) -> Html {
    let names = question.config.related.iter();
    let others = names.filter_map(|name| content.find_question(name));
    let items = others.map(|FaqQuestion { document, .. }| html! {
        <li><a href={format!("../{}/{}", document.name, page_url_suffix(language()))}>{document.title()}</a></li>
    });
    html! {
        if !question.config.related.is_empty() {
            <nav class="related" aria-labelledby="related"><h2 id="related">{tr!("question.related")}</h2><ul>{for items}</ul></nav>
        }
    }
}

fn static_figure(question: &FaqQuestion, steps: &[Step]) -> Html {
    html! {
        <figure class="world">
            <div class="stage"><div>{draw_initial_state(question)}</div></div>
            <figcaption class="says alone" id="says">{view_blocks(&steps[question.initial_scene_index].text)}</figcaption>
        </figure>
    }
}

fn animated_figure(question: &FaqQuestion, steps: &[Step], json: String) -> Html {
    let scenes = question.scenes.iter().zip(steps);
    let durations: Vec<u64> = scenes
        .clone()
        .map(|(scene, step)| animation::scene_duration_ms(scene, step))
        .collect();
    let seconds = (durations.iter().sum::<u64>() + 500) / 1_000;
    let longest = steps
        .iter()
        .max_by_key(|step| animation::caption_chars(step));
    let items = scenes.enumerate().map(|(i, (scene, step))| {
        let (is_ok, summary) = scene_outcome(scene);
        let href = app_url(&format!("lesson={}&step={}", question.document.source_path, i + 1));
        html! {
            <li><a {href} aria-current={(i == question.initial_scene_index).then_some("step")}>
                {draw_thumbnail(&scene.end_state)}<b>{step.title.clone()}</b>
                <span class={is_ok.then_some("ok")}>{summary}</span><span class="said">{view_inline(&step.text)}</span>
            </a></li>
        }
    });
    html! {
        <figure class="world">
            <div class="stage"><div>
                {draw_initial_state(question)}<div class="clients">{view_client_cards(question, question.initial_state())}</div>
            </div></div>
            <figcaption class="says">
                <button type="button" class="play" data-offers="watch">
                    <svg width="14" height="16" viewBox="0 0 14 16" aria-hidden="true">
                        <path class="plays" d="M1 1l12 7-12 7z" /><path class="pauses" d="M1 1h4v14h-4zM8 1h4v14h-4z" />
                    </svg>
                    <span class="watch">{raw_html(tr!("question.watch", n = seconds))}</span>
                    <span class="pause">{tr!("play.pause")}</span>
                    <span class="go-on">{tr!("question.go-on")}</span>
                    <span class="again">{tr!("question.again")}</span>
                </button>
                <p>
                    <span id="says" aria-live="polite">{view_inline(&steps[question.initial_scene_index].text)}</span>
                    // A hidden copy of the longest caption reserves space for all of them.
                    <span aria-hidden="true">{for longest.map(|step| view_inline(&step.text))}</span>
                </p>
            </figcaption>
            <div class="scenes">{leader_timeline_bar(&question.scenes, &durations)}<i class="now"></i><ol>{for items}</ol></div>
            {raw_html(format!("<script type=\"application/json\" id=\"animation\">{}</script>", json.replace("</", "<\\/")))}
        </figure>
    }
}

/// Summarizes a scene of an FAQ animation as `(is_success, text)`. The text describes the last client response or a
/// pending request. If the scene has neither, the text names the leader.
fn scene_outcome(scene: &FaqScene) -> (bool, String) {
    const MAX_CHARS: usize = 12;
    let (clients, members) = (&scene.end_state.clients, &scene.end_state.members);
    let mut outcomes = clients.values().map(|client| &client.outcome);
    let last_client = scene.last_answered_client.as_ref();
    match last_client.map(|name| &clients[name].outcome) {
        Some(ClientOutcome::Ok(value)) if value.chars().count() > MAX_CHARS => {
            let start: String = value.chars().take(MAX_CHARS - 1).collect();
            return (true, format!("✓ {start}…"));
        }
        Some(ClientOutcome::Ok(value)) => return (true, format!("✓ {value}")),
        Some(ClientOutcome::Failed(error) | ClientOutcome::Indeterminate(error))
            if error.contains("deadline") || error.contains("timed out") =>
        {
            return (false, tr!("question.no-answer").to_owned());
        }
        Some(ClientOutcome::Failed(_) | ClientOutcome::Indeterminate(_)) => {
            return (false, tr!("question.refused").to_owned());
        }
        _ if outcomes.any(|outcome| *outcome == ClientOutcome::Pending) => {
            return (false, tr!("question.waits").to_owned());
        }
        _ => {}
    }
    let leaders = members
        .iter()
        .filter(|(_, member)| member.role.acts_as_leader());
    let leaders: Vec<String> = leaders.map(|(id, _)| format!("infra{id}")).collect();
    match &leaders[..] {
        [] => (false, tr!("question.nobody").to_owned()),
        [leader] => (true, tr!("question.leads", who = leader)),
        _ => (true, tr!("question.lead", who = leaders.join(", "))),
    }
}

/// Renders the animation's timeline bar, coloured by the leader's term at each point.
fn leader_timeline_bar(scenes: &[FaqScene], durations_ms: &[u64]) -> Html {
    // The start of each segment as a percentage of the bar, and its CSS class.
    let mut starts: Vec<(f64, String)> = Vec::new();
    for (i, (scene, duration_ms)) in scenes.iter().zip(durations_ms).enumerate() {
        for keyframe in &scene.keyframes {
            let KeyframeContent::State(state) = &keyframe.content else {
                continue;
            };
            let leader = state.leader();
            let class = leader.map_or("nobody".to_owned(), |leader| term_color_class(leader.term));
            let position = i as f64 + keyframe.at_ms as f64 / *duration_ms as f64;
            starts.push((100.0 * position / scenes.len() as f64, class));
        }
    }
    starts.dedup_by(|later, earlier| later.1 == earlier.1);
    let ends = starts
        .iter()
        .skip(1)
        .map(|(start, _)| *start)
        .chain([100.0]);
    let segments = starts.iter().zip(ends).map(|((start, class), end)| html! {
        <rect class={class.clone()} x={format!("{start:.2}%")} width={format!("{:.2}%", end - start)} height="6" />
    });
    html! { <svg aria-hidden="true">{for segments}</svg> }
}
