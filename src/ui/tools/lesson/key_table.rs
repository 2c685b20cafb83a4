//! The table in a lesson that shows every member's keys, values and revision side by side, and any backup files.

use super::State;
use crate::ui::components::term_style;
use crate::ui::player::Player;
use quorum_lesson_view as lesson;
use quorum_lessons::UiPart;
use quorum_raft::Term;
use quorum_view::replication::display_width;
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view_key_table(state: &State, player: &Player) -> Html {
    let world = player.session.world();
    let stored = lesson::build_key_table(world);
    let is_highlighted = player.highlights().has_ui_part(UiPart::Keys);
    let files = lesson::file_rows(&player.session);
    let page = state.step_view_model.as_ref().filter(|_| is_highlighted);
    // Feedback on a question about a restore refers to the directory that etcd isn't using.
    let marks_files = files.iter().any(|file| file.is_unused_directory)
        && page.is_some_and(|page| page.feedback.is_some());
    let page = page.filter(|_| !marks_files);
    let mentioned = page.map_or_else(lesson::MentionedRows::default, |page| {
        lesson::mentioned_rows(page, world, state.step_start_revision)
    });
    let is_crashed = |column: usize| stored.members[column].2.is_none();
    let members = player.frame().members.iter().zip(&stored.members).map(|(member, (_, term, revision))| {
        let style = term_style(revision.map_or(Term(0), |_| *term));
        html! { <th scope="col" class="name" {style}>{&member.name}if revision.is_none() { {" "}<small>{member.status_label}</small> }</th> }
    });
    let view_cell = |(column, text): (usize, Option<String>)| {
        html! { <td class={is_crashed(column).then_some("crashed")}>{text.unwrap_or_else(|| "–".into())}</td> }
    };
    let rows = stored.keys.iter().map(|(key, values)| {
        let values = values.iter().cloned().enumerate().map(view_cell);
        let is_mentioned = mentioned.keys.contains(key).to_string();
        html! { <tr key={key.clone()} data-spoken={is_mentioned}><th scope="row">{key.clone()}</th>{for values}</tr> }
    });
    let revisions = world
        .visible_members()
        .map(|it| Some(lesson::store_of(world, it).revision().0.to_string()));
    let revisions = revisions.enumerate().map(view_cell);
    let file_rows = files.iter().map(|file| {
        html! { <tr data-spoken={(marks_files && file.is_unused_directory).to_string()}><th scope="row">{&file.path}{" "}<small>{file.status}</small></th><td>{&file.keys}</td></tr> }
    });
    html! {
        <section class="stored" style={format!("--columns:{}", table_columns(&stored))} aria-label={tr!("lesson.stored")} data-testid="stored">
            <table>
                <thead><tr><th scope="col">{tr!("lesson.key")}</th>{for members}</tr></thead>
                <tbody>{for rows}</tbody>
                <tfoot><tr data-spoken={mentioned.has_revision.to_string()}><th scope="row">{tr!("lesson.revision")}</th>{for revisions}</tr></tfoot>
            </table>
            if stored.omitted_keys > 0 { <p class="faint">{tr!("lesson.more-keys", n = stored.omitted_keys)}</p> }
            if !files.is_empty() {
                // The files would give away the answer to a question about them.
                <table class="files" style={state.is_asking(player).then_some("visibility:hidden")}>
                    <thead><tr><th scope="col">{tr!("lesson.files")}</th><th scope="col">{tr!("lesson.file-keys")}</th></tr></thead>
                    <tbody>{for file_rows}</tbody>
                </table>
            }
        </section>
    }
}

/// Returns the table's width in characters, from which the style sheet derives the largest font that fits.
fn table_columns(table: &lesson::KeyTable) -> usize {
    /// The width of a member's name, and the gap after a column.
    const MIN_WIDTH_AND_GAP: (usize, usize) = (8, 2);
    /// The width at which a key wraps.
    const MAX_KEY_WIDTH: usize = 28;
    let (min_width, gap) = MIN_WIDTH_AND_GAP;
    let keys = table.keys.iter().map(|(key, _)| display_width(key));
    let values = table
        .keys
        .iter()
        .flat_map(|(_, values)| values.iter().flatten());
    let value = values
        .map(|it| display_width(it))
        .fold(min_width, usize::max);
    keys.fold(min_width, usize::max).min(MAX_KEY_WIDTH) + gap + table.members.len() * (value + gap)
}
