//! Renders the typed logs for paper or an image: an exam question if the answers are hidden, and otherwise its answer key.
//!
//! The sheet is a column of small SVG drawings, so that it can be exported and a page can break between them.

use super::{Answers, State};
use crate::base::SharedSort;
use crate::raft::Term;
use crate::raft_logs::{EntryFate, EntryId, Feasibility, GivenLogs, text};
use crate::ui::components::{term_style, view_text_lines};
use crate::view::image_export::text_layout::{LINE_HEIGHT_EM, StyledText};
use crate::view::replication::truncate;
use crate::view::stage::geometry::format_coord;
use crate::words::tr;
use yew::prelude::*;

/// The width of a printout.
const WIDTH: f64 = 672.0;
const FONT_SIZE: f64 = 14.0;
const ROW_HEIGHT: f64 = 30.0;
const BOX_SIZE: f64 = 22.0;
/// The width of the members' names, left of a table.
const NAME_WIDTH: f64 = 72.0;
const ENTRIES_PER_ROW: usize = 3;
/// The number of lines that a student gets for the reasoning.
const ANSWER_LINES: usize = 5;

/// Returns nothing while the text is invalid.
pub fn view(state: &State) -> Option<Html> {
    let answers = state.answers.as_ref()?;
    let sheet = Sheet {
        answers,
        logs: &answers.input.logs,
        is_key: !state.hides_answers,
    };
    Some(html! {
        <div class="exam-sheet">
            <section>{view_paragraph("", tr!("sheet.intro"))}{sheet.view_logs()}{view_paragraph("sheet-note", tr!("given.assumption"))}</section>
            <section>{view_paragraph("sheet-question", tr!("sheet.possible"))}{sheet.view_verdict()}</section>
            if sheet.is_key && answers.is_impossible() {
                {view_paragraph("sheet-note", tr!("sheet.no-other-answers"))}
            } else {
                <section>{view_paragraph("sheet-question", tr!("sheet.fates"))}{sheet.view_fates()}</section>
                <section>{view_paragraph("sheet-question", tr!("sheet.elections"))}{sheet.view_votes()}</section>
            }
        </div>
    })
}

struct Sheet<'a> {
    answers: &'a Answers,
    logs: &'a GivenLogs,
    is_key: bool,
}

impl Sheet<'_> {
    fn view_logs(&self) -> Html {
        let columns = self.logs.rows().iter().map(Vec::len).fold(1, usize::max);
        let pitch = ((WIDTH - NAME_WIDTH) / columns as f64).floor().min(44.0);
        let centre = |index: usize| NAME_WIDTH + (index as f64 - 0.5) * pitch;
        let indexes = (1..=columns).map(|index| {
            view_label(
                "sheet-centred sheet-note",
                (centre(index), ROW_HEIGHT / 2.0),
                index.to_string(),
            )
        });
        let rows = self.logs.members().map(|member| {
            let (log, y) = (&self.logs.rows()[member], (member as f64 + 1.5) * ROW_HEIGHT);
            let cells = (1..).zip(log).map(|(index, term)| {
                let is_offending = matches!(self.answers.feasibility, Feasibility::Impossible(it) if self.is_key && it.marks(member, EntryId::new(index, *term)));
                html! {
                    <g class={classes!("sheet-entry", is_offending.then_some("offending"))} style={term_style(Term((*term).into()))}>
                        {view_box((centre(index), y), (pitch - 3.0, ROW_HEIGHT - 5.0), term.to_string())}
                    </g>
                }
            });
            html! {
                <>
                    {view_label("sheet-name", (0.0, y), text::member_name(member))}
                    {view_label("sheet-note", (24.0, y), truncate(&self.answers.input.labels[member], 6))}
                    {for cells}
                    if log.is_empty() { {view_label("sheet-centred sheet-note", (centre(1), y), "–".to_owned())} }
                </>
            }
        });
        let height = (self.logs.rows().len() + 1) as f64 * ROW_HEIGHT + 4.0;
        view_block(
            height,
            html! { <>{view_label("sheet-note", (0.0, ROW_HEIGHT / 2.0), tr!("logs.index").to_owned())}{for indexes}{for rows}</> },
        )
    }

    fn view_verdict(&self) -> Html {
        let feasibility = &self.answers.feasibility;
        let choice = |x: f64, name: &str, is_right: bool| {
            html! {
                <>
                    {view_box((x + BOX_SIZE / 2.0, ROW_HEIGHT / 2.0), (BOX_SIZE, BOX_SIZE), self.answer(if is_right { "✓" } else { "" }))}
                    {view_label("", (x + BOX_SIZE + 8.0, ROW_HEIGHT / 2.0), name.to_owned())}
                </>
            }
        };
        let choices = html! {
            <>
                {choice(1.0, tr!("sheet.yes"), matches!(feasibility, Feasibility::Possible(_)))}
                {choice(110.0, tr!("sheet.no"), self.answers.is_impossible())}
            </>
        };
        let reasons = match feasibility {
            _ if !self.is_key => Vec::new(),
            Feasibility::Possible(history) if history.terms().is_empty() => {
                vec![tr!("given.new-cluster").to_owned()]
            }
            Feasibility::Possible(history) => text::history_lines(history)
                .iter()
                .map(|it| format!("{}: {}", it.heading, it.sentence))
                .collect(),
            _ => Vec::from_iter(text::reason(self.logs, feasibility)),
        };
        let lines: Vec<StyledText> = reasons
            .iter()
            .flat_map(|it| StyledText::plain(it).wrap((WIDTH - 20.0) / FONT_SIZE))
            .collect();
        let height = if self.is_key {
            lines.len()
        } else {
            ANSWER_LINES
        } as f64
            * FONT_SIZE
            * LINE_HEIGHT_EM
            + 16.0;
        let reasoning = html! {
            <>{view_box((WIDTH / 2.0, height / 2.0 + 1.0), (WIDTH - 2.0, height), String::new())}{view_text_lines(&lines, (10.0, 9.0), FONT_SIZE)}</>
        };
        html! { <>{view_block(ROW_HEIGHT, choices)}{view_block(height + 2.0, reasoning)}</> }
    }

    fn view_fates(&self) -> Html {
        let entries = self
            .logs
            .rows()
            .iter()
            .flat_map(|log| (1..).zip(log).map(|(index, term)| (index, *term)));
        let mut entries: Vec<(usize, u8)> = entries.collect();
        entries.shared_sort();
        entries.dedup();
        let pitch = WIDTH / ENTRIES_PER_ROW as f64;
        let rows = entries.chunks(ENTRIES_PER_ROW).map(|row| {
            let items = row.iter().enumerate().map(|(column, (index, term))| {
                let (x, y) = (column as f64 * pitch, ROW_HEIGHT / 2.0);
                let fate = self.answers.fate(EntryId::new(*index, *term)).map_or("", text::fate_name);
                html! {
                    <>
                        {view_box((x + 43.0, y), (84.0, BOX_SIZE), self.answer(fate))}
                        {view_label("sheet-small", (x + 91.0, y), tr!("sheet.entry", index = index, term = term))}
                    </>
                }
            });
            view_block(ROW_HEIGHT, items.collect())
        });
        let meanings = [
            (EntryFate::Durable, tr!("given.means.durable")),
            (EntryFate::Undecided, tr!("given.means.undecided")),
            (EntryFate::Lost, tr!("given.means.lost")),
        ];
        let meanings =
            meanings.map(|(fate, meaning)| format!("{}: {meaning}", text::fate_name(fate)));
        html! { <>{view_paragraph("sheet-note", &meanings.join(" · "))}{for rows}</> }
    }

    fn view_votes(&self) -> Html {
        let logs = self.logs;
        let centre = |voter: usize| NAME_WIDTH + (voter as f64 + 0.5) * 44.0;
        let result_x = centre(logs.rows().len()) + 44.0;
        let heading = |x: f64, name: String| {
            view_label("sheet-centred sheet-note", (x, ROW_HEIGHT / 2.0), name)
        };
        let rows = logs.members().map(|candidate| {
            let y = (candidate as f64 + 1.5) * ROW_HEIGHT;
            let votes = logs.members().map(|voter| {
                let vote = if logs.grants_vote(voter, candidate) { "✓" } else { "✕" };
                view_box((centre(voter), y), (BOX_SIZE, BOX_SIZE), self.answer(vote))
            });
            html! {
                <>
                    {view_label("sheet-name", (0.0, y), text::member_name(candidate))}
                    {for votes}
                    {view_box((result_x, y), (116.0, BOX_SIZE), self.answer(&text::tally(logs, candidate)))}
                </>
            }
        });
        let table = html! {
            <>
                {view_label("sheet-note", (0.0, ROW_HEIGHT / 2.0), tr!("given.vote-of").to_owned())}
                {for logs.members().map(|voter| heading(centre(voter), text::member_name(voter)))}
                {heading(result_x, tr!("sheet.elected").to_owned())}
                {for rows}
            </>
        };
        view_block((logs.rows().len() + 1) as f64 * ROW_HEIGHT, table)
    }

    /// Returns the content of an answer's box.
    fn answer(&self, text: &str) -> String {
        if self.is_key {
            text.to_owned()
        } else {
            String::new()
        }
    }
}

fn view_block(height: f64, content: Html) -> Html {
    html! { <svg width={format_coord(WIDTH)} height={format_coord(height)}>{content}</svg> }
}

fn view_paragraph(class: &'static str, text: &str) -> Html {
    // A question is bold.
    let lines = StyledText::plain(text).wrap(WIDTH / FONT_SIZE / 1.05);
    let height = lines.len() as f64 * FONT_SIZE * LINE_HEIGHT_EM + 6.0;
    view_block(
        height,
        html! { <g {class}>{view_text_lines(&lines, (0.0, 2.0), FONT_SIZE)}</g> },
    )
}

fn view_label(class: &'static str, (x, y): (f64, f64), text: String) -> Html {
    html! { <text {class} x={format_coord(x)} y={format_coord(y)} dy="0.36em">{text}</text> }
}

/// Renders a box around its centre, with `text` in it.
fn view_box((x, y): (f64, f64), (width, height): (f64, f64), text: String) -> Html {
    html! {
        <g class="sheet-box">
            <rect x={format_coord(x - width / 2.0)} y={format_coord(y - height / 2.0)} width={format_coord(width)} height={format_coord(height)} rx="3" />
            if !text.is_empty() { {view_label("sheet-centred", (x, y), text)} }
        </g>
    }
}
