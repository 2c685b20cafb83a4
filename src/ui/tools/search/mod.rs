//! The counterexample search panel: runs randomized fault injection on Web Workers and opens the failing run it finds.

mod page;

use crate::ui::browser::WorkerPool;
use crate::ui::player::{Effect, Navigation, Player, Tool};
use quorum_chaos::Profile;
use quorum_raft::rules::Rule;
use quorum_view::inspector::why::Topic;
use quorum_words::tr;
use quorum_workbench::search::{
    MAX_RUNS, Search, SearchQuery, SearchShard, ShardReport, parse_condition,
};
use quorum_workbench::worker_tasks;
use yew::Html;

/// The largest cluster size to search. Larger clusters are slower to simulate and reveal nothing new.
const MAX_MEMBERS: usize = 7;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    SetMembers(usize),
    /// Selects the kinds of faults to inject, by index into [`Profile::ALL`].
    SetProfile(usize),
    /// Disables the Raft rule at this index of [`Rule::ALL`]. An out-of-range index leaves all rules enabled.
    SetDisabledRule(usize),
    /// Sets the text of the condition to search for. A simulation run fails when the condition holds.
    SetCondition(String),
    Start,
    /// Polls the Web Workers for progress or, without workers, advances the search on the main thread.
    Advance,
    Stop,
    /// Replaces the current simulation run with the failing run that the search found.
    OpenCounterexample,
}

/// The user's input in the search form.
struct Form {
    /// The search parameters. The `condition` is only updated from `condition_text` when a search starts.
    query: SearchQuery,
    /// The condition that marks a run as failed, as typed. If it is empty, the search looks for property violations.
    condition_text: String,
    /// The error from parsing `condition_text`.
    error: Option<String>,
}

impl Default for Form {
    fn default() -> Form {
        Form {
            query: SearchQuery {
                members: 3,
                profile: Profile::Everything,
                disabled_rule: None,
                condition: None,
            },
            condition_text: String::new(),
            error: None,
        }
    }
}

#[derive(Default)]
pub(crate) struct State {
    form: Form,
    search: Option<Box<Search>>,
    /// The Web Workers that run the search. If `None`, the search runs on the main thread between animation frames.
    workers: Option<WorkerPool>,
    local_shard: Option<Box<SearchShard>>,
    /// The estimated time until all seeds have been tried.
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
            Message::SetDisabledRule(index) => {
                form.query.disabled_rule = Rule::ALL.get(index).copied()
            }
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
        if !self.is_searching() {
            (self.workers, self.local_shard) = (None, None);
        }
    }

    fn next_background_message(&self) -> Option<(Message, u32)> {
        let workers = self.workers.as_ref();
        let pause_ms = workers.map_or(0, |_| WorkerPool::POLL_INTERVAL_MS);
        self.is_searching().then_some((Message::Advance, pause_ms))
    }

    fn view(&self, _: &Player) -> Html {
        page::view(self)
    }

    fn has_content(&self) -> bool {
        self.search.is_some()
    }
}

impl State {
    /// Returns whether a search is in progress.
    fn is_searching(&self) -> bool {
        self.search.as_ref().is_some_and(|search| search.has_more())
    }

    /// Replaces the current simulation run with the failing run. If that run lost a write, also opens the panel that
    /// explains what happened to the write.
    fn open_counterexample(&self, player: &mut Player) {
        let Some(search) = &self.search else { return };
        let Some(session) = search.replay_counterexample() else {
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
        let tasks = search
            .shards()
            .map(|shard| worker_tasks::encode_search_task(&shard));
        self.workers = WorkerPool::new(tasks.collect());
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
            workers.terminate_all_except(finder);
        }
        let tried = search.progress().runs_tried.min(MAX_RUNS);
        let left = workers.elapsed_ms() / 1_000.0 * (MAX_RUNS - tried) as f64 / tried as f64;
        self.seconds_left = (tried > 0).then_some(left as u64);
    }
}
