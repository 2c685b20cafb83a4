//! Renders one member's copy of an etcd key in the cluster diagram: the applied value, a small tag for a write that is
//! logged but not yet applied, and a *stale* badge if the member is out of date.

use crate::ui::components::{term_style, view_centred_rect};
use quorum_view::replication::{MemberValue, display_width, truncate, truncate_value};
use quorum_view::stage::geometry::{
    LabelPlace, MemberPlace, Point, StageLayout, format_coord, svg_translate,
};
use quorum_words::tr;
use yew::prelude::*;

/// The maximum display width of an unapplied value, which is in a member's log but not yet in its store.
const MAX_UNAPPLIED_CHARS: usize = 5;
/// The maximum width of a value in a tooltip, in character columns. Values can be a megabyte long.
const MAX_TOOLTIP_CHARS: usize = 2_000;

/// The minimum radius at which a member's circle fits a key, its value and the number of other keys, in pixels.
const MIN_THREE_LINE_RADIUS_PX: f64 = 20.0;

/// One member's replica of the key that the stage displays.
#[derive(Clone, PartialEq)]
pub(crate) struct KeyValueProps {
    /// The etcd key whose value is shown in each member's circle, or an empty string if there is none.
    pub key: String,
    pub value: MemberValue,
    /// The applied value, shortened to fit the member's circle.
    pub short_value: Option<String>,
}

impl KeyValueProps {
    /// Renders a member's badges: a tag with the value of a logged but unapplied write, and *stale* if the member is
    /// out of date. `hides_spoilers` omits *stale*, which could give away a quiz answer.
    pub(crate) fn view_badges(
        &self,
        pos: &MemberPlace,
        layout: &StageLayout,
        hides_spoilers: bool,
    ) -> Html {
        html! {
            <>
                {self.view_unapplied_chip(pos, layout)}
                if !hides_spoilers && pos.label != LabelPlace::Hidden { {self.view_stale_badge(layout)} }
            </>
        }
    }

    /// Renders the applied value, centred `dy` pixels below the centre of the member's circle.
    pub(crate) fn view_applied_value(&self, layout: &StageLayout, dy: f64) -> Html {
        let sizes = layout.member_metrics();
        let full = self.value.applied.as_deref().unwrap_or("–");
        let shown = self.short_value.as_deref().unwrap_or(full);
        let columns = display_width(shown);
        let is_condensed = columns > sizes.max_value_chars();
        let font = sizes.condensed_font_size(columns);
        let full = truncate(full, MAX_TOOLTIP_CHARS);
        // A new Yew key recreates the element, which restarts the CSS animation that slides it in from the chip.
        let value = html! {
            <text key={&full[..]} class={classes!("applied", self.value.is_just_applied.then_some("merging"))}
                y={format_coord(font * 0.33 + dy)} font-size={format_coord(font)} letter-spacing={is_condensed.then_some("-0.6")}>
                if shown != full || is_condensed { <title>{full.clone()}</title> }
                {shown}
            </text>
        };
        html! { <g>{for [value]}</g> }
    }

    /// Renders the number of other keys below the value, if there are any and the circle has room.
    pub(crate) fn view_other_keys(&self, layout: &StageLayout) -> Option<Html> {
        let radius = Some(layout.radius).filter(|it| *it >= MIN_THREE_LINE_RADIUS_PX)?;
        let mut text = match self.value.other_keys {
            0 => return None,
            1 => tr!("value.other-key").to_owned(),
            n => tr!("value.other-keys", n = n),
        };
        let font = (radius * 0.26).clamp(9.0, 11.0);
        if text.len() as f64 * font * 0.55 > radius * 1.45 {
            text = format!("+{}", self.value.other_keys);
        }
        Some(
            html! { <text class="applied-key other-keys" y={format_coord(radius * 0.4 + 6.5)} font-size={format_coord(font)}>{text}</text> },
        )
    }

    /// Returns the text, the centre and the size of the chip for an unapplied write, if the member shows one.
    fn chip(&self, pos: &MemberPlace, layout: &StageLayout) -> Option<(String, Point, (f64, f64))> {
        let write = self
            .value
            .unapplied
            .as_ref()
            .filter(|_| layout.fits_unapplied_badges())?;
        let sizes = layout.member_metrics();
        let text = format!("+{}", truncate_value(&write.value, MAX_UNAPPLIED_CHARS));
        let size = sizes.text_badge_size(display_width(&text));
        Some((
            text,
            sizes.unapplied_badge_centre(size.0, layout.width - pos.position.x),
            size,
        ))
    }

    /// Returns the height of the chip's top above the member's centre, if the edge of the stage has pushed the chip
    /// into the crown's place.
    pub(crate) fn chip_top_at_crown(&self, pos: &MemberPlace, layout: &StageLayout) -> Option<f64> {
        let (_, at, (width, height)) = self.chip(pos, layout)?;
        (at.x - width / 2.0 < 0.3 * layout.radius).then_some(height / 2.0 - at.y)
    }

    fn view_unapplied_chip(&self, pos: &MemberPlace, layout: &StageLayout) -> Html {
        let Some((write, (text, at, size))) =
            self.value.unapplied.as_ref().zip(self.chip(pos, layout))
        else {
            return Html::default();
        };
        let sizes = layout.member_metrics();
        let full = truncate(&write.value, MAX_TOOLTIP_CHARS);
        let title = tr!("value.unapplied", value = full);
        html! {
            <g class="unapplied" transform={svg_translate(at)} style={term_style(write.term)}
                data-discarded={write.was_discarded.to_string()}>
                <title>{title}</title>
                {view_centred_rect(size, 5.0)}
                <text dy="0.34em" font-size={format_coord(sizes.badge_font_size)}>{text}</text>
            </g>
        }
    }

    /// Renders the *stale* badge on a member that has an outdated value. A deposed leader has a hollow crown instead.
    fn view_stale_badge(&self, layout: &StageLayout) -> Html {
        let text = tr!("value.stale");
        let width = text.chars().count() as f64 * 6.0 + 12.0;
        // On a small member, shrink and lower the badge so that it doesn't cover the value.
        let transform = if layout.radius < 24.0 || layout.radius < 32.0 && self.value.other_keys > 0
        {
            svg_translate(Point::new(0.0, layout.radius + 2.0)) + " scale(0.85)"
        } else {
            svg_translate(Point::new(0.0, layout.radius - 2.0))
        };
        html! {
            if self.value.is_stale {
                <g class="stale" {transform}>
                    <title>{tr!("word.stale")}</title>
                    {view_centred_rect((width, 16.0), 8.0)}
                    <text dy="0.34em">{text}</text>
                </g>
            }
        }
    }
}
