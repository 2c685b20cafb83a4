//! Draws the bars of the client operation chart with their labels and descriptions, and builds an operation's details.

use super::lanes::{KeyLane, OperationBar, is_indeterminate};
use super::{
    BAR_HEIGHT, OperationChartOptions, ROW_HEIGHT, add_hit_target, conflicting_and_linearized_ops,
    evidence_position,
};
use crate::diagrams::sequence::{Diagram, Geometry, HitTarget, Plot, Selectable, ShapeStyle};
use crate::diagrams::stage::geometry::{Point, format_coord};
use crate::explanations::inspector::keys::{clipped, escape_bytes};
use crate::facts::client::operation_view;
use crate::model::frame::OutcomeView;
use crate::model::member_names::Names;
use crate::model::operation_lookup::find_operation;
use crate::text::wording::labels::{client_letter, client_name, format_call};
use quorum_cluster::{Call, CallResponseBody, Operation, OperationId, Outcome, TraceEventKind};
use quorum_kv::{Request, ResponseBody};
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};
use quorum_words::{key, tr, tr_with};
use std::collections::BTreeMap;

/// The approximate width of a label character, in pixels.
const CHAR_WIDTH_PX: f64 = 6.1;
/// The longest expected time from invoking a write to applying it, in microseconds. Limits trace searches.
const MAX_APPLY_DELAY_US: u64 = 2_000_000;

/// Draws client operations as bars in the operation chart.
pub(super) struct BarPainter<'a> {
    options: &'a OperationChartOptions,
    plot: &'a Plot,
    now: SimTime,
    names: Names,
    apply_times: BTreeMap<OperationId, SimTime>,
    /// The operations that contradict each other in a safety violation.
    conflicting: Vec<OperationId>,
    /// For a safety violation, the longest sequence of operations that the checker could still linearize.
    linearized_prefix: Vec<OperationId>,
}

/// Maps each client operation applied between `from` and `to` to the earliest time at which a member applied it.
fn first_apply_times(
    session: &Session,
    from: SimTime,
    to: SimTime,
) -> BTreeMap<OperationId, SimTime> {
    let mut applied = BTreeMap::new();
    for event in session.branch_trace().between(from, to) {
        if let TraceEventKind::Applied { operation, .. } = &event.fact
            && let Some(id) = operation
        {
            applied.entry(*id).or_insert(event.time);
        }
    }
    applied
}

impl<'a> BarPainter<'a> {
    pub(crate) fn new(
        session: &'a Session,
        options: &'a OperationChartOptions,
        plot: &'a Plot,
    ) -> Self {
        let (mut conflicting, mut linearized) = (Vec::new(), Vec::new());
        for violation in session.branch_violations() {
            let (operations, order) = conflicting_and_linearized_ops(violation);
            conflicting.extend_from_slice(operations);
            if linearized.is_empty() {
                linearized = order.to_vec();
            }
        }
        let from = SimTime(plot.window.start().0.saturating_sub(MAX_APPLY_DELAY_US));
        BarPainter {
            options,
            plot,
            now: session.end().time,
            names: Names::from_world(session.world()),
            apply_times: first_apply_times(session, from, plot.window.to()),
            conflicting,
            linearized_prefix: linearized,
        }
    }

    pub(crate) fn draw_lanes(&self, diagram: &mut Diagram, lanes: &[KeyLane]) {
        for lane in lanes {
            for bar in &lane.bars {
                let y = lane.y + bar.row as f64 * ROW_HEIGHT + (ROW_HEIGHT - BAR_HEIGHT) / 2.0;
                self.draw_bar(diagram, bar, y);
            }
        }
    }

    /// Returns the time at which a member first applied a write. Returns `None` for a read, for a write not applied by
    /// the end of the visible time range, and for a write invoked more than `MAX_APPLY_DELAY_US` before that range.
    fn applied_at(&self, operation: &Operation) -> Option<SimTime> {
        let at = *self.apply_times.get(&operation.id)?;
        let known =
            operation.called.0.saturating_add(MAX_APPLY_DELAY_US) >= self.plot.window.start().0;
        (known && operation.call.is_write()).then_some(at)
    }

    fn draw_bar(&self, diagram: &mut Diagram, bar: &OperationBar, y: f64) {
        let (plot, operation) = (self.plot, &bar.operation);
        let returned = operation.returned.as_ref();
        let ended = returned.map_or(self.now, |(at, _)| *at);
        let left = plot.clamped_x(operation.called);
        let min_right = left + 3.0;
        let max_right = bar.next_bar_x.max(min_right);
        let right = plot.clamped_x(ended).max(min_right).min(max_right);
        let unknown = is_indeterminate(operation);
        let applied_time = self.applied_at(operation);
        let selected = self.options.selected == Some(operation.id);
        let open = unknown || returned.is_none();
        let style = match returned {
            _ if open => ShapeStyle::Indeterminate,
            Some((_, Outcome::Failed(_))) => ShapeStyle::Failed,
            _ if operation.call.is_write() => ShapeStyle::Write,
            _ => ShapeStyle::Operation,
        };
        let geometry = if open {
            // An indeterminate write's bar ends where it was applied or, failing that, at the edge of the plot.
            let tail = match applied_time {
                Some(at) if unknown => plot.clamped_x(at.max(ended)),
                _ if unknown => plot.width,
                _ => right,
            };
            let end = tail.max(right).min(bar.next_bar_x.max(right));
            Geometry::Path(open_bar_path(left, end, y))
        } else {
            Geometry::Rect(Point::new(left, y), right - left, BAR_HEIGHT)
        };
        diagram.add_shape(style, geometry, None).selected = selected;
        if unknown {
            // Marks where the client gave up.
            let [x, top, bottom] = [right, y, y + BAR_HEIGHT].map(format_coord);
            diagram.add_shape(style, Geometry::Path(format!("M{x} {top}V{bottom}")), None);
        }
        if let Some(at) =
            applied_time.filter(|at| (plot.window.start()..=plot.window.to()).contains(at))
        {
            diagram.add_shape(
                ShapeStyle::Effect,
                applied_marker_shape(plot.x(at), y),
                None,
            );
        }
        let conflicts = self.conflicting.contains(&operation.id);
        if conflicts {
            let corner = Point::new(left - 1.5, y - 1.5);
            let outline = Geometry::Rect(corner, right - left + 3.0, BAR_HEIGHT + 3.0);
            diagram.add_shape(ShapeStyle::Contradiction, outline, None);
        }
        let order = self
            .linearized_prefix
            .iter()
            .position(|id| *id == operation.id);
        let label = bar_label(operation, conflicts, order);
        if let Some((x, text)) = fit_label(&label, left, right, bar.next_bar_x.min(plot.width)) {
            let text = Geometry::Text(Point::new(x, y + BAR_HEIGHT - 3.5), text);
            diagram
                .add_shape(ShapeStyle::MessageLabel, text, None)
                .selected = selected;
        }
        let target = HitTarget {
            target: Selectable::Operation(operation.id),
            from: Point::new(left, y + BAR_HEIGHT / 2.0),
            to: Point::new(right, y + BAR_HEIGHT / 2.0),
            description: self.describe_operation(operation, applied_time, conflicts, order),
        };
        add_hit_target(diagram, target);
    }

    fn describe_operation(
        &self,
        operation: &Operation,
        applied_time: Option<SimTime>,
        conflicts: bool,
        order: Option<usize>,
    ) -> String {
        let ended = operation.returned.as_ref().map_or(self.now, |(at, _)| *at);
        let member = self.names.member(operation.member);
        let args: [(&str, &dyn std::fmt::Display); 6] = [
            ("client", &client_name(operation.client)),
            ("command", &format_call(&operation.call)),
            ("member", &member),
            ("called", &operation.called),
            ("returned", &ended),
            ("answer", &response_text(operation)),
        ];
        let mut text = match (&operation.returned, is_indeterminate(operation)) {
            (None, _) => tr_with(key!("clients.waits"), &args),
            (_, true) => tr_with(key!("clients.unknown"), &args),
            (Some((_, Outcome::Failed(_))), _) => tr_with(key!("clients.failed"), &args),
            _ => tr_with(key!("clients.done"), &args),
        };
        let mut add = |more: &str| {
            text.push(' ');
            text.push_str(more);
        };
        if let Some(at) = applied_time {
            add(&tr!("clients.effect", time = at));
        }
        if conflicts {
            add(tr!("clients.against"));
        }
        if let Some(index) = order {
            add(&tr!("clients.order", n = (index + 1)));
        }
        text
    }
}

/// Returns the SVG path of a rectangle that is open on the right, for an operation whose outcome is unknown.
fn open_bar_path(left: f64, right: f64, y: f64) -> String {
    let (left, right) = (format_coord(left), format_coord(right));
    let (top, bottom) = (format_coord(y), format_coord(y + BAR_HEIGHT));
    format!("M{right} {top}H{left}V{bottom}H{right}")
}

/// Returns the diamond that marks the time at which a write was applied.
fn applied_marker_shape(x: f64, y: f64) -> Geometry {
    let (x, top) = (format_coord(x), format_coord(y + BAR_HEIGHT / 2.0 - 4.0));
    Geometry::Path(format!("M{x} {top}l3.5 4l-3.5 4l-3.5 -4z"))
}

/// Fits a label inside its bar, after the bar, or truncated inside the bar, in that order of preference. Returns the x
/// coordinate of the label's centre and its text, or `None` if nothing fits.
fn fit_label(label: &str, left: f64, right: f64, max_x: f64) -> Option<(f64, String)> {
    let width = label.chars().count() as f64 * CHAR_WIDTH_PX;
    if width + 4.0 <= right - left {
        return Some((left + width / 2.0 + 3.0, label.to_owned()));
    }
    if width + 8.0 <= max_x - right {
        return Some((right + width / 2.0 + 5.0, label.to_owned()));
    }
    let max_chars = ((right - left - 4.0) / CHAR_WIDTH_PX) as usize;
    (max_chars > 3).then(|| {
        let text = clipped(label, max_chars - 1);
        let width = text.chars().count() as f64 * CHAR_WIDTH_PX;
        (left + width / 2.0 + 3.0, text)
    })
}

/// Returns the label of an operation's bar, such as `A put joe` (client A wrote `joe`). If `conflicts` is true, the
/// label starts with `!`. `order` is the operation's index in a linearization, and is shown as `#1`, `#2` and so on.
fn bar_label(operation: &Operation, conflicts: bool, order: Option<usize>) -> String {
    let client = client_letter(operation.client);
    let symbol = match &operation.returned {
        None => " …",
        Some((_, Outcome::Failed(_))) if is_indeterminate(operation) => " ?",
        Some((_, Outcome::Failed(_))) => " ✕",
        _ => "",
    };
    let order = order.map_or_else(String::new, |index| format!("#{} ", index + 1));
    let conflicts = if conflicts { "! " } else { "" };
    let summary = operation_summary(operation);
    format!("{conflicts}{order}{client} {summary}{symbol}")
}

fn operation_summary(operation: &Operation) -> String {
    let short = |bytes: &[u8]| clipped(&escape_bytes(&bytes[..bytes.len().min(64)]), 12);
    let response = match &operation.returned {
        Some((_, Outcome::Answered(reply))) => match &reply.body {
            CallResponseBody::Store(response) => Some(&response.body),
            _ => None,
        },
        _ => None,
    };
    if let Call::Store(Request::Put(put)) = &*operation.call {
        return format!("put {}", short(&put.value));
    }
    let found = match response {
        Some(ResponseBody::Range(found)) => match &found.kvs[..] {
            [] => "→ ∅".to_owned(),
            [kv] => format!("→ {}", short(&kv.value)),
            kvs => format!("→ {}", kvs.len()),
        },
        Some(ResponseBody::DeleteRange(found)) => found.deleted.to_string(),
        Some(ResponseBody::Txn(found)) => if found.succeeded { "✓" } else { "✕" }.to_owned(),
        _ => return operation.call.name().to_owned(),
    };
    format!("{} {found}", operation.call.name())
}

fn response_text(operation: &Operation) -> String {
    match operation_view(operation).outcome {
        OutcomeView::Pending => String::new(),
        OutcomeView::Succeeded(lines) if lines.is_empty() => tr!("clients.nothing").to_owned(),
        OutcomeView::Succeeded(lines) => clipped(&lines.join(" "), 80),
        OutcomeView::Failed(text) | OutcomeView::Indeterminate(text) => text,
    }
}

/// The details of a client operation, as the inspector shows them.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationDetails {
    pub id: OperationId,
    pub client: String,
    /// The operation as a command line.
    pub command: String,
    /// The name of the member that the client sent the request to.
    pub member: String,
    pub called: SimTime,
    pub returned: Option<SimTime>,
    /// The text of the response or error; empty while the operation is pending.
    pub response: String,
    /// Whether the operation is an indeterminate write: it failed, but may still have taken effect.
    pub is_indeterminate: bool,
    /// The time at which the first member applied the write, if known.
    pub applied_at: Option<SimTime>,
    /// The timeline position of the safety violation that involves this operation, if any.
    pub violation: Option<Position>,
}

pub fn operation_details(session: &Session, id: OperationId) -> Option<OperationDetails> {
    let operation = find_operation(session.branch_operations(), id)?;
    let to = SimTime(operation.called.0.saturating_add(MAX_APPLY_DELAY_US));
    let applied = first_apply_times(session, operation.called, to);
    let applied_time = applied.get(&id).filter(|_| operation.call.is_write());
    let mut violations = session.branch_violations().iter();
    let conflict =
        violations.find(|violation| conflicting_and_linearized_ops(violation).0.contains(&id));
    Some(OperationDetails {
        id,
        client: client_name(operation.client),
        command: format_call(&operation.call),
        member: Names::from_world(session.world()).member(operation.member),
        called: operation.called,
        returned: operation.returned.as_ref().map(|(at, _)| *at),
        response: response_text(operation),
        is_indeterminate: is_indeterminate(operation),
        applied_at: applied_time.copied(),
        violation: conflict.map(|violation| evidence_position(&violation.later)),
    })
}
