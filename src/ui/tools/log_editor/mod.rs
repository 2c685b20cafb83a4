//! *Edit logs*: takes one line of terms per member, answers as the user types, and opens runs that prove the answers.

mod caption;
mod detail;
mod figure;
mod panel;
mod sheet;

pub(crate) use detail::view as view_detail;
pub(crate) use figure::view as view_figure;
pub(crate) use panel::{view as view_panel, view_hide_checkbox};
pub(crate) use sheet::view as view_sheet;

use crate::ui::player::{Chunk, Effect, Player, RefreshFrequency, Tool, ViewId};
use crate::ui::router::{Location, Parameter, RouteId};
use caption::Captions;
use quorum_cluster::{EtcdVersion, World};
use quorum_raft_logs::{
    DemonstrationGoal, EntryFate, EntryId, Feasibility, GivenLogs, LogInput, LogVerdict,
};
use quorum_sharing::image_export::animation::CaptionedScript;
use quorum_timeline::Position;
use quorum_view::replication::display_width;
use quorum_words::tr;

/// The figures of the Raft paper, by number.
const FIGURES: [(&str, &str); 6] = [
    (
        "7",
        "S1: 1 1 1 4 4 5 5 6 6 6\n(a) 1 1 1 4 4 5 5 6 6\n(b) 1 1 1 4\n(c) 1 1 1 4 4 5 5 6 6 6 6\n(d) 1 1 1 4 4 5 5 6 6 6 7 7\n(e) 1 1 1 4 4 4 4\n(f) 1 1 1 2 2 2 3 3 3 3 3",
    ),
    ("8 (a)", "1 2\n1 2\n1\n1\n1"),
    ("8 (b)", "1 2\n1 2\n1\n1\n1 3"),
    ("8 (c)", DEFAULT_TEXT),
    ("8 (d)", "1 3\n1 3\n1 3\n1 3\n1 3"),
    ("8 (e)", "1 2 4\n1 2 4\n1 2 4\n1\n1 3"),
];
const DEFAULT_TEXT: &str = "1 2 4\n1 2\n1 2\n1\n1 3";

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Opens the editor from the *Logs* view.
    Open,
    /// Opens the editor with the value of the URL parameter `logs`.
    OpenUrl {
        logs: String,
        hides_answers: bool,
    },
    SetText(String),
    /// Replaces the text with an example. The user's own text stays in the list of examples.
    UseExample(String),
    Select(Question),
    ToggleHideAnswers,
    Run(RunKind),
}

/// A part of the answer that the user can select, and thereby reveal.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Question {
    Verdict,
    Entry(EntryId),
    Election(usize),
    Vote { voter: usize, candidate: usize },
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum RunKind {
    /// Plays from empty logs to the given ones.
    History,
    /// Waits at the given logs.
    FromHere,
    /// Plays from the given logs to the goal.
    ToGoal(DemonstrationGoal),
}

struct Answers {
    input: LogInput,
    verdict: LogVerdict,
    /// Empty if the logs are impossible.
    fates: Vec<(EntryId, EntryFate)>,
}

impl Answers {
    fn new(input: LogInput) -> Answers {
        let mut answers = Answers {
            verdict: input.verdict(),
            fates: Vec::new(),
            input,
        };
        if !answers.is_impossible() {
            answers.fates = answers.input.logs.fates();
        }
        answers
    }

    fn is_impossible(&self) -> bool {
        matches!(self.verdict.feasibility, Feasibility::Impossible(_))
    }

    /// Returns whether a cell of the member's log is part of a defect.
    fn is_offending(&self, member: usize, cell: EntryId) -> bool {
        self.verdict
            .impossibilities
            .iter()
            .any(|it| it.involves_entry(member, cell))
    }

    /// Returns the width of the longest name, in columns.
    fn name_width(&self) -> usize {
        let names = self.input.notation.names().iter();
        names.map(|it| display_width(it)).fold(0, usize::max)
    }

    /// Returns whether the names are too long to head the narrow columns of the votes, unless they are rotated.
    fn has_long_names(&self) -> bool {
        self.name_width() > 3
    }

    fn fate(&self, entry: EntryId) -> Option<EntryFate> {
        self.fates.iter().find(|it| it.0 == entry).map(|it| it.1)
    }
}

#[derive(Default)]
pub(crate) struct State {
    text: String,
    /// The text that the user last typed or opened by URL.
    user_text: Option<String>,
    /// The logs of the run from which the editor was opened, if they are within the limits.
    cluster_text: Option<String>,
    answers: Option<Box<Answers>>,
    error: Option<String>,
    selected: Option<Question>,
    hides_answers: bool,
    revealed: Vec<Question>,
    /// The captions of the latest run that the editor has opened.
    captions: Option<Box<Captions>>,
    /// The text above the *Logs* view at the playhead.
    pub(crate) caption: Option<String>,
    /// The location that opens these logs. `None` while the text is invalid.
    pub(crate) link: Option<Location>,
}

impl Tool for State {
    type Message = Message;
    const CHUNK: Chunk = Chunk::Lesson;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::Open => self.open_from_run(player),
            Message::OpenUrl {
                logs,
                hides_answers,
            } => {
                self.open_url(logs);
                self.hides_answers = hides_answers;
                player.emit(Effect::ShowLogEditor);
            }
            Message::SetText(text) => {
                self.user_text = Some(text.clone());
                self.set_text(text);
            }
            Message::UseExample(text) => self.set_text(text),
            Message::Select(question) => self.select(question, player),
            Message::ToggleHideAnswers => {
                (self.hides_answers, self.selected, self.revealed) =
                    (!self.hides_answers, None, Vec::new())
            }
            Message::Run(kind) => self.open_run(kind, player),
        }
        self.link = self.answers.as_ref().map(|it| {
            let mut link = Location::new(RouteId::LogEditor)
                .with(Parameter::Logs, &it.input.to_url_value().replace('+', " "));
            link.set(Parameter::Answers, self.hides_answers.then_some("hidden"));
            link
        });
    }

    fn refresh(&mut self, player: &Player) {
        self.caption = self.captions.as_ref().and_then(|it| it.at_playhead(player));
    }

    fn language_changed(&mut self) {
        self.analyse();
    }
}

impl State {
    /// Returns whether the editor has opened the player's run.
    pub(crate) fn owns_run(&self, player: &Player) -> bool {
        self.captions
            .as_ref()
            .is_some_and(|it| it.run_generation == player.run_generation())
    }

    /// Returns the captions of the player's run, if the editor has opened it.
    pub(crate) fn script(&self, player: &Player) -> Option<CaptionedScript> {
        self.captions
            .as_deref()
            .filter(|_| self.owns_run(player))
            .map(Captions::script)
    }

    /// Describes the logs for readers who can't see their image. Returns `None` while the text is invalid.
    pub(crate) fn alt_text(&self) -> Option<String> {
        let LogInput { logs, notation, .. } = &self.answers.as_ref()?.input;
        let rows = logs
            .members()
            .map(|member| notation.describe_row(logs, member));
        let rows = rows.chain(notation.earlier_entries_note(logs));
        let rows = rows.collect::<Vec<_>>().join("; ");
        Some(if self.hides_answers {
            tr!("sheet.alt.exam", logs = rows)
        } else {
            tr!("sheet.alt.key", logs = rows)
        })
    }

    fn open_from_run(&mut self, player: &mut Player) {
        self.cluster_text = cluster_text(player.session.world());
        if !self.owns_run(player) {
            let text = self.user_text.as_ref().or(self.cluster_text.as_ref());
            self.set_text(text.map_or(DEFAULT_TEXT, String::as_str).to_owned());
        }
        player.emit(Effect::ShowLogEditor);
        player.emit(Effect::Focus(
            ".given [aria-pressed=true][data-question], #given-title",
        ));
    }

    fn open_url(&mut self, logs: String) {
        if logs.trim().is_empty() {
            return self.set_text(DEFAULT_TEXT.to_owned());
        }
        // Pairs stay as they are written, because the note on their reading quotes them.
        let plain = LogInput::parse(&logs).ok().filter(|it| !it.has_entry_note);
        let text = plain.map_or(logs, |it| it.to_text());
        // The browser's *Back* returns to the text as it was typed.
        if self
            .answers
            .as_ref()
            .is_none_or(|it| it.input.to_text() != text)
        {
            self.user_text = Some(text.clone());
            self.set_text(text);
        }
    }

    fn set_text(&mut self, text: String) {
        (self.text, self.selected, self.revealed) = (text, None, Vec::new());
        self.analyse();
    }

    fn analyse(&mut self) {
        (self.answers, self.error) = match LogInput::parse(&self.text) {
            Ok(input) => (Some(Box::new(Answers::new(input))), None),
            Err(error) => (None, Some(error)),
        };
    }

    fn select(&mut self, question: Question, player: &mut Player) {
        // Impossible logs have no other answer.
        let question = if self.answers.as_deref().is_some_and(Answers::is_impossible) {
            Question::Verdict
        } else {
            question
        };
        if !self.shows(question) {
            self.revealed.push(question);
        }
        if question == Question::Verdict {
            player.emit(Effect::Focus("#given-verdict"));
        } else {
            self.selected = Some(question).filter(|it| self.selected != Some(*it));
            // *Why?* disappears when it is pressed.
            player.emit(Effect::Focus(
                ".given table :focus, .given-tally[aria-pressed=true]",
            ));
        }
    }

    fn shows(&self, question: Question) -> bool {
        !self.hides_answers
            || self.revealed.contains(&question)
            || matches!(question, Question::Vote { candidate, .. } if self.shows(Question::Election(candidate)))
    }

    fn open_run(&mut self, kind: RunKind, player: &mut Player) {
        let Some(Answers { input, verdict, .. }) = self.answers.as_deref() else {
            return;
        };
        let Feasibility::Possible(history) = &verdict.feasibility else {
            return;
        };
        let goal = if let RunKind::ToGoal(goal) = kind {
            Some(goal)
        } else {
            None
        };
        let Some(run) = history.demonstrate_with(goal, EtcdVersion::LATEST, &input.notation) else {
            return self.error = Some(tr!("given.replay-failed").to_owned());
        };
        self.captions = Some(Box::new(Captions::new(
            &run,
            goal,
            input.notation.for_run(),
            player.run_generation() + 1,
        )));
        let mut session = run.session;
        session.seek_position(if kind == RunKind::History {
            Position::START
        } else {
            run.given_logs_position
        });
        let end = Some(session.end()).filter(|end| *end != session.position());
        player.status = Some(tr!("scenario.step-keys").to_owned());
        player.emit(Effect::ReplaceSession(Box::new(session), false));
        player.emit(Effect::SetStageView(ViewId::Logs));
        if let Some(end) = end {
            player.emit(Effect::PlayTo(end));
        }
        player.emit(Effect::Focus("[data-press=play]"));
    }
}

/// Formats a cluster's logs with its members' names. Returns `None` if they are all empty, or exceed the limits.
fn cluster_text(world: &World) -> Option<String> {
    let logs =
        GivenLogs::from_world(world).filter(|it| it.rows().iter().any(|log| !log.is_empty()))?;
    let (terms, mut names) = (logs.to_text(), world.initial_names().iter());
    let rows = terms.lines().map(|log| match names.next() {
        Some(name) => format!("{name}: {log}"),
        None => log.to_owned(),
    });
    // A member's name may not be a valid label.
    let named = LogInput::parse(&rows.collect::<Vec<_>>().join("/")).ok();
    let named = named.filter(|it| it.logs.rows().len() == logs.rows().len());
    Some(named.or_else(|| LogInput::parse(&terms).ok())?.to_text())
}
