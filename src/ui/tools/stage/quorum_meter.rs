//! The quorum meter: a card that counts votes or acknowledgements, with a slot per voter and a tick at the quorum.

use crate::ui::components::term_style;
use crate::ui::scheduler::{Memo, Shared};
use quorum_view::replication::{MeterState, QuorumMeter, Tally, truncate_value};
use quorum_view::stage::geometry::{Point, QuorumMeterSize, format_coord, svg_translate};
use quorum_view::stage::meter_size::MAX_CANDIDATE_ROWS;
use quorum_view::stage::partition_areas::PartitionLayout;
use quorum_view::{Names, TextSpan};
use quorum_words::tr;
use yew::prelude::*;

/// The maximum width, in character columns, of the written value in the heading of a write's acknowledgement counter.
const MAX_VALUE_CHARS: usize = 6;
/// The minimum pixel diameter at which a counted voter's circle has a check mark.
const MIN_CHECKED_SLOT_PX: f64 = 10.0;
/// A check mark that fits into a circle of diameter 1.
const CHECK_MARK: &str = "M-.2 .02L-.06 .17L.21-.16";
const MAX_NAME_CHARS: usize = 7;

/// The quorum meter (vote or acknowledgement counter) for each side of a partition, or for the whole diagram if there
/// is no partition. The `bool` is whether the meter is visible; a hidden meter is kept so that it can fade out.
#[derive(Default)]
pub(crate) struct MetersByPartitionSide(Vec<Option<(QuorumMeter, bool)>>);

impl MetersByPartitionSide {
    pub(crate) fn refresh(&mut self, meters: &[QuorumMeter], partition: &PartitionLayout) {
        let regions = partition.side_areas.len();
        if self.0.len() != regions {
            self.0 = vec![None; regions];
        }
        self.0.iter_mut().flatten().for_each(|slot| slot.1 = false);
        // Groups can share a region. The largest group's meter comes first, so iterate in reverse to let it win.
        for meter in meters.iter().rev() {
            let region = partition.side_index(meter.leader_or_candidate).unwrap_or(0);
            self.0[region] = Some((meter.clone(), true));
        }
    }

    /// Returns `(index of the partition side, meter, whether it is visible)` for each quorum meter.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (usize, &QuorumMeter, bool)> {
        let all = self.0.iter().enumerate();
        all.filter_map(|(region, slot)| slot.as_ref().map(|(meter, shown)| (region, meter, *shown)))
    }
}

#[derive(PartialEq)]
pub(crate) struct QuorumMeterProps {
    pub meter: QuorumMeter,
    pub is_shown: bool,
    pub position: Point,
    pub size: QuorumMeterSize,
    pub names: Shared<Names>,
}

impl Memo for QuorumMeterProps {
    fn view(&self) -> Html {
        let (meter, size) = (&self.meter, self.size);
        let state = match meter.state {
            MeterState::Committed | MeterState::Elected | MeterState::Confirmed => "reached",
            MeterState::NoQuorum | MeterState::EarlierTerm => "blocked",
            _ => "counting",
        };
        let (top, bottom) = (-size.height / 2.0, size.height / 2.0);
        let rows_height = size.rows_height(meter);
        let (heading, caption) = if size.has_heading {
            (31.0, 11.0)
        } else {
            // Without a heading, the margins depend on the height that the slots leave.
            let spare = size.height - rows_height;
            (spare / 2.0 - 5.0, spare / 3.0 - 1.7)
        };
        let rows = if meter.candidates.is_empty() {
            let rows = meter.tallies.iter().enumerate().map(|(row, tally)| {
                let y = top
                    + heading
                    + size.slot_diameter / 2.0
                    + row as f64 * (size.slot_diameter + 6.0);
                self.view_voter_slots(tally, size, Point::new(0.0, y))
            });
            rows.collect()
        } else {
            self.view_candidates(top + heading - 3.0)
        };
        let title = meter.title(|value| truncate_value(value, MAX_VALUE_CHARS));
        let counts = meter.candidates.iter().map(|(id, votes)| {
            tr!(
                "status.has-votes",
                member = self.names.member(*id),
                n = votes.counted_voters.len()
            ) + ", "
        });
        let label = format!(
            "{} {}{}",
            self.names.plain_text(&title),
            counts.collect::<String>(),
            meter.caption(true)
        );
        let title = title.iter().map(|span| match span {
            TextSpan::Text(text) => html! { {text.clone()} },
            TextSpan::Code(value) => html! { <tspan class="meter-value">{value.clone()}</tspan> },
            TextSpan::Member(id, _) => html! { {self.names.member(*id)} },
        });
        html! {
            <g class={classes!("meter", (!size.has_heading).then_some("small"))} transform={svg_translate(self.position)}
                style={term_style(meter.term)} data-state={state} data-shown={self.is_shown.to_string()}
                role="img" aria-label={label} aria-hidden={(!self.is_shown).then_some("true")}>
                <rect class="meter-card" x={format_coord(-size.width / 2.0)} y={format_coord(top)} width={format_coord(size.width)}
                    height={format_coord(size.height)} rx="10" />
                if size.has_heading { <text class="meter-title" y={format_coord(top + 21.0)}>{for title}</text> }
                {rows}
                <text class="meter-caption" y={format_coord(bottom - caption)}>{meter.caption(size.has_heading)}</text>
            </g>
        }
    }
}

impl QuorumMeterProps {
    /// Renders the name and the votes of each candidate, starting at the y coordinate `top`.
    fn view_candidates(&self, top: f64) -> Html {
        let (candidates, width) = (&self.meter.candidates, self.size.width);
        let ids: Vec<_> = candidates.iter().map(|(id, _)| *id).collect();
        let names = self.names.abbreviate_all(&ids, MAX_NAME_CHARS);
        let height = self.size.candidate_row_height();
        let label = |x: f64, y: f64, text: String| {
            html! {
                <text class="meter-candidate" x={format_coord(x)} y={format_coord(y)} dy="0.36em">{text}</text>
            }
        };
        let rows = candidates.iter().zip(names).enumerate().map(|(i, ((_, votes), name))| {
            let centre = |row: usize| top + (row as f64 + 0.5) * height;
            if candidates.len() > MAX_CANDIDATE_ROWS {
                let x = ((i % 2) as f64 - 0.5) * 0.47 * width;
                return label(x, centre(i / 2), format!("{name}: {}", votes.counted_voters.len()));
            }
            // The name has the left third of the card, and the slots have the rest.
            let mut size = self.size;
            size.gap = 1.0;
            size.slot_diameter = (0.55 * width / votes.voter_count as f64 - size.gap).min(height - 2.0);
            html! { <>{label(-0.3 * width, centre(i), name)}{self.view_voter_slots(votes, size, Point::new(0.17 * width, centre(i)))}</> }
        });
        rows.collect()
    }

    /// Renders a row with a slot per voter, filled from the left. A filled slot's tooltip names its member.
    fn view_voter_slots(&self, tally: &Tally, size: QuorumMeterSize, centre: Point) -> Html {
        let (pitch, tick) = (size.slot_diameter + size.gap, size.gap + 2.0);
        let left = centre.x - (tally.voter_count as f64 * pitch - size.gap + tick) / 2.0;
        let slots = (0..tally.voter_count).map(|i| {
            let after_tick = if i < tally.quorum { 0.0 } else { tick };
            let x = left + i as f64 * pitch + size.slot_diameter / 2.0 + after_tick;
            let member = tally.counted_voters.get(i);
            html! {
                <g class={classes!("slot", (i >= tally.quorum).then_some("after-quorum"))}
                    transform={svg_translate(Point::new(x, centre.y))} data-filled={member.is_some().to_string()}>
                    if let Some(member) = member { <title>{self.names.member(*member)}</title> }
                    <circle r={format_coord(size.slot_diameter / 2.0 - 0.5)} />
                    if member.is_some() && size.slot_diameter >= MIN_CHECKED_SLOT_PX {
                        <path d={CHECK_MARK} transform={format!("scale({})", format_coord(size.slot_diameter))} />
                    }
                </g>
            }
        });
        html! {
            <>
                {for slots}
                <rect class="meter-tick" x={format_coord(left + tally.quorum as f64 * pitch)} y={format_coord(centre.y - size.slot_diameter / 2.0 - 3.0)}
                    width="2" height={format_coord(size.slot_diameter + 6.0)} />
            </>
        }
    }
}
