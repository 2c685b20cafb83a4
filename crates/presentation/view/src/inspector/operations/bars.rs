//! Draws the bars of operations, with their labels and descriptions.

use super::lanes::{Lane, Placed, is_unknown};
use super::{BAR, ROW, Wanted, add_spot, contradiction, position};
use crate::attempts::operation;
use crate::client::operation_view;
use crate::frame::OutcomeView;
use crate::inspector::keys::{clipped, legible};
use crate::member_names::Names;
use crate::sequence::{Form, Look, Picture, Plot, Spot, Thing};
use crate::stage::geometry::{Point, tenths};
use crate::wording::labels::{call_line, client_letter, client_name};
use quorum_cluster::{Call, CallResponseBody, Operation, OperationId, Outcome, TraceEventKind};
use quorum_kv::{Request, ResponseBody};
use quorum_sim::SimTime;
use quorum_timeline::{Position, Session};
use quorum_words::{key, tr, tr_with};
use std::collections::BTreeMap;

/// The width of a character, in pixels.
const LETTER: f64 = 6.1;
/// How far before the visible time the trace is searched for writes that took effect, in microseconds.
const EFFECT_US: u64 = 2_000_000;

/// What is needed to draw operations.
pub(super) struct Drawn<'a> {
    wanted: &'a Wanted,
    plot: &'a Plot,
    now: SimTime,
    names: Names,
    effects: BTreeMap<OperationId, SimTime>,
    /// The operations that contradict each other, and the longest order in which the others make sense.
    against: Vec<OperationId>,
    ordered: Vec<OperationId>,
}

/// When writes took effect: when the first member applied them.
fn effects(session: &Session, from: SimTime, to: SimTime) -> BTreeMap<OperationId, SimTime> {
    let mut effects = BTreeMap::new();
    for event in session.branch_trace().between(from, to) {
        if let TraceEventKind::Applied {
            operation: Some(id),
            ..
        } = &event.fact
        {
            effects.entry(*id).or_insert(event.time);
        }
    }
    effects
}

impl<'a> Drawn<'a> {
    pub fn new(session: &'a Session, wanted: &'a Wanted, plot: &'a Plot) -> Drawn<'a> {
        let (mut against, mut ordered) = (Vec::new(), Vec::new());
        for violation in session.branch_violations() {
            let (contradict, order) = contradiction(violation);
            against.extend_from_slice(contradict);
            if ordered.is_empty() {
                ordered = order.to_vec();
            }
        }
        let from = SimTime(plot.view.start().0.saturating_sub(EFFECT_US));
        Drawn {
            wanted,
            plot,
            now: session.end().time,
            names: Names::of(session.world()),
            effects: effects(session, from, plot.view.to()),
            against,
            ordered,
        }
    }

    pub fn draw(&self, picture: &mut Picture, lanes: &[Lane]) {
        for lane in lanes {
            for placed in &lane.operations {
                let y = lane.y + placed.row as f64 * ROW + (ROW - BAR) / 2.0;
                self.operation(picture, placed, y);
            }
        }
    }

    /// When a write took effect. `None` if it was called before the part of the trace that was searched.
    fn effect(&self, operation: &Operation) -> Option<SimTime> {
        let at = *self.effects.get(&operation.id)?;
        let known = operation.called.0.saturating_add(EFFECT_US) >= self.plot.view.start().0;
        (known && operation.call.is_write()).then_some(at)
    }

    fn operation(&self, picture: &mut Picture, placed: &Placed, y: f64) {
        let (plot, operation) = (self.plot, &placed.operation);
        let returned = operation.returned.as_ref();
        let ended = returned.map_or(self.now, |(at, _)| *at);
        let left = plot.x_within(operation.called);
        let right = plot
            .x_within(ended)
            .max(left + 3.0)
            .min(placed.room.max(left + 3.0));
        let unknown = is_unknown(operation);
        let effect = self.effect(operation);
        let selected = self.wanted.chosen == Some(operation.id);
        let open = unknown || returned.is_none();
        let look = match returned {
            _ if open => Look::Open,
            Some((_, Outcome::Failed(_))) => Look::Refused,
            _ if operation.call.is_write() => Look::Write,
            _ => Look::Operation,
        };
        let form = match open {
            false => Form::Rect(Point::new(left, y), right - left, BAR),
            // The bar ends where the write took effect. If nobody knows that, it has no end.
            true => {
                let tail = match effect {
                    Some(at) if unknown => plot.x_within(at.max(ended)),
                    _ if unknown => plot.width,
                    _ => right,
                };
                let end = tail.max(right).min(placed.room.max(right));
                Form::Path(open_bar(left, end, y))
            }
        };
        picture.add(look, form, None).selected = selected;
        if unknown {
            // Marks where the client gave up.
            let line = format!("M{} {}V{}", tenths(right), tenths(y), tenths(y + BAR));
            picture.add(look, Form::Path(line), None);
        }
        if let Some(at) = effect.filter(|at| (plot.view.start()..=plot.view.to()).contains(at)) {
            picture.add(Look::Effect, point(plot.x(at), y), None);
        }
        let against = self.against.contains(&operation.id);
        if against {
            let frame = Form::Rect(
                Point::new(left - 1.5, y - 1.5),
                right - left + 3.0,
                BAR + 3.0,
            );
            picture.add(Look::Contradiction, frame, None);
        }
        let order = self.ordered.iter().position(|id| *id == operation.id);
        let label = label(operation, against, order);
        let at = fitted(&label, left, right, placed.room.min(plot.width));
        if let Some((x, words)) = at {
            let at = Point::new(x, y + BAR - 3.5);
            picture
                .add(Look::Label, Form::Text(at, words), None)
                .selected = selected;
        }
        let spot = Spot {
            thing: Thing::Operation(operation.id),
            from: Point::new(left, y + BAR / 2.0),
            to: Point::new(right, y + BAR / 2.0),
            description: self.description(operation, effect, against, order),
        };
        add_spot(picture, spot);
    }

    fn description(
        &self,
        operation: &Operation,
        effect: Option<SimTime>,
        against: bool,
        order: Option<usize>,
    ) -> String {
        let ended = operation.returned.as_ref().map_or(self.now, |(at, _)| *at);
        let member = self.names.member(operation.member);
        let fills: [(&str, &dyn std::fmt::Display); 6] = [
            ("client", &client_name(operation.client)),
            ("command", &call_line(&operation.call)),
            ("member", &member),
            ("called", &operation.called),
            ("returned", &ended),
            ("answer", &answer(operation)),
        ];
        let mut words = match (&operation.returned, is_unknown(operation)) {
            (None, _) => tr_with(key!("clients.waits"), &fills),
            (_, true) => tr_with(key!("clients.unknown"), &fills),
            (Some((_, Outcome::Failed(_))), _) => tr_with(key!("clients.failed"), &fills),
            _ => tr_with(key!("clients.done"), &fills),
        };
        let mut add = |more: &str| {
            words.push(' ');
            words.push_str(more);
        };
        if let Some(at) = effect {
            add(&tr!("clients.effect", time = at));
        }
        if against {
            add(tr!("clients.against"));
        }
        if let Some(place) = order {
            add(&tr!("clients.order", n = (place + 1)));
        }
        words
    }
}

/// A bar without a right edge.
fn open_bar(left: f64, right: f64, y: f64) -> String {
    let (left, right) = (tenths(left), tenths(right));
    format!("M{right} {}H{left}V{}H{right}", tenths(y), tenths(y + BAR))
}

/// The mark where a write took effect.
fn point(x: f64, y: f64) -> Form {
    Form::Path(format!(
        "M{} {}l3.5 4l-3.5 4l-3.5 -4z",
        tenths(x),
        tenths(y + BAR / 2.0 - 4.0)
    ))
}

/// The middle and the text of a label: in its bar, after it, or shortened, depending on the room.
fn fitted(label: &str, left: f64, right: f64, room: f64) -> Option<(f64, String)> {
    let width = label.chars().count() as f64 * LETTER;
    if width + 4.0 <= right - left {
        return Some((left + width / 2.0 + 3.0, label.to_owned()));
    }
    if width + 8.0 <= room - right {
        return Some((right + width / 2.0 + 5.0, label.to_owned()));
    }
    let letters = ((right - left - 4.0) / LETTER) as usize;
    (letters > 3).then(|| {
        let words = clipped(label, letters - 1);
        let width = words.chars().count() as f64 * LETTER;
        (left + width / 2.0 + 3.0, words)
    })
}

/// The label of a bar: `A put joe`, `B get → joe`.
fn label(operation: &Operation, against: bool, order: Option<usize>) -> String {
    let client = client_letter(operation.client);
    let sign = match &operation.returned {
        None => " …",
        Some((_, Outcome::Failed(_))) if is_unknown(operation) => " ?",
        Some((_, Outcome::Failed(_))) => " ✕",
        _ => "",
    };
    let order = order.map_or_else(String::new, |place| format!("#{} ", place + 1));
    let against = if against { "! " } else { "" };
    format!("{against}{order}{client} {}{sign}", what(operation))
}

fn what(operation: &Operation) -> String {
    let short = |bytes: &[u8]| clipped(&legible(&bytes[..bytes.len().min(64)]), 12);
    let response = match &operation.returned {
        Some((_, Outcome::Answered(answer))) => match &answer.body {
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
            [one] => format!("→ {}", short(&one.value)),
            many => format!("→ {}", many.len()),
        },
        Some(ResponseBody::DeleteRange(found)) => found.deleted.to_string(),
        Some(ResponseBody::Txn(found)) => if found.succeeded { "✓" } else { "✕" }.to_owned(),
        _ => return operation.call.name().to_owned(),
    };
    format!("{} {found}", operation.call.name())
}

fn answer(operation: &Operation) -> String {
    match operation_view(operation).outcome {
        OutcomeView::Pending => String::new(),
        OutcomeView::Done(lines) if lines.is_empty() => tr!("clients.nothing").to_owned(),
        OutcomeView::Done(lines) => clipped(&lines.join(" "), 80),
        OutcomeView::Failed(text) | OutcomeView::Unknown(text) => text,
    }
}

/// Everything that is known about an operation.
#[derive(Clone, PartialEq, Debug)]
pub struct OperationPage {
    pub id: OperationId,
    pub client: String,
    /// The command as one would type it.
    pub command: String,
    /// The member that was asked.
    pub member: String,
    pub called: SimTime,
    pub returned: Option<SimTime>,
    /// The answer, or the error.
    pub answer: String,
    /// Whether nobody knows if it was carried out.
    pub unknown: bool,
    /// When the first member applied it.
    pub effect: Option<SimTime>,
    /// Where it was found to contradict other operations, if it does.
    pub against: Option<Position>,
}

pub fn operation_page(session: &Session, id: OperationId) -> Option<OperationPage> {
    let operation = operation(session.branch_operations(), id)?;
    let to = SimTime(operation.called.0.saturating_add(EFFECT_US));
    let effects = effects(session, operation.called, to);
    let effect = effects.get(&id).filter(|_| operation.call.is_write());
    let mut violations = session.branch_violations().iter();
    let against = violations.find(|violation| contradiction(violation).0.contains(&id));
    Some(OperationPage {
        id,
        client: client_name(operation.client),
        command: call_line(&operation.call),
        member: Names::of(session.world()).member(operation.member),
        called: operation.called,
        returned: operation.returned.as_ref().map(|(at, _)| *at),
        answer: answer(operation),
        unknown: is_unknown(operation),
        effect: effect.copied(),
        against: against.map(|violation| position(&violation.later)),
    })
}
