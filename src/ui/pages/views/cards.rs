//! Decides whether a selection opens a card, and places the card on the stage or beside it.

use crate::ui::browser::media_matches;
use crate::ui::components::button;
use crate::ui::layout;
use crate::ui::pages::{Page, chunks};
use crate::ui::player::{CardPlacement, Navigation, ViewId};
use crate::ui::router::RouteId;
use crate::ui::tools::{cards, stage};
use quorum_cluster::Action;
use quorum_view::commands::CommandTarget;
use quorum_words::tr;
use yew::prelude::*;

/// Media query for windows whose stage has no room for a card.
const SMALL_STAGE_QUERY: &str = "(width < 75em), (height < 36em)";
/// Like [`SMALL_STAGE_QUERY`], for a stage with no panel beside it.
const SMALL_WINDOW_QUERY: &str = "(width < 40em), (height < 26em)";

/// Returns whether the route has an inspector for the selection.
pub(crate) fn has_inspector(page: &Page) -> bool {
    page.player.policy.cards == CardPlacement::StageOrInspector
}

/// Returns whether selecting `target` opens a card. An open inspector shows the same, and more.
pub(crate) fn has_card(page: &Page, target: CommandTarget) -> bool {
    let world = page.player.session.world();
    let has_actions = match target {
        CommandTarget::Client(id) if id.is_kubernetes_client() => target.is_worker_node(),
        CommandTarget::Client(id) => world.has_process(id) || world.workload_of(id).is_some(),
        CommandTarget::Message(id) => {
            page.shows_figure() || world.messages_in_flight().any(|it| it.0 == id)
        }
        _ => true,
    };
    let shows_inspector = if media_matches("(width < 75em)") {
        page.layout.sheet_area == Some(layout::PageArea::Inspector)
    } else {
        page.layout.inspector_open
    };
    has_actions && !(has_inspector(page) && shows_inspector)
}

/// Returns whether the open card is beside or below the stage, and not on it.
pub(crate) fn has_docked_card(page: &Page) -> bool {
    let placement = page.player.policy.cards;
    page.tools.cards.target().is_some_and(|target| {
        target == CommandTarget::Network
            || page.player.kubernetes().is_some()
            || page.layout.stage_view != ViewId::Stage
            || page.shows_figure()
            || page.tools.cards.has_checks()
            || placement == CardPlacement::OverClient { always: true }
            || media_matches(if placement == CardPlacement::OnStage {
                SMALL_WINDOW_QUERY
            } else {
                SMALL_STAGE_QUERY
            })
    })
}

pub(crate) fn card_for_stage(page: &Page) -> Option<stage::OpenCard> {
    Some(stage::OpenCard {
        target: page.tools.cards.target()?,
        content: (!has_docked_card(page))
            .then(|| chunks::controls::view_card(page))
            .flatten(),
        draft_sides: page.tools.cards.draft_sides(),
    })
}

pub(crate) fn view_docked_card(page: &Page) -> Option<Html> {
    has_docked_card(page).then(|| chunks::controls::view_card(page))?
}

/// Renders the open card with this route's additions.
pub(crate) fn view_card(page: &Page) -> Option<Html> {
    let lesson = &page.tools.lesson;
    let extra_buttons = html! {
        <>
            // The playback bar offers only *Heal* now.
            if lesson.is_solving_puzzle() && page.player.has_cut_link() { {button("btn", tr!("cut.open"), Navigation::ChooseSides)} }
            if let (RouteId::Workbench, Some(CommandTarget::Member(id))) = (page.route.id(), page.tools.cards.target()) {
                {chunks::workbench::view_remove_button(page, id)}
            }
            {view_disk_button(page).unwrap_or_default()}
            // A task may need a fault that only the inspector has.
            if has_inspector(page) || lesson.guide().is_some_and(|it| it.task().is_some()) {
                {button("btn", tr!("command.more"), Navigation::OpenView(ViewId::Selected))}
            }
        </>
    };
    cards::view(&page.tools.cards, &page.player, extra_buttons)
}

/// Renders the button that stalls or resumes the disk of the card's member, if the lesson's task needs it.
fn view_disk_button(page: &Page) -> Option<Html> {
    page.tools.lesson.task_needs().filter(|it| it.disk)?;
    let CommandTarget::Member(member) = page.tools.cards.target()? else {
        return None;
    };
    let (label, action) = if page.player.frame().member(member)?.machine.disk_stalled {
        (tr!("command.resume-disk"), Action::ResumeDisk { member })
    } else {
        (tr!("card.stall-disk"), Action::StallDisk { member })
    };
    let is_possible = page.player.permissions.permits_action(&action)
        && page.player.session.world().check(&action).is_ok();
    is_possible.then(|| button("btn", label, cards::Message::Act(Box::new(action))))
}
