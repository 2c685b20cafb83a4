//! Renders the incident panel beside the stage: the summary, warnings, findings, log excerpt and sharing options.

use super::excerpt::LogExcerpt;
use super::file_input::{view_add_button, view_form, view_progress};
use super::{Message, State};
use crate::ui::components::{AutoCopyField, button, copy_status_text, on_click, on_input};
use crate::ui::player::dispatcher;
use crate::ui::scheduler::{Memo, Shared, memo};
use quorum_base::SharedSort;
use quorum_incident::sentences::{self, FindingGroup, WarningText};
use quorum_incident::{LineRef, stamp, summarize_line};
use quorum_incident_view::IncidentViewModel;
use quorum_words::tr;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The number of findings shown before the rest are collapsed. A week of logs can have hundreds.
const INITIALLY_SHOWN_FINDINGS: usize = 12;
/// The number of distinct warnings shown before the rest are collapsed, so that the first finding stays in sight.
const INITIALLY_SHOWN_WARNINGS: usize = 3;

/// Renders the incident panel: the form for opening logs, a log excerpt, or the findings.
pub(crate) fn view(state: &State) -> Html {
    // The excerpt replaces the findings, because on a small screen it would be out of sight below them.
    let read = state.active_read.as_ref();
    match &state.excerpt {
        _ if !state.has_incident() => view_form(state),
        Some(excerpt) => view_excerpt(excerpt),
        None => memo(IncidentProps {
            view_model: state.view_model.clone(),
            read_progress: read.map(|read| (read.bytes_read, read.total_bytes)),
            has_logs: state.has_logs(),
            expanded_finding: state.expanded_finding,
            anonymizes_exports: !state.shares_real_names,
            share_link: state.share_link.clone(),
            link_copied: state.link_copied,
            report: state.report.clone(),
            error: state.error.clone(),
        }),
    }
}

#[derive(PartialEq)]
struct IncidentProps {
    view_model: Shared<IncidentViewModel>,
    /// The bytes read and the total bytes, while more log files are being added.
    read_progress: Option<(u64, u64)>,
    /// Whether the raw logs are loaded, so that more can be added.
    has_logs: bool,
    expanded_finding: Option<usize>,
    anonymizes_exports: bool,
    share_link: Option<Result<String, String>>,
    link_copied: Option<bool>,
    report: Option<(String, Option<bool>)>,
    error: Option<String>,
}

impl Memo for IncidentProps {
    fn view(&self) -> Html {
        let incident = &self.view_model.incident;
        let summary = sentences::summarize(incident);
        let first_stop = summary.availability.find(". ");
        let split = first_stop.map_or(summary.availability.len(), |stop| stop + 1);
        let (writes, rest) = summary.availability.split_at(split);
        let groups = sentences::group_findings(incident);
        let hidden_count = groups.len().saturating_sub(INITIALLY_SHOWN_FINDINGS);
        // The most severe finding that has advice shows it even while collapsed.
        let advised = groups
            .iter()
            .position(|group| !group.text.advice.is_empty());
        let findings = groups.iter().enumerate();
        let mut findings = findings.map(|(n, group)| self.view_finding(group, advised == Some(n)));
        let first: Html = findings.by_ref().take(INITIALLY_SHOWN_FINDINGS).collect();
        html! {
            <section class="incident-told" aria-labelledby="incident-title" data-testid="incident">
                <h1 id="incident-title">{tr!("incident.happened")}</h1>
                <p class="small" data-testid="incident-seen">{summary.coverage}</p>
                <p class="writes" data-testid="incident-writes"><b>{writes.to_owned()}</b>{rest.to_owned()}</p>
                if !summary.no_problems.is_empty() { <p>{summary.no_problems}</p> }
                {self.view_warnings()}
                <ol class="plain findings">{first}</ol>
                if hidden_count > 0 {
                    <details>
                        <summary>{tr!("incident.more", n = hidden_count)}</summary>
                        <ol class="plain findings" start={(INITIALLY_SHOWN_FINDINGS + 1).to_string()}>{for findings}</ol>
                    </details>
                }

                <p class="error" role="alert">{self.error.clone()}</p>
                <div role="status">if let Some((read, all)) = self.read_progress { {view_progress(read, all)} }</div>
                <div class="row">
                    {button("btn primary", tr!("incident.play-here"), Message::Simulate)}
                    if self.has_logs { {view_add_button()} }
                    {button("btn", tr!("incident.another"), Message::CloseIncident)}
                </div>
                {self.view_log_caveats()}
                {self.view_member_name_inputs()}
                {self.view_share()}
            </section>
        }
    }
}

impl IncidentProps {
    /// Renders a finding, or a group of similar ones. Clicking it seeks to its time and expands the supporting log
    /// lines. If `is_advised`, the advice on what to do next is shown even while the finding is collapsed.
    fn view_finding(&self, group: &FindingGroup, is_advised: bool) -> Html {
        const MAX_QUOTED_LINES: usize = 6;
        let incident = &self.view_model.incident;
        let index = group.findings[0];
        let finding = &incident.findings[index];
        let is_open = self.expanded_finding == Some(index);
        let text = &group.text;
        let (class, evidence) = if finding.kind.is_logged() {
            ("logged", tr!("incident.logged"))
        } else {
            ("concluded", tr!("incident.concluded"))
        };
        let indices = group.findings.iter();
        let lines = indices.flat_map(|index| &incident.findings[*index].lines);
        let lines = lines.take(MAX_QUOTED_LINES);
        let lines = lines.map(|line| self.view_log_line(*line));
        html! {
            <li class={class} data-finding={index.to_string()}>
                <button type="button" class="finding" aria-expanded={is_open.to_string()}
                    onclick={on_click(Message::ToggleFinding(index))}>
                    <b>{text.headline.clone()}</b>
                    if !text.consequences.is_empty() { <span>{text.consequences.clone()}</span> }
                    <small>{evidence}</small>
                </button>
                if !text.advice.is_empty() && (is_open || is_advised) { <p class="next">{view_inline_code(&text.advice)}</p> }
                if is_open {
                    <div class="why">
                        {self.view_occurrences(group)}
                        <h2>{tr!("incident.rests-on")}</h2>
                        <ul class="plain">{for lines}</ul>
                    </div>
                }
            </li>
        }
    }

    /// Renders the distinct warnings and errors, most important first, and the count of lines that couldn't be read.
    fn view_warnings(&self) -> Html {
        let list = sentences::describe_warnings(&self.view_model.incident);
        let hidden_count = list.entries.len().saturating_sub(INITIALLY_SHOWN_WARNINGS);
        let is_empty = list.entries.is_empty();
        let mut entries = list
            .entries
            .into_iter()
            .map(|entry| self.view_warning(entry));
        let first: Html = entries.by_ref().take(INITIALLY_SHOWN_WARNINGS).collect();
        html! {
            <div class="why log-warnings" data-testid="incident-warnings">
                if is_empty {
                    <p>{list.heading}</p>
                } else {
                    <h2>{list.heading}</h2>
                    <ul class="plain">{first}</ul>
                }
                if hidden_count > 0 {
                    <details>
                        <summary>{tr!("incident.more", n = hidden_count)}</summary>
                        <ul class="plain">{for entries}</ul>
                        if !list.omitted.is_empty() { <p>{list.omitted}</p> }
                    </details>
                }
                if let Some((text, line)) = list.unparsed_lines { <p>{text}{" "}{self.view_line_link(line)}</p> }
            </div>
        }
    }

    /// Renders a group of similar log lines as its message, expandable to the first raw line.
    fn view_warning(&self, entry: WarningText) -> Html {
        let raw = self.view_model.incident.quoted_line(entry.line);
        html! {
            <li>
                <details class="gist">
                    <summary><code>{entry.message}</code></summary>
                    <code>{raw.unwrap_or_default().to_owned()}</code>
                    if entry.count > 1 { <small>{tr!("incident.alike", n = (entry.count - 1))}</small> }
                </details>
                <small>{entry.details}{" · "}{self.view_line_link(entry.line)}</small>
                if !entry.hint.is_empty() { <p>{view_inline_code(&entry.hint)}</p> }
            </li>
        }
    }

    /// Renders a button that opens the log at `line`.
    fn view_line_link(&self, line: LineRef) -> Html {
        let file = self.view_model.incident.file_name_of(line);
        html! {
            <button type="button" class="btn to-line mono" onclick={on_click(Message::OpenLogAt(line))}
                title={tr!("incident.read")}>{format!("{file}:{}", line.number)}</button>
        }
    }

    /// Renders a button for each finding in a group of similar ones. Each button moves the playhead to its finding.
    fn view_occurrences(&self, group: &FindingGroup) -> Html {
        const MAX_OCCURRENCES: usize = 50;
        if group.findings.len() < 2 {
            return Html::default();
        }
        let mut indices = group.findings.clone();
        indices.shared_sort_by_key(|index| self.view_model.incident.findings[*index].from);
        let times = indices.into_iter().take(MAX_OCCURRENCES).map(|index| {
            let at = stamp::format_time(self.view_model.incident.findings[index].from, 1);
            button("btn to-line mono", at, Message::SeekToFinding(index))
        });
        html! { <p class="row times">{tr!("incident.times")}{for times}</p> }
    }

    /// Renders an etcd log line as its time and message, expandable to the raw line.
    fn view_log_line(&self, line: LineRef) -> Html {
        let incident = &self.view_model.incident;

        let raw = incident.quoted_line(line).unwrap_or_default();
        let text = match summarize_line(raw) {
            Some(line_summary) => html! {
                <details class="gist">
                    <summary><code><time>{line_summary.formatted_time()}</time>{" "}{line_summary.message}</code></summary>
                    <code>{raw.to_owned()}</code>
                </details>
            },
            None => html! { <code>{raw.to_owned()}</code> },
        };
        html! {
            <li>{self.view_line_link(line)}{text}</li>
        }
    }

    fn view_log_caveats(&self) -> Html {
        let remarks = sentences::log_caveats(&self.view_model.incident);
        if remarks.is_empty() {
            return Html::default();
        }
        let remarks = remarks.into_iter().map(|text| html! { <li>{text}</li> });
        html! {
            <details class="remarks">
                <summary>{tr!("incident.of-logs")}</summary>
                <ul>{for remarks}</ul>
            </details>
        }
    }

    fn view_member_name_inputs(&self) -> Html {
        let fields = self.view_model.incident.members.iter().enumerate().map(|(index, member)| {
            let id = format!("incident-member-{index}");
            let oninput = on_input(move |name| Message::RenameMember(index, name));
            html! {
                <li>
                    <label for={id.clone()}>{tr!("incident.member", n = (index + 1))}</label>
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

    fn view_share(&self) -> Html {
        let onchange = dispatcher().reform(|event: Event| {
            Message::SetAnonymized(event.target_unchecked_into::<HtmlInputElement>().checked())
        });
        let link = self.share_link.as_ref().map(|link| match link {
            Ok(link) => html! {
                <>
                    <AutoCopyField id="incident-link" aria_label={tr!("incident.link")} text={link.clone()} succeeded={self.link_copied}
                        on_result={dispatcher().reform(Message::LinkCopied)} />
                    <span role="status">{copy_status_text(self.link_copied)}</span>
                </>
            },
            Err(error) => html! { <p class="error" role="alert">{error.clone()}</p> },
        });
        html! {
            <details class="share-incident">
                <summary>{tr!("incident.share")}</summary>
                <label class="check">
                    <input type="checkbox" id="incident-mask" checked={self.anonymizes_exports} {onchange} />
                    {tr!("incident.mask")}
                </label>
                <div class="row">
                    {button("btn", tr!("incident.copy-report"), Message::CopyReport)}
                    {button("btn", tr!("incident.save-report"), Message::SaveReport)}
                </div>
                if let Some((text, copied)) = &self.report {
                    <AutoCopyField id="incident-report" aria_label={tr!("incident.report")} text={text.clone()} succeeded={*copied}
                        is_multiline=true on_result={dispatcher().reform(Message::ReportCopied)} />
                    <span role="status">{copy_status_text(*copied)}</span>
                }
                <div class="row">
                    {button("btn", tr!("incident.save"), Message::SaveIncident)}
                    {button("btn", tr!("incident.make-link"), Message::CreateLink)}
                </div>
                {link.unwrap_or_default()}
            </details>
        }
    }
}

/// Renders `text`, with the parts between backticks as `<code>`.
fn view_inline_code(text: &str) -> Html {
    let parts = text.split('`').zip([false, true].into_iter().cycle());
    let parts = parts.map(|(part, is_code)| {
        if is_code {
            html! { <code>{part.to_owned()}</code> }
        } else {
            html! { {part.to_owned()} }
        }
    });
    parts.collect()
}

/// Renders an excerpt of an etcd log, with the selected line highlighted.
fn view_excerpt(excerpt: &LogExcerpt) -> Html {
    let lines = excerpt.lines.iter().map(|(number, text)| {
        let is_selected = *number == excerpt.selected_line.number;
        html! {
            <li value={number.to_string()} class={is_selected.then_some("meant")} aria-current={is_selected.then_some("true")}
                tabindex={is_selected.then_some("-1")}>
                <code>{text.clone()}</code>
            </li>
        }
    });
    html! {
        <section class="incident-log" aria-label={excerpt.file_name.clone()} data-testid="incident-log">
            {button("btn", tr!("incident.back-to-told"), Message::CloseLog)}
            <h1 class="mono">{excerpt.file_name.clone()}</h1>
            {button("btn", tr!("incident.up"), Message::ScrollLog(false))}
            <ol tabindex="0">{for lines}</ol>
            {button("btn", tr!("incident.down"), Message::ScrollLog(true))}
        </section>
    }
}
