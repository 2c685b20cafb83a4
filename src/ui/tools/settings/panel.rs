use super::options::form;
use super::places::{arrangements, placement};
use super::{Message, State, Typed};
use crate::ui::browser::fresh_seed;
use crate::ui::elements::{button, click, define, error, field, segment};
use crate::ui::pace::{Memo, memo};
use crate::ui::run::{Navigation, Run, ViewId, ask};
use crate::view::settings::Preset;
use crate::view::topology::{Placement, PlacementError};
use crate::words::{key, tr};
use yew::prelude::*;

pub fn view(state: &State, run: &Run) -> Html {
    memo(Panel {
        state: state.clone(),
        stands: state.plan == Placement::from_session(&run.session)
            && state.shop == run.shop.is_some(),
        notice: run.notice_at(ViewId::Settings),
    })
}

#[derive(PartialEq)]
struct Panel {
    state: State,
    /// Whether the members have the same regions and zones in the present run, and the same shop.
    stands: bool,
    /// Why the last attempt to start failed.
    notice: Option<String>,
}

impl Memo for Panel {
    fn view(&self) -> Html {
        let state = &self.state;
        let onsubmit = ask().reform(|event: SubmitEvent| {
            event.prevent_default();
            Message::Start
        });
        let fresh = ask().reform(|_: MouseEvent| Message::FreshSeed(fresh_seed().ok()));
        let (options, wrong) = state.options();
        let trip = match state.distances(&options) {
            Err(PlacementError::RoundTrip(pair, sentence)) => Some((pair, sentence)),
            _ => None,
        };
        html! {
            <form class="panel new-cluster" {onsubmit} novalidate=true aria-label={tr!("top.new-cluster")}>
                <div class="field">
                    <label for="members">{tr!("new.members")}</label>
                    {number("members", &state.members, Message::Members)}
                </div>
                {error("members-error", state.members.error.clone())}
                <div class="field">
                    <span>
                        <label for="seed">{tr!("new.seed")}</label>{" "}
                        {define(key!("word.seed"), "?")}
                    </span>
                    {number("seed", &state.seed, Message::Seed)}
                    <button type="button" class="btn" onclick={fresh}>{tr!("new.fresh-seed")}</button>
                </div>
                {error("seed-error", state.seed.error.clone())}
                <div class="field">
                    <span id="preset">{tr!("set.preset")}</span>
                    {self.presets()}
                </div>
                <label class="switch">
                    <input type="checkbox" checked={state.shop} onclick={click(Message::Shop)} />
                    {tr!("set.shop")}
                </label>
                <label class="switch">
                    <input type="checkbox" checked={state.kubeadm} onclick={click(Message::Kubeadm)} />
                    {tr!("set.kubeadm")}
                </label>
                if !state.kubeadm {
                    {arrangements(state)}
                    if let Some(plan) = &state.plan { {placement(plan, trip)} }
                }
                {expect(&state.warnings(&options))}
                {form(state, &wrong)}
                {error("start-error", self.notice.clone())}
                <div class="row foot">
                    <button type="submit" class="btn primary">{tr!("new.start")}</button>
                    if !state.kubeadm && self.stands {
                        <button type="button" class="btn" title={tr!("what-if.about")}
                            onclick={click(Message::Compare)}>{tr!("what-if.compare")}</button>
                    }
                    {button("btn", tr!("new.cancel"), Navigation::Close(ViewId::Settings))}
                    <span class="faint">{tr!("new.note")}</span>
                </div>
            </form>
        }
    }
}

impl Panel {
    fn presets(&self) -> Html {
        let each = Preset::ALL.map(|preset| {
            let is_chosen = preset == self.state.preset;
            segment(tr(preset.name()), is_chosen, Message::Preset(preset))
        });
        html! { <div class="segments" role="group" aria-labelledby="preset">{for each}</div> }
    }
}

fn number(id: &str, typed: &Typed, message: fn(String) -> Message) -> Html {
    let (text, is_wrong) = (typed.text.clone(), typed.error.is_some());
    field(id.to_owned(), "numeric", text, is_wrong, message)
}

/// The warnings. A screen reader reads them when they change.
fn expect(warnings: &[String]) -> Html {
    let each = warnings.iter();
    let each = each.map(|text| html! { <li>{text.clone()}</li> });
    html! {
        <div class="warnings" role="status" data-testid="warnings">
            if !warnings.is_empty() {
                <h2>{tr!("set.warnings")}</h2>
                <ul class="plain">{for each}</ul>
            }
        </div>
    }
}
