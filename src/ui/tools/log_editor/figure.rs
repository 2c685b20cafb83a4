//! Renders the given logs with each entry's fate, and the table of votes.

use super::{Answers, Message, Question, State};
use crate::raft::Term;
use crate::raft_logs::{EntryFate, EntryId, Feasibility, GivenLogs, Impossibility, text};
use crate::ui::components::{on_click, term_style};
use crate::words::tr;
use yew::prelude::*;

pub fn view(state: &State) -> Html {
    let Some(answers) = &state.answers else {
        return html! { <div class="given-figure"><p class="given-waiting">{tr!("given.waiting")}</p></div> };
    };
    let impossibility = match answers.feasibility {
        Feasibility::Impossible(reason) if state.shows(Question::Verdict) => Some(reason),
        _ => None,
    };
    let logs = &answers.input.logs;
    let columns = logs.rows().iter().map(Vec::len).fold(1, usize::max);
    let figure = Figure {
        state,
        answers,
        logs,
        impossibility,
        columns,
    };
    html! {
        <div class="given-figure" style={format!("--rows:{};--columns:{columns}", logs.rows().len())}>
            <div class="given-tables">
                {figure.view_logs()}
                if impossibility.is_none() { {figure.view_votes()}{view_legend()} }
            </div>
        </div>
    }
}

struct Figure<'a> {
    state: &'a State,
    answers: &'a Answers,
    logs: &'a GivenLogs,
    /// `None` while the verdict is hidden, so that impossible logs look like any others.
    impossibility: Option<Impossibility>,
    columns: usize,
}

impl Figure<'_> {
    fn view_logs(&self) -> Html {
        let row = |member: usize| {
            let log = &self.logs.rows()[member];
            let cells = (1..)
                .zip(log)
                .map(|(index, term)| self.view_cell(member, EntryId::new(index, *term)));
            html! {
                <tr>
                    {self.view_name(member)}{for cells}
                    if log.is_empty() { <td class="given-empty">{"–"}</td> }
                </tr>
            }
        };
        html! {
            <div class="given-logs"><table>
                <caption>{tr!("logs.title")}</caption>
                <thead><tr>
                    <th scope="col">{tr!("logs.index")}</th>
                    {for (1..=self.columns).map(|index| html! { <th scope="col">{index}</th> })}
                </tr></thead>
                <tbody>{for self.logs.members().map(row)}</tbody>
            </table></div>
        }
    }

    fn view_name(&self, member: usize) -> Html {
        let label = self.answers.input.labels[member].clone();
        html! { <th scope="row"><b>{text::member_name(member)}</b>if !label.is_empty() { <small title={label.clone()}>{label}</small> }</th> }
    }

    fn view_cell(&self, member: usize, entry: EntryId) -> Html {
        let question = Question::Entry(entry);
        let is_offending = self.impossibility.is_some_and(|it| it.marks(member, entry));
        let is_compared = matches!(self.state.selected, Some(Question::Vote { voter, candidate }) if [voter, candidate].contains(&member))
            && entry == self.logs.last_entry(member);
        let content = html! {
            <>
                <span class="visually-hidden">{tr!("given.cell", member = text::member_name(member), index = entry.index)}</span>
                <b style={term_style(Term(entry.term.into()))}>{entry.term}</b>
                {self.answers.fate(entry).filter(|_| self.state.shows(question)).map(view_fate)}
                if is_offending { {view_mark("offending", "!", tr!("given.offending"))} }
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
                |_| text::tally(self.logs, candidate),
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
                    {for self.logs.members().map(|voter| html! { <th scope="col">{text::member_name(voter)}</th> })}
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
                text::vote(self.logs, voter, candidate),
            ),
            None => (
                "?",
                tr!(
                    "given.show-vote",
                    voter = text::member_name(voter),
                    candidate = text::member_name(candidate)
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
    view_mark(fate.id(), symbol, text::fate_name(fate))
}

/// Renders a symbol with its name. A narrow cell shows only the symbol.
fn view_mark(kind: &'static str, symbol: &'static str, name: &'static str) -> Html {
    html! { <span class="given-mark" data-mark={kind}><i aria-hidden="true">{symbol}</i>{" "}<span>{name}</span></span> }
}

fn view_legend() -> Html {
    let meanings = [
        (EntryFate::Durable, tr!("given.means.durable")),
        (EntryFate::Undecided, tr!("given.means.undecided")),
        (EntryFate::Lost, tr!("given.means.lost")),
    ];
    html! {
        <div class="given-legend">
            <ul>{for meanings.map(|(fate, meaning)| html! { <li>{view_fate(fate)}{": "}{meaning}</li> })}</ul>
            <p>{tr!("given.committed")}</p>
            <p>{tr!("given.assumption")}</p>
        </div>
    }
}
