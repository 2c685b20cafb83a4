//! The card with the life of an entry, beside its cell.

use crate::ui::browser::window_size;
use crate::ui::elements::{life_table, term_style};
use crate::ui::pace::{Memo, Shared};
use crate::view::Names;
use crate::view::inspector::why::EntryHistory;
use crate::words::{key, tr, tr_with};
use yew::prelude::*;

/// The width of the card in CSS pixels; the style sheet agrees.
const WIDTH: i32 = 330;

/// The life of an entry, and where the card stands.
#[derive(Clone, PartialEq, Debug)]
pub struct Card {
    pub life: EntryHistory,
    /// The point that the card stands at, in pixels of the window.
    pub at: (i32, i32),
    pub names: Shared<Names>,
}

impl Memo for Shared<Card> {
    fn view(&self) -> Html {
        let (life, (x, y)) = (&self.life, self.at);
        let (width, height) = window_size();
        let left = x.min(width - WIDTH - 12).max(8);
        let place = match y > height / 2 {
            true => format!("bottom:{}px", height - y + 30),
            false => format!("top:{}px", y + 6),
        };
        let proposed = life.proposed.map(|(member, at)| {
            let fills: [(&str, &dyn std::fmt::Display); 2] =
                [("member", &self.names.member(member)), ("time", &at.time)];
            tr_with(key!("why.life.proposed"), &fills)
        });
        html! {
            <div class="life-card" role="tooltip" id="life" data-testid="life-card"
                style={format!("left:{left}px;{place};width:{WIDTH}px")}>
                <p class="row"><b>{tr!("why.life.entry", index = life.index)}</b>
                    <code>{life.command.clone()}</code>
                    <span class="term" style={term_style(life.term)}>
                        {tr!("why.life.term", term = life.term)}
                    </span>
                </p>
                if life.is_empty { <p>{tr!("why.life.noop")}</p> }
                if let Some(proposed) = proposed { <p class="faint">{proposed}</p> }
                {life_table(life, &self.names, None)}
            </div>
        }
    }
}
