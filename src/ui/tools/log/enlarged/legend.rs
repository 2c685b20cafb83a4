//! The legend below the *Logs* view.

use super::view_text;
use crate::ui::player::Player;
use quorum_words::tr;
use yew::prelude::*;

const LINE_HEIGHT: f64 = 15.0;
/// An upper estimate of the average width of a character.
const CHAR_WIDTH: f64 = 5.8;
/// The height per row below which the rows need the legend's space.
const MIN_ROW_HEIGHT: f64 = 30.0;

pub(crate) struct Legend {
    lines: Vec<String>,
}

impl Legend {
    pub(crate) fn new(player: &Player, width: f64, height: f64) -> Legend {
        let world = player.session.world();
        let mut lines: Vec<String> = Vec::new();
        if height < MIN_ROW_HEIGHT * player.frame().members.len().min(9) as f64 {
            return Legend { lines };
        }
        let fits = |chars: usize| chars as f64 * CHAR_WIDTH <= width - 16.0;
        let text = Some(tr!("logs.legend"))
            .filter(|it| fits(it.chars().count()))
            .unwrap_or(tr!("logs.legend-short"));
        let has_changed = world.members().count() + player.frame().unstarted_members.len()
            != world.options().members
            || !world.removed_members().is_empty();
        for item in text
            .split(" · ")
            .chain(has_changed.then(|| tr!("logs.legend-configuration")))
        {
            match lines.last_mut() {
                Some(line) if fits(line.chars().count() + 3 + item.chars().count()) => {
                    line.extend([" · ", item])
                }
                _ => lines.push(item.to_owned()),
            }
        }
        Legend { lines }
    }

    pub(crate) fn height(&self) -> f64 {
        self.lines.len() as f64 * LINE_HEIGHT + 4.0
    }

    pub(crate) fn view(&self) -> Html {
        let lines = self.lines.iter().enumerate();
        lines
            .map(|(index, line)| {
                view_text(
                    "",
                    (10.0, (index as f64 + 0.6) * LINE_HEIGHT),
                    None,
                    line.clone(),
                )
            })
            .collect()
    }
}
