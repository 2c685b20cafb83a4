//! The parts of a member that shows a value: the value itself, the chip of an unapplied write, the *stale* badge, the
//! power button and the label.

use crate::ui::elements::term_style;
use crate::view::replication::{MemberValue, columns, truncate};
use crate::view::stage::geometry::{
    LabelPlace, MemberPlace, Point, StageLayout, tenths, translate,
};
use crate::view::{MemberView, RoleView};
use crate::words::{say, tell};
use yew::prelude::*;

/// The width of the value on a chip, in columns.
const CHIP_COLUMNS: usize = 5;

/// The additions to one member.
#[derive(Clone, PartialEq)]
pub struct ValueMark {
    pub key: &'static str,
    pub value: MemberValue,
    /// Whether the member's side has a quorum; `None` without a partition.
    pub side_has_quorum: Option<bool>,
    /// Whether heartbeats reset its timer too often to watch.
    pub has_steady_timer: bool,
}

impl ValueMark {
    /// Renders the parts in and around the circle.
    pub fn view(&self, member: &MemberView, place: &MemberPlace, layout: &StageLayout) -> Html {
        html! {
            <>
                {self.applied(layout)}
                {self.chip(place, layout)}
                {self.stale_badge(place, layout)}
                {self.label(member, place, layout)}
            </>
        }
    }

    fn applied(&self, layout: &StageLayout) -> Html {
        let (sizes, radius) = (layout.large_sizes(), layout.radius);
        let full = self.value.applied.as_deref().unwrap_or("–");
        let shown = truncate(full, sizes.value_columns());
        let font = sizes.value_font(columns(&shown));
        let has_key = radius >= 43.0;
        let y = font * 0.33 + if has_key { radius * 0.1 } else { 0.0 };
        // With a new key the element is new, and the style sheet moves it in from the place of the chip.
        let value = html! {
            <text key={full} class={classes!("applied", self.value.is_new.then_some("merging"))} y={tenths(y)} font-size={tenths(font)}>
                if shown != full { <title>{full.to_owned()}</title> }
                {shown}
            </text>
        };
        html! {
            <>
                if has_key { <text class="applied-key" y={tenths(-radius * 0.28)}>{format!("{} =", self.key)}</text> }
                <g>{for [value]}</g>
            </>
        }
    }

    fn chip(&self, place: &MemberPlace, layout: &StageLayout) -> Html {
        let Some(write) = &self.value.unapplied else {
            return Html::default();
        };
        let (sizes, text) = (
            layout.large_sizes(),
            format!("+{}", truncate(&write.value, CHIP_COLUMNS)),
        );
        let size = sizes.card(columns(&text));
        let title = tell!("value.unapplied", value = write.value);
        let at = sizes.chip(size.0, layout.width - place.at.x);
        html! {
            <g class="unapplied" transform={translate(at)} style={term_style(write.term)}
                data-discarded={write.is_discarded.to_string()}>
                <title>{title}</title>
                {centred_rect(size, 5.0)}
                <text dy="0.34em" font-size={tenths(sizes.chip_font)}>{text}</text>
            </g>
        }
    }

    /// A stale leader needs no badge where its label says so.
    fn stale_badge(&self, place: &MemberPlace, layout: &StageLayout) -> Html {
        let (is_shown, title) = match self.value.is_stale_leader {
            true => (place.label != LabelPlace::Below, say!("word.stale-leader")),
            false => (self.value.is_stale, say!("word.stale")),
        };
        let text = say!("value.stale");
        let width = text.chars().count() as f64 * 6.0 + 12.0;
        html! {
            if is_shown {
                <g class="stale" transform={translate(Point::new(0.0, layout.radius - 2.0))}>
                    <title>{title}</title>
                    {centred_rect((width, 16.0), 8.0)}
                    <text dy="0.34em">{text}</text>
                </g>
            }
        }
    }

    fn label(&self, member: &MemberView, place: &MemberPlace, layout: &StageLayout) -> Html {
        let sizes = layout.large_sizes();
        let role = match member.role {
            RoleView::Leader if self.value.is_stale_leader => html! {
                <tspan><title>{say!("word.stale-leader")}</title>{say!("value.stale-leader")}</tspan>
            },
            RoleView::PreCandidate => html! { {say!("value.pre-candidate")} },
            _ => html! { {member.note} },
        };
        let quorum = self.side_has_quorum.map(|has| has.to_string());
        html! {
            <g class="member-label" data-quorum={quorum} font-size={tenths(sizes.name_font)}>
                <text class="name" y={tenths(sizes.name_baseline)}>{member.name.clone()}</text>
                if place.label == LabelPlace::Below {
                    <text class="note" y={tenths(sizes.role_baseline)}>
                        {role}
                        if member.role != RoleView::Crashed {
                            {" · "}
                            <tspan><title>{say!("word.term")}</title>{tell!("value.term", term = member.term)}</tspan>
                        }
                    </text>
                }
            </g>
        }
    }
}

/// Renders the power symbol at the upper left of a member. It shows that a click on the member crashes or restarts it.
pub fn power_button(radius: f64) -> Html {
    html! {
        <g class="power" transform={translate(Point::new(-radius * 0.86, -radius * 0.72))}>
            <circle r="12" /><path d="M-3.6 -3.4a5.2 5.2 0 1 0 7.2 0M0 -6v5" />
        </g>
    }
}

pub fn centred_rect((width, height): (f64, f64), corner: f64) -> Html {
    html! {
        <rect x={tenths(-width / 2.0)} y={tenths(-height / 2.0)} width={tenths(width)} height={tenths(height)}
            rx={tenths(corner)} />
    }
}
