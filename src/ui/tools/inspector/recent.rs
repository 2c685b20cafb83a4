use crate::ui::elements::{feed, sentence};
use crate::ui::pace::{Memo, Shared, memo};
use crate::ui::run::Run;
use crate::view::{Names, RecentEvent, names};
use crate::words::tr;
use yew::prelude::*;

/// How many events are drawn while the run plays, since nobody scrolls back then.
const IN_SIGHT: usize = 14;

/// The latest events, newest last, below the page of the selected thing.
pub fn view(run: &Run) -> Html {
    memo(Recent {
        events: run.side_frame.recent.clone(),
        names: run.side_frame.names.clone(),
        playing: run.playback.playing,
    })
}

#[derive(PartialEq)]
struct Recent {
    events: Shared<Vec<RecentEvent>>,
    names: Shared<Names>,
    playing: bool,
}

impl Memo for Recent {
    fn view(&self) -> Html {
        let hidden = match self.playing {
            true => self.events.len().saturating_sub(IN_SIGHT),
            false => 0,
        };
        let events = self.events.iter().skip(hidden).map(|event| {
            // The key keeps the element of each line when newer lines are added.
            html! {
                <li key={event.number} class={if event.major { "major" } else { "faint" }}>
                    <span class="mono">{names::seconds(event.time)}</span>
                    <span>{sentence(&event.sentence, &self.names)}</span>
                </li>
            }
        });
        let title = tr!("look.happened");
        html! {
            <div class="sect recent">
                <h2>{title}</h2>
                {feed("events", title, html! { <ol>{for events}</ol> })}
            </div>
        }
    }
}
