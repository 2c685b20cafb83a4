//! Deprecated aliases of renamed methods and associated constants.

impl crate::forms::settings::Field {
    quorum_base::deprecated_aliases! {
        "Field::copy_value" => pub fn copy(self, from: &quorum_cluster::WorldOptions, to: &mut quorum_cluster::WorldOptions) { self.copy_value(from, to) }
        "Field::format_value" => pub fn written(self, options: &quorum_cluster::WorldOptions) -> String { self.format_value(options) }
        "Field::label_key" => pub const fn name(self) -> quorum_words::Key { self.label_key() }
    }
}

impl crate::model::member_names::Names {
    quorum_base::deprecated_aliases! {
        "Names::comma_separated" => pub fn members(&self, ids: &[quorum_raft::NodeId]) -> String { self.comma_separated(ids) }
        "Names::describe_branch_comparison" => pub fn comparison_words(&self, comparison: &quorum_timeline::Comparison, first: &str, second: &str, at: quorum_sim::SimTime) -> Vec<String> { self.describe_branch_comparison(comparison, first, second, at) }
        "Names::describe_marker" => pub fn happening_words(&self, kind: quorum_timeline::MarkerKind) -> String { self.describe_marker(kind) }
        "Names::from_world" => pub fn of(world: &quorum_cluster::World) -> crate::model::member_names::Names { Self::from_world(world) }
        "Names::localize" => pub fn wording(&self, value: &(impl quorum_base::Localize + ?Sized)) -> String { self.localize(value) }
        "Names::plain_text" => pub fn plain(&self, sentence: &[crate::model::frame::TextSpan]) -> String { self.plain_text(sentence) }
        "Names::vote_refusal_text" => pub fn refusal_words(&self, refusal: &quorum_raft::VoteRefusal) -> String { self.vote_refusal_text(refusal) }
    }
}

impl crate::model::frame::Vitals {
    quorum_base::deprecated_aliases! {
        "Vitals::fault_tolerance" => pub fn can_lose(&self) -> Option<usize> { self.fault_tolerance() }
    }
}

impl crate::explanations::certainty::LogScaleTimeAxis {
    quorum_base::deprecated_aliases! {
        "LogTimeAxis::fraction_at" => pub fn place(&self, us: u64) -> f64 { self.fraction_at(us) }
        "LogTimeAxis::time_at" => pub fn moment(&self, fraction: f64) -> quorum_sim::SimTime { self.time_at(fraction) }
    }
}

impl crate::forms::commands::CommandTarget {
    quorum_base::deprecated_aliases! {
        "CommandTarget::is_worker_node" => pub fn is_worker(self) -> bool { self.is_worker_node() }
    }
}

impl crate::forms::commands::Unit {
    quorum_base::deprecated_aliases! {
        "Unit::format" => pub fn write(self, value: i64) -> String { self.format(value) }
        "Unit::symbol" => pub fn sign(self) -> &'static str { self.symbol() }
    }
}

impl crate::sharing::embed::EmbedContent {
    quorum_base::deprecated_aliases! {
        "EmbedContent::url" => pub fn address(&self, home: &str, parameters: &[(&'static str, String)]) -> String { self.url(home, parameters) }
    }
}

impl crate::sharing::embed::EmbedOptions {
    quorum_base::deprecated_aliases! {
        "Embedding::to_snippet" => pub fn write(&self, format: crate::sharing::embed::EmbedFormat, home: &str) -> String { self.to_snippet(format, home) }
        "Embedding::url" => pub fn address(&self, home: &str) -> String { self.url(home) }
    }
}

impl crate::sharing::embed::ShareableLesson {
    quorum_base::deprecated_aliases! {
        "ShareableLesson::content_at_step" => pub fn from_step(&self, step: usize) -> Result<crate::sharing::embed::EmbedContent, String> { self.content_at_step(step) }
    }
}

impl crate::explanations::inspector::checks::ViolatedProperty {
    quorum_base::deprecated_aliases! {
        "ViolatedProperty::description" => pub fn sentence(self) -> String { self.description() }
    }
}

impl crate::explanations::inspector::why::CopyState {
    quorum_base::deprecated_aliases! {
        "CopyState::is_present" => pub fn is_there(self) -> bool { self.is_present() }
    }
}

impl crate::scenes::knowledge::InboxHistory {
    quorum_base::deprecated_aliases! {
        "MessageHistory::new" => pub fn of(session: &quorum_timeline::Session, member: quorum_raft::NodeId) -> crate::scenes::knowledge::InboxHistory { Self::new(session, member) }
        "MessageHistory::sync_to_playhead" => pub fn follow(&mut self, session: &quorum_timeline::Session) { self.sync_to_playhead(session) }
    }
}

impl crate::requests::request_form::ResponseList {
    quorum_base::deprecated_aliases! {
        "ResponseList::from_recent_operations" => pub fn latest(operations: &quorum_timeline::Operations) -> crate::requests::request_form::ResponseList { Self::from_recent_operations(operations) }
        "ResponseList::is_up_to_date" => pub fn are_latest(&self, operations: &quorum_timeline::Operations) -> bool { self.is_up_to_date(operations) }
    }
}

impl crate::guided::scenarios::ScriptTimeline {
    quorum_base::deprecated_aliases! {
        "ScriptTimeline::completed_steps" => pub fn done(&self, position: quorum_timeline::Position) -> usize { self.completed_steps(position) }
        "ScriptTimeline::grouped_by_comment" => pub fn in_sentences(&self, scenario: &quorum_script::Scenario) -> crate::guided::scenarios::ScriptTimeline { self.grouped_by_comment(scenario) }
        "ScriptTimeline::next_boundary" => pub fn next(&self, position: quorum_timeline::Position) -> Option<quorum_timeline::Position> { self.next_boundary(position) }
        "ScriptTimeline::previous_boundary" => pub fn before(&self, position: quorum_timeline::Position) -> Option<quorum_timeline::Position> { self.previous_boundary(position) }
    }
}

impl crate::workbench::search::Search {
    quorum_base::deprecated_aliases! {
        "Search::apply_report" => pub fn take(&mut self, thread: usize, report: crate::workbench::search::ShardReport) { self.apply_report(thread, report) }
        "Search::no_result_text" => pub fn nothing(&self) -> String { self.no_result_text() }
        "Search::query" => pub fn wanted(&self) -> &crate::workbench::search::SearchQuery { self.query() }
        "Search::replay_counterexample" => pub fn session(&self) -> Option<quorum_timeline::Session> { self.replay_counterexample() }
        "Search::shards" => pub fn hunts(&self) -> impl Iterator<Item = crate::workbench::search::SearchShard> { self.shards() }
        "Search::shrinking_thread" => pub fn finder(&self) -> Option<usize> { self.shrinking_thread() }
    }
}

impl crate::workbench::search::SearchQuery {
    quorum_base::deprecated_aliases! {
        "SearchQuery::condition_holds" => pub fn is_met(&self, moment: quorum_timeline::Moment<'_>) -> bool { self.condition_holds(moment) }
    }
}

impl crate::workbench::search::SearchShard {
    quorum_base::deprecated_aliases! {
        "SearchShard::advance" => pub fn go_on(&mut self) -> &crate::workbench::search::ShardReport { self.advance() }
        "SearchShard::from_task_json" => pub fn read(text: &str) -> Option<crate::workbench::search::SearchShard> { Self::from_task_json(text) }
        "SearchShard::to_task_json" => pub fn write(&self) -> String { self.to_task_json() }
    }
}

impl crate::workbench::search::ShardReport {
    quorum_base::deprecated_aliases! {
        "ShardReport::from_json" => pub fn read(text: &str) -> Option<crate::workbench::search::ShardReport> { Self::from_json(text) }
        "ShardReport::to_json" => pub fn write(&self) -> String { self.to_json() }
    }
}

impl crate::diagrams::sequence::Diagram {
    quorum_base::deprecated_aliases! {
        "Diagram::hit_test" => pub fn spot_at(&self, at: crate::diagrams::stage::geometry::Point, reach: f64) -> Option<&crate::diagrams::sequence::HitTarget> { self.hit_test(at, reach) }
        "Diagram::next_target" => pub fn next_spot(&self, from: Option<crate::diagrams::sequence::Selectable>, forward: bool) -> Option<&crate::diagrams::sequence::HitTarget> { self.next_target(from, forward) }
    }
}

impl crate::diagrams::sequence::Plot {
    quorum_base::deprecated_aliases! {
        "Plot::clamped_x" => pub fn x_within(&self, time: quorum_sim::SimTime) -> f64 { self.clamped_x(time) }
        "Plot::fraction_at" => pub fn share(&self, x: f64) -> f64 { self.fraction_at(x) }
        "Plot::lane_y" => pub fn y(&self, index: usize, lanes: usize) -> f64 { self.lane_y(index, lanes) }
        "Plot::px_per_us" => pub fn scale(&self) -> f64 { self.px_per_us() }
        "Plot::time_at" => pub fn moment(&self, x: f64) -> quorum_sim::SimTime { self.time_at(x) }
        "Plot::vertical_extent" => pub fn edges(&self) -> (f64, f64) { self.vertical_extent() }
    }
}

impl crate::diagrams::sequence::ShapeStyle {
    quorum_base::deprecated_aliases! {
        "ShapeStyle::follows_playhead" => pub fn moves(self) -> bool { self.follows_playhead() }
    }
}

impl crate::forms::settings::OneWayLatencies {
    quorum_base::deprecated_aliases! {
        "Latencies::uniform" => pub fn even(options: &quorum_cluster::WorldOptions) -> crate::forms::settings::OneWayLatencies { Self::uniform(options) }
    }
}

impl crate::forms::settings::Preset {
    quorum_base::deprecated_aliases! {
        "Preset::from_options" => pub fn of(options: &quorum_cluster::WorldOptions) -> Option<crate::forms::settings::Preset> { Self::from_options(options) }
        "Preset::options_with_members" => pub fn with_members(self, members: usize) -> quorum_cluster::WorldOptions { self.options_with_members(members) }
    }
}

impl crate::diagrams::stage::CutDraft {
    quorum_base::deprecated_aliases! {
        "CutDraft::cycle_group" => pub fn move_on(&mut self, member: quorum_raft::NodeId) { self.cycle_group(member) }
        "CutDraft::has_same_members" => pub fn is_for(&self, ids: &[quorum_raft::NodeId]) -> bool { self.has_same_members(ids) }
        "CutDraft::initial" => pub fn proposed(ids: &[quorum_raft::NodeId], learners: &[quorum_raft::NodeId], groups: &[Vec<quorum_raft::NodeId>]) -> crate::diagrams::stage::CutDraft { Self::initial(ids, learners, groups) }
        "CutDraft::links_to_cut" => pub fn links(&self, way: crate::forms::commands::Direction) -> Vec<(quorum_cluster::Address, quorum_cluster::Address)> { self.links_to_cut(way) }
        "CutDraft::set_group_count" => pub fn set_groups(&mut self, groups: usize) { self.set_group_count(groups) }
        "CutDraft::voter_counts" => pub fn sizes(&self) -> Vec<usize> { self.voter_counts() }
    }
}

impl crate::diagrams::stage::geometry::KubernetesLayout {
    quorum_base::deprecated_aliases! {
        "KubernetesLayout::worker_name_position" => pub fn name(&self, slab: &crate::diagrams::stage::geometry::Rect) -> crate::diagrams::stage::geometry::Point { self.worker_name_position(slab) }
        "KubernetesLayout::pod_positions" => pub fn pods(&self, slab: &crate::diagrams::stage::geometry::Rect, count: usize) -> (Vec<crate::diagrams::stage::geometry::Point>, f64) { self.pod_positions(slab, count) }
        "KubernetesLayout::worker_bounds" => pub fn worker(&self, slab: &crate::diagrams::stage::geometry::Rect) -> crate::diagrams::stage::geometry::Rect { self.worker_bounds(slab) }
    }
}

impl crate::diagrams::stage::geometry::Rect {
    quorum_base::deprecated_aliases! {
        "Rect::contains_rect" => pub fn contains(&self, other: &crate::diagrams::stage::geometry::Rect) -> bool { self.contains_rect(other) }
        "Rect::has_point" => pub fn has(&self, point: crate::diagrams::stage::geometry::Point) -> bool { self.has_point(point) }
    }
}

impl crate::diagrams::stage::geometry::StageLayout {
    quorum_base::deprecated_aliases! {
        "StageLayout::below_kubernetes" => pub fn below_shop(ids: &[quorum_raft::NodeId], shop: &crate::diagrams::stage::geometry::KubernetesLayout, arg2: (f64, f64)) -> crate::diagrams::stage::geometry::StageLayout { Self::below_kubernetes(ids, shop, arg2) }
        "StageLayout::cut_offset_y" => pub fn below_name(&self, index: usize) -> f64 { self.cut_offset_y(index) }
        "StageLayout::decoration_scale" => pub fn scale(&self) -> f64 { self.decoration_scale() }
        "StageLayout::first_point_past_names" => pub fn beyond_names(&self, from: crate::diagrams::stage::geometry::Point, to: crate::diagrams::stage::geometry::Point) -> crate::diagrams::stage::geometry::Point { self.first_point_past_names(from, to) }
        "StageLayout::gap_angle_before_member" => pub fn angle_before(&self, index: usize) -> f64 { self.gap_angle_before_member(index) }
        "StageLayout::marker_label_sides" => pub fn sides(&self, marks: &[crate::diagrams::stage::geometry::StageMarker], cards: &[crate::diagrams::stage::geometry::Point]) -> Vec<Option<crate::diagrams::stage::geometry::LabelSide>> { self.marker_label_sides(marks, cards) }
        "StageLayout::label_visible_interval" => pub fn label_times(&self, path: &crate::diagrams::stage::geometry::Trajectory, others: &[(crate::diagrams::stage::geometry::Trajectory, Option<crate::diagrams::stage::geometry::LabelInterval>)], cards: &[crate::diagrams::stage::geometry::Point]) -> Option<crate::diagrams::stage::geometry::LabelInterval> { self.label_visible_interval(path, others, cards) }
        "StageLayout::outer_radius" => pub fn rim(&self) -> f64 { self.outer_radius() }
        "StageLayout::place_clients" => pub fn clients(&self, endpoints: &[quorum_raft::NodeId]) -> Vec<crate::diagrams::stage::geometry::Point> { self.place_clients(endpoints) }
    }
}

impl crate::diagrams::timeline::Window {
    quorum_base::deprecated_aliases! {
        "Window::panned" => pub fn moved(self, thousandths: i64, full: crate::diagrams::timeline::Window) -> crate::diagrams::timeline::Window { self.panned(thousandths, full) }
        "Window::panned_to_include" => pub fn showing(self, time: quorum_sim::SimTime, full: crate::diagrams::timeline::Window) -> crate::diagrams::timeline::Window { self.panned_to_include(time, full) }
        "Window::time_at" => pub fn moment(self, x: u32, width: u32) -> quorum_sim::SimTime { self.time_at(x, width) }
        "Window::x_at" => pub fn place(self, time: quorum_sim::SimTime, width: u32) -> u32 { self.x_at(time, width) }
        "Window::zoomed_to_span" => pub fn scaled(self, span_us: u64, around: quorum_sim::SimTime, full: crate::diagrams::timeline::Window) -> Option<crate::diagrams::timeline::Window> { self.zoomed_to_span(span_us, around, full) }
    }
}

impl crate::workbench::topology::FailureDomain {
    quorum_base::deprecated_aliases! {
        "FailureDomain::has_quorum_outside" => pub fn others_go_on(&self) -> bool { self.has_quorum_outside() }
        "FailureDomain::isolate_action" => pub fn cut_off(&self, session: &quorum_timeline::Session) -> quorum_cluster::Action { self.isolate_action(session) }
        "FailureDomain::reconnect_action" => pub fn mend(&self, session: &quorum_timeline::Session) -> quorum_cluster::Action { self.reconnect_action(session) }
    }
}

impl crate::workbench::topology::Location {
    quorum_base::deprecated_aliases! {
        "Location::from_member" => pub fn of(member: &quorum_cluster::Member) -> Option<crate::workbench::topology::Location> { Self::from_member(member) }
    }
}

impl crate::workbench::topology::Placement {
    quorum_base::deprecated_aliases! {
        "Placement::apply_to_session" => pub fn set_up(&self, session: &mut quorum_timeline::Session) -> Result<(), crate::workbench::topology::PlacementError> { self.apply_to_session(session) }
        "Placement::from_arrangement" => pub fn arranged(arrangement: crate::workbench::topology::Arrangement, members: usize) -> crate::workbench::topology::Placement { Self::from_arrangement(arrangement, members) }
        "Placement::from_session" => pub fn of(session: &quorum_timeline::Session) -> Option<crate::workbench::topology::Placement> { Self::from_session(session) }
        "Placement::matching_arrangement" => pub fn arrangement(&self) -> Option<crate::workbench::topology::Arrangement> { self.matching_arrangement() }
        "Placement::quorum_and_max_latency" => pub fn distances(&self, options: &quorum_cluster::WorldOptions) -> Result<crate::forms::settings::OneWayLatencies, crate::workbench::topology::PlacementError> { self.quorum_and_max_latency(options) }
        "Placement::one_way_us" => pub fn way_us(&self, pair: crate::workbench::topology::RegionPair) -> Result<u64, String> { self.one_way_us(pair) }
        "Placement::region_pairs" => pub fn pairs(&self) -> Vec<crate::workbench::topology::RegionPair> { self.region_pairs() }
        "Placement::resize" => pub fn fit(&mut self, members: usize) { self.resize(members) }
        "Placement::rtt_input_text" => pub fn text(&self, pair: crate::workbench::topology::RegionPair) -> String { self.rtt_input_text(pair) }
        "Placement::spread_evenly" => pub fn even(locations: &[crate::workbench::topology::Location], members: usize) -> crate::workbench::topology::Placement { Self::spread_evenly(locations, members) }
    }
}

impl crate::workbench::what_if::ViolationMoment {
    quorum_base::deprecated_aliases! {
        "ViolationMoment::position_in" => pub fn in_run(self, session: &quorum_timeline::Session) -> Option<quorum_timeline::Position> { self.position_in(session) }
    }
}

impl crate::workbench::what_if::WhatIf {
    quorum_base::deprecated_aliases! {
        "WhatIf::add_result" => pub fn take(&mut self, json: &str) { self.add_result(json) }
        "WhatIf::advance" => pub fn go_on(&mut self, steps: u64) { self.advance(steps) }
        "WhatIf::decode" => pub fn open(session: &quorum_timeline::Session, code: &str) -> Result<crate::workbench::what_if::WhatIf, String> { Self::decode(session, code) }
        "WhatIf::encode" => pub fn code(&self) -> String { self.encode() }
        "WhatIf::has_remaining_seeds" => pub fn has_more(&self) -> bool { self.has_remaining_seeds() }
        "WhatIf::is_first_seed_done" => pub fn has_first(&self) -> bool { self.is_first_seed_done() }
        "WhatIf::rebuild_for" => pub fn again(&self, session: &quorum_timeline::Session) -> Option<crate::workbench::what_if::WhatIf> { self.rebuild_for(session) }
        "WhatIf::report" => pub fn found(&self) -> crate::workbench::what_if::ComparisonReport { self.report() }
        "WhatIf::run_task" => pub fn work(task: &str, emit: &mut dyn FnMut(String)) -> Option<()> { Self::run_task(task, emit) }
        "WhatIf::violation_session" => pub fn run_at(&self, moment: crate::workbench::what_if::ViolationMoment) -> Option<quorum_timeline::Session> { self.violation_session(moment) }
        "WhatIf::set_seed_count" => pub fn want(&mut self, seeds: usize) { self.set_seed_count(seeds) }
        "WhatIf::share_link" => pub fn link(&self) -> Result<String, String> { self.share_link() }
        "WhatIf::variant_session" => pub fn other(&self, session: &quorum_timeline::Session) -> Option<quorum_timeline::Session> { self.variant_session(session) }
        "WhatIf::worker_tasks" => pub fn parts(&self, threads: usize) -> Vec<String> { self.worker_tasks(threads) }
    }
}

impl crate::forms::commands::Command {
    quorum_base::deprecated_aliases! {
        "Command::label_key" => pub fn name(self) -> quorum_words::Key { self.label_key() }
        "Command::undone_command" => pub fn undoes(self) -> Option<crate::forms::commands::Command> { self.undone_command() }
    }
}

impl crate::forms::commands::Section {
    quorum_base::deprecated_aliases! {
        "Section::SHOWN_IN_FORM" => pub const FORM: [crate::forms::commands::Section; 5] = Self::SHOWN_IN_FORM;
    }
}

impl crate::explanations::inspector::why::EntryHistory {
    quorum_base::deprecated_aliases! {
        "EntryHistory::copy_on_member" => pub fn copy(&self, member: quorum_raft::NodeId) -> Option<&crate::explanations::inspector::why::EntryCopy> { self.copy_on_member(member) }
    }
}

impl crate::diagrams::sequence::TimeWindow {
    quorum_base::deprecated_aliases! {
        "TimeWindow::covering" => pub fn around(from: quorum_sim::SimTime, to: quorum_sim::SimTime, min_us: u64) -> crate::diagrams::sequence::TimeWindow { Self::covering(from, to, min_us) }
        "TimeWindow::following_playhead" => pub fn following(self, now: quorum_sim::SimTime) -> crate::diagrams::sequence::TimeWindow { self.following_playhead(now) }
    }
}

impl crate::forms::settings::FieldInput {
    quorum_base::deprecated_aliases! {
        "FieldInput::label_key" => pub const fn name(&self) -> quorum_words::Key { self.label_key() }
    }
}

impl crate::diagrams::stage::geometry::Point {
    quorum_base::deprecated_aliases! {
        "Point::lerp" => pub fn towards(self, other: crate::diagrams::stage::geometry::Point, fraction: f64) -> crate::diagrams::stage::geometry::Point { self.lerp(other, fraction) }
        "Point::on_unit_circle" => pub fn at_angle(angle: f64) -> crate::diagrams::stage::geometry::Point { Self::on_unit_circle(angle) }
    }
}

impl crate::diagrams::timeline::TimelineView {
    quorum_base::deprecated_aliases! {
        "TimelineView::mark_for_request" => pub fn mark_of(&self, summary: &quorum_timeline::RunSummary, id: quorum_cluster::OperationId, end: quorum_sim::SimTime) -> Option<crate::diagrams::timeline::RequestMark> { self.mark_for_request(summary, id, end) }
        "TimelineView::nearest_request_mark" => pub fn request_near(&self, x: u32, height: i32, reach: (u32, u32)) -> Option<crate::diagrams::timeline::RequestMark> { self.nearest_request_mark(x, height, reach) }
        "TimelineView::request_for_mark" => pub fn request_of(&self, summary: &quorum_timeline::RunSummary, mark: crate::diagrams::timeline::RequestMark) -> Option<quorum_cluster::OperationId> { self.request_for_mark(summary, mark) }
    }
}

impl crate::workbench::topology::Region {
    quorum_base::deprecated_aliases! {
        "Region::name_key" => pub const fn name(self) -> quorum_words::Key { self.name_key() }
    }
}

impl crate::workbench::topology::LatencyRange {
    quorum_base::deprecated_aliases! {
        "LatencyRange::with_jitter" => pub const fn new(least_us: u64, jitter_us: u64) -> crate::workbench::topology::LatencyRange { Self::with_jitter(least_us, jitter_us) }
    }
}
