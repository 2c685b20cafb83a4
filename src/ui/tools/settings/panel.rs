//! Renders the new-cluster settings form.

use super::options::view_option_sections;
use super::topology::{view_member_locations, view_topology_preset_select};
use super::{Message, NumberInputState, State};
use crate::ui::browser::random_seed;
use crate::ui::components::{
    button, error_alert, glossary_term_button, on_click, segment_button, selected_index,
    validated_input,
};
use crate::ui::player::{Navigation, Player, ViewId, dispatcher};
use crate::ui::scheduler::{Memo, memo};
use quorum_cluster::EtcdVersion;
use quorum_view::settings::Preset;
use quorum_words::{key, tr};
use quorum_workbench::topology::{Placement, PlacementError};
use yew::prelude::*;

pub(crate) fn view(state: &State, player: &Player) -> Html {
    memo(PanelProps {
        state: state.clone(),
        can_compare: state.placement == Placement::from_session(&player.session)
            && state.has_kubernetes_demo == player.kubernetes().is_some(),
        start_error: player.error_for_view(ViewId::Settings),
    })
}

#[derive(PartialEq)]
struct PanelProps {
    state: State,
    /// Whether the current simulation run can be compared with a rerun under the form's settings. The form must match
    /// the run in its member locations and in whether the Kubernetes demo is enabled.
    can_compare: bool,
    /// The error from the last attempt to start a cluster.
    start_error: Option<String>,
}

impl Memo for PanelProps {
    fn view(&self) -> Html {
        let state = &self.state;
        let onsubmit = dispatcher().reform(|event: SubmitEvent| {
            event.prevent_default();
            Message::Start
        });
        let fresh = dispatcher().reform(|_: MouseEvent| Message::SetRandomSeed(random_seed().ok()));
        let (options, errors) = state.parse_options();
        let rtt_error = match state.member_latencies(&options) {
            Err(PlacementError::RoundTrip(pair, text)) => Some((pair, text)),
            _ => None,
        };
        html! {
            <form class="panel new-cluster" {onsubmit} novalidate=true aria-label={tr!("top.new-cluster")}>
                <div class="field">
                    <label for="members">{tr!("new.members")}</label>
                    {view_number_input("members", &state.member_count_input, Message::SetMembers)}
                </div>
                {error_alert("members-error", state.member_count_input.error.clone())}
                <div class="field">
                    <span>
                        <label for="seed">{tr!("new.seed")}</label>{" "}
                        {glossary_term_button(key!("word.seed"), "?")}
                    </span>
                    {view_number_input("seed", &state.seed_input, Message::SetSeed)}
                    <button type="button" class="btn" onclick={fresh}>{tr!("new.fresh-seed")}</button>
                </div>
                {error_alert("seed-error", state.seed_input.error.clone())}
                <div class="field">
                    <span id="preset">{tr!("set.preset")}</span>
                    {self.view_presets()}
                </div>
                if state.uses_paper_preset { <p class="dim">{tr!("preset.basic-raft-note")}</p> }
                {view_version_select(state.etcd_version())}
                <label class="switch">
                    <input type="checkbox" checked={state.has_kubernetes_demo} onclick={on_click(Message::ToggleKubernetesDemo)} />
                    {tr!("set.shop")}
                </label>
                <label class="switch">
                    <input type="checkbox" checked={state.uses_kubeadm} onclick={on_click(Message::ToggleKubeadm)} />
                    {tr!("set.kubeadm")}
                </label>
                if !state.uses_kubeadm {
                    {view_topology_preset_select(state)}
                    if let Some(plan) = &state.placement { {view_member_locations(plan, rtt_error)} }
                }
                {view_warnings(&state.warnings(&options))}
                {view_option_sections(state, &errors)}
                {error_alert("start-error", self.start_error.clone())}
                <div class="row foot">
                    <button type="submit" class="btn primary">{tr!("new.start")}</button>
                    if !state.uses_kubeadm && self.can_compare {
                        <button type="button" class="btn" title={tr!("what-if.about")}
                            onclick={on_click(Message::CompareWithCurrentRun)}>{tr!("what-if.compare")}</button>
                    }
                    {button("btn", tr!("new.cancel"), Navigation::CloseView(ViewId::Settings))}
                    <span class="faint">{tr!("new.note")}</span>
                </div>
            </form>
        }
    }
}

impl PanelProps {
    fn view_presets(&self) -> Html {
        let buttons = Preset::ALL.map(|preset| {
            let is_chosen = preset == self.state.preset && !self.state.uses_paper_preset;
            segment_button(tr(preset.name()), is_chosen, Message::SetPreset(preset))
        });
        let paper = segment_button(
            tr!("preset.basic-raft"),
            self.state.uses_paper_preset,
            Message::SetPaperPreset,
        );
        html! { <div class="segments" role="group" aria-labelledby="preset">{for buttons}{paper}</div> }
    }
}

fn view_version_select(current: EtcdVersion) -> Html {
    let onchange = dispatcher().reform(move |event: Event| {
        let chosen = EtcdVersion::ALL.get(selected_index(&event));
        Message::SetEtcdVersion(chosen.copied().unwrap_or(current))
    });
    let options = EtcdVersion::ALL.iter().map(|version| {
        html! { <option selected={*version == current}>{version.minor()}</option> }
    });
    html! {
        <div class="field">
            <label for="etcd-version">{tr!("new.version")}</label>
            <select id="etcd-version" aria-describedby="etcd-version-note" {onchange}>{for options}</select>
            <small id="etcd-version-note" class="dim">{tr!("new.version-note")}</small>
        </div>
    }
}

fn view_number_input(id: &str, input: &NumberInputState, message: fn(String) -> Message) -> Html {
    let (text, is_invalid) = (input.text.clone(), input.error.is_some());
    validated_input(id.to_owned(), "numeric", text, is_invalid, message)
}

/// Renders the warnings in a live region, so that screen readers announce changes.
fn view_warnings(warnings: &[String]) -> Html {
    let items = warnings.iter();
    let items = items.map(|text| html! { <li>{text.clone()}</li> });
    html! {
        <div class="warnings" role="status" data-testid="warnings">
            if !warnings.is_empty() {
                <h2>{tr!("set.warnings")}</h2>
                <ul class="plain">{for items}</ul>
            }
        </div>
    }
}
