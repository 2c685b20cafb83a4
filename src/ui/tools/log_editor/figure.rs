//! Renders the given logs with each entry's fate, and the table of votes.

use super::{Answers, Message, Question, State};
use crate::ui::components::{on_click, term_style};
use quorum_raft::Term;
use quorum_raft_logs::{EntryFate, EntryId, GivenLogs, LogInput, Notation, text};
use quorum_words::tr;
use yew::prelude::*;

pub(crate) fn view(state: &State) -> Html {
    let Some(answers) = &state.answers else {
        return html! { <div class="given-figure"><p class="given-waiting">{tr!("given.waiting")}</p></div> };
    };
    let LogInput { logs, notation, .. } = &answers.input;
    let figure = Figure {
        state,
        answers,
        logs,
        notation,
        shows_defects: answers.is_impossible() && state.shows(Question::Verdict),
    };
    let columns = notation.columns(logs);
    let style = format!(
        "--rows:{};--columns:{};--name-width:{};--index-width:{}",
        logs.rows().len(),
        columns.len(),
        answers.name_width(),
        (columns.end - 1).to_string().len()
    );
    html! {
        <div class={classes!("given-figure", answers.has_long_names().then_some("long-names"))} {style}>
            <div class="given-tables">
                {figure.view_logs()}
                if !figure.shows_defects { {figure.view_votes()} }
                {figure.view_legend()}
            </div>
        </div>
    }
}

struct Figure<'a> {
    state: &'a State,
    answers: &'a Answers,
    logs: &'a GivenLogs,
    notation: &'a Notation,
    /// False while the verdict is hidden, so that impossible logs look like any others.
    shows_defects: bool,
}

impl Figure<'_> {
    fn view_logs(&self) -> Html {
        let row = |member: usize| {
            let cells = self.notation.cells(&self.logs.rows()[member]);
            html! {
                <tr>
                    {self.view_name(member)}{for cells.iter().map(|entry| self.view_cell(member, *entry))}
                    if cells.is_empty() { <td class="given-empty">{"–"}</td> }
                </tr>
            }
        };
        html! {
            <div class="given-logs"><table>
                <caption>{tr!("logs.title")}</caption>
                <thead><tr>
                    <th scope="col">{tr!("logs.index")}</th>
                    {for self.notation.columns(self.logs).map(|index| html! { <th scope="col">{index}</th> })}
                </tr></thead>
                <tbody>{for self.logs.members().map(row)}</tbody>
            </table></div>
        }
    }

    fn view_name(&self, member: usize) -> Html {
        html! { <th scope="row"><b>{self.notation.name(member)}</b></th> }
    }

    fn view_cell(&self, member: usize, entry: EntryId) -> Html {
        let question = Question::Entry(entry);
        let is_offending = self.shows_defects && self.answers.is_offending(member, entry);
        let is_compared = matches!(self.state.selected, Some(Question::Vote { voter, candidate }) if [voter, candidate].contains(&member))
            && entry == self.logs.last_entry(member);
        let content = html! {
            <>
                <span class="visually-hidden">{tr!("given.cell", member = self.notation.name(member), index = self.notation.index(entry.index))}</span>
                <b style={term_style(Term(entry.term.into()))}>{entry.term}</b>
                {self.answers.fate(entry).filter(|_| self.state.shows(question)).map(view_fate)}
                if is_offending { {view_symbol("offending", "!", tr!("given.offending"))} }
            </>
        };
        let class = classes!(
            "given-cell",
            is_offending.then_some("offending"),
            is_compared.then_some("compared")
        );
        // All copies of an entry have the same answer, so Tab stops only at the first.
        let is_copy = self.logs.rows()[..member]
            .iter()
            .any(|log| entry.is_in(log));
        self.view_button(class, question, is_copy, content)
    }

    fn view_votes(&self) -> Html {
        let row = |candidate: usize| {
            let question = Question::Election(candidate);
            let result = self
                .state
                .shows(question)
                .then(|| self.logs.is_electable(candidate));
            let tally = result.map_or_else(
                || tr!("given.show").to_owned(),
                |_| text::describe_tally(self.logs, candidate),
            );
            html! {
                <tr>
                    {self.view_name(candidate)}
                    {for self.logs.members().map(|voter| self.view_vote(voter, candidate))}
                    {self.view_button(classes!("given-tally", result.map(result_class)), question, false, tally.into())}
                </tr>
            }
        };
        html! {
            <div class="given-votes"><table>
                <caption>{tr!("given.who")}</caption>
                <thead><tr>
                    <th scope="col">{tr!("given.vote-of")}</th>
                    {for self.logs.members().map(|voter| html! { <th scope="col"><span class="given-voter">{self.notation.name(voter)}</span></th> })}
                    <th scope="col"><span class="visually-hidden">{tr!("given.result")}</span></th>
                </tr></thead>
                <tbody>{for self.logs.members().map(row)}</tbody>
            </table></div>
        }
    }

    fn view_vote(&self, voter: usize, candidate: usize) -> Html {
        let question = Question::Vote { voter, candidate };
        let result = self
            .state
            .shows(question)
            .then(|| self.logs.grants_vote(voter, candidate));
        let (symbol, name) = match result {
            Some(is_granted) => (
                if is_granted { "✓" } else { "✕" },
                self.notation.describe_vote(self.logs, voter, candidate),
            ),
            None => (
                "?",
                tr!(
                    "given.show-vote",
                    voter = self.notation.name(voter),
                    candidate = self.notation.name(candidate)
                ),
            ),
        };
        let content = html! { <><i aria-hidden="true">{symbol}</i><span class="visually-hidden">{name}</span></> };
        // Tab visits the votes of the selected candidate only.
        let is_open = matches!(self.state.selected, Some(Question::Election(it) | Question::Vote { candidate: it, .. }) if it == candidate);
        self.view_button(
            classes!("given-vote", result.map(result_class)),
            question,
            !is_open,
            content,
        )
    }

    fn view_legend(&self) -> Html {
        let meanings = [
            (EntryFate::Durable, tr!("given.means.durable")),
            (EntryFate::Undecided, tr!("given.means.undecided")),
            (EntryFate::Lost, tr!("given.means.lost")),
        ];
        html! {
            <div class="given-legend">
                if let Some(note) = self.notation.earlier_entries_note(self.logs) { <p>{note}</p> }
                if !self.shows_defects {
                    <ul>{for meanings.map(|(fate, meaning)| html! { <li>{view_fate(fate)}{": "}{meaning}</li> })}</ul>
                    <p>{tr!("given.committed")}</p>
                    <p>{tr!("given.assumption")}</p>
                }
            </div>
        }
    }

    fn view_button(
        &self,
        class: Classes,
        question: Question,
        skips_tab: bool,
        content: Html,
    ) -> Html {
        html! {
            <td>
                <button type="button" {class} data-question="" tabindex={skips_tab.then_some("-1")}
                    aria-pressed={(self.state.selected == Some(question)).to_string()} onclick={on_click(Message::Select(question))}>{content}</button>
            </td>
        }
    }
}

fn result_class(is_positive: bool) -> &'static str {
    if is_positive { "yes" } else { "no" }
}

fn view_fate(fate: EntryFate) -> Html {
    let symbol = match fate {
        EntryFate::Durable => "✓",
        EntryFate::Lost => "✕",
        _ => "?",
    };
    view_symbol(fate.id(), symbol, text::fate_name(fate))
}

/// Renders a symbol with its name. A narrow cell shows only the symbol.
fn view_symbol(kind: &'static str, symbol: &'static str, name: &'static str) -> Html {
    html! { <span class="given-mark" data-mark={kind}><i aria-hidden="true">{symbol}</i>{" "}<span>{name}</span></span> }
}
