//! Renders the typed logs for paper or an image: an exam question if the answers are hidden, and otherwise its answer key.
//!
//! The sheet is a column of small SVG drawings, so that it can be exported and a page can break between them.

use super::{Answers, State};
use crate::ui::components::{term_style, view_text_lines};
use quorum_raft::Term;
use quorum_raft_logs::{EntryFate, Feasibility, GivenLogs, Notation, text};
use quorum_view::stage::geometry::format_coord;
use quorum_view::text_layout::{LINE_HEIGHT_EM, StyledText};
use quorum_words::tr;
use yew::prelude::*;

/// The width of a printout.
const WIDTH: f64 = 672.0;
const FONT_SIZE: f64 = 14.0;
const ROW_HEIGHT: f64 = 30.0;
const BOX_SIZE: f64 = 22.0;
/// The least width of the members' names, left of a table.
const MIN_NAME_WIDTH: f64 = 72.0;
/// The width of one column of a name or an index.
const CHAR_WIDTH: f64 = 8.5;
const VOTE_WIDTH: f64 = 44.0;
/// The number of lines that a student gets for the reasoning.
const ANSWER_LINES: usize = 5;

/// Returns nothing while the text is invalid.
pub(crate) fn view(state: &State) -> Option<Html> {
    let answers = state.answers.as_ref()?;
    let sheet = Sheet {
        answers,
        logs: &answers.input.logs,
        notation: &answers.input.notation,
        name_width: MIN_NAME_WIDTH.max((answers.name_width() + 1) as f64 * CHAR_WIDTH),
        is_answer_key: !state.hides_answers,
    };
    let earlier_entries = sheet.notation.earlier_entries_note(sheet.logs);
    Some(html! {
        <div class="exam-sheet">
            <section>
                {view_paragraph("", tr!("sheet.intro"))}{sheet.view_logs()}{view_paragraph("sheet-note", tr!("given.assumption"))}
                {earlier_entries.map(|note| view_paragraph("sheet-note", &note))}
            </section>
            <section>{view_paragraph("sheet-question", tr!("sheet.possible"))}{sheet.view_verdict()}</section>
            if sheet.is_answer_key && answers.is_impossible() {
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
    notation: &'a Notation,
    name_width: f64,
    is_answer_key: bool,
}

impl Sheet<'_> {
    fn view_logs(&self) -> Html {
        let columns = self.notation.columns(self.logs);
        let widest = 44_f64.max((columns.end.to_string().len() + 1) as f64 * CHAR_WIDTH);
        let pitch = ((WIDTH - self.name_width) / columns.len() as f64)
            .floor()
            .min(widest);
        let centre = |column: usize| self.name_width + (column as f64 + 0.5) * pitch;
        let indexes = columns.enumerate().map(|(column, index)| {
            view_label(
                "sheet-centred sheet-note",
                (centre(column), ROW_HEIGHT / 2.0),
                index.to_string(),
            )
        });
        let rows = self.logs.members().map(|member| {
            let (entries, y) = (self.notation.cells(&self.logs.rows()[member]), (member as f64 + 1.5) * ROW_HEIGHT);
            let cells = entries.iter().enumerate().map(|(column, entry)| {
                let is_offending = self.is_answer_key && self.answers.is_offending(member, *entry);
                html! {
                    <g class={classes!("sheet-entry", is_offending.then_some("offending"))} style={term_style(Term(entry.term.into()))}>
                        {view_box((centre(column), y), (pitch - 3.0, ROW_HEIGHT - 5.0), entry.term.to_string())}
                    </g>
                }
            });
            html! {
                <>
                    {view_label("sheet-name", (0.0, y), self.notation.name(member))}
                    {for cells}
                    if entries.is_empty() { {view_label("sheet-centred sheet-note", (centre(0), y), "–".to_owned())} }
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
        let feasibility = &self.answers.verdict.feasibility;
        let choice = |x: f64, name: &str, is_correct: bool| {
            html! {
                <>
                    {view_box((x + BOX_SIZE / 2.0, ROW_HEIGHT / 2.0), (BOX_SIZE, BOX_SIZE), self.answer(if is_correct { "✓" } else { "" }))}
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
        let reasons = if self.is_answer_key {
            self.reasons()
        } else {
            Vec::new()
        };
        let lines: Vec<StyledText> = reasons
            .iter()
            .flat_map(|it| StyledText::plain(it).wrap((WIDTH - 20.0) / FONT_SIZE))
            .collect();
        let height = if self.is_answer_key {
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

    /// Returns the paragraphs that justify the verdict.
    fn reasons(&self) -> Vec<String> {
        let verdict = &self.answers.verdict;
        let is_conditional =
            verdict.later_term.is_some() || verdict.feasible_cluster_size.is_some();
        let mut reasons = Vec::from_iter(is_conditional.then(|| verdict.heading(self.logs) + "."));
        match &verdict.feasibility {
            Feasibility::Possible(history) if history.terms().is_empty() => {
                reasons.push(tr!("given.new-cluster").to_owned())
            }
            Feasibility::Possible(history) => {
                let lines = self.notation.history_lines(history).into_iter();
                reasons.extend(lines.map(|it| format!("{}: {}", it.heading, it.description)));
            }
            Feasibility::Impossible(_) => reasons.extend(
                self.notation
                    .describe_defects(self.logs, &verdict.impossibilities),
            ),
            _ => reasons.extend(self.notation.explain_verdict(self.logs, verdict)),
        }
        reasons
    }

    fn view_fates(&self) -> Html {
        let entries = self.notation.entries(self.logs);
        // An index of three digits needs a wider column.
        let per_row = if self.notation.columns(self.logs).end > 100 {
            2
        } else {
            3
        };
        let pitch = WIDTH / per_row as f64;
        let rows = entries.chunks(per_row).map(|row| {
            let items = row.iter().enumerate().map(|(column, entry)| {
                let (x, y) = (column as f64 * pitch, ROW_HEIGHT / 2.0);
                let fate = self.answers.fate(*entry).map_or("", text::fate_name);
                html! {
                    <>
                        {view_box((x + 43.0, y), (84.0, BOX_SIZE), self.answer(fate))}
                        {view_label("sheet-small", (x + 91.0, y), tr!("sheet.entry", index = self.notation.index(entry.index), term = entry.term))}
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
        // The result needs the width of three votes.
        let pitch = VOTE_WIDTH
            .min((WIDTH - self.name_width - 3.0 * VOTE_WIDTH - 4.0) / logs.rows().len() as f64);
        let centre = |voter: usize| self.name_width + (voter as f64 + 0.5) * pitch;
        let result_x = self.name_width + logs.rows().len() as f64 * pitch + 1.5 * VOTE_WIDTH;
        let is_rotated = self.answers.has_long_names();
        let top = if is_rotated {
            self.answers.name_width() as f64 * CHAR_WIDTH + 4.0
        } else {
            0.0
        }
        .max(ROW_HEIGHT);
        let heading = |x: f64, name: String| {
            view_label(
                "sheet-centred sheet-note",
                (x, top - ROW_HEIGHT / 2.0),
                name,
            )
        };
        let voter_heading = |voter: usize| {
            let name = self.notation.name(voter);
            if !is_rotated {
                return heading(centre(voter), name);
            }
            let transform = format!(
                "translate({} {}) rotate(-90)",
                format_coord(centre(voter)),
                format_coord(top - 4.0)
            );
            html! { <g {transform}>{view_label("sheet-note", (0.0, 0.0), name)}</g> }
        };
        let rows = logs.members().map(|candidate| {
            let y = top + (candidate as f64 + 0.5) * ROW_HEIGHT;
            let votes = logs.members().map(|voter| {
                let vote = if logs.grants_vote(voter, candidate) { "✓" } else { "✕" };
                view_box((centre(voter), y), (BOX_SIZE, BOX_SIZE), self.answer(vote))
            });
            html! {
                <>
                    {view_label("sheet-name", (0.0, y), self.notation.name(candidate))}
                    {for votes}
                    {view_box((result_x, y), (116.0, BOX_SIZE), self.answer(&text::describe_tally(logs, candidate)))}
                </>
            }
        });
        let table = html! {
            <>
                {view_label("sheet-note", (0.0, top - ROW_HEIGHT / 2.0), tr!("given.vote-of").to_owned())}
                {for logs.members().map(voter_heading)}
                {heading(result_x, tr!("sheet.elected").to_owned())}
                {for rows}
            </>
        };
        view_block(top + logs.rows().len() as f64 * ROW_HEIGHT, table)
    }

    /// Returns the content of an answer's box.
    fn answer(&self, text: &str) -> String {
        if self.is_answer_key {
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
