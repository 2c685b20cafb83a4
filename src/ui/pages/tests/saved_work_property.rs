//! Interleaves tabs, imports, reloads and failing writes at random, and compares the saved work with a simple model.
//!
//! Two browsers have two tabs each. A tab hears of another's writes only now and then.

use super::saved_work::{lesson_name, lesson_url};
use super::tab::{FakeStorage, fake_clock};
use super::*;
use crate::ui::storage::{DraftMessage, StorageArea};
use crate::ui::tools::lesson::{FormMessage, Message as Lesson};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed};
use quorum_lesson_view::{LessonProgress, LessonWork};
use quorum_lessons::StepPhase;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Copy, Debug)]
enum Step {
    /// Does what the tab's screen offers, depending on a number.
    Work(u8),
    Reload,
    /// Opens the lesson, the editor of lessons or that of code blocks.
    Navigate(u8),
    CloseAndOpen,
    Notify,
    /// Sets whether local storage and the tab's session storage are full.
    SetFull(bool, bool),
    ImportFromOtherBrowser,
}

fn step() -> impl Strategy<Value = Step> {
    prop_oneof![
        20 => (0..20_u8).prop_map(Step::Work),
        2 => Just(Step::Reload),
        2 => (0..4_u8).prop_map(Step::Navigate),
        1 => Just(Step::CloseAndOpen),
        2 => Just(Step::Notify),
        3 => any::<(bool, bool)>().prop_map(|(local, session)| Step::SetFull(local, local && session)),
        1 => Just(Step::ImportFromOtherBrowser),
    ]
}

/// The work that a browser must have. Answers and explanations have their times.
#[derive(Clone, Default, Debug)]
struct Model {
    progress: LessonProgress,
    first_answers: BTreeMap<usize, (u64, bool)>,
    is_solved: bool,
    explanation: Option<(u64, String)>,
    /// Each draft has a text of its own.
    drafts: BTreeSet<String>,
}

struct Browser {
    tabs: Vec<Tab>,
    model: Model,
}

impl Browser {
    fn new() -> Browser {
        let local = Rc::new(FakeStorage::default());
        Browser {
            tabs: (0..2)
                .map(|_| Tab::with_storage(&lesson_url(""), local.clone()))
                .collect(),
            model: Model::default(),
        }
    }

    fn free_storage(&mut self) {
        for tab in &mut self.tabs {
            tab.local.is_full.set(false);
            tab.session.is_full.set(false);
            tab.retry_saving();
        }
    }

    fn work_on_lesson(&mut self, index: usize, number: u8) {
        let (tab, model) = (&mut self.tabs[index], &mut self.model);
        let is_void = |tab: &Tab| {
            tab.tools.lesson.run_origin().unwrap().clear_count
                < tab.player.saved_work.clear_count(&lesson_name())
        };
        let (before, was_void, time) = (model.clone(), is_void(tab), fake_clock());
        match (number, tab.phase().unwrap()) {
            // A clearing that waits for free storage would also void the work that the other tab does meanwhile.
            (0, _)
                if !tab.local.is_full.get()
                    && !was_void
                    && !tab.player.saved_work.lesson(&lesson_name()).is_blank() =>
            {
                tab.form(FormMessage::ClearOrRestore);
                *model = Model {
                    drafts: before.drafts.clone(),
                    ..Model::default()
                };
            }
            (1..4, _) => tab.send(Lesson::Back),
            (4..7, _) => {
                tab.form(FormMessage::SetExplanation(Some(1), time.to_string()));
                model.explanation = Some((time, time.to_string()));
            }
            (7..15, StepPhase::Asking) => {
                model
                    .first_answers
                    .entry(tab.screen())
                    .or_insert((time, number.is_multiple_of(2)));
                tab.choose(number.is_multiple_of(2));
            }
            (7..15, StepPhase::Solving) => {
                tab.solve();
                model.is_solved |= tab.phase() == Some(StepPhase::Done { by_student: true });
            }
            _ => {
                let screen = tab.screen();
                tab.send(Lesson::Next);
                // A reload may have left the tab beyond the student's place, where nothing counts.
                if LessonProgress::Step(screen as u64)
                    <= model.progress.max(LessonProgress::Step(0))
                    && !tab.url().contains("step=")
                {
                    let reached = if tab.screen() == 3 {
                        LessonProgress::Done
                    } else {
                        LessonProgress::Step(tab.screen() as u64)
                    };
                    model.progress = model.progress.max(reached);
                }
            }
        }
        if was_void {
            *model = before;
        }
    }

    fn work_on_draft(&mut self, index: usize, number: u8) {
        let shown = |tab: &Tab| tab.text(".own textarea");
        let (old, other) = (shown(&self.tabs[index]), &self.tabs[1 - index]);
        let editor = if self.tabs[index].route.id() == RouteId::Notes {
            "notes.follower"
        } else {
            "own-lesson"
        };
        let is_held = other.dom().has(".own textarea")
            && shown(other) == old
            && other.session.get(&format!("quorum.open-draft.{editor}")) == Some(old.clone());
        let (tab, drafts) = (&mut self.tabs[index], &mut self.model.drafts);
        if number < 2 {
            tab.press_draft(DraftMessage::Discard);
            return tab.press_draft(DraftMessage::Undo);
        }
        if !is_held {
            drafts.remove(&old);
        }
        if number < 5 {
            tab.press_draft(DraftMessage::Discard);
        } else {
            let text = format!("# {}{}", fake_clock(), "x".repeat(number.into()));
            tab.type_draft(&text);
            drafts.insert(text);
        }
        // The other tab puts its text back as soon as it hears of the change.
        self.tabs[1 - index].sync();
    }

    /// Asserts that the work that `tabs` can see, taken together, is that of the model.
    fn check(&self, tabs: &[Tab]) {
        let (mut work, mut drafts) = (LessonWork::default(), BTreeSet::new());
        for store in tabs.iter().map(|it| &it.player.saved_work) {
            work.merge(store.lesson(&lesson_name()));
            drafts.extend(store.export().drafts.into_iter().map(|it| it.1));
        }
        let (model, homework) = (&self.model, work.to_homework("", &mut |_, _| true));
        assert!(work.progress >= model.progress, "{work:?} {model:?}");
        let answers = work
            .answers
            .char_indices()
            .filter(|it| "10c".contains(it.1));
        let expected = model
            .first_answers
            .iter()
            .map(|(step, (_, is_right))| (*step, *is_right));
        assert!(
            answers.map(|(step, code)| (step, code == '1')).eq(expected),
            "{work:?} {model:?}"
        );
        assert!(
            homework.runs.contains_key(&1) || !model.is_solved,
            "{work:?} {model:?}"
        );
        assert_eq!(
            homework.explanation(Some(1)),
            model.explanation.as_ref().map(|it| &it.1[..])
        );
        assert!(drafts.is_superset(&model.drafts), "{drafts:?} {model:?}");
    }
}

fn apply(browser: &mut Browser, other: &mut Browser, index: usize, step: Step) {
    let tab = &mut browser.tabs[index];
    let has_unsaved_work = tab.player.saved_work.has_unsaved_work();
    match step {
        Step::Work(number) if tab.dom().has(".own textarea") => {
            browser.work_on_draft(index, number)
        }
        Step::Work(number) => browser.work_on_lesson(index, number),
        // With no storage at all the work is only in memory, as the warning says.
        Step::Reload | Step::Navigate(_) if has_unsaved_work && tab.session.is_full.get() => {}
        Step::CloseAndOpen if tab.local.is_full.get() => {}
        Step::Reload => tab.reload(),
        Step::Navigate(0) => tab.follow_link("?lesson="),
        Step::Navigate(1) => tab.follow_link("?notes"),
        Step::Navigate(_) => tab.follow_link(&lesson_url("")),
        Step::CloseAndOpen => {
            tab.retry_saving();
            *tab = Tab::with_storage(&lesson_url(""), tab.local.clone());
        }
        Step::Notify => tab.sync(),
        Step::SetFull(local, session) => {
            tab.local.is_full.set(local);
            tab.session.is_full.set(session);
        }
        Step::ImportFromOtherBrowser => {
            other.free_storage();
            tab.import(&other.tabs[0].export());
            let (model, imported) = (&mut browser.model, other.model.clone());
            model.progress = model.progress.max(imported.progress);
            for (step, answer) in imported.first_answers {
                let own = model.first_answers.entry(step).or_insert(answer);
                *own = answer.min(*own);
            }
            model.is_solved |= imported.is_solved;
            model.explanation = model.explanation.take().max(imported.explanation);
            model.drafts.extend(imported.drafts);
        }
    }
}

fn config() -> Config {
    let number = |name, default| std::env::var(name).map_or(default, |it| it.parse().unwrap());
    Config {
        cases: number("PROPTEST_CASES", 12),
        rng_seed: RngSeed::Fixed(number("QUORUM_SEED", 0).into()),
        max_shrink_iters: 200,
        failure_persistence: None,
        ..Config::default()
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn no_work_disappears_except_by_clearing_or_discarding(steps in prop::collection::vec((prop::bool::weighted(0.75), 0..2_usize, step()), 0..150)) {
        let (mut a, mut b) = (Browser::new(), Browser::new());
        for (is_first, index, step) in steps {
            let (browser, other) = if is_first { (&mut a, &mut b) } else { (&mut b, &mut a) };
            apply(browser, other, index, step);
            browser.check(&browser.tabs);
        }
        for browser in [&mut a, &mut b] {
            browser.free_storage();
            browser.check(&[Tab::with_storage("?proofs", browser.tabs[0].local.clone())]);
        }
    }
}
