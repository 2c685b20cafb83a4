//! Describes an exported image for readers who can't see it.

use super::animation::Clip;
use super::storyboard::caption;
use quorum_timeline::Session;
use quorum_view::frame;
use quorum_view::quorum_table::QuorumTable;
use quorum_view::replication::{Cache, ReplicationView};
use quorum_view::sequence::{DiagramOptions, Figure, FigureKind};
use quorum_view::states::{StatesView, Viewport};
use quorum_words::tr;

/// The number of actions that the description of an animation lists before its outcome.
const MAX_ACTIONS: usize = 6;
/// The number of messages and events that the description of a sequence diagram lists.
const MAX_SEQUENCE_LINES: usize = 20;

/// Describes the cluster at the playhead.
pub fn still_alt_text(session: &Session) -> String {
    let subject = tr!("image.alt.still", members = cluster_size(session));
    format!("{subject} {}", caption(session))
}

/// Describes the *States* view of `size`: the members in each box, the latest role change and the terms.
pub fn states_alt_text(session: &Session, size: (f64, f64)) -> String {
    let (frame, viewport) = (
        frame(session),
        Viewport {
            size,
            ..Viewport::default()
        },
    );
    let replication = ReplicationView::new(session, "", &mut Cache::default());
    let view = StatesView::new(
        session,
        &Vec::from_iter(&frame.members),
        &replication,
        viewport,
    );
    let taken = view.arrows.iter().filter(|it| it.just_taken_term.is_some());
    let segments = view.terms.bars.iter().flat_map(|it| &it.segments);
    let facts = (view.boxes.iter().map(|it| &it.description))
        .chain(taken.map(|it| &it.description))
        .chain(segments.map(|it| &it.description))
        .chain(
            view.terms
                .stale_leader_spans
                .iter()
                .map(|it| &it.description),
        );
    join_sentences(tr!("states.diagram"), facts)
}

/// Describes the quorum table row by row.
pub fn quorum_alt_text(session: &Session, size: (f64, f64)) -> String {
    let table = QuorumTable::new(frame(session).health.voters, size, false);
    join_sentences(
        tr!("quorum.title"),
        table.rows.iter().map(|it| &it.description),
    )
}

/// Describes a sequence diagram by its first messages and events.
pub fn sequence_alt_text(session: &Session, options: &DiagramOptions) -> String {
    let lines = Figure::new(session, options, FigureKind::StaticImage).transcript;
    let text = join_sentences(
        tr!("sequence.paper.title"),
        lines.iter().take(MAX_SEQUENCE_LINES),
    );
    if lines.len() > MAX_SEQUENCE_LINES {
        text + " …"
    } else {
        text
    }
}

fn join_sentences<'a>(title: &str, facts: impl Iterator<Item = &'a String>) -> String {
    facts.fold(format!("{title}."), |text, fact| {
        format!("{text} {}.", fact.trim_end_matches('.'))
    })
}

/// Joins an author's title, captions and other texts, any of which may be empty. Each but the last ends as a sentence.
pub fn join_captions(texts: &[&str]) -> String {
    let mut joined = String::new();
    for text in texts.iter().map(|it| it.trim()).filter(|it| !it.is_empty()) {
        if !joined.is_empty() {
            let has_ended = joined.ends_with(['.', '!', '?', ':', '…', '。', '！', '？', '؟', '।']);
            joined += if has_ended { " " } else { ". " };
        }
        joined += text;
    }
    joined
}

/// Describes an animation by its scenario's title and the captions that it shows, or else by what happens.
pub fn animation_alt_text(clip: &Clip) -> String {
    let is_shown = |index| clip.frames().iter().any(|it| it.caption == Some(index));
    let shown = clip
        .captions()
        .iter()
        .enumerate()
        .filter(|it| is_shown(it.0));
    let captions = join_captions(&shown.map(|it| &it.1.text[..]).collect::<Vec<_>>());
    if captions.is_empty() {
        return join_captions(&[clip.title(), &describe_actions(clip)]);
    }
    join_captions(&[clip.title(), &captions])
}

/// Describes an animation by its last actions and its last sentence.
fn describe_actions(clip: &Clip) -> String {
    let mut session = clip.session().clone();
    let (Some(first), Some(last)) = (clip.frames().first(), clip.frames().last()) else {
        return still_alt_text(&session);
    };
    session.seek_position(last.position);
    let end = frame(&session);
    let actions = session
        .past_actions()
        .take_while(|it| it.step > first.position.step);
    let actions = actions.filter(|it| !it.action.is_setup()).take(MAX_ACTIONS);
    let mut sentences: Vec<String> = actions
        .map(|it| end.names.capitalized_action_text(&it.action) + ".")
        .collect();
    sentences.push(tr!("image.alt.animation", members = cluster_size(&session)));
    sentences.reverse();
    sentences.push(end.names.plain_text(&end.status_line));
    sentences.dedup();
    sentences.join(" ")
}

fn cluster_size(session: &Session) -> String {
    match session.world().visible_members().count() {
        1 => tr!("playground.one-member").to_owned(),
        n => tr!("playground.members", n = n),
    }
}
