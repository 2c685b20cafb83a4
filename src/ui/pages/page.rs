//! The state of the page, composed of that of the tools, and the one place where effects are carried out.

use super::calls::Calls;
use super::url_parameters::UrlParameters;
use super::viewpoint::Viewpoint;
use super::waiting::{AT_HAND, Waiting};
use super::{Incident, Kind, Lesson, Place, SavedPosition, Workbench, chunks};
use crate::lessons::is_script;
use crate::raft::Term;
use crate::timeline::Session;
use crate::ui::elements::chart::Gesture;
use crate::ui::elements::{close_definition, is_in_bar};
use crate::ui::layout::{self, Area, Layout};
use crate::ui::pace::{Schedule, Turns};
use crate::ui::run::{Chunk, Effect, Navigation, Run, Tool as _, Upkeep, ViewId};
use crate::ui::tools::inspector::why::entry;
use crate::ui::tools::{Message, Tools, incident, lesson, log, share};
use crate::view::commands::CommandTarget;
use crate::view::inspector::why::{Topic, default_topic};
use crate::words::Language;
use yew::{AttrValue, Html};

pub struct Page {
    /// What kind of page is shown.
    pub kind: &'static dyn Kind,
    /// Whether a page around this one decides what is shown. The run of the last visit has no place there.
    pub is_embedded: bool,
    /// The kind of page, and the number of the run, that somebody has left for the logs of a real cluster.
    pub(super) left_for_incident: (&'static dyn Kind, u64),
    pub run: Run,
    pub schedule: Schedule,
    pub layout: Layout,
    /// The viewpoint of the scene that is not shown: of the run, or of an incident.
    pub(super) hidden: Viewpoint,
    pub dark: bool,
    /// What only a browser can do, and has not done yet.
    pub effects: Vec<Effect>,
    /// What the address asks for, until the run or the lesson is loaded.
    pub url_parameters: Option<UrlParameters>,
    /// What could not be read in the address.
    pub mistakes: Vec<String>,
    /// Calls of the embedding page.
    pub calls: Calls,
    pub tools: Tools,
    /// What needs a chunk of the program that is not loaded yet.
    pub(super) waiting: Waiting,
    /// Which tools are drawn in a frame.
    pub turns: Turns,
    /// What goes on paper, while the browser prints.
    pub(super) printout: Option<Html>,
    /// What a screen reader was told last.
    pub said: AttrValue,
    /// Whether the lesson has advanced or the run has stopped by itself, and that is not drawn yet.
    pub(super) has_turned: bool,
    /// Whether an answer is open beside a lesson.
    reads: bool,
    /// How the stored run was left, and whether that belongs to its code; `None` once the run is loaded.
    pub(super) left: Option<(SavedPosition, bool)>,
}

impl Page {
    /// A page with this run, which plays.
    pub fn new(session: Session) -> Page {
        let mut page = Page {
            kind: &Workbench,
            is_embedded: false,
            left_for_incident: (&Workbench, 0),
            run: Run::new(session),
            schedule: Schedule::default(),
            layout: Layout::default(),
            hidden: Viewpoint::default(),
            dark: false,
            effects: Vec::new(),
            url_parameters: None,
            mistakes: Vec::new(),
            calls: Calls::default(),
            tools: Tools::default(),
            waiting: Waiting::default(),
            turns: Turns::default(),
            printout: None,
            said: AttrValue::default(),
            has_turned: false,
            reads: false,
            left: None,
        };
        page.refresh();
        page
    }

    /// Does what a message asks for, and refreshes what has changed by that.
    pub fn update(&mut self, message: Message) {
        let (before, page) = (self.run.fingerprint(), self.kind.name());
        let message = self.kind.divert(self, message);
        let Some(message) = message.and_then(|message| self.unless_early(message)) else {
            return;
        };
        let message = self.divert(message);
        self.run.playback.touch();
        match self.update_tool(message) {
            Some(Message::Navigate(navigation)) => self.navigate(navigation),
            Some(Message::Control(control)) => self.run.control(control),
            Some(Message::Layout(message)) => self.arrange(message),
            _ => {}
        }
        self.carry_out();
        self.kind.follow(self);
        let views = std::mem::replace(&mut self.run.views, self.layout.views());
        if views != self.run.views || page != self.kind.name() {
            // A cell that is removed under the pointer gets no `mouseleave`.
            self.close_entry_card();
        }
        match self.run.fingerprint() == before {
            true => self.refresh_tools(),
            false => self.refresh(),
        }
    }

    fn close_entry_card(&mut self) {
        self.tools
            .log
            .update(log::Message::Hover(None), &mut self.run);
    }

    /// Gives a message to another tool, where it means something else than usual.
    fn divert(&mut self, message: Message) -> Message {
        match message {
            // A text that looks like a script is not a saved run, although both are `.txt` files.
            Message::Share(share::Message::File(Ok(text))) if is_script(&text) => {
                lesson::Message::File(Ok(text)).into()
            }
            // Logs were dropped on a run.
            Message::Incident(incident::Message::Open(..)) => {
                if self.kind.has_run() {
                    let back = if self.is_playground() {
                        self.home()
                    } else {
                        self.kind
                    };
                    self.left_for_incident = (back, self.run.number);
                    self.turn_to(&Incident);
                    // Nobody has seen the logs that were read before.
                    chunks::incident::begin_anew(self);
                    self.effects.push(Effect::Address("?incident".to_owned()));
                }
                message
            }
            _ => message,
        }
    }

    /// Has the run stand still while somebody reads.
    pub(super) fn hold(&mut self, reads: bool) {
        if std::mem::replace(&mut self.reads, reads) != reads {
            self.run.playback.held = reads;
        }
    }

    /// Does what the tools have asked for.
    pub(super) fn carry_out(&mut self) {
        for effect in std::mem::take(&mut self.run.effects) {
            match effect {
                Effect::Navigate(navigation) => {
                    if self.unless_early(navigation.into()).is_some() {
                        self.navigate(navigation);
                    }
                }
                Effect::Compare(options, seed) => {
                    if self.answer(ViewId::WhatIf) {
                        chunks::workbench::compare(self, &options, seed);
                    }
                }
                Effect::Adopt(session, plays) => {
                    self.adopt(*session, plays);
                    self.layout.close_over();
                }
                Effect::Replaced(left) => {
                    if let Some(left) = left {
                        self.tools.share.leave(&left, false);
                    }
                    self.run.renew();
                    chunks::lesson::reset_other_tools(self);
                }
                Effect::Restarted => {
                    self.layout.close(ViewId::Why);
                    chunks::keep_up(&mut self.tools, Upkeep::Reset);
                }
                Effect::ShowLesson => self.show_lesson(true),
                Effect::Watch(incident) => chunks::incident::show(self, incident),
                Effect::Resume(session) => self.resume(*session),
                Effect::Type(line) => {
                    self.tools.console.line = line;
                    self.turn_to(&Workbench);
                    self.open(ViewId::Console);
                }
                Effect::Fill(key, value) => self.tools.write.fill(key, value),
                Effect::CloseBar => {
                    self.tools.stage.close_bar();
                }
                Effect::Say(text) => self.run.status = Some(text),
                Effect::Trouble(text) => self.tools.share.tell_trouble(text),
                Effect::Focus(_)
                | Effect::Load(..)
                | Effect::Address(_)
                | Effect::Visit(_)
                | Effect::Save(..)
                | Effect::Print
                | Effect::Remember(..)
                | Effect::Answer(..) => self.effects.push(effect),
            }
        }
        // A lesson that has just been opened asks for more, such as its words in the form.
        if !self.run.effects.is_empty() {
            self.carry_out();
        }
    }

    /// Resets the other tools after the open lesson has replaced its run.
    pub(super) fn reset_tools_except_lesson(&mut self) {
        let lesson = std::mem::take(&mut self.tools.lesson);
        chunks::keep_up(&mut self.tools, Upkeep::Reset);
        self.tools.lesson = lesson;
    }

    fn navigate(&mut self, navigation: Navigation) {
        // A browser that refuses to print never says that it has finished.
        self.print(false);
        match navigation {
            Navigation::Open(view) => _ = self.open(view),
            Navigation::Close(view) => self.close(view),
            Navigation::Toggle(view) => self.toggle(view),
            Navigation::Select(target, by_key) => self.select(target, by_key),
            Navigation::Be => self.be(),
            Navigation::Go(position) => self.run.go(position),
            Navigation::Why(_) if self.kind.place(self, ViewId::Why) == Place::Nowhere => {}
            Navigation::Why(topic) => chunks::workbench::ask(self, topic),
            Navigation::Operation(id) => {
                if self.answer(ViewId::Operations) {
                    chunks::workbench::show_operation(self, id);
                }
            }
        }
    }

    fn focus(&mut self, selectors: Option<&'static str>) {
        self.effects.extend(selectors.map(Effect::Focus));
    }

    fn close(&mut self, view: ViewId) {
        let focus = self.layout.close(view);
        self.focus(focus);
    }

    /// Opens a view where it has its place, and lets its tool prepare for that. Returns `false` if there is no such place.
    fn open(&mut self, view: ViewId) -> bool {
        match self.kind.place(self, view) {
            Place::Here => {}
            Place::Workbench => self.turn_to(&Workbench),
            Place::Nowhere => return false,
        }
        let focus = self.layout.open(view);
        self.focus(focus);
        match view {
            ViewId::Cut => self.tools.stage.prepare_cut(&self.run),
            _ if AT_HAND.contains(&view) => {}
            _ => chunks::workbench::prepare(self, view),
        }
        true
    }

    /// Has a tool of the workbench prepare for a view that has just opened.
    pub(super) fn prepare(&mut self, view: ViewId) {
        match view {
            ViewId::Sequence => self.tools.sequence.update(Gesture::Fit, &mut self.run),
            ViewId::Strip => {
                let window = self.tools.timeline.window(&self.run);
                self.tools.picture.present(&mut self.run, window);
                self.tools.stage.close_bar();
                self.layout.close_over();
            }
            ViewId::Settings => self.tools.settings.present(&self.run),
            ViewId::Share => {
                let explores = self.tools.lesson.is_exploring(&self.run);
                let lesson = self.tools.lesson.given();
                self.tools.share.present(&self.run, lesson, explores);
            }
            ViewId::Embed => {
                let shows_run = self.tools.share.shares_moment();
                self.tools
                    .embed
                    .take(&self.run, self.tools.lesson.given(), shows_run);
            }
            _ => {}
        }
    }

    pub(super) fn ask(&mut self, mut topic: Option<Topic>) {
        if let Some(Topic::Entry(index, Term(0))) = topic {
            topic = entry(index, &self.run);
        }
        // A lesson has only its sentence to ask about. Asking again shows what else can be asked.
        if self.kind.leads() && !self.layout.is_open(ViewId::Why) {
            topic = topic.or(Some(default_topic(&self.run.session)));
        }
        if self.answer(ViewId::Why) {
            self.tools.inspector.why.ask(topic, &mut self.run);
        }
    }

    /// Shows an answer, and returns whether there is a place for it.
    fn answer(&mut self, view: ViewId) -> bool {
        // In a lesson. Elsewhere the view takes the focus itself.
        self.focus(Some("#lesson-why"));
        self.open(view)
    }

    fn toggle(&mut self, view: ViewId) {
        if view.row().area == Area::Panel {
            self.run.notice = None;
            close_definition();
        }
        match self.layout.is_open(view) {
            true => self.close(view),
            false => _ = self.open(view),
        }
    }

    /// Does what is asked of the layout.
    pub(super) fn arrange(&mut self, message: layout::Message) {
        match message {
            layout::Message::ToggleSidebar => self.toggle(self.layout.sidebar),
            layout::Message::ToggleSheet(area) => {
                // On a phone, the action bar would take its room from the panel.
                self.tools.stage.close_bar();
                self.layout.toggle_sheet(area);
            }
            layout::Message::ShowLesson(alone) => self.show_lesson(alone),
            layout::Message::ToggleTheme => self.dark = !self.dark,
            layout::Message::Speak(language) => self.speak(language),
            layout::Message::Full => match self.run.link() {
                Ok(link) => self.effects.push(Effect::Visit(link)),
                Err(why) => self.run.status = Some(why),
            },
            layout::Message::Print => {
                self.print(true);
                self.effects.push(Effect::Print);
            }
            layout::Message::Understood => self.mistakes.clear(),
            layout::Message::TryAgain => self.try_again(),
            layout::Message::Escape => self.escape(),
        }
    }

    /// Shows the lesson alone, or in the sidebar of the workbench.
    fn show_lesson(&mut self, alone: bool) {
        self.layout.close_over();
        if alone {
            self.turn_to(&Lesson);
            return;
        }
        self.turn_to(&Workbench);
        self.layout.sidebar = ViewId::Lesson;
        self.layout.sidebar_open |= self.layout.sidebar_fits;
        self.layout.stage = ViewId::Stage;
        // Whoever decides stays that member, until they ask to see all.
        if let Some(decision) = self.tools.lesson.decides(&self.run) {
            self.run.select(CommandTarget::Member(decision.member));
            self.be();
        }
    }

    fn speak(&mut self, language: Language) {
        // Without translations, the page is in English already.
        if language != Language::English || Chunk::Translations.is_loaded() {
            chunks::translations::speak(language);
        }
        self.run.notice = None;
        self.run.status = None;
        chunks::keep_up(&mut self.tools, Upkeep::ForgetWords);
        self.hidden.forget_words();
        if self.tools.lesson.is_here() {
            chunks::lesson::translate(self);
        }
        self.carry_out();
        self.focus(Some("#language"));
    }

    fn select(&mut self, target: CommandTarget, by_key: bool) {
        if !self.run.select(target) {
            return;
        }
        if self.run.incident.is_none() {
            self.tools.stage.select(target);
        }
        if by_key {
            self.focus(Some(".action-bar .btn, .inspector-body .btn"));
        }
        if self.kind.place(self, ViewId::Selected) == Place::Nowhere {
            return;
        }
        // The keys of the newly selected member are shown instead.
        let keys =
            self.layout.inspector == ViewId::Keys && matches!(target, CommandTarget::Member(_));
        if !keys {
            self.layout.inspector = ViewId::Selected;
        }
        // If the action bar offers commands, the inspector need not open. On a phone it would also displace another panel.
        let has_bar = self.tools.stage.bar && self.run.selection.commands.iter().any(is_in_bar);
        if !has_bar && (by_key || !self.layout.sheets_cover) {
            self.layout.open(self.layout.inspector);
        }
    }

    /// Replaces the run. What a person has chosen for the page stays.
    pub(super) fn adopt(&mut self, session: Session, plays: bool) {
        if self.run.incident.is_some() {
            // It says why there is another run.
            let status = self.run.status.take();
            self.turn_to(self.home());
            self.run.status = status;
        }
        // The playground's run must not displace the workbench's, which is the one that can be reopened.
        let is_untouched = self.run.is_untouched() || self.is_playground();
        let left = self.run.adopt(session, plays);
        self.tools.share.leave(&left, is_untouched);
        chunks::keep_up(&mut self.tools, Upkeep::Reset);
        if [ViewId::Both, ViewId::Strip].contains(&self.layout.stage) {
            self.layout.stage = ViewId::Stage;
        }
        if self.tools.lesson.is_here() {
            chunks::lesson::arrive(self);
            if self.layout.is_open(ViewId::Why) {
                // The answer was about the run before.
                self.layout.close(ViewId::Why);
            }
            self.turn_to(&Lesson);
        } else if !(self.is_playground() && self.is_embedded && chunks::playground::take_over(self))
        {
            self.turn_to(self.home());
        }
        self.apply_url_parameters();
    }

    /// Closes what was opened last. The browser itself tells a dialog when it has to close.
    fn escape(&mut self) {
        self.close_entry_card();
        if self.stop_waiting() || close_definition() {
            return;
        }
        if let Some(panel) = self.layout.panel {
            self.close(panel);
            return;
        }
        if self.is_playground() && self.layout.is_open(ViewId::Why) {
            return self.close(ViewId::Why);
        }
        if self.run.notice.take().is_some() {
            return;
        }
        // The action bar and the sheet both belong to the selection, so they close together.
        let bar = self.tools.stage.close_bar();
        if bar {
            self.focus(Some(".member[aria-pressed=true]"));
        }
        if self.layout.sheet.take().is_some() || bar {
            return;
        }
        if self.layout.stage == ViewId::Strip {
            return self.close(ViewId::Strip);
        }
        if self.layout.sidebar_open && !self.layout.sidebar_stays {
            self.close(self.layout.sidebar);
        }
    }
}

#[cfg(test)]
impl Page {
    /// Takes some of the effects that are left for the browser.
    pub fn take_effects<T>(&mut self, take: impl Fn(&Effect) -> Option<T>) -> Vec<T> {
        let taken = self.effects.iter().filter_map(&take).collect();
        self.effects.retain(|effect| take(effect).is_none());
        taken
    }
}
