//! Searches for a run in which something goes wrong: what may happen, how far the search is, and what it has found.

mod page;

use crate::chaos::Profile;
use crate::raft::rules::Rule;
use crate::ui::browser::Crew;
use crate::ui::run::{Effect, Navigation, Run, Tool};
use crate::view::inspector::why::Topic;
use crate::view::search::{
    MAX_RUNS, Search, SearchQuery, SearchShard, ShardReport, parse_condition,
};
use crate::view::worker_tasks;
use crate::words::tr;
use yew::Html;

/// How many members a cluster may have here. With more of them a run takes longer, and shows nothing else.
const MEMBERS: usize = 7;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    Members(usize),
    /// Choose what may happen, by its index in [`Profile::ALL`].
    Profile(usize),
    /// Switch off the rule at this index of [`Rule::ALL`], or none if there is no such rule.
    Without(usize),
    /// Search for a run in which this condition holds.
    Never(String),
    /// Begin the search.
    Begin,
    /// Read the progress of the workers, or try the next runs if there are none.
    GoOn,
    /// Stop the search.
    Stop,
    /// Watch the run that was found.
    Watch,
}

/// What a person has chosen.
struct Form {
    /// Its condition is that of the last search.
    wanted: SearchQuery,
    /// The condition that must never hold; empty to check all properties.
    never: String,
    /// The error in the condition.
    error: Option<String>,
}

impl Default for Form {
    fn default() -> Form {
        Form {
            wanted: SearchQuery {
                members: 3,
                profile: Profile::Everything,
                without: None,
                condition: None,
            },
            never: String::new(),
            error: None,
        }
    }
}

#[derive(Default)]
pub struct State {
    form: Form,
    search: Option<Box<Search>>,
    /// The workers that search. Without workers, the page searches between two frames.
    crew: Option<Crew>,
    hunt: Option<Box<SearchShard>>,
    /// How many seconds the search will still take at most.
    left: Option<u64>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        let form = &mut self.form;
        match message {
            Message::Members(members) => form.wanted.members = members.clamp(1, MEMBERS),
            Message::Profile(place) => {
                form.wanted.profile = Profile::ALL[place.min(Profile::ALL.len() - 1)];
            }
            Message::Without(place) => form.wanted.without = Rule::ALL.get(place).copied(),
            Message::Never(condition) => (form.never, form.error) = (condition, None),
            Message::Begin => match parse_condition(&form.never) {
                Ok(condition) => {
                    form.wanted.condition = condition;
                    self.begin();
                }
                Err(error) => form.error = Some(error),
            },
            Message::GoOn => self.go_on(),
            Message::Stop => {
                if let Some(search) = &mut self.search {
                    search.stop();
                }
            }
            Message::Watch => self.watch(run),
        }
        if !self.has_more() {
            (self.crew, self.hunt) = (None, None);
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
        self.search.is_some()
    }
}

impl State {
    /// Whether there are more runs to try.
    fn has_more(&self) -> bool {
        self.search.as_ref().is_some_and(|search| search.has_more())
    }

    /// Opens the run that was found. For a lost write, it also opens that write's *Why?*.
    fn watch(&self, run: &mut Run) {
        let Some((search, session)) = self
            .search
            .as_ref()
            .and_then(|it| Some((it, it.session()?)))
        else {
            return;
        };
        run.status = Some(tr!("search.watched").to_owned());
        run.ask(Effect::Adopt(Box::new(session), false));
        if let Some(write) = search.lost_write() {
            run.status = Some(tr!("search.watched-lost").to_owned());
            run.ask(Navigation::Why(Some(Topic::Operation(write))));
        }
    }

    fn begin(&mut self) {
        let wanted = self.form.wanted.clone();
        let search = Search::new(wanted.clone(), Crew::size());
        self.crew = Crew::new(
            search
                .shards()
                .map(|hunt| worker_tasks::shard(&hunt))
                .collect(),
        );
        match self.crew {
            Some(_) => (self.search, self.left) = (Some(Box::new(search)), None),
            None => self.begin_here(wanted),
        }
    }

    fn begin_here(&mut self, wanted: SearchQuery) {
        let search = Search::new(wanted, 1);
        (self.crew, self.left) = (None, None);
        self.hunt = search.shards().next().map(Box::new);
        self.search = Some(Box::new(search));
    }

    fn go_on(&mut self) {
        let Some(search) = &mut self.search else {
            return;
        };
        if let Some(hunt) = &mut self.hunt {
            search.apply_report(0, hunt.advance().clone());
        }
        let Some(crew) = &self.crew else {
            return;
        };
        if crew.has_failed() {
            let wanted = search.query().clone();
            return self.begin_here(wanted);
        }
        for (thread, told) in crew.take() {
            if let Some(report) = ShardReport::from_json(&told) {
                search.apply_report(thread, report);
            }
        }
        if let Some(finder) = search.shrinking_thread() {
            crew.leave(finder);
        }
        let tried = search.progress().tried.min(MAX_RUNS);
        let left = crew.ms() / 1_000.0 * (MAX_RUNS - tried) as f64 / tried as f64;
        self.left = (tried > 0).then_some(left as u64);
    }
}
