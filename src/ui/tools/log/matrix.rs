//! The log matrix: one row per member, columns aligned on the index.
//!
//! Only the columns in view exist as elements, however long the logs are.

use super::cells;
use super::row::{Row, offset};
use crate::raft::{Index, NodeId, Term};
use crate::ui::browser::SizeWatch;
use crate::ui::pace::{Memo, SharedList, keyed_memo, memo};
use crate::ui::run::Run;
use crate::view::{CellState, LogRow, MemberView};
use crate::words::tr;
use web_sys::Element;
use yew::prelude::*;

/// How many columns are rendered beyond each edge of the view.
const MARGIN: usize = 4;
/// The width of a column with its gap, in CSS pixels: where there are many entries, and where there are few.
const COLUMN: u32 = 59;
const WIDE_COLUMN: u32 = 84;
/// From this width on there is room for the names and five wide columns.
const ROOM_FOR_WIDE: i32 = 92 + 5 * 84;
/// The width of the names beside cells with values, and the least width of such a column. The style sheet agrees.
const VALUE_NAMES: i32 = 52;
const VALUE_COLUMN: i32 = 44;

#[derive(Properties, PartialEq)]
struct LogsProps {
    /// The first and last column.
    pub columns: (Index, Index),
    /// The last entry whose index is marked as certain.
    pub certain: Index,
    pub rows: SharedList<LogRow>,
    /// The members, for the ends of the rows.
    pub members: SharedList<MemberView>,
    pub selected: NodeId,
    /// The entry that is asked about.
    pub asked: Option<Index>,
    /// The entries that a lesson speaks of: see [`Row::spoken`].
    pub spoken: Vec<(Index, Option<Term>)>,
    /// Whether columns are wide where there is room for several of them.
    pub wide: bool,
    /// Whether the cells show values: see [`values`].
    #[prop_or_default]
    pub has_values: bool,
    /// The cells whose entries were just overwritten.
    #[prop_or_default]
    pub overwritten: Vec<(NodeId, Index)>,
}

/// The columns that exist as elements: positions from the first column on.
#[derive(Clone, Copy, PartialEq)]
struct View {
    from: usize,
    to: usize,
}

impl View {
    /// The columns of this width in view when the element is scrolled by `left` and `width` wide.
    fn new(left: f64, width: f64, column: u32) -> View {
        let first = (left / f64::from(column)) as usize;
        let count = (width / f64::from(column)) as usize + 1;
        // Rounded, so that not every pixel of scrolling renders the matrix again.
        let from = first.saturating_sub(MARGIN) / MARGIN * MARGIN;
        View {
            from,
            to: (first + count + 2 * MARGIN) / MARGIN * MARGIN,
        }
    }
}

enum MatrixMessage {
    Scrolled,
    /// The matrix, or the room for it, has another width.
    Sized,
}

struct Logs {
    scroller: NodeRef,
    matrix: NodeRef,
    view: View,
    /// The width of a column.
    column: u32,
    /// Whether the latest entries are shown, also when there are more of them.
    stuck: bool,
    /// The widths of the content and of the room for it, in pixels, when they changed last.
    width: i32,
    room: i32,
    watches: Option<[SizeWatch; 2]>,
}

/// Who shows the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Look {
    Usual,
    /// A lesson. Columns are wide where there is room for several of them.
    Taught {
        tells_certain: bool,
    },
}

/// Renders the logs.
pub fn view(run: &Run, look: Look) -> Html {
    let (frame, wide) = (&run.side_frame, look != Look::Usual);
    let certain = match look {
        Look::Taught {
            tells_certain: false,
        } => Index(0),
        _ => frame.certain,
    };
    html! {
        <Logs columns={frame.columns} {certain} rows={frame.rows.clone()} members={frame.members.clone()} selected={run.member}
            asked={run.asked_entry()} spoken={spoken(run)} {wide} />
    }
}

/// Renders the logs of a run with a [`Run::key`]: larger cells that show its values, and nothing but the names beside them.
pub fn values(run: &Run) -> Html {
    let frame = &run.frame;
    let overwritten = run.replication.overwritten.iter();
    let overwritten: Vec<_> = overwritten.map(|it| (it.member, it.index)).collect();
    html! {
        <Logs columns={frame.columns} certain={Index(0)} rows={frame.rows.clone()} members={frame.members.clone()}
            selected={run.member} asked={run.asked_entry()} spoken={Vec::new()} wide=false has_values=true {overwritten} />
    }
}

/// The entries that a lesson speaks of. If it also speaks of one member, it means the entries of that one, and copies of
/// them.
fn spoken(run: &Run) -> Vec<(Index, Option<Term>)> {
    let frame = &run.side_frame;
    let members = frame.rows.iter().map(|row| row.member);
    let mut spoken_of = members.filter(|member| run.highlights.member(*member));
    let owner = spoken_of.next().filter(|_| spoken_of.next().is_none());
    let row = frame.rows.iter().find(|row| Some(row.member) == owner);
    let term = |index: Index| {
        let place = index.0.checked_sub(frame.columns.0.0)?;
        let cell = row?.cells.get(place as usize)?;
        (cell.state != CellState::Missing).then_some(cell.term)
    };
    let entries = run.highlights.entries().into_iter();
    entries.map(|index| (index, term(index))).collect()
}

impl Component for Logs {
    type Message = MatrixMessage;
    type Properties = LogsProps;

    fn create(_: &Context<Self>) -> Self {
        Logs {
            scroller: NodeRef::default(),
            matrix: NodeRef::default(),
            view: View::new(0.0, 1200.0, COLUMN),
            column: COLUMN,
            stuck: true,
            width: 0,
            room: 0,
            watches: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: MatrixMessage) -> bool {
        let Some(element) = self.scroller.cast::<Element>() else {
            return false;
        };
        let room = element.client_width();
        match event {
            MatrixMessage::Sized => {
                (self.width, self.room) = (element.scroll_width(), room);
                // While everything fits, as at the beginning of a run, the matrix will show the latest entries.
                self.stuck |= self.width <= room;
                self.show(ctx.props(), &element);
            }
            // A lesson has scrolled to what it speaks of, and not the person.
            MatrixMessage::Scrolled if !ctx.props().spoken.is_empty() => {}
            // The browser has scrolled, since there is another width: that is told next.
            MatrixMessage::Scrolled
                if (element.scroll_width(), room) != (self.width, self.room) => {}
            MatrixMessage::Scrolled => {
                self.stuck = self.width - element.scroll_left() - room < self.column as i32;
            }
        }
        let column = match ctx.props().wide && room >= ROOM_FOR_WIDE {
            // Five columns fill the room, or as many as fit.
            _ if ctx.props().has_values => {
                let cells = (room - VALUE_NAMES).max(VALUE_COLUMN);
                (cells / (cells / VALUE_COLUMN).min(5)) as u32
            }
            true => WIDE_COLUMN,
            false => COLUMN,
        };
        let view = View::new(f64::from(element.scroll_left()), f64::from(room), column);
        let changed = (view, column) != (self.view, self.column);
        (self.view, self.column) = (view, column);
        changed
    }

    fn changed(&mut self, ctx: &Context<Self>, before: &LogsProps) -> bool {
        if ctx.props().spoken != before.spoken {
            ctx.link().send_message(MatrixMessage::Sized);
        }
        true
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        if !first {
            return;
        }
        // Reading the width while the page is rendered would force the browser to lay it out at once. A
        // `ResizeObserver` reports the width after the layout.
        let watch = |node: &NodeRef| {
            let link = ctx.link().clone();
            let tell = move |_, _| link.send_message(MatrixMessage::Sized);
            Some(SizeWatch::new(node.cast::<Element>()?, tell))
        };
        let watches = watch(&self.matrix).zip(watch(&self.scroller));
        self.watches = watches.map(<[SizeWatch; 2]>::from);
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let props = ctx.props();
        let (dense, selected) = (props.rows.len() > 6, props.selected);
        let class = if props.has_values {
            "value-log"
        } else {
            "logs"
        };
        let head = html! { <><h2>{tr!("log.title")}</h2><span class="legend">{tr!("value.log-legend")}</span></> };
        html! {
            <section class={classes!(class, dense.then_some("dense"))} id="sheet-log"
                style={format!("--column:{}px", self.column)} aria-label={tr!("log.title")}>
                if props.has_values { {head} } else { <div class="sheet-head">{head}</div> }
                <div class="scroller" ref={&self.scroller} tabindex="0" role="group"
                    aria-label={tr!("log.title")} onscroll={ctx.link().callback(|_| MatrixMessage::Scrolled)}
                    onclick={cells::click} onmouseover={cells::hover} onfocusin={cells::focus} onmouseleave={cells::leave}
                    onkeydown={move |event| cells::key(&event, selected)}>
                    {self.matrix(props)}
                </div>
            </section>
        }
    }
}

impl Logs {
    /// Scrolls to the latest entries, or as far back as a lesson needs that speaks of an earlier one.
    fn show(&self, props: &LogsProps, element: &Element) {
        let end = self.width - element.client_width();
        let first = props.spoken.iter().map(|(index, _)| index).min();
        let spoken = first.map(|entry| entry.0.saturating_sub(props.columns.0.0) as i32);
        match spoken.map(|place| place * self.column as i32) {
            Some(left) => element.set_scroll_left(left.min(end)),
            None if self.stuck => element.set_scroll_left(end),
            None => {}
        }
    }

    fn matrix(&self, props: &LogsProps) -> Html {
        let (first, last) = (props.columns.0.0, props.columns.1.0);
        let count = (last + 1).saturating_sub(first) as usize;
        let (from, to) = (self.view.from.min(count), self.view.to.min(count));
        let head = Head {
            first,
            from,
            to,
            count,
            column: self.column,
            // What lies behind the last column changes nothing.
            certain: props.certain.min(props.columns.1),
        };
        let rows = props.rows.iter().zip(props.members.iter());
        let rows = rows.map(|(row, member)| {
            let ends = Row {
                row: row.clone(),
                name: member.name.clone(),
                term: member.term,
                role: member.role,
                first,
                columns: (from, to),
                column: self.column,
                selected: props.selected == row.member,
                asked: props.asked,
                spoken: props.spoken.clone(),
                has_values: props.has_values,
                overwritten: { props.overwritten.iter() }
                    .filter_map(|(member, index)| (*member == row.member).then_some(*index))
                    .collect(),
            };
            keyed_memo(row.member.0, ends)
        });
        html! {
            <div class="matrix" ref={&self.matrix} role="grid" aria-label={tr!("log.title")}
                aria-colcount={(count + 1).to_string()}>
                {memo(head)}
                {for rows}
            </div>
        }
    }
}

/// The indexes of the columns.
#[derive(PartialEq)]
struct Head {
    first: u64,
    from: usize,
    to: usize,
    count: usize,
    column: u32,
    certain: Index,
}

impl Memo for Head {
    fn view(&self) -> Html {
        let numbers = (self.from..self.to).map(|i| {
            let index = self.first + i as u64;
            let is_certain = index <= self.certain.0;
            html! {
                <span class="index" role="columnheader" key={index} data-certain={is_certain.then_some("true")}
                    title={is_certain.then(|| tr!("log.certain"))}>{index}</span>
            }
        });
        html! {
            <div class="logrow head" role="row">
                <span class="rowname" role="columnheader">{tr!("look.member")}</span>
                if self.count == 0 {
                    <span class="empty" role="columnheader">{tr!("log.empty")}</span>
                } else {
                    <div class="cells" style={offset(self.from, self.count, self.column)}>{for numbers}</div>
                }
            </div>
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::lessons::Highlight;
    use crate::timeline::Session;
    use crate::ui::run::Highlights;

    #[test]
    fn only_the_columns_in_view_exist() {
        let view = View::new(59.0 * 1000.0, 590.0, 59);
        assert!(view.from <= 1000 && view.from >= 990);
        assert!(view.to >= 1011 && view.to <= 1025);
    }

    #[test]
    fn a_lesson_that_speaks_of_an_entry_and_a_member_means_copies_of_that_entry() {
        let session = Session::new(WorldOptions::with_members(3), 1).unwrap();
        let mut run = Run::new(session);
        run.session.advance(1_000_000);
        let leader = run.session.world().leader().unwrap().id();
        run.refresh(0);
        run.refresh_side();
        let mut speak_of = |halos: Vec<Highlight>| {
            run.highlights.refresh(Highlights {
                halos,
                alone: true,
                you: None,
            });
            spoken(&run)
        };
        let (first, member) = (Highlight::Entry(Index(1)), Highlight::Members(vec![leader]));
        assert_eq!(speak_of(vec![first.clone()]), [(Index(1), None)]);
        assert_eq!(
            speak_of(vec![member.clone(), first]),
            [(Index(1), Some(Term(1)))]
        );
        assert_eq!(speak_of(vec![member]), []);
    }

    #[test]
    fn a_pixel_of_scrolling_changes_nothing() {
        assert!(View::new(100.0, 590.0, 59) == View::new(101.0, 590.0, 59));
    }
}
