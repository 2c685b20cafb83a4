//! Compares the run with one under other settings: in figures, over one seed or many, and side by side.

mod page;
mod side_by_side;

use crate::cluster::WorldOptions;
use crate::timeline::Session;
use crate::ui::browser::WorkerPool;
use crate::ui::player::{Effect, Navigation, Permissions, Player, RefreshPriority, Tool, ViewId};
use crate::view::what_if::{MAX_SEEDS, ViolationMoment, WhatIf};
use crate::view::worker_tasks;
use crate::words::tr;
pub use side_by_side::view_side_by_side;
use yew::Html;

/// How many steps are played before the page can react again.
const STEPS_PER_SLICE: u64 = 4_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// Compare the run with the settings in this code, which comes from the address of the page.
    OpenEncoded(String),
    /// Play the next steps.
    Advance,
    /// Compare over many seeds.
    RunManySeeds,
    /// Stop playing.
    Stop,
    /// Watch the other run, from the present moment.
    OpenVariant,
    /// Return from another run of the comparison to the original one.
    ReturnToOriginal,
    /// Go to the moment at which a run broke a promise.
    GoToViolation(ViolationMoment),
    /// Watch both runs side by side.
    ShowSideBySide,
    /// Make a link to the comparison.
    CreateLink,
    /// Whether the browser has copied the link.
    LinkCopied(bool),
}

#[derive(Default)]
pub struct State {
    what_if: Option<Box<WhatIf>>,
    /// Why there is nothing to compare.
    error: Option<String>,
    /// A link to the comparison, or why there is none.
    link: Option<Result<String, String>>,
    /// Whether the browser has copied the link, once that is known.
    is_link_copied: Option<bool>,
    /// The workers that try other seeds.
    workers: Option<WorkerPool>,
    /// Whether there are no workers, so that the page plays every seed.
    is_main_thread_only: bool,
    /// The other run, while both are watched.
    variant: Option<Box<Player>>,
    /// How much had been done in the run with which it was compared.
    edits_at_comparison: u64,
    /// The original run, while the page shows another run of the comparison.
    original: Option<Box<Session>>,
    /// Whether the page's next run belongs to this comparison, which then survives the reset.
    is_switching_run: bool,
}

impl Tool for State {
    type Message = Message;
    const PRIORITY: RefreshPriority = RefreshPriority::Stage;

    fn update(&mut self, message: Message, player: &mut Player) {
        if let Message::OpenEncoded(code) = message {
            self.set_comparison(WhatIf::decode(&player.session, &code), player);
            return player.emit(Navigation::Open(ViewId::WhatIf));
        }
        let Some(what_if) = &mut self.what_if else {
            return;
        };
        match message {
            Message::OpenEncoded(_) => {}
            Message::Advance => {
                let had_first = what_if.is_first_seed_done();
                self.advance();
                // If somebody has acted while watching both, the actions are now in the other run, too.
                if !had_first && self.is_first_seed_done() && self.variant.is_some() {
                    self.load_variant(player);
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
                let original = self.original.as_deref().unwrap_or(&player.session);
                if let Some(position) = moment.position_in(original) {
                    self.return_to_original(player);
                    player.emit(Navigation::Seek(position));
                } else if let Some(other) = what_if.session_at(moment) {
                    self.switch_to_run(other, tr!("what-if.watched-broken"), player);
                }
            }
            Message::ShowSideBySide => {
                self.load_variant(player);
                player.emit(Navigation::Open(ViewId::SideBySide));
            }
            Message::CreateLink => (self.link, self.is_link_copied) = (Some(what_if.link()), None),
            Message::LinkCopied(copied) => self.is_link_copied = Some(copied),
        }
        if !self.has_more() {
            self.workers = None;
        }
    }

    /// Moves the other run to the present moment while both are watched.
    fn refresh(&mut self, player: &Player) {
        if player.open_views.contains(&ViewId::SideBySide) {
            self.sync_variant(player);
        }
    }

    fn reset(&mut self) {
        if std::mem::take(&mut self.is_switching_run) {
            self.variant = None;
        } else {
            *self = State::default();
        }
    }

    fn language_changed(&mut self) {
        if let Some(other) = &mut self.variant {
            other.refresh(other.look_ahead_us);
        }
    }

    fn background_work(&self) -> Option<(Message, u32)> {
        let pause_ms = self
            .workers
            .as_ref()
            .map_or(0, |_| WorkerPool::POLL_INTERVAL_MS);
        self.has_more().then_some((Message::Advance, pause_ms))
    }

    fn view(&self, _: &Player) -> Html {
        page::view(self)
    }

    fn has_content(&self) -> bool {
        self.what_if.is_some() || self.error.is_some()
    }
}

impl State {
    /// Whether there are more steps to play.
    fn has_more(&self) -> bool {
        self.what_if
            .as_ref()
            .is_some_and(|what_if| what_if.has_more())
    }

    fn is_first_seed_done(&self) -> bool {
        self.what_if
            .as_ref()
            .is_some_and(|what_if| what_if.is_first_seed_done())
    }

    pub fn variant_player(&self) -> Option<&Player> {
        self.variant.as_deref()
    }

    /// Compares the run with one under these settings.
    pub fn start_comparison(&mut self, options: &WorldOptions, seed: u64, player: &Player) {
        self.set_comparison(WhatIf::new(&player.session, options, seed), player);
        self.variant = None;
    }

    /// Shows another run of the comparison, and keeps the original one.
    fn switch_to_run(&mut self, other: Session, status: &str, player: &mut Player) {
        self.original
            .get_or_insert_with(|| Box::new(player.session.clone()));
        self.is_switching_run = true;
        player.status = Some(status.to_owned());
        player.emit(Effect::ReplaceSession(Box::new(other), false));
    }

    fn return_to_original(&mut self, player: &mut Player) {
        if let Some(original) = self.original.take() {
            self.is_switching_run = true;
            player.status = None;
            player.emit(Effect::ReplaceSession(original, false));
        }
    }

    fn set_comparison(&mut self, what_if: Result<WhatIf, String>, player: &Player) {
        self.error = what_if.as_ref().err().cloned();
        self.what_if = what_if.ok().map(Box::new);
        self.edits_at_comparison = player.session.edits();
        (self.link, self.workers, self.original) = (None, None, None);
    }

    /// Plays the next steps. The page plays the first seed, and workers play the others. Without workers, the page
    /// plays all.
    fn advance(&mut self) {
        let Some(what_if) = &mut self.what_if else {
            return;
        };
        if self.workers.as_ref().is_some_and(WorkerPool::has_failed) {
            (self.workers, self.is_main_thread_only) = (None, true);
        }
        if let Some(workers) = &self.workers {
            workers
                .take_messages()
                .iter()
                .for_each(|(_, json)| what_if.add_result(json));
            return;
        }
        if what_if.is_first_seed_done() && !self.is_main_thread_only {
            let tasks = what_if.worker_tasks(WorkerPool::default_size());
            self.workers = WorkerPool::new(
                tasks
                    .iter()
                    .map(|task| worker_tasks::comparison_task(task))
                    .collect(),
            );
            self.is_main_thread_only = self.workers.is_none();
            return;
        }
        what_if.advance(STEPS_PER_SLICE);
    }

    fn load_variant(&mut self, player: &Player) {
        let what_if = self.what_if.as_ref();
        let session = what_if.and_then(|what_if| what_if.variant_session(&player.session));
        self.variant = session.map(|session| {
            let mut other = Player::new(session);
            // The actions of this run are repeated in the other one, which accepts no others.
            other.permissions = Permissions::only(Vec::new());
            Box::new(other)
        });
        self.sync_variant(player);
    }

    /// Moves the other run to the present moment. Its stage looks ahead as far as that of this run.
    fn sync_variant(&mut self, player: &Player) {
        let Some(other) = &mut self.variant else {
            return;
        };
        let (now, variant_now) = (player.session.now(), other.session.now());
        if now >= variant_now {
            other.session.advance(now.since(variant_now))
        } else {
            other.session.seek(now)
        }
        other.selected_member = player.selected_member;
        let shown = (other.frame.time, other.frame.step, other.look_ahead_us);
        if shown
            != (
                other.session.now(),
                other.session.steps(),
                player.look_ahead_us,
            )
        {
            other.refresh(player.look_ahead_us);
        }
        let what_if = self.what_if.as_ref();
        let what_if = what_if.filter(|_| self.edits_at_comparison != player.session.edits());
        if let Some(rebuilt) = what_if.and_then(|what_if| what_if.rebuild_for(&player.session)) {
            self.set_comparison(Ok(rebuilt), player);
        }
    }
}
