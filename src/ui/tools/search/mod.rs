//! Searches for a run in which something goes wrong: what may happen, how far the search is, and what it has found.

mod page;

use crate::chaos::Profile;
use crate::raft::rules::Rule;
use crate::ui::browser::WorkerPool;
use crate::ui::player::{Effect, Navigation, Player, Tool};
use crate::view::inspector::why::Topic;
use crate::view::search::{
    MAX_RUNS, Search, SearchQuery, SearchShard, ShardReport, parse_condition,
};
use crate::view::worker_tasks;
use crate::words::tr;
use yew::Html;

/// How many members a cluster may have here. With more of them a run takes longer, and shows nothing else.
const MAX_MEMBERS: usize = 7;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    SetMembers(usize),
    /// Choose what may happen, by its index in [`Profile::ALL`].
    SetProfile(usize),
    /// Switch off the rule at this index of [`Rule::ALL`], or none if there is no such rule.
    DisableRule(usize),
    /// Search for a run in which this condition holds.
    SetCondition(String),
    /// Begin the search.
    Start,
    /// Read the progress of the workers, or try the next runs if there are none.
    Advance,
    /// Stop the search.
    Stop,
    /// Watch the run that was found.
    OpenCounterexample,
}

/// What a person has chosen.
struct Form {
    /// Its condition is that of the last search.
    query: SearchQuery,
    /// The condition that must never hold; empty to check all properties.
    condition_text: String,
    /// The error in the condition.
    error: Option<String>,
}

impl Default for Form {
    fn default() -> Form {
        Form {
            query: SearchQuery {
                members: 3,
                profile: Profile::Everything,
                without: None,
                condition: None,
            },
            condition_text: String::new(),
            error: None,
        }
    }
}

#[derive(Default)]
pub struct State {
    form: Form,
    search: Option<Box<Search>>,
    /// The workers that search. Without workers, the page searches between two frames.
    workers: Option<WorkerPool>,
    local_shard: Option<Box<SearchShard>>,
    /// How many seconds the search will still take at most.
    seconds_left: Option<u64>,
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        let form = &mut self.form;
        match message {
            Message::SetMembers(members) => form.query.members = members.clamp(1, MAX_MEMBERS),
            Message::SetProfile(index) => {
                form.query.profile = Profile::ALL[index.min(Profile::ALL.len() - 1)];
            }
            Message::DisableRule(index) => form.query.without = Rule::ALL.get(index).copied(),
            Message::SetCondition(condition) => {
                (form.condition_text, form.error) = (condition, None)
            }
            Message::Start => match parse_condition(&form.condition_text) {
                Ok(condition) => {
                    form.query.condition = condition;
                    self.start();
                }
                Err(error) => form.error = Some(error),
            },
            Message::Advance => self.advance(),
            Message::Stop => {
                if let Some(search) = &mut self.search {
                    search.stop();
                }
            }
            Message::OpenCounterexample => self.open_counterexample(player),
        }
        if !self.has_more() {
            (self.workers, self.local_shard) = (None, None);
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
        self.search.is_some()
    }
}

impl State {
    /// Whether there are more runs to try.
    fn has_more(&self) -> bool {
        self.search.as_ref().is_some_and(|search| search.has_more())
    }

    /// Opens the run that was found. For a lost write, it also opens that write's *Why?*.
    fn open_counterexample(&self, player: &mut Player) {
        let Some((search, session)) = self
            .search
            .as_ref()
            .and_then(|current| Some((current, current.session()?)))
        else {
            return;
        };
        player.status = Some(tr!("search.watched").to_owned());
        player.emit(Effect::ReplaceSession(Box::new(session), false));
        if let Some(write) = search.lost_write() {
            player.status = Some(tr!("search.watched-lost").to_owned());
            player.emit(Navigation::Explain(Some(Topic::Operation(write))));
        }
    }

    fn start(&mut self) {
        let query = self.form.query.clone();
        let search = Search::new(query.clone(), WorkerPool::default_size());
        self.workers = WorkerPool::new(
            search
                .shards()
                .map(|shard| worker_tasks::shard(&shard))
                .collect(),
        );
        match self.workers {
            Some(_) => (self.search, self.seconds_left) = (Some(Box::new(search)), None),
            None => self.start_on_main_thread(query),
        }
    }

    fn start_on_main_thread(&mut self, query: SearchQuery) {
        let search = Search::new(query, 1);
        (self.workers, self.seconds_left) = (None, None);
        self.local_shard = search.shards().next().map(Box::new);
        self.search = Some(Box::new(search));
    }

    fn advance(&mut self) {
        let Some(search) = &mut self.search else {
            return;
        };
        if let Some(shard) = &mut self.local_shard {
            search.apply_report(0, shard.advance().clone());
        }
        let Some(workers) = &self.workers else {
            return;
        };
        if workers.has_failed() {
            let query = search.query().clone();
            return self.start_on_main_thread(query);
        }
        for (thread, json) in workers.take_messages() {
            if let Some(report) = ShardReport::from_json(&json) {
                search.apply_report(thread, report);
            }
        }
        if let Some(finder) = search.shrinking_thread() {
            workers.terminate_others(finder);
        }
        let tried = search.progress().tried.min(MAX_RUNS);
        let left = workers.elapsed_ms() / 1_000.0 * (MAX_RUNS - tried) as f64 / tried as f64;
        self.seconds_left = (tried > 0).then_some(left as u64);
    }
}
