//! The timeline of terms. Each part of a bar has a minimum width, and a share of the rest by its duration.

use super::terms::TermRecord;
use crate::diagrams::figure::{Align, Label, text_width};
use crate::diagrams::stage::geometry::Rect;
use crate::model::member_names::Names;
use quorum_raft::{NodeId, Term};
use quorum_timeline::Position;
use quorum_words::tr;

/// The height of the timeline, with its title and the label of a tail.
pub(super) const HEIGHT: f64 = 84.0;
const TITLE_HEIGHT: f64 = 18.0;
const BAR_TOP: f64 = 34.0;
const BAR_HEIGHT: f64 = 26.0;
const GAP: f64 = 3.0;
const MIN_SEGMENT_WIDTH: f64 = 12.0;
const FONT_SIZE: f64 = 12.0;
const MAX_NAME_CHARS: usize = 12;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SegmentKind {
    /// The time until a member wins the term, or else until the next term starts.
    Election,
    Leadership,
    /// The time after the leader has stepped down or stopped.
    Leaderless,
    /// Several terms for which there is no room.
    Collapsed,
}

/// A part of a bar.
#[derive(Clone, PartialEq, Debug)]
pub struct Segment {
    pub kind: SegmentKind,
    pub from: Position,
    /// The duration until the next segment or term. It is 0 if the segment starts after the next term.
    pub duration_us: u64,
    pub rect: Rect,
    pub label: Option<Label>,
    pub description: String,
    text: String,
    /// Whether the segment is made wide enough for its text.
    needs_label: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub struct Bar {
    /// The term, or `None` for collapsed terms.
    pub term: Option<Term>,
    pub title: Label,
    pub segments: Vec<Segment>,
}

/// The time for which a member acts as the leader of a term after the next one has started.
#[derive(Clone, PartialEq, Debug)]
pub struct StaleLeaderSpan {
    pub term: Term,
    pub member: NodeId,
    /// The tail runs along the left and the bottom edge.
    pub rect: Rect,
    pub label: Option<Label>,
    pub description: String,
}

#[derive(Clone, PartialEq, Debug)]
pub struct TermsTimeline {
    pub title: Label,
    /// The legend, or a note that there is no term yet.
    pub legend: Label,
    pub bars: Vec<Bar>,
    pub stale_leader_spans: Vec<StaleLeaderSpan>,
    /// The part of the bars that is after the playhead. Its left edge is the playhead.
    pub after_playhead: Rect,
}

/// A bar before it has a place.
struct UnplacedBar {
    term: Option<Term>,
    title: String,
    segments: Vec<Segment>,
}

/// The terms up to `until`.
struct Terms<'a> {
    records: &'a [TermRecord],
    until: Position,
    names: &'a Names,
}

impl TermsTimeline {
    /// Lays out `records`, which end at `until`, in `area`. The playhead is at `now`.
    pub(super) fn new(
        records: &[TermRecord],
        now: Position,
        until: Position,
        names: &Names,
        area: Rect,
    ) -> TermsTimeline {
        let terms = Terms {
            records,
            until,
            names,
        };
        let kept = terms.uncollapsed_indexes(now, area.width());
        let track = Rect::sized(area.left, area.top + BAR_TOP, area.width(), BAR_HEIGHT);
        let bars = place_bars(terms.unplaced_bars(&kept), track);
        let heading = Rect::sized(area.left, area.top, area.width(), TITLE_HEIGHT);
        let title = Label::plain(tr!("states.terms"), heading, 14.0, Align::Start);
        let beside_title = Rect::between(
            title.bounds.right + 12.0,
            heading.top,
            heading.right,
            heading.bottom,
        );
        TermsTimeline {
            title,
            legend: if bars.is_empty() {
                Label::plain(tr!("states.no-term"), track, FONT_SIZE, Align::Start)
            } else {
                Label::plain(tr!("states.legend"), beside_title, FONT_SIZE, Align::End)
            },
            stale_leader_spans: terms.stale_leader_spans(&kept, &bars, now, track),
            after_playhead: Rect::between(
                if now < until {
                    x_at(&bars, now, track)
                } else {
                    track.right
                },
                track.top,
                track.right,
                track.bottom + 8.0,
            ),
            bars,
        }
    }
}

impl Terms<'_> {
    /// Returns the moment at which the bar of the record at `index` ends.
    fn end_of(&self, index: usize) -> Position {
        self.records
            .get(index + 1)
            .map_or(self.until, |it| it.start)
    }

    /// Returns the ascending indexes of the records that get a bar: the last one, the one at the playhead, those
    /// with an active leader, and as many of the latest as fit.
    fn uncollapsed_indexes(&self, now: Position, width: f64) -> Vec<usize> {
        let at_playhead = self.records.partition_point(|it| it.start.step <= now.step);
        let is_required = |index: &usize| {
            let is_led = self.records[*index]
                .leaders
                .iter()
                .any(|it| it.contains(now));
            is_led || [at_playhead, self.records.len()].contains(&(index + 1))
        };
        let mut kept: Vec<usize> = (0..self.records.len()).filter(is_required).collect();
        let mut used: f64 = self
            .unplaced_bars(&kept)
            .iter()
            .map(|it| it.min_width() + GAP)
            .sum();
        for index in (0..self.records.len()).rev().filter(|it| !is_required(it)) {
            let at = kept.partition_point(|it| *it < index);
            // The record is the last of a collapsed range, which becomes shorter.
            let first = at.checked_sub(1).map_or(0, |it| kept[it] + 1);
            let rest = if first < index {
                self.collapsed_bar(first, index - 1).min_width() + GAP
            } else {
                0.0
            };
            used += rest + self.unplaced_bar(index).min_width()
                - self.collapsed_bar(first, index).min_width();
            if used > width + GAP {
                break;
            }
            kept.insert(at, index);
        }
        kept
    }

    fn unplaced_bars(&self, kept: &[usize]) -> Vec<UnplacedBar> {
        let (mut drafts, mut next) = (Vec::new(), 0);
        for index in kept {
            drafts.extend((next < *index).then(|| self.collapsed_bar(next, index - 1)));
            drafts.push(self.unplaced_bar(*index));
            next = index + 1;
        }
        drafts
    }

    fn collapsed_bar(&self, first: usize, last: usize) -> UnplacedBar {
        let (from, to) = (&self.records[first], &self.records[last]);
        let title = if first == last {
            tr!("value.term", term = from.term)
        } else {
            tr!("states.term-range", first = from.term, last = to.term)
        };
        let mut segment = Segment::new(
            SegmentKind::Collapsed,
            from.start,
            self.end_of(last),
            "…".to_owned(),
            true,
        );
        segment.description.clone_from(&title);
        UnplacedBar {
            term: None,
            title,
            segments: vec![segment],
        }
    }

    fn unplaced_bar(&self, index: usize) -> UnplacedBar {
        let (record, end) = (&self.records[index], self.end_of(index));
        let is_last = index + 1 == self.records.len();
        let election = match &record.split_vote_counts {
            Some(counts) if counts.len() <= 3 => {
                let counts: Vec<String> = counts.iter().map(usize::to_string).collect();
                tr!("states.split-votes", votes = counts.join("–"))
            }
            Some(_) => tr!("states.split").to_owned(),
            None if !record.leaders.is_empty() || is_last && record.has_candidate => {
                tr!("states.election").to_owned()
            }
            None => tr!("states.no-leader").to_owned(),
        };
        let elected = record.leaders.first().map(|it| it.from);
        let election_end = elected.map_or(end, |it| it.min(end));
        let mut segments = vec![Segment::new(
            SegmentKind::Election,
            record.start,
            election_end,
            election,
            elected.is_none(),
        )];
        if let Some(elected) = elected {
            let ids: Vec<NodeId> = record.leaders.iter().map(|it| it.member).collect();
            let names = self.names.abbreviate_all(&ids, MAX_NAME_CHARS).join(", ");
            let text = if ids.len() == 1 {
                tr!("states.leads", member = names)
            } else {
                tr!("states.lead", members = names)
            };
            let lost = record
                .leaders
                .iter()
                .try_fold(elected, |latest, it| Some(latest.max(it.to?)));
            let has_stepped_down = record
                .leaders
                .iter()
                .any(|it| it.to == lost && it.has_stepped_down);
            let ending = if has_stepped_down {
                tr!("states.stepped-down")
            } else {
                tr!("states.leader-crashed")
            };
            let lost = lost.filter(|it| is_last || *it < end);
            segments.push(Segment::new(
                SegmentKind::Leadership,
                elected,
                lost.unwrap_or(end),
                text,
                true,
            ));
            segments.extend(lost.map(|it| {
                Segment::new(SegmentKind::Leaderless, it, end, ending.to_owned(), is_last)
            }));
        }
        for segment in &mut segments {
            segment.description = tr!(
                "states.segment",
                term = record.term,
                time = segment.from.time,
                text = segment.text
            );
        }
        UnplacedBar {
            term: Some(record.term),
            title: tr!("value.term", term = record.term),
            segments,
        }
    }

    /// Returns the tails of the `kept` terms. Only one has a label: the latest that has started, or one that lasts.
    fn stale_leader_spans(
        &self,
        kept: &[usize],
        bars: &[Bar],
        now: Position,
        track: Rect,
    ) -> Vec<StaleLeaderSpan> {
        let (mut tails, mut labelled) = (Vec::<StaleLeaderSpan>::new(), None);
        let own_bars = bars.iter().filter(|it| it.term.is_some());
        for (index, bar) in kept
            .iter()
            .zip(own_bars)
            .filter(|it| it.0 + 1 < self.records.len())
        {
            let (record, end) = (&self.records[*index], self.end_of(*index));
            for leader in record
                .leaders
                .iter()
                .filter(|it| it.to.is_none_or(|to| to.step > end.step))
            {
                let left = bar.segments.last().map_or(track.left, |it| it.rect.right) - 2.0;
                let right = leader.to.map_or(track.right, |it| x_at(bars, it, track));
                let is_crossed = tails
                    .last()
                    .is_some_and(|it| it.rect.right > left && it.rect.height() < 8.0);
                let (member, term) = (self.names.member(leader.member), record.term);
                let has_started = end.max(leader.from).step <= now.step;
                let is_ongoing = has_started && leader.contains(now);
                if is_ongoing
                    || has_started
                        && labelled.is_none_or(|(_, is_ongoing): (usize, bool)| !is_ongoing)
                {
                    labelled = Some((tails.len(), is_ongoing));
                }
                tails.push(StaleLeaderSpan {
                    term,
                    member: leader.member,
                    rect: Rect::sized(
                        left,
                        track.bottom,
                        (right - left).max(MIN_SEGMENT_WIDTH),
                        if is_crossed { 9.0 } else { 5.0 },
                    ),
                    label: None,
                    description: if is_ongoing {
                        tr!("states.tail", member = member, term = term)
                    } else {
                        tr!("states.past-tail", member = member, term = term)
                    },
                });
            }
        }
        if let Some((index, _)) = labelled {
            let tail = &mut tails[index];
            let right = tail
                .rect
                .right
                .max(track.left + text_width(&tail.description, FONT_SIZE))
                .min(track.right);
            let area = Rect::between(
                track.left,
                track.bottom + 10.0,
                right,
                track.top - BAR_TOP + HEIGHT + 1.0,
            );
            tail.label = Some(Label::plain(&tail.description, area, FONT_SIZE, Align::End));
        }
        tails
    }
}

impl Segment {
    fn new(
        kind: SegmentKind,
        from: Position,
        to: Position,
        text: String,
        needs_label: bool,
    ) -> Segment {
        let duration_us = to.time.0.saturating_sub(from.time.0);
        Segment {
            kind,
            from,
            duration_us,
            rect: Rect::default(),
            label: None,
            description: String::new(),
            text,
            needs_label,
        }
    }

    fn label_width(&self) -> f64 {
        text_width(&self.text, FONT_SIZE)
            + if self.kind == SegmentKind::Election {
                20.0
            } else {
                8.0
            }
    }

    fn min_width(&self) -> f64 {
        if self.needs_label {
            self.label_width()
        } else {
            MIN_SEGMENT_WIDTH
        }
    }

    /// Returns the duration by which the segment gets a share of the free width.
    fn weight(&self) -> f64 {
        if self.kind == SegmentKind::Collapsed {
            0.0
        } else {
            self.duration_us as f64 + 1.0
        }
    }
}

impl UnplacedBar {
    fn segments_width(&self) -> f64 {
        self.segments.iter().map(Segment::min_width).sum()
    }

    fn min_width(&self) -> f64 {
        self.segments_width()
            .max(text_width(&self.title, FONT_SIZE) + 4.0)
    }
}

fn place_bars(drafts: Vec<UnplacedBar>, track: Rect) -> Vec<Bar> {
    let room = track.width() - GAP * drafts.len().saturating_sub(1) as f64;
    let needed: f64 = drafts.iter().map(UnplacedBar::min_width).sum();
    let weights: f64 = drafts
        .iter()
        .flat_map(|it| &it.segments)
        .map(Segment::weight)
        .sum();
    let (shrink, per_weight) = ((room / needed).min(1.0), (room - needed).max(0.0) / weights);
    let mut x = track.left;
    let place = |mut draft: UnplacedBar| {
        let (left, stretch) = (x, shrink * draft.min_width() / draft.segments_width());
        for segment in &mut draft.segments {
            segment.rect = Rect::sized(
                x,
                track.top,
                segment.min_width() * stretch + segment.weight() * per_weight,
                track.height(),
            );
            x = segment.rect.right;
            let has_label = segment.needs_label || segment.rect.width() >= segment.label_width();
            segment.label = has_label
                .then(|| Label::plain(&segment.text, segment.rect, FONT_SIZE, Align::Middle));
        }
        if text_width(&draft.title, FONT_SIZE) > x - left {
            // The numbers must stay.
            draft.title.retain(|it| it.is_ascii_digit() || it == '–');
        }
        let title = Label::plain(
            &draft.title,
            Rect::between(left, track.top - 16.0, x, track.top - 1.0),
            FONT_SIZE,
            Align::Start,
        );
        x += GAP;
        Bar {
            term: draft.term,
            title,
            segments: draft.segments,
        }
    };
    drafts.into_iter().map(place).collect()
}

/// Returns the place of the moment `at` on the `track`.
fn x_at(bars: &[Bar], at: Position, track: Rect) -> f64 {
    let has_started = |segment: &&Segment| segment.from.step <= at.step;
    let bar = bars
        .iter()
        .rfind(|it| it.segments.first().filter(has_started).is_some());
    bar.and_then(|it| it.segments.iter().rfind(has_started))
        .map_or(track.left, |segment| {
            let elapsed_us = at
                .time
                .0
                .saturating_sub(segment.from.time.0)
                .min(segment.duration_us);
            segment.rect.left
                + segment.rect.width() * elapsed_us as f64 / segment.duration_us.max(1) as f64
        })
}
