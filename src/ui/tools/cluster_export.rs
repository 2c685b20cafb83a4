//! The cluster export tool: shows, copies and downloads the files that start the simulated cluster with real etcd.

use crate::ui::browser::copy_field;
use crate::ui::components::{button, copy_status_text, input_value, segment_button};
use crate::ui::player::{Effect, Player, Tool, ViewId, dispatcher};
use crate::ui::router::RouteId;
use quorum_timeline::BranchId;
use quorum_words::{Language, language, tr};
use quorum_workbench::cluster_export::{ClusterExport, ExportTarget, File, export_cluster};
use yew::prelude::*;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    SetTarget(ExportTarget),
    /// Shows the exported file with the given name.
    SelectFile(String),
    /// Reports whether copying the file to the clipboard succeeded.
    Copied(bool),
    Download,
}

/// The inputs that the exported files were generated from. In order: the run's [`Player::run_generation`], the timeline
/// branch, the simulation step of the last action before the playhead, the member count, the export target and the UI
/// language.
type CacheKey = (u64, BranchId, u64, usize, ExportTarget, Language);

#[derive(Default)]
pub(crate) struct State {
    target: ExportTarget,
    /// The name of the selected file. If no file has this name, the first file is shown.
    selected_file_name: String,
    export: ClusterExport,
    cache_key: Option<CacheKey>,
    /// Whether copying to the clipboard succeeded, or `None` if the shown file hasn't been copied.
    copy_succeeded: Option<bool>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetTarget(target) => {
                self.target = target;
                self.selected_file_name = String::new();
            }
            Message::SelectFile(name) => {
                self.selected_file_name = name;
                self.copy_succeeded = None;
            }
            Message::Copied(copied) => self.copy_succeeded = Some(copied),
            Message::Download => {
                if let Some(File { name, text }) = self.selected_file().cloned() {
                    player.emit(Effect::Download(name, text));
                }
            }
        }
    }

    /// Regenerates the exported files if the panel is open and their `CacheKey` has changed.
    fn refresh(&mut self, player: &Player) {
        if !player.open_views.contains(&ViewId::ClusterExport) {
            return;
        }
        let session = &player.session;
        let last = session.last_action().map_or(0, |action| action.step);
        let members = session.world().members().count();
        let (run, branch) = (player.run_generation(), session.current_branch());
        let key = Some((run, branch, last, members, self.target, language()));
        if self.cache_key != key {
            self.cache_key = key;
            self.export = export_cluster(session, self.target);
            self.copy_succeeded = None;
        }
    }

    fn view(&self, player: &Player) -> Html {
        let Some(file) = self.selected_file() else {
            return Html::default();
        };
        let names = self.export.files.iter().map(|other| {
            html! { <option selected={other.name == file.name}>{other.name.clone()}</option> }
        });
        let choose = dispatcher().reform(|event: Event| Message::SelectFile(input_value(&event)));
        let copy = dispatcher().reform(|_: MouseEvent| Message::Copied(copy_field("#real-text")));
        let remarks = self.export.remarks.iter();
        let remarks = remarks.map(|remark| html! { <li>{remark.clone()}</li> });
        html! {
            <div class="sect real" data-testid="real">
                <p class="dim">{tr!("real.about", version = player.session.etcd_version())}</p>
                {view_target_picker(self.target)}
                <div class="row">
                    <select aria-label={tr!("real.file")} onchange={choose}>{for names}</select>
                    <button type="button" class="btn" onclick={copy}>{tr!("real.copy")}</button>
                    {button("btn", tr!("real.download"), Message::Download)}
                    <b role="status">{copy_status_text(self.copy_succeeded)}</b>
                </div>
                <textarea id="real-text" readonly=true wrap="off" spellcheck="false" lang="en"
                    aria-label={tr!("real.file")} value={file.text.clone()} />
                if !self.export.remarks.is_empty() {
                    <h2>{tr!("real.differs")}</h2>
                    <ul>{for remarks}</ul>
                }
                <p><a href={RouteId::Incident.url()}>{tr!("incident.open")}</a></p>
            </div>
        }
    }
}

impl State {
    fn selected_file(&self) -> Option<&File> {
        let files = &self.export.files;
        let named = files
            .iter()
            .find(|file| file.name == self.selected_file_name);
        named.or(files.first())
    }
}

fn view_target_picker(selected: ExportTarget) -> Html {
    let targets = [
        (ExportTarget::Procfile, tr!("real.procfile")),
        (ExportTarget::Systemd, tr!("real.systemd")),
        (ExportTarget::Compose, tr!("real.compose")),
    ];
    let targets = targets
        .map(|(target, name)| segment_button(name, target == selected, Message::SetTarget(target)));
    html! { <div class="segments" role="group" aria-label={tr!("real.form")}>{for targets}</div> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::Action;
    use quorum_raft::NodeId;

    fn player_with_export_open() -> Player {
        let mut player = Player::for_test();
        player.open_views = vec![ViewId::ClusterExport];
        player
    }

    fn send(state: &mut State, message: Message) {
        state.update(message, &mut Player::for_test());
    }

    fn select_file(state: &mut State, name: &str) {
        send(state, Message::SelectFile(name.to_owned()));
    }

    /// Returns the name and contents of the file that *Download* would save.
    fn download(state: &mut State, player: &Player) -> (String, String) {
        state.refresh(player);
        let mut player = Player::for_test();
        state.update(Message::Download, &mut player);
        match player.take_effects().pop() {
            Some(Effect::Download(name, text)) => (name, text),
            _ => panic!("expected a download effect"),
        }
    }

    #[test]
    fn exported_script_has_the_actions_before_the_playhead() {
        let (mut state, mut player) = (State::default(), player_with_export_open());
        send(&mut state, Message::SetTarget(ExportTarget::Compose));
        select_file(&mut state, "commands.sh");
        let crash = "docker compose kill infra2";
        assert!(!download(&mut state, &player).1.contains(crash));
        player.session.advance(1_000_000);
        let member = NodeId(2);
        assert!(player.try_action(Action::Crash { member }, ViewId::Stage));
        player.session.advance(1_000_000);
        assert!(download(&mut state, &player).1.contains(crash));
        player.seek_time(quorum_sim::SimTime(500_000));
        assert!(!download(&mut state, &player).1.contains(crash));
    }

    #[test]
    fn missing_file_falls_back_to_the_first() {
        let (mut state, player) = (State::default(), player_with_export_open());
        assert_eq!(download(&mut state, &player).0, "Procfile");
        send(&mut state, Message::SetTarget(ExportTarget::Systemd));
        select_file(&mut state, "quorum-infra3.service");
        assert_eq!(download(&mut state, &player).0, "quorum-infra3.service");
        send(&mut state, Message::SetTarget(ExportTarget::Compose));
        assert_eq!(download(&mut state, &player).0, "compose.yaml");
        select_file(&mut state, "no such file");
        assert_eq!(download(&mut state, &player).0, "compose.yaml");
    }

    #[test]
    fn copied_status_clears_when_another_file_is_selected() {
        let (mut state, player) = (State::default(), player_with_export_open());
        state.refresh(&player);
        send(&mut state, Message::Copied(true));
        state.refresh(&player);
        assert_eq!(state.copy_succeeded, Some(true));
        select_file(&mut state, "commands.sh");
        assert_eq!(state.copy_succeeded, None);
    }
}
