//! The buttons that choose the view in the stage's place.

use super::on_click;
use crate::ui::player::{Navigation, Player, ViewId};
use quorum_script::BlockView::{self, Logs, Ring, Sequence, States};
use quorum_words::tr;
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct ViewSwitch {
    shown: ViewId,
    /// Whether each of [`BlockView::ALL`] has a button.
    has_button: [bool; BlockView::ALL.len()],
    is_in_playground: bool,
}

impl ViewSwitch {
    /// Returns the workbench's switch. Without `has_run` it is for server logs, which reveal too little for some views.
    pub(crate) fn for_workbench(shown: ViewId, has_run: bool) -> ViewSwitch {
        let offered: &[_] = if has_run {
            &[Ring, Logs, States, Sequence]
        } else {
            &[Ring, Sequence]
        };
        ViewSwitch::new(shown, offered, false)
    }

    /// Returns the playground's switch, which also offers the views of its scenario.
    pub(crate) fn for_playground(shown: ViewId, player: &Player) -> ViewSwitch {
        let scripted = player.script.as_ref().map_or(&[][..], |it| &it.views);
        ViewSwitch::new(shown, &[&[Ring, Logs, States], scripted].concat(), true)
    }

    fn new(shown: ViewId, offered: &[BlockView], is_in_playground: bool) -> ViewSwitch {
        let has_button = BlockView::ALL.map(|it| offered.contains(&it) || ViewId::of(it) == shown);
        ViewSwitch {
            shown,
            has_button,
            is_in_playground,
        }
    }

    pub(crate) fn view(self) -> Html {
        let views = BlockView::ALL
            .into_iter()
            .zip(self.has_button)
            .filter(|it| it.1);
        let buttons = views.map(|(view, _)| {
            let id = ViewId::of(view);
            // In the playground, `OpenView` of the ring leads to the workbench.
            let navigation = if self.is_in_playground { Navigation::SwitchView(view) } else { Navigation::OpenView(id) };
            let name = if view == BlockView::Quorum { tr!("playground.quorum") } else { tr(id.info().title) };
            html! {
                <button type="button" class="btn" data-press={self.is_in_playground.then(|| format!("view:{}", view.name()))}
                    aria-pressed={(id == self.shown).to_string()} onclick={on_click(navigation)}>{name}</button>
            }
        });
        let class = if self.is_in_playground {
            "view-switch"
        } else {
            "switch"
        };
        html! { <div {class} role="group" aria-label={tr!("sequence.views")}>{for buttons}</div> }
    }
}
