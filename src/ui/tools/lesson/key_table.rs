//! The table in a lesson that shows every member's keys, values and revision side by side.

use super::State;
use crate::lessons::UiPart;
use crate::ui::components::term_style;
use crate::ui::player::Player;
use crate::view::lesson;
use crate::words::tr;
use yew::prelude::*;

pub fn view_key_table(state: &State, player: &Player) -> Html {
    let world = player.session.world();
    let stored = lesson::build_key_table(world);
    let is_highlighted = player.highlights.has_ui_part(UiPart::Keys);
    let page = state.step_view_model.as_ref().filter(|_| is_highlighted);
    let mentioned = page.map_or_else(lesson::MentionedRows::default, |page| {
        lesson::mentioned_rows(page, world, state.step_start_revision)
    });
    let members = stored.members.iter().map(|(member, term, _)| {
        html! { <th scope="col" class="name" style={term_style(*term)}>{player.frame.names.member(*member)}</th> }
    });
    let view_cell = |text: Option<String>| html! { <td>{text.unwrap_or_else(|| "–".into())}</td> };
    let rows = stored.keys.iter().map(|(key, values)| {
        let values = values.iter().map(|value| view_cell(value.clone()));
        let is_mentioned = mentioned.keys.contains(key).to_string();
        html! { <tr key={key.clone()} data-spoken={is_mentioned}><th scope="row">{key.clone()}</th>{for values}</tr> }
    });
    let revisions = stored.members.iter().map(|(.., revision)| revision);
    let revisions = revisions.map(|revision| view_cell(revision.map(|n| n.to_string())));
    html! {
        <section class="stored" aria-label={tr!("lesson.stored")} data-testid="stored">
            <table>
                <thead><tr><th scope="col">{tr!("lesson.key")}</th>{for members}</tr></thead>
                <tbody>{for rows}</tbody>
                <tfoot><tr data-spoken={mentioned.revision.to_string()}><th scope="row">{tr!("lesson.revision")}</th>{for revisions}</tr></tfoot>
            </table>
            if stored.more > 0 { <p class="faint">{tr!("lesson.more-keys", n = stored.more)}</p> }
        </section>
    }
}
