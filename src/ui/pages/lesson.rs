//! Renders a lesson: its words with the tools of a task, the picture beside them, and the controls of the run.

use super::{Kind, Page, Place, chunks};
use crate::kv::Request;
use crate::lessons::{StepPhase, UiPart};
use crate::raft::NodeId;
use crate::ui::browser::{close_menu, find, focus};
use crate::ui::elements::{close_button, marks_button};
use crate::ui::layout::{brand, language_button, lesson_switch, theme_button};
use crate::ui::run::{Chunk, Navigation, Run, ViewId};
use crate::ui::tools::{Message, knowledge, lesson, log, sentence, share, stage, timeline};
use crate::words::{key, tr};
use yew::prelude::*;

/// What every lesson can show.
const ALWAYS: [ViewId; 6] = [
    ViewId::Stage,
    ViewId::Cut,
    ViewId::Help,
    ViewId::Share,
    ViewId::Embed,
    ViewId::Why,
];

/// The button that opens the menu of a phone.
const MORE: &str = ".topbar .more";

pub struct Lesson;

impl Lesson {
    pub(super) fn view(page: &Page) -> Html {
        let (run, state) = (&page.run, &page.tools.lesson);
        let answers = page.layout.is_open(ViewId::Why);
        // The order is that of reading, and of the Tab key.
        html! {
            <>
                <header class="topbar">
                    {brand()}
                    {lesson::chooser(state)}
                    {page.lesson_menu()}
                </header>
                <main>
                    <section class={classes!("words", answers.then_some("with-answer"))} aria-label={tr!("lesson.face")}>
                        {lesson::reader(state, page.lesson_tool(UiPart::Write, Page::write))}
                        if answers { {page.lesson_answer()} }
                        {stage::cut_panel(&page.tools.stage, run)}
                        {stage::notice(run)}
                        {lesson::exploring(state)}
                    </section>
                    {lesson::foot(state)}
                    {match Lesson.member(page) {
                        Some(_) => page.lesson_member(),
                        None => page.lesson_run(),
                    }}
                </main>
                {log::card(&page.tools.log)}
                {page.panels()}
            </>
        }
    }
}

impl Kind for Lesson {
    fn name(&self) -> &'static str {
        "lesson"
    }

    /// The kind of step, for the style sheet: it `asks` or `does`, has few members, and tables beside the ring.
    fn classes(&self, page: &Page) -> Classes {
        let state = &page.tools.lesson;
        let tables = [
            UiPart::Keys,
            UiPart::Log,
            UiPart::Futures,
            UiPart::Milestones,
        ];
        let tables = tables.into_iter().filter(|part| state.shows(*part)).count();
        // Whoever watches a future needs the ring.
        let has_futures = state.names(UiPart::Futures) && !state.is_exploring(&page.run);
        let has_console = page.has_lesson_tool(UiPart::Console);
        // Beside a shop or the form, the console is a second tool, and gets less room.
        let is_about_console =
            has_console && page.run.shop.is_none() && !state.shows(UiPart::Write);
        let reads = state.sends(|request| matches!(request, Request::Range(_)));
        let deletes = state.sends(|request| matches!(request, Request::DeleteRange(_)));
        classes!(
            "lesson",
            state.kind(),
            match page.run.session.options().members {
                0..=2 => Some("few one-or-two"),
                3 => Some("few"),
                _ => None,
            },
            (tables > 0).then_some("with-table"),
            (tables > 1).then_some("with-tables"),
            has_futures.then_some("with-futures"),
            state.shows(UiPart::Milestones).then_some("with-milestones"),
            has_console.then_some("has-console"),
            is_about_console.then_some("about-console"),
            reads.then_some("reads"),
            deletes.then_some("deletes"),
            page.run.shop.is_some().then_some("with-shop"),
            page.layout.is_open(ViewId::Cut).then_some("with-cut"),
            state.sums_up().then_some("with-morals"),
        )
    }

    fn draw(&self, page: &Page) -> Html {
        chunks::lesson::draw(page)
    }

    fn needs(&self) -> &'static [Chunk] {
        &[Chunk::Lesson]
    }

    /// What the text needs is beside it.
    fn place(&self, page: &Page, view: ViewId) -> Place {
        let shows = |part| page.tools.lesson.shows(part);
        let is_here = match view {
            ViewId::Log => shows(UiPart::Log),
            ViewId::Write => shows(UiPart::Write),
            ViewId::Console => shows(UiPart::Console),
            // The text is always visible.
            ViewId::Lesson => return Place::Nowhere,
            _ => ALWAYS.contains(&view),
        };
        if is_here {
            Place::Here
        } else {
            Place::Workbench
        }
    }

    fn member(&self, page: &Page) -> Option<NodeId> {
        let decides = page.tools.lesson.decides(&page.run);
        decides.map(|decision| decision.member)
    }

    /// While the learner decides, no key lets time pass, acts, or shows what the member cannot know.
    fn divert(&self, page: &Page, message: Message) -> Option<Message> {
        let is_harmless = match &message {
            Message::Navigate(
                Navigation::Open(view) | Navigation::Close(view) | Navigation::Toggle(view),
            ) => [ViewId::Help, ViewId::Share, ViewId::Embed].contains(view),
            Message::Navigate(_)
            | Message::Control(_)
            | Message::Timeline(_)
            | Message::Stage(_) => false,
            _ => true,
        };
        (is_harmless || self.member(page).is_none()).then_some(message)
    }

    fn follow(&self, page: &mut Page) {
        page.hold(page.layout.is_open(ViewId::Why));
        if page.tools.lesson.is_here() {
            chunks::lesson::look(page);
        }
    }

    fn leads(&self) -> bool {
        true
    }
}

impl Page {
    /// The buttons of the top bar. On a phone they are in a menu. It is no `popover`, which older phones lack.
    fn lesson_menu(&self) -> Html {
        let toggle = |_| {
            if !close_menu(MORE)
                && let Some(button) = find(MORE)
            {
                let _ = button.set_attribute("aria-expanded", "true");
                // Safari gives no focus to a button that is pressed, and Escape has to arrive here.
                focus(MORE);
            }
        };
        let escape = |event: KeyboardEvent| {
            if event.key() == "Escape" && close_menu(MORE) {
                event.prevent_default();
            }
        };
        html! {
            <>
                <button type="button" class="btn ghost icon more" aria-expanded="false" aria-controls="lesson-more"
                    aria-label={tr!("command.more")} title={tr!("command.more")}
                    onclick={toggle} onkeydown={escape}>{"•••"}</button>
                <div id="lesson-more" class="lesson-more" onclick={|_| _ = close_menu(MORE)} onkeydown={escape}>
                    {lesson_switch(true)}
                    {share::button(self.layout.is_open(ViewId::Share))}
                    {language_button()}
                    {theme_button(self.dark)}
                </div>
            </>
        }
    }

    /// The picture, the sentence and the controls of the run.
    fn lesson_run(&self) -> Html {
        let (run, state) = (&self.run, &self.tools.lesson);
        let plays = state.phase().is_some_and(StepPhase::is_playing);
        let tools = stage::tools(&self.tools.stage, run, state.cuts());
        html! {
            <>
                <div class="lesson-picture">
                    if state.sums_up() {
                        {lesson::morals(state)}
                    } else {
                        <div class="stagewrap">
                            if state.guide().is_some() { {stage::picture(&self.tools.stage, run, state.asks_now(run))} }
                            {lesson::curtain(state)}
                        </div>
                    }
                    {self.lesson_table(UiPart::Keys, || lesson::stored(state, run))}
                    {self.lesson_table(UiPart::Log, || lesson_log(state, run))}
                    {self.lesson_table(UiPart::Futures, || self.once_loaded(Chunk::Workbench, chunks::workbench::draw_futures))}
                    {self.lesson_table(UiPart::Milestones, || self.once_loaded(Chunk::Workbench, chunks::workbench::draw_milestones))}
                    {self.lesson_tool(UiPart::Console, Page::console)}
                </div>
                <div class="lesson-tools" data-used={tools.is_some().to_string()}>{marks_button(run.shop.is_some())}{tools.unwrap_or_default()}</div>
                <div class="lesson-say" data-plays={plays.to_string()}>
                    // While a question is open, the sentence would give away the answer.
                    if state.asks_now(run) {
                        {lesson::asks()}
                    } else if let Some(lacks) = lesson::lacks(state, run) {
                        {lacks}
                    } else {
                        {sentence::view(run, &self.said)}{lesson::stopped(state)}
                    }
                </div>
                <footer class="transport" aria-label={tr!("play.title")}>
                    {timeline::small(run)}
                    {lesson::line(state)}
                </footer>
            </>
        }
    }

    /// The same places while the learner decides: they have only what the member knows.
    fn lesson_member(&self) -> Html {
        let (state, known) = (&self.tools.lesson, &self.tools.knowledge);
        html! {
            <>
                <div class="lesson-picture of-member">
                    {knowledge::picture(known)}
                    <div class="lesson-table" data-named="true">{knowledge::table(known, false)}</div>
                </div>
                <div class="lesson-tools" data-used="false">{marks_button(false)}</div>
                <div class="lesson-say" data-plays="false">{lesson::waits()}</div>
                <footer class="transport" aria-label={tr!("play.title")}>{lesson::line(state)}</footer>
            </>
        }
    }

    /// A table beside the ring, if the step is about it. Its place is there from the beginning of the step, so that the
    /// ring keeps its size.
    fn lesson_table(&self, part: UiPart, draw: impl FnOnce() -> Html) -> Html {
        let state = &self.tools.lesson;
        if !state.shows(part) {
            return Html::default();
        }
        let highlighted = self.run.highlights.part(part).to_string();
        let named = state.names(part).to_string();
        // The logs scroll by themselves.
        let tabindex = matches!(part, UiPart::Keys | UiPart::Milestones).then_some("0");
        html! { <div class="lesson-table" data-spoken={highlighted} data-named={named} {tabindex}>{draw()}</div> }
    }

    fn has_lesson_tool(&self, part: UiPart) -> bool {
        let state = &self.tools.lesson;
        state.shows(part) && state.phase() != Some(StepPhase::Finished)
    }

    /// The write form or the console, if the step has it.
    fn lesson_tool(&self, part: UiPart, draw: fn(&Page) -> Html) -> Html {
        let highlighted = self.run.highlights.part(part).to_string();
        html! { if self.has_lesson_tool(part) { <div class="write" data-spoken={highlighted}>{draw(self)}</div> } }
    }

    /// The answer to a question, below the text.
    fn lesson_answer(&self) -> Html {
        let (page, title) = (self, tr!("why.page.title"));
        let close = Navigation::Close(ViewId::Why);
        html! {
            <section class="lesson-why" id="lesson-why" tabindex="-1" aria-label={title}>
                <h2 class="visually-hidden">{title}</h2>
                {close_button("lesson-why-close", close)}
                {chunks::workbench::draw_answer(page)}
            </section>
        }
    }
}

/// The logs, with a legend below them.
fn lesson_log(state: &lesson::State, run: &Run) -> Html {
    // No sign is there before the lesson has told what it means.
    let tells_certain = state.has_shown_certainty();
    let states = [
        ("committed", key!("log.committed")),
        ("stored", key!("log.stored")),
        ("unsynced", key!("log.saving")),
        ("missing", key!("log.missing")),
    ];
    let legend = states.map(|(state, name)| {
        html! { <span><i class="cell" data-state={state}></i>{tr(name)}</span> }
    });
    html! {
        <>
            {log::view(run, log::Look::Taught { tells_certain })}
            <p class="log-legend" aria-hidden="true">
                {for legend}
                if tells_certain { <span><b class="certain">{tr!("log.underlined")}</b>{tr!("log.certain")}</span> }
            </p>
        </>
    }
}
