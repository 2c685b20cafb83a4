//! The buttons of the stage: those that cut and heal, and those for what is selected. In a lesson they have places of their
//! own; elsewhere they are over the picture.

use super::places::Places;
use super::{Message, RingProps, State};
use crate::ui::browser::media_matches;
use crate::ui::elements::{
    be_button, button, click, close_button, command_bar, error, is_in_bar, target_name,
};
use crate::ui::run::{Navigation, Permission, Run, Selection, SharedFrame, ViewId};
use crate::view::commands::CommandTarget;
use crate::view::stage::geometry::{Point, format_coord};
use crate::words::tr;
use yew::prelude::*;

/// The buttons in the corner.
pub fn corner(props: &RingProps) -> Html {
    let has_network = props.frame.ids.len() > 1 && props.can_cut;
    html! {
        <div class="stagebar">
            if has_network && !props.is_embedded {
                <button type="button" class="btn" id="network"
                    onclick={click(Navigation::Select(CommandTarget::Network, true))}>{tr!("network.button")}</button>
            }
            if has_network { {cut_button(props.cuts)} }
            {join(&props.frame)}
            if is_cut(&props.frame) && props.can_cut { {heal_button()} }
        </div>
    }
}

fn is_cut(frame: &SharedFrame) -> bool {
    frame.links.iter().any(|link| link.cut)
}

/// Opens the panel that cuts. `is_open`: whether it is open.
fn cut_button(is_open: bool) -> Html {
    html! {
        <button type="button" class="btn" id="cut" aria-expanded={is_open.to_string()}
            onclick={click(Navigation::Toggle(ViewId::Cut))}>
            <svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true">
                <path d="M9 1 5 13M1 7h3M10 7h3" stroke="currentColor" stroke-width="1.5" fill="none" />
            </svg>
            {tr!("stage.cut")}
        </button>
    }
}

fn heal_button() -> Html {
    button("btn", tr!("stage.heal"), Message::Heal(ViewId::Stage))
}

/// Starts a member that was added, if there is one.
fn join(frame: &SharedFrame) -> Html {
    let Some((member, name)) = frame.unstarted.first() else {
        return Html::default();
    };
    let text = tr!("stage.join", member = name);
    button("btn primary", text, Message::Join(*member))
}

/// Whether the buttons for the selected thing are open.
fn acts(bar: bool, selection: &Selection) -> bool {
    bar && selection.commands.iter().any(is_in_bar)
}

pub(crate) fn has_action_bar(state: &State, run: &Run) -> bool {
    acts(state.bar, &run.selection)
}

/// The buttons beside the picture of a lesson; `None` if there are none now. `cuts`: whether the lesson offers to cut the
/// network.
pub fn tools(state: &State, run: &Run, cuts: bool) -> Option<Html> {
    let frame = &run.frame;
    // While the words are about something, there is nothing else to do.
    let is_free = !run.highlights.alone && run.highlights.you.is_none();
    let may_cut = is_free && run.permits(Permission::Cut);
    let acts = acts(state.bar, &run.selection);
    let (cuts, heals) = (may_cut && cuts, may_cut && is_cut(frame));
    let joins = is_free && !frame.unstarted.is_empty();
    (acts || cuts || heals || joins).then(|| {
        html! {
            <>
                if acts {
                    <div class="action-bar">
                        <b aria-hidden="true">{target_name(run.selection.target, &frame.names)}</b>
                        {command_bar(&run.selection, &frame.names, ViewId::Stage)}
                        {close_button("close-bar", Message::CloseBar)}
                    </div>
                }
                if joins { {join(frame)} }
                if heals { {heal_button()} }
                if cuts { {cut_button(run.views.contains(&ViewId::Cut))} }
            </>
        }
    })
}

/// Why something that was asked of the stage is impossible, for a lesson, which has a place for it.
pub fn notice(run: &Run) -> Html {
    error("stage-error", run.notice_at(ViewId::Stage))
}

/// The buttons for the selected thing, beside it. `grown`: how much larger than usual the stage is drawn.
pub fn action_bar(props: &RingProps, places: &Places, grown: f64) -> Html {
    let selection = &props.selection;
    let what = places.target(selection.target, &props.frame.flights);
    let Some(what) = what.filter(|_| acts(props.bar, selection)) else {
        return Html::default();
    };
    let commands = selection.commands.iter();
    let buttons = commands.filter(|view| is_in_bar(view)).count();
    let can_be = props.can_be && matches!(selection.target, CommandTarget::Member(_));
    let size = size(selection.target, buttons, can_be);
    // Those of a worker lie on the border, and have its name: they must not seem to be those of a member.
    let shop = places
        .shop
        .as_ref()
        .filter(|_| selection.target.is_worker_node());
    let at = match shop {
        Some(shop) => {
            let x = what
                .0
                .x
                .min(places.layout.width - size.0 / 2.0)
                .max(size.0 / 2.0);
            Point::new(x, size.1 / 2.0 / grown - shop.border)
        }
        None => places.layout.place_box_avoiding(what, size, &places.taken),
    };
    let (left, top, width) = (
        format_coord(at.x * grown),
        format_coord((at.y + places.top()) * grown),
        format_coord(size.0),
    );
    html! {
        <div class="action-bar" style={format!("left:{left}px;top:{top}px;max-width:{width}px")}>
            if shop.is_some() { <b aria-hidden="true">{target_name(selection.target, &props.frame.names)}</b> }
            {command_bar(selection, &props.frame.names, ViewId::Stage)}
            <button type="button" class="btn inspect" onclick={click(Navigation::Open(ViewId::Selected))}>
                {tr!("command.more")}
            </button>
            if can_be { {be_button()} }
            {close_button("close-bar", Message::CloseBar)}
        </div>
    }
}

/// The size of the bar with this many buttons, in pixels, as the style sheet has it. *Be this member* has a row of its own.
fn size(target: CommandTarget, buttons: usize, can_be: bool) -> (f64, f64) {
    // One more button opens the inspector. On a touch screen, buttons are larger.
    let buttons = buttons + 1;
    let row = match media_matches("(pointer: coarse)") {
        true => 68.0,
        false => 36.0,
    };
    let (width, rows) = match target {
        CommandTarget::Link(..) => (276.0, 3.0),
        _ if target.is_worker_node() => (256.0, 1.0),
        _ if buttons <= 2 => (160.0, 1.0),
        _ if buttons == 3 => (236.0, 1.0),
        _ => (236.0, 2.0),
    };
    (width, (rows + f64::from(u8::from(can_be))) * row + 8.0)
}
