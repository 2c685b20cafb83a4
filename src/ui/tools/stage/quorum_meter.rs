//! The quorum meter: a card that counts votes or acknowledgements, with a slot per voter and a tick at the quorum.

use crate::ui::components::term_style;
use crate::ui::scheduler::{Memo, Shared};
use crate::view::replication::{MeterState, QuorumMeter, Tally, truncate};
use crate::view::stage::geometry::{Point, QuorumMeterSize, format_coord, svg_translate};
use crate::view::stage::partition_areas::PartitionLayout;
use crate::view::{Names, TextSpan};
use crate::words::tr;
use yew::prelude::*;

/// The maximum width, in character columns, of the written value in the heading of a write's acknowledgement counter.
const MAX_VALUE_CHARS: usize = 6;
/// The minimum pixel diameter at which a voter's circle in the quorum meter is labelled with the member's number.
const MIN_NUMBERED_SLOT_PX: f64 = 12.0;

/// The quorum meter (vote or acknowledgement counter) for each side of a partition, or for the whole diagram if there
/// is no partition. The `bool` is whether the meter is visible; a hidden meter is kept so that it can fade out.
#[derive(Default)]
pub struct MetersByPartitionSide(Vec<Option<(QuorumMeter, bool)>>);

impl MetersByPartitionSide {
    pub fn refresh(&mut self, meters: &[QuorumMeter], partition: &PartitionLayout) {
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
    pub fn iter(&self) -> impl Iterator<Item = (usize, &QuorumMeter, bool)> {
        let all = self.0.iter().enumerate();
        all.filter_map(|(region, slot)| slot.as_ref().map(|(meter, shown)| (region, meter, *shown)))
    }
}

#[derive(PartialEq)]
pub struct QuorumMeterProps {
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
            MeterState::Committed | MeterState::Elected => "reached",
            MeterState::NoQuorum | MeterState::EarlierTerm => "blocked",
            _ => "counting",
        };
        let (top, bottom) = (-size.height / 2.0, size.height / 2.0);
        let row_height = size.slot_diameter + 6.0;
        let (heading, caption) = if size.has_heading {
            (31.0, 11.0)
        } else {
            // Without a heading, the margins depend on the height that the slots leave.
            let spare = size.height - meter.tallies.len() as f64 * row_height;
            (spare / 2.0 - 5.0, spare / 3.0 - 1.7)
        };
        let rows = meter.tallies.iter().enumerate().map(|(row, tally)| {
            let y = top + heading + size.slot_diameter / 2.0 + row as f64 * row_height;
            view_voter_slots(tally, size, y)
        });
        let title = meter.title(|value| truncate(value, MAX_VALUE_CHARS));
        let label = format!("{} {}", self.names.plain_text(&title), meter.caption(true));
        let title = title.iter().map(|span| match span {
            TextSpan::Text(text) => html! { {text.clone()} },
            TextSpan::Code(value) => html! { <tspan class="meter-value">{value.clone()}</tspan> },
            TextSpan::Member(id, _) => html! { {self.names.member(*id)} },
        });
        html! {
            <g class={classes!("meter", (!size.has_heading).then_some("small"))} transform={svg_translate(self.position)}
                style={term_style(meter.term)} data-state={state} data-shown={self.is_shown.to_string()}
                role="img" aria-label={label} aria-hidden={(!self.is_shown).then_some("true")}>
                <title>{tr!("word.quorum")}</title>
                <rect class="meter-card" x={format_coord(-size.width / 2.0)} y={format_coord(top)} width={format_coord(size.width)}
                    height={format_coord(size.height)} rx="10" />
                if size.has_heading { <text class="meter-title" y={format_coord(top + 21.0)}>{for title}</text> }
                {for rows}
                <text class="meter-caption" y={format_coord(bottom - caption)}>{meter.caption(size.has_heading)}</text>
            </g>
        }
    }
}

/// Renders a row of the quorum meter: a slot per voter, filled from the left with the ids of the members counted so
/// far.
fn view_voter_slots(tally: &Tally, size: QuorumMeterSize, y: f64) -> Html {
    let (pitch, tick) = (size.slot_diameter + size.gap, size.gap + 2.0);
    let left = -(tally.voter_count as f64 * pitch - size.gap + tick) / 2.0;
    let slots = (0..tally.voter_count).map(|i| {
        let after_tick = if i < tally.quorum { 0.0 } else { tick };
        let x = left + i as f64 * pitch + size.slot_diameter / 2.0 + after_tick;
        let member = tally.counted_voters.get(i);
        html! {
            <g class="slot" transform={svg_translate(Point::new(x, y))} data-filled={member.is_some().to_string()}>
                <circle r={format_coord(size.slot_diameter / 2.0 - 0.5)} />
                if let Some(member) = member.filter(|_| size.slot_diameter >= MIN_NUMBERED_SLOT_PX) { <text dy="0.36em">{member.to_string()}</text> }
            </g>
        }
    });
    html! {
        <>
            {for slots}
            <rect class="meter-tick" x={format_coord(left + tally.quorum as f64 * pitch)} y={format_coord(y - size.slot_diameter / 2.0 - 3.0)}
                width="2" height={format_coord(size.slot_diameter + 6.0)} />
        </>
    }
}
