//! The tooltip that shows a log entry's history next to its cell in the log matrix.

use crate::ui::browser::window_size;
use crate::ui::components::{entry_history_table, term_style};
use crate::ui::scheduler::{Memo, Shared};
use quorum_view::Names;
use quorum_view::inspector::why::EntryHistory;
use quorum_words::{key, tr, tr_with};
use yew::prelude::*;

/// The width of the tooltip in CSS pixels. Must match the style sheet.
const WIDTH_PX: i32 = 330;

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct EntryTooltipProps {
    pub history: EntryHistory,
    /// The bottom left corner of the hovered cell, in viewport pixels.
    pub anchor_position: (i32, i32),
    pub names: Shared<Names>,
}

impl Memo for Shared<EntryTooltipProps> {
    fn view(&self) -> Html {
        let (history, (x, y)) = (&self.history, self.anchor_position);
        let (width, height) = window_size();
        let left = x.min(width - WIDTH_PX - 12).max(8);
        let vertical = if y > height / 2 {
            format!("bottom:{}px", height - y + 30)
        } else {
            format!("top:{}px", y + 6)
        };
        let proposed = history.proposed.map(|(member, at)| {
            let args: [(&str, &dyn std::fmt::Display); 2] =
                [("member", &self.names.member(member)), ("time", &at.time)];
            tr_with(key!("why.life.proposed"), &args)
        });
        html! {
            <div class="life-card" role="tooltip" id="life" data-testid="life-card"
                style={format!("left:{left}px;{vertical};width:{WIDTH_PX}px")}>
                <p class="row"><b>{tr!("why.life.entry", index = history.index)}</b>
                    <code>{history.command.clone()}</code>
                    <span class="term" style={term_style(history.term)}>
                        {tr!("why.life.term", term = history.term)}
                    </span>
                </p>
                if history.is_noop { <p>{tr!("why.life.noop")}</p> }
                if let Some(proposed) = proposed { <p class="faint">{proposed}</p> }
                {entry_history_table(history, &self.names, None)}
            </div>
        }
    }
}
