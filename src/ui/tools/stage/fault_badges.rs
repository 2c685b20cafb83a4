//! Badges on a member's circle that show faults of its process, clock, disk and certificates.

use quorum_view::stage::geometry::{Point, format_coord, svg_translate};
use quorum_view::{MachineView, names};
use quorum_words::tr;
use yew::prelude::*;

/// Renders the SVG hatch pattern that fills paused members.
pub(crate) fn view_paused_pattern() -> Html {
    html! {
        <defs>
            <pattern id="hatch" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
                <path class="hatch" d="M1.5 0V6" />
            </pattern>
        </defs>
    }
}

/// Renders a member's fault badges. A healthy member has none.
pub(crate) fn view_badges(machine: &MachineView, radius: f64, scale: f64) -> Html {
    let offset = radius * 0.78 + 4.0 * scale;
    // Shrink the badges on a small member, which they would otherwise hide.
    let size = format_coord(scale.max(0.7));
    let transform = |x: f64, y: f64| format!("{}scale({size})", svg_translate(Point::new(x, y)));
    let at = |x: f64, y: f64| transform(x * offset, y * offset);
    html! {
        <>
            {view_disk_badge(machine, at(1.0, 1.0))}
            {view_clock_badge(machine, at(-1.0, 1.0))}
            {view_backlog_badge(machine, at(-1.3, 0.1))}
            if machine.has_expired_certificates {
                {view_expired_cert_badge(transform(offset + if machine.startup_error.is_some() { 22.0 } else { 0.0 }, -offset))}
            }
            if machine.startup_error.is_some() {
                <g class="badge refused" transform={at(1.0, -1.0)}>
                    <path d="M0 -9L9 7H-9z" /><text y="5">{"!"}</text>
                </g>
            }
        </>
    }
}

/// Renders a member's disk badge, a rectangle. A gap in its outline means unsynced writes, two bars mean a stalled
/// disk, and a wave means a slow disk. The gap and the wave match the symbols for unsynced log entries and slow links.
fn view_disk_badge(machine: &MachineView, at: String) -> Html {
    if machine.unsynced_entries == 0 && !machine.disk_stalled && !machine.disk_slow {
        return Html::default();
    }
    let is_slow = machine.disk_slow && !machine.disk_stalled;
    let outline = match machine.unsynced_entries {
        0 => "M-9 -7H9V7H-9z",
        _ => "M-4 7H-9V-7H9V7H4",
    };
    html! {
        <g class="badge disk" transform={at} data-badge="disk" data-unsynced={machine.unsynced_entries.to_string()}
            data-stalled={machine.disk_stalled.to_string()} data-slow={machine.disk_slow.to_string()}>
            <title>{tr!("badge.unsynced", n = machine.unsynced_entries)}</title>
            <rect class="back" x="-10" y="-8" width={if is_slow { "29" } else { "20" }} height="16" />
            <path d={outline} />
            if machine.unsynced_entries > 0 { <text y="4">{machine.unsynced_entries.to_string()}</text> }
            if machine.disk_stalled { <path class="bars" d="M13 -6V6M17 -6V6" /> }
            if is_slow { <path class="slow" d="M14 -7q6 3.5 0 7t0 7" /> }
        </g>
    }
}

/// Renders the open padlock that marks expired TLS certificates.
fn view_expired_cert_badge(at: String) -> Html {
    html! {
        <g class="badge expired" transform={at} data-badge="certificate">
            <title>{tr!("state.expired")}</title>
            <rect class="back" x="-10" y="-11" width="20" height="20" rx="3" />
            <path d="M-6 -1H6V7H-6zM-3 -1V-5A3.5 3.5 0 0 1 3.5 -6.5M0 2V4" />
        </g>
    }
}

/// Renders the clock drift badge with the clock's rate, such as `1.10×`.
fn view_clock_badge(machine: &MachineView, at: String) -> Html {
    if machine.clock_rate_ppm == 0 {
        return Html::default();
    }
    let thousandths = (1_000_000 + i64::from(machine.clock_rate_ppm)) / 1_000;
    let rate = format!("{}.{:02}×", thousandths / 1_000, thousandths % 1_000 / 10);
    html! {
        <g class="badge clock" transform={at} data-badge="clock">
            <rect class="back" x="-38" y="-8" width="46" height="16" rx="8" />
            <circle r="6" /><path d="M0 -4V0L3 2" />
            <text x="-9" y="4" text-anchor="end">{rate}</text>
        </g>
    }
}

/// Renders the badge of a slow or paused member: its number of queued messages and its processing delay.
fn view_backlog_badge(machine: &MachineView, at: String) -> Html {
    if machine.delay_us == 0 && machine.queued_inputs == 0 {
        return Html::default();
    }
    let text = match machine.delay_us {
        0 => format!("+{}", machine.queued_inputs),
        us => format!(
            "+{} · {}",
            machine.queued_inputs,
            names::format_duration(us)
        ),
    };
    let width = (14.0 + 6.2 * text.chars().count() as f64).floor();
    html! {
        <g class="badge process" transform={at} data-badge="process">
            <title>{tr!("badge.inbox", n = machine.queued_inputs)}</title>
            <rect class="back" x={format_coord(8.0 - width)} y="-8" width={format_coord(width)} height="16" rx="3" />
            <text x="2" y="4" text-anchor="end">{text}</text>
        </g>
    }
}
