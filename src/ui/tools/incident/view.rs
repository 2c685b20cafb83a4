//! The text about an incident, beside the stage.

use super::log::Excerpt;
use super::open::{add, form, progress};
use super::{Message, State};
use crate::base::SharedSort;
use crate::incident::sentences::{self, Group};
use crate::incident::{LineRef, stamp, summarize_line};
use crate::ui::elements::{LinkField, button, click, copied_words, typing};
use crate::ui::pace::{Memo, Shared, memo};
use crate::ui::run::ask;
use crate::view::incident::DrawnIncident;
use crate::words::tr;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How many findings are shown at first: the logs of a week can have hundreds.
const FIRST: usize = 12;

/// Draws the form that takes logs, or the text about the incident.
pub fn view(state: &State) -> Html {
    // On a small screen the log would be out of sight below the text, so it replaces the text.
    match &state.excerpt {
        _ if !state.has_incident() => form(state),
        Some(excerpt) => log(excerpt),
        None => memo(Page {
            drawn: state.drawn.clone(),
            read: state.reading.as_ref().map(|(_, read, all)| (*read, *all)),
            has_logs: state.has_logs(),
            open: state.open,
            is_masked: !state.is_bare,
            link: state.link.clone(),
            copied: state.copied,
            report: state.report.clone(),
            error: state.error.clone(),
        }),
    }
}

#[derive(PartialEq)]
struct Page {
    drawn: Shared<DrawnIncident>,
    /// How much was read of more files, and how much there is.
    read: Option<(u64, u64)>,
    /// Whether more logs can be added.
    has_logs: bool,
    open: Option<usize>,
    is_masked: bool,
    link: Option<Result<String, String>>,
    copied: Option<bool>,
    report: Option<(String, Option<bool>)>,
    error: Option<String>,
}

impl Memo for Page {
    fn view(&self) -> Html {
        let incident = &self.drawn.incident;
        let answer = sentences::summarize(incident);
        let first = answer.writes.find(". ").map(|stop| stop + 1);
        let (writes, rest) = answer.writes.split_at(first.unwrap_or(answer.writes.len()));
        let groups = sentences::group_findings(incident);
        let more = groups.len().saturating_sub(FIRST);
        // Where to look is part of the answer, for the worst finding that can say it.
        let advised = groups.iter().position(|one| !one.told.next.is_empty());
        let findings = groups.iter().enumerate();
        let mut findings = findings.map(|(n, group)| self.finding(group, advised == Some(n)));
        let first: Html = findings.by_ref().take(FIRST).collect();
        html! {
            <section class="incident-told" aria-labelledby="incident-title" data-testid="incident">
                <h1 id="incident-title">{tr!("incident.happened")}</h1>
                <p class="small" data-testid="incident-seen">{answer.seen}</p>
                <p class="writes" data-testid="incident-writes"><b>{writes.to_owned()}</b>{rest.to_owned()}</p>
                if !answer.quiet.is_empty() { <p>{answer.quiet}</p> }
                <ol class="plain findings">{first}</ol>
                if more > 0 {
                    <details>
                        <summary>{tr!("incident.more", n = more)}</summary>
                        <ol class="plain findings" start={(FIRST + 1).to_string()}>{for findings}</ol>
                    </details>
                }
                if !answer.unknown.is_empty() { {self.unknown(answer.unknown)} }
                <p class="error" role="alert">{self.error.clone()}</p>
                <div role="status">if let Some((read, all)) = self.read { {progress(read, all)} }</div>
                <div class="row">
                    {button("btn primary", tr!("incident.play-here"), Message::PlayHere)}
                    if self.has_logs { {add()} }
                    {button("btn", tr!("incident.another"), Message::Another)}
                </div>
                {self.remarks()}
                {self.members()}
                {self.share()}
            </section>
        }
    }
}

impl Page {
    /// A finding, or several that are alike. A click on it goes to its time, and shows the lines that it is based on.
    fn finding(&self, group: &Group, is_advised: bool) -> Html {
        /// How many lines are quoted.
        const QUOTED: usize = 6;
        let incident = &self.drawn.incident;
        let place = group.findings[0];
        let finding = &incident.findings[place];
        let is_open = self.open == Some(place);
        let told = &group.told;
        // Either a line says it directly, or it is concluded.
        let kind = match finding.what.is_logged() {
            true => ("logged", tr!("incident.logged")),
            false => ("concluded", tr!("incident.concluded")),
        };
        let all = group
            .findings
            .iter()
            .map(|place| &incident.findings[*place]);
        let lines = all.flat_map(|finding| &finding.lines).take(QUOTED);
        let lines = lines.map(|line| self.line(*line, 1));
        html! {
            <li class={kind.0} data-finding={place.to_string()}>
                <button type="button" class="finding" aria-expanded={is_open.to_string()}
                    onclick={click(Message::ToggleFinding(place))}>
                    <b>{told.what.clone()}</b>
                    if !told.then.is_empty() { <span>{told.then.clone()}</span> }
                    <small>{kind.1}</small>
                </button>
                if !told.next.is_empty() && (is_open || is_advised) { <p class="next">{with_code(&told.next)}</p> }
                if is_open {
                    <div class="why">
                        {self.times(group)}
                        <h2>{tr!("incident.rests-on")}</h2>
                        <ul class="plain">{for lines}</ul>
                    </div>
                }
            </li>
        }
    }

    /// The warnings and errors that are not understood: the first line of each kind.
    fn unknown(&self, heading: String) -> Html {
        /// How many kinds are shown at first.
        const KINDS: usize = 3;
        let all = self.drawn.incident.unrecognized_lines();
        let more = all.len().saturating_sub(KINDS);
        let mut lines = all.into_iter().map(|(line, times)| self.line(line, times));
        let first: Html = lines.by_ref().take(KINDS).collect();
        html! {
            <div class="why unknown" data-testid="incident-unknown">
                <h2>{heading}</h2>
                <ul class="plain">{first}</ul>
                if more > 0 {
                    <details>
                        <summary>{tr!("incident.more", n = more)}</summary>
                        <ul class="plain">{for lines}</ul>
                    </details>
                }
            </div>
        }
    }

    /// The times of findings that are told as one, to go there.
    fn times(&self, group: &Group) -> Html {
        /// Nobody goes through more of them.
        const MOST: usize = 50;
        if group.findings.len() < 2 {
            return Html::default();
        }
        let mut places = group.findings.clone();
        places.shared_sort_by_key(|place| self.drawn.incident.findings[*place].from);
        let times = places.into_iter().take(MOST).map(|place| {
            let at = stamp::format_time(self.drawn.incident.findings[place].from, 1);
            button("btn to-line mono", at, Message::Go(place))
        });
        html! { <p class="row times">{tr!("incident.times")}{for times}</p> }
    }

    /// A line: when it was written and what it says. The rest is folded. `times`: how many lines are like it.
    fn line(&self, line: LineRef, times: u32) -> Html {
        let incident = &self.drawn.incident;
        let place = format!("{}:{}", incident.file(line), line.number);
        let whole = incident.quote(line).unwrap_or_default();
        let text = match summarize_line(whole) {
            Some(gist) => html! {
                <details class="gist">
                    <summary><code><time>{gist.time()}</time>{" "}{gist.words}</code></summary>
                    <code>{whole.to_owned()}</code>
                </details>
            },
            None => html! { <code>{whole.to_owned()}</code> },
        };
        html! {
            <li>
                <button type="button" class="btn to-line mono" onclick={click(Message::Read(line))}
                    title={tr!("incident.read")}>{place}</button>
                if times > 1 { <small>{" "}{tr!("incident.alike", n = (times - 1))}</small> }
                {text}
            </li>
        }
    }

    fn remarks(&self) -> Html {
        let remarks = sentences::log_caveats(&self.drawn.incident);
        if remarks.is_empty() {
            return Html::default();
        }
        let remarks = remarks
            .into_iter()
            .map(|remark| html! { <li>{remark}</li> });
        html! {
            <details class="remarks">
                <summary>{tr!("incident.of-logs")}</summary>
                <ul>{for remarks}</ul>
            </details>
        }
    }

    /// The names of the members, which can be changed.
    fn members(&self) -> Html {
        let fields = self.drawn.incident.members.iter().enumerate().map(|(place, member)| {
            let id = format!("incident-member-{place}");
            let oninput = typing(move |name| Message::Call(place, name));
            html! {
                <li>
                    <label for={id.clone()}>{tr!("incident.member", n = (place + 1))}</label>
                    <input {id} type="text" autocomplete="off" spellcheck="false" value={member.name.clone()} {oninput} />
                </li>
            }
        });
        html! {
            <details class="names">
                <summary>{tr!("incident.names")}</summary>
                <ul class="plain">{for fields}</ul>
            </details>
        }
    }

    fn share(&self) -> Html {
        let onchange = ask().reform(|event: Event| {
            Message::Mask(event.target_unchecked_into::<HtmlInputElement>().checked())
        });
        let link = self.link.as_ref().map(|link| match link {
            Ok(link) => html! {
                <>
                    <LinkField id="incident-link" name={tr!("incident.link")} link={link.clone()} copied={self.copied}
                        tell={ask().reform(Message::Copied)} />
                    <span role="status">{copied_words(self.copied)}</span>
                </>
            },
            Err(why) => html! { <p class="error" role="alert">{why.clone()}</p> },
        });
        html! {
            <details class="share-incident">
                <summary>{tr!("incident.share")}</summary>
                <label class="check">
                    <input type="checkbox" id="incident-mask" checked={self.is_masked} {onchange} />
                    {tr!("incident.mask")}
                </label>
                <div class="row">
                    {button("btn", tr!("incident.copy-report"), Message::Report)}
                    {button("btn", tr!("incident.save-report"), Message::SaveReport)}
                </div>
                if let Some((text, copied)) = &self.report {
                    <LinkField id="incident-report" name={tr!("incident.report")} link={text.clone()} copied={*copied}
                        is_long=true tell={ask().reform(Message::ReportCopied)} />
                    <span role="status">{copied_words(*copied)}</span>
                }
                <div class="row">
                    {button("btn", tr!("incident.save"), Message::Save)}
                    {button("btn", tr!("incident.make-link"), Message::Link)}
                </div>
                {link.unwrap_or_default()}
            </details>
        }
    }
}

/// A text with commands in backticks.
fn with_code(text: &str) -> Html {
    let parts = text.split('`').zip([false, true].into_iter().cycle());
    let parts = parts.map(|(part, is_code)| match is_code {
        true => html! { <code>{part.to_owned()}</code> },
        false => html! { {part.to_owned()} },
    });
    parts.collect()
}

/// Some lines of a log, with the one that was chosen.
fn log(excerpt: &Excerpt) -> Html {
    let lines = excerpt.lines.iter().map(|(number, text)| {
        let is_meant = *number == excerpt.line.number;
        html! {
            <li value={number.to_string()} class={is_meant.then_some("meant")} aria-current={is_meant.then_some("true")}
                tabindex={is_meant.then_some("-1")}>
                <code>{text.clone()}</code>
            </li>
        }
    });
    html! {
        <section class="incident-log" aria-label={excerpt.name.clone()} data-testid="incident-log">
            {button("btn", tr!("incident.back-to-told"), Message::CloseLog)}
            <h1 class="mono">{excerpt.name.clone()}</h1>
            {button("btn", tr!("incident.up"), Message::ReadOn(false))}
            <ol tabindex="0">{for lines}</ol>
            {button("btn", tr!("incident.down"), Message::ReadOn(true))}
        </section>
    }
}
