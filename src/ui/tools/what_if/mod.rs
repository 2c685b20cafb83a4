//! Compares the run with one under other settings: in figures, over one seed or many, and side by side.

mod both;
mod page;

use crate::cluster::WorldOptions;
use crate::timeline::Session;
use crate::ui::browser::Crew;
use crate::ui::run::{Allowed, Effect, Navigation, Priority, Run, Tool, ViewId};
use crate::view::what_if::{MAX_SEEDS, ViolationMoment, WhatIf};
use crate::view::worker_tasks;
use crate::words::tr;
pub use both::both;
use yew::Html;

/// How many steps are played before the page can react again.
const SLICE: u64 = 4_000;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// Compare the run with the settings in this code, which comes from the address of the page.
    Open(String),
    /// Play the next steps.
    GoOn,
    /// Compare over many seeds.
    Many,
    /// Stop playing.
    Stop,
    /// Watch the other run, from the present moment.
    Watch,
    /// Return from another run of the comparison to the original one.
    Back,
    /// Go to the moment at which a run broke a promise.
    Go(ViolationMoment),
    /// Watch both runs side by side.
    Both,
    /// Make a link to the comparison.
    Link,
    /// Whether the browser has copied the link.
    Copied(bool),
}

#[derive(Default)]
pub struct State {
    what_if: Option<Box<WhatIf>>,
    /// Why there is nothing to compare.
    error: Option<String>,
    /// A link to the comparison, or why there is none.
    link: Option<Result<String, String>>,
    /// Whether the browser has copied the link, once that is known.
    copied: Option<bool>,
    /// The workers that try other seeds.
    crew: Option<Crew>,
    /// Whether there are no workers, so that the page plays every seed.
    is_alone: bool,
    /// The other run, while both are watched.
    other: Option<Box<Run>>,
    /// How much had been done in the run with which it was compared.
    compared: u64,
    /// The original run, while the page shows another run of the comparison.
    original: Option<Box<Session>>,
    /// Whether the page's next run belongs to this comparison, which then survives the reset.
    is_switching: bool,
}

impl Tool for State {
    type Message = Message;
    const PRIORITY: Priority = Priority::Stage;

    fn update(&mut self, message: Message, run: &mut Run) {
        if let Message::Open(code) = message {
            self.compare(WhatIf::decode(&run.session, &code), run);
            return run.ask(Navigation::Open(ViewId::WhatIf));
        }
        let Some(what_if) = &mut self.what_if else {
            return;
        };
        match message {
            Message::Open(_) => {}
            Message::GoOn => {
                let had_first = what_if.is_first_seed_done();
                self.go_on();
                // If somebody has acted while watching both, the actions are now in the other run, too.
                if !had_first && self.has_first() && self.other.is_some() {
                    self.bring_other(run);
                }
            }
            Message::Many => what_if.set_seed_count(MAX_SEEDS),
            Message::Stop => what_if.set_seed_count(0),
            Message::Watch => {
                if let Some(other) = what_if.variant_session(&run.session) {
                    self.visit(other, tr!("what-if.watched"), run);
                }
            }
            Message::Back => self.go_back(run),
            Message::Go(moment) => {
                let original = self.original.as_deref().unwrap_or(&run.session);
                if let Some(position) = moment.position_in(original) {
                    self.go_back(run);
                    run.ask(Navigation::Go(position));
                } else if let Some(other) = what_if.session_at(moment) {
                    self.visit(other, tr!("what-if.watched-broken"), run);
                }
            }
            Message::Both => {
                self.bring_other(run);
                run.ask(Navigation::Open(ViewId::Both));
            }
            Message::Link => (self.link, self.copied) = (Some(what_if.link()), None),
            Message::Copied(copied) => self.copied = Some(copied),
        }
        if !self.has_more() {
            self.crew = None;
        }
    }

    /// Moves the other run to the present moment while both are watched.
    fn refresh(&mut self, run: &Run) {
        if run.views.contains(&ViewId::Both) {
            self.follow(run);
        }
    }

    fn reset(&mut self) {
        if std::mem::take(&mut self.is_switching) {
            self.other = None;
        } else {
            *self = State::default();
        }
    }

    fn forget_words(&mut self) {
        if let Some(other) = &mut self.other {
            other.refresh(other.ahead_us);
        }
    }

    fn background(&self) -> Option<(Message, u32)> {
        let pause_ms = self.crew.as_ref().map_or(0, |_| Crew::PAUSE_MS);
        self.has_more().then_some((Message::GoOn, pause_ms))
    }

    fn view(&self, _: &Run) -> Html {
        page::view(self)
    }

    fn is_begun(&self) -> bool {
        self.what_if.is_some() || self.error.is_some()
    }
}

impl State {
    /// Whether there are more steps to play.
    fn has_more(&self) -> bool {
        self.what_if.as_ref().is_some_and(|it| it.has_more())
    }

    fn has_first(&self) -> bool {
        self.what_if
            .as_ref()
            .is_some_and(|it| it.is_first_seed_done())
    }

    pub fn other(&self) -> Option<&Run> {
        self.other.as_deref()
    }

    /// Compares the run with one under these settings.
    pub fn begin(&mut self, options: &WorldOptions, seed: u64, run: &Run) {
        self.compare(WhatIf::new(&run.session, options, seed), run);
        self.other = None;
    }

    /// Shows another run of the comparison, and keeps the original one.
    fn visit(&mut self, other: Session, status: &str, run: &mut Run) {
        self.original
            .get_or_insert_with(|| Box::new(run.session.clone()));
        self.is_switching = true;
        run.status = Some(status.to_owned());
        run.ask(Effect::Adopt(Box::new(other), false));
    }

    fn go_back(&mut self, run: &mut Run) {
        if let Some(original) = self.original.take() {
            self.is_switching = true;
            run.status = None;
            run.ask(Effect::Adopt(original, false));
        }
    }

    fn compare(&mut self, what_if: Result<WhatIf, String>, run: &Run) {
        self.error = what_if.as_ref().err().cloned();
        self.what_if = what_if.ok().map(Box::new);
        self.compared = run.session.edits();
        (self.link, self.crew, self.original) = (None, None, None);
    }

    /// Plays the next steps. The page plays the first seed, and workers play the others. Without workers, the page
    /// plays all.
    fn go_on(&mut self) {
        let Some(what_if) = &mut self.what_if else {
            return;
        };
        if self.crew.as_ref().is_some_and(Crew::has_failed) {
            (self.crew, self.is_alone) = (None, true);
        }
        if let Some(crew) = &self.crew {
            crew.take()
                .iter()
                .for_each(|(_, told)| what_if.add_result(told));
            return;
        }
        if what_if.is_first_seed_done() && !self.is_alone {
            let parts = what_if.worker_tasks(Crew::size());
            self.crew = Crew::new(
                parts
                    .iter()
                    .map(|part| worker_tasks::comparison_task(part))
                    .collect(),
            );
            self.is_alone = self.crew.is_none();
            return;
        }
        what_if.advance(SLICE);
    }

    fn bring_other(&mut self, run: &Run) {
        let what_if = self.what_if.as_ref();
        let session = what_if.and_then(|what_if| what_if.variant_session(&run.session));
        self.other = session.map(|session| {
            let mut other = Run::new(session);
            // The actions of this run are repeated in the other one, which accepts no others.
            other.allowed = Allowed::only(Vec::new());
            Box::new(other)
        });
        self.follow(run);
    }

    /// Moves the other run to the present moment. Its stage looks ahead as far as that of this run.
    fn follow(&mut self, run: &Run) {
        let Some(other) = &mut self.other else {
            return;
        };
        let (here, there) = (run.session.now(), other.session.now());
        match here >= there {
            true => other.session.advance(here.since(there)),
            false => other.session.seek(here),
        }
        other.member = run.member;
        let shown = (other.frame.time, other.frame.step, other.ahead_us);
        if shown != (other.session.now(), other.session.steps(), run.ahead_us) {
            other.refresh(run.ahead_us);
        }
        let what_if = self.what_if.as_ref();
        let what_if = what_if.filter(|_| self.compared != run.session.edits());
        if let Some(again) = what_if.and_then(|what_if| what_if.rebuild_for(&run.session)) {
            self.compare(Ok(again), run);
        }
    }
}
