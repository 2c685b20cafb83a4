//! The files that start the same cluster with real etcd. They are shown one at a time, and can be copied or saved.

use crate::timeline::BranchId;
use crate::ui::browser::copy;
use crate::ui::elements::{button, copied_words, segment, typed};
use crate::ui::run::{Effect, Run, Tool, ViewId, ask};
use crate::view::cluster_export::{ClusterExport, ExportTarget, File, export_cluster};
use crate::words::{Language, language, tr};
use yew::prelude::*;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// Show the files for this way to run the cluster.
    Form(ExportTarget),
    /// Show the file with this name.
    File(String),
    /// Whether the browser has copied the file.
    Copied(bool),
    Save,
}

/// What the files were made from: the run, its branch, the step of the last action before the playhead, the number of
/// members, and what somebody wants: which files, in which language.
type MadeOf = (u64, BranchId, u64, usize, ExportTarget, Language);

#[derive(Default)]
pub struct State {
    form: ExportTarget,
    /// The name of the file that is shown. If there is no such file, the first one is.
    file: String,
    real: ClusterExport,
    made_of: Option<MadeOf>,
    /// Whether the browser has copied the file, once that is known.
    copied: Option<bool>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Form(form) => {
                self.form = form;
                self.file = String::new();
            }
            Message::File(name) => {
                self.file = name;
                self.copied = None;
            }
            Message::Copied(copied) => self.copied = Some(copied),
            Message::Save => {
                if let Some(File { name, text }) = self.chosen().cloned() {
                    run.ask(Effect::Save(name, text));
                }
            }
        }
    }

    /// Writes the files again, if there was another action or a member has joined.
    fn refresh(&mut self, run: &Run) {
        if !run.views.contains(&ViewId::Real) {
            return;
        }
        let session = &run.session;
        let last = session.last_action().map_or(0, |action| action.step);
        let members = session.world().members().count();
        let branch = session.current_branch();
        let made_of = Some((run.number, branch, last, members, self.form, language()));
        if self.made_of != made_of {
            self.made_of = made_of;
            self.real = export_cluster(session, self.form);
            self.copied = None;
        }
    }

    fn view(&self, _: &Run) -> Html {
        let Some(file) = self.chosen() else {
            return Html::default();
        };
        let names = self.real.files.iter().map(|other| {
            html! { <option selected={other.name == file.name}>{other.name.clone()}</option> }
        });
        let choose = ask().reform(|event: Event| Message::File(typed(&event)));
        let copy = ask().reform(|_: MouseEvent| Message::Copied(copy("#real-text")));
        let remarks = self.real.remarks.iter();
        let remarks = remarks.map(|remark| html! { <li>{remark.clone()}</li> });
        html! {
            <div class="sect real" data-testid="real">
                <p class="dim">{tr!("real.about")}</p>
                {forms(self.form)}
                <div class="row">
                    <select aria-label={tr!("real.file")} onchange={choose}>{for names}</select>
                    <button type="button" class="btn" onclick={copy}>{tr!("real.copy")}</button>
                    {button("btn", tr!("real.download"), Message::Save)}
                    <b role="status">{copied_words(self.copied)}</b>
                </div>
                <textarea id="real-text" readonly=true wrap="off" spellcheck="false" lang="en"
                    aria-label={tr!("real.file")} value={file.text.clone()} />
                if !self.real.remarks.is_empty() {
                    <h2>{tr!("real.differs")}</h2>
                    <ul>{for remarks}</ul>
                }
                <p><a href="?incident">{tr!("incident.open")}</a></p>
            </div>
        }
    }
}

impl State {
    /// The file that is shown.
    fn chosen(&self) -> Option<&File> {
        let files = &self.real.files;
        let named = files.iter().find(|file| file.name == self.file);
        named.or(files.first())
    }
}

fn forms(chosen: ExportTarget) -> Html {
    let forms = [
        (ExportTarget::Procfile, tr!("real.procfile")),
        (ExportTarget::Systemd, tr!("real.systemd")),
        (ExportTarget::Compose, tr!("real.compose")),
    ];
    let forms = forms.map(|(form, name)| segment(name, form == chosen, Message::Form(form)));
    html! { <div class="segments" role="group" aria-label={tr!("real.form")}>{for forms}</div> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::Action;
    use crate::raft::NodeId;

    fn run() -> Run {
        let mut run = Run::any();
        run.views = vec![ViewId::Real];
        run
    }

    /// The file that would be saved.
    fn saved(state: &mut State, run: &Run) -> (String, String) {
        state.refresh(run);
        let mut run = Run::any();
        state.update(Message::Save, &mut run);
        match run.effects.pop() {
            Some(Effect::Save(name, text)) => (name, text),
            _ => panic!("a file is to be saved"),
        }
    }

    #[test]
    fn the_script_follows_what_is_done() {
        let (mut state, mut run) = (State::default(), run());
        state.update(Message::Form(ExportTarget::Compose), &mut Run::any());
        state.update(Message::File("commands.sh".to_owned()), &mut Run::any());
        let crash = "docker compose kill infra2";
        assert!(!saved(&mut state, &run).1.contains(crash));
        run.session.advance(1_000_000);
        let member = NodeId(2);
        assert!(run.try_action(Action::Crash { member }, ViewId::Stage));
        run.session.advance(1_000_000);
        assert!(saved(&mut state, &run).1.contains(crash));
        run.go_to(crate::sim::SimTime(500_000));
        assert!(!saved(&mut state, &run).1.contains(crash));
    }

    #[test]
    fn a_file_that_is_gone_gives_way_to_the_first() {
        let (mut state, run) = (State::default(), run());
        assert_eq!(saved(&mut state, &run).0, "Procfile");
        state.update(Message::Form(ExportTarget::Systemd), &mut Run::any());
        state.update(
            Message::File("quorum-infra3.service".to_owned()),
            &mut Run::any(),
        );
        assert_eq!(saved(&mut state, &run).0, "quorum-infra3.service");
        state.update(Message::Form(ExportTarget::Compose), &mut Run::any());
        assert_eq!(saved(&mut state, &run).0, "compose.yaml");
        state.update(Message::File("no such file".to_owned()), &mut Run::any());
        assert_eq!(saved(&mut state, &run).0, "compose.yaml");
    }

    #[test]
    fn what_is_on_the_clipboard_is_said_until_the_file_is_another() {
        let (mut state, run) = (State::default(), run());
        state.refresh(&run);
        state.update(Message::Copied(true), &mut Run::any());
        state.refresh(&run);
        assert_eq!(state.copied, Some(true));
        state.update(Message::File("commands.sh".to_owned()), &mut Run::any());
        assert_eq!(state.copied, None);
    }
}
