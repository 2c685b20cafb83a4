//! The what-if panel: compares the current run with a variant under different settings, by metrics or side by side.

mod page;
mod side_by_side;

use crate::ui::browser::WorkerPool;
use crate::ui::player::{Effect, Navigation, Permissions, Player, RefreshFrequency, Tool, ViewId};
use quorum_cluster::WorldOptions;
use quorum_timeline::Session;
use quorum_view::commands::CommandTarget;
use quorum_words::tr;
use quorum_workbench::what_if::{MAX_SEEDS, ViolationMoment, WhatIf};
use quorum_workbench::worker_tasks;
pub(crate) use side_by_side::view_side_by_side;
use yew::Html;

/// The number of simulation steps to run on the main thread before yielding to the browser.
const STEPS_PER_SLICE: u64 = 4_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Starts a what-if comparison. The string encodes the changed settings, as in the URL's `compare` parameter.
    OpenEncoded(String),
    /// Simulates the next slice of steps, or polls the Web Workers for results.
    Advance,
    /// Repeats the comparison with more random seeds, up to [`MAX_SEEDS`] in total.
    RunManySeeds,
    /// Stops the comparison and keeps the results of the finished seeds.
    Stop,
    /// Replaces the current simulation run with its rerun under the changed settings, at the same playhead time.
    OpenVariant,
    /// Switches back to the user's original simulation run, after they viewed another run from the comparison.
    ReturnToOriginal,
    /// Seeks to a safety violation, first switching to the run in which it occurred.
    GoToViolation(ViolationMoment),
    /// Shows the original run and the variant side by side.
    ShowSideBySide,
    /// Creates a share link to the comparison.
    CreateLink,
    /// Reports whether copying the share link to the clipboard succeeded.
    LinkCopied(bool),
}

#[derive(Default)]
pub(crate) struct State {
    comparison: Option<Box<WhatIf>>,
    /// The error that prevented the comparison from starting.
    error: Option<String>,
    /// The share link to the comparison, or the error from creating it. `None` until the user requests one.
    link: Option<Result<String, String>>,
    /// Whether copying the share link succeeded. `None` until the browser reports the result.
    link_copy_succeeded: Option<bool>,
    /// The Web Workers that repeat the comparison with additional seeds. The first seed runs on the main thread.
    workers: Option<WorkerPool>,
    /// Whether Web Workers are unavailable, so that the main thread simulates every seed.
    is_main_thread_only: bool,
    /// The playback state of the rerun with changed settings, shown next to the original in the side-by-side view.
    variant_player: Option<Box<Player>>,
    /// The session's edit count when the comparison started, used to detect that the comparison is out of date.
    edits_at_comparison: u64,
    /// The user's original simulation run, saved while they view a run with other settings or another seed.
    original_session: Option<Box<Session>>,
    /// Whether this panel requested the upcoming switch of simulation run. If so, `reset` keeps the comparison instead
    /// of discarding it.
    is_switching_run: bool,
}

impl Tool for State {
    type Message = Message;
    const REFRESH_FREQUENCY: RefreshFrequency = RefreshFrequency::EveryFrame;

    fn update(&mut self, message: Message, player: &mut Player) {
        if let Message::OpenEncoded(code) = message {
            self.reset_comparison(WhatIf::decode(&player.session, &code), player);
            return player.emit(Navigation::OpenView(ViewId::WhatIf));
        }
        let Some(what_if) = &mut self.comparison else {
            return;
        };
        match message {
            Message::OpenEncoded(_) => {}
            Message::Advance => {
                let had_first = what_if.is_first_seed_done();
                self.advance();
                // If the user acted in the side-by-side view, the rebuilt variant now includes those actions.
                if !had_first && self.is_first_seed_done() && self.variant_player.is_some() {
                    self.create_variant_player(player);
                }
            }
            Message::RunManySeeds => what_if.set_seed_count(MAX_SEEDS),
            Message::Stop => what_if.set_seed_count(0),
            Message::OpenVariant => {
                if let Some(other) = what_if.variant_session(&player.session) {
                    self.switch_to_run(other, tr!("what-if.watched"), player);
                }
            }
            Message::ReturnToOriginal => self.return_to_original(player),
            Message::GoToViolation(moment) => {
                let original = self.original_session.as_deref().unwrap_or(&player.session);
                if let Some(position) = moment.position_in(original) {
                    self.return_to_original(player);
                    player.emit(Navigation::Seek(position));
                } else if let Some(other) = what_if.violation_session(moment) {
                    self.switch_to_run(other, tr!("what-if.watched-broken"), player);
                }
            }
            Message::ShowSideBySide => {
                self.create_variant_player(player);
                player.emit(Navigation::OpenView(ViewId::SideBySide));
            }
            Message::CreateLink => {
                (self.link, self.link_copy_succeeded) = (Some(what_if.share_link()), None)
            }
            Message::LinkCopied(copied) => self.link_copy_succeeded = Some(copied),
        }
        if !self.is_comparing() {
            self.workers = None;
        }
    }

    /// Syncs the playhead of the variant (the rerun with changed settings), if the side-by-side view is open.
    fn refresh(&mut self, player: &Player) {
        if player.open_views.contains(&ViewId::SideBySide) {
            self.sync_variant_player(player);
        }
    }

    fn reset(&mut self) {
        if std::mem::take(&mut self.is_switching_run) {
            self.variant_player = None;
        } else {
            *self = State::default();
        }
    }

    fn language_changed(&mut self) {
        if let Some(other) = &mut self.variant_player {
            other.refresh(other.look_ahead_us());
        }
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        let workers = self.workers.as_ref();
        let pause_ms = workers.map_or(0, |_| WorkerPool::POLL_INTERVAL_MS);
        self.is_comparing().then_some((Message::Advance, pause_ms))
    }

    fn view(&self, _: &Player) -> Html {
        page::view(self)
    }

    fn has_content(&self) -> bool {
        self.comparison.is_some() || self.error.is_some()
    }
}

impl State {
    fn is_comparing(&self) -> bool {
        self.comparison
            .as_deref()
            .is_some_and(WhatIf::has_remaining_seeds)
    }

    fn is_first_seed_done(&self) -> bool {
        let what_if = self.comparison.as_deref();
        what_if.is_some_and(WhatIf::is_first_seed_done)
    }

    pub(crate) fn variant_player(&self) -> Option<&Player> {
        self.variant_player.as_deref()
    }

    /// Starts comparing the current run with a variant that uses `options` and `seed`.
    pub(crate) fn start_comparison(&mut self, options: &WorldOptions, seed: u64, player: &Player) {
        self.reset_comparison(WhatIf::new(&player.session, options, seed), player);
        self.variant_player = None;
    }

    /// Replaces the current simulation run with `other` and shows `status`. Saves the original run to return to.
    fn switch_to_run(&mut self, other: Session, status: &str, player: &mut Player) {
        self.original_session
            .get_or_insert_with(|| Box::new(player.session.clone()));
        self.is_switching_run = true;
        player.status = Some(status.to_owned());
        player.emit(Effect::ReplaceSession(Box::new(other), false));
    }

    fn return_to_original(&mut self, player: &mut Player) {
        if let Some(original) = self.original_session.take() {
            self.is_switching_run = true;
            player.status = None;
            player.emit(Effect::ReplaceSession(original, false));
        }
    }

    fn reset_comparison(&mut self, what_if: Result<WhatIf, String>, player: &Player) {
        self.error = what_if.as_ref().err().cloned();
        self.comparison = what_if.ok().map(Box::new);
        self.edits_at_comparison = player.session.edits();
        (self.link, self.workers, self.original_session) = (None, None, None);
    }

    /// Advances the comparison. The main thread simulates the first seed, and Web Workers the rest if available.
    fn advance(&mut self) {
        let Some(what_if) = &mut self.comparison else {
            return;
        };
        if self.workers.as_ref().is_some_and(WorkerPool::has_failed) {
            (self.workers, self.is_main_thread_only) = (None, true);
        }
        if let Some(workers) = &self.workers {
            for (_, json) in workers.take_messages() {
                what_if.add_result(&json);
            }
            return;
        }
        if what_if.is_first_seed_done() && !self.is_main_thread_only {
            let tasks = what_if.worker_tasks(WorkerPool::default_size());
            let tasks = tasks
                .iter()
                .map(|task| worker_tasks::encode_what_if_task(task));
            self.workers = WorkerPool::new(tasks.collect());
            self.is_main_thread_only = self.workers.is_none();
            return;
        }
        what_if.advance(STEPS_PER_SLICE);
    }

    fn create_variant_player(&mut self, player: &Player) {
        let what_if = self.comparison.as_ref();
        let session = what_if.and_then(|what_if| what_if.variant_session(&player.session));
        self.variant_player = session.map(|session| {
            let mut other = Player::new(session);
            // The variant only replays the original run's actions, so it accepts none from the user.
            other.permissions = Permissions::only(Vec::new());
            Box::new(other)
        });
        self.sync_variant_player(player);
    }

    /// Syncs the variant (the rerun with changed settings) to the playhead time, selected member and message look-ahead
    /// of `player`. Restarts the comparison if the user has edited the original run.
    fn sync_variant_player(&mut self, player: &Player) {
        let Some(other) = &mut self.variant_player else {
            return;
        };
        let (now, variant_now) = (player.session.now(), other.session.now());
        if now >= variant_now {
            other.session.advance(now.since(variant_now))
        } else {
            other.session.seek(now)
        }
        if other.selected_member() != player.selected_member() {
            other.select(CommandTarget::Member(player.selected_member()));
        }
        let shown = (other.frame().time, other.frame().event_count);
        let current = (other.session.now(), other.session.steps());
        if shown != current || other.look_ahead_us() != player.look_ahead_us() {
            other.refresh(player.look_ahead_us());
        }
        let what_if = self.comparison.as_ref();
        let what_if = what_if.filter(|_| self.edits_at_comparison != player.session.edits());
        if let Some(rebuilt) = what_if.and_then(|what_if| what_if.rebuild_for(&player.session)) {
            self.reset_comparison(Ok(rebuilt), player);
        }
    }
}
