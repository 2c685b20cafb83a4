//! Renders an incident report for an issue tracker, as Markdown or standalone HTML: findings, quoted lines and
//! timeline.

use super::sentences::{self, FindingText};
use super::stamp::{self, Timestamp, format_time};
use super::state_timeline::{MemberState, clip_intervals};
use super::{Finding, FindingKind, Incident, LineRef};
use quorum_base::escape_markup;
use quorum_words::tr;
use std::fmt::Write;

/// The maximum number of log lines quoted per finding.
const MAX_QUOTED_LINES: usize = 4;

/// Renders the report as Markdown. The timeline is text art, because few issue trackers display inline images.
pub fn markdown(incident: &Incident) -> String {
    let (title, [seen, writes]) = (title(incident), summary_lines(incident));
    let mut text = format!("# {title}\n\n{seen}\n\n**{writes}**\n");
    let [heading, warnings] = warnings_section(incident);
    let _ = write!(text, "\n{heading}\n\n");
    // An indented code block has no fence that a log line could close.
    for line in warnings.lines() {
        let _ = writeln!(text, "    {line}");
    }
    for ((item, quotes), number) in findings_with_quotes(incident).into_iter().zip(1..) {
        let _ = write!(
            text,
            "\n{number}. **{}** {}\n",
            item.headline, item.consequences
        );
        if !item.advice.is_empty() {
            let _ = write!(text, "\n   {}\n", item.advice);
        }
        text += "\n   ```\n";
        for quote in quotes {
            let _ = writeln!(text, "   {quote}");
        }
        text += "   ```\n";
    }
    let _ = write!(text, "\n```\n{}```\n", render_text_timeline(incident));
    for remark in sentences::log_caveats(incident) {
        let _ = write!(text, "\n- {remark}");
    }
    text + "\n"
}

/// Renders the report as a self-contained HTML page.
pub fn html(incident: &Incident) -> String {
    let title = escape_markup(&title(incident));
    let [seen, writes] = summary_lines(incident).map(|text| escape_markup(&text));
    let [heading, warnings] = warnings_section(incident).map(|text| escape_markup(&text));
    let mut text = format!(
        "<!doctype html>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<title>{title}</title>\n<style>{CSS}</style>\n<h1>{title}</h1>\n<p>{seen}</p>\n<p><b>{writes}</b></p>\n<p>{heading}</p>\n<pre>{warnings}</pre>\n{}<ol>\n",
        render_svg_timeline(incident)
    );
    for (item, quotes) in findings_with_quotes(incident) {
        let [headline, consequences, advice, quotes] = [
            item.headline,
            item.consequences,
            item.advice,
            quotes.join("\n"),
        ]
        .map(|text| escape_markup(&text));
        text += &format!(
            "<li><b>{headline}</b> {consequences}\n<p>{advice}</p>\n<pre>{quotes}</pre>\n"
        );
    }
    text += "</ol>\n<ul>\n";
    for remark in sentences::log_caveats(incident) {
        let _ = writeln!(text, "<li>{}", escape_markup(&remark));
    }
    text + "</ul>\n"
}

const CSS: &str = "body{font:16px/1.5 system-ui,sans-serif;max-width:960px;margin:32px auto;padding:0 16px;color:#1a202c;background:#fff}pre{overflow:auto;font-size:13px;padding:8px;background:#f1f5f9}pre:empty{display:none}li{margin:16px 0}svg{width:100%;height:auto}";

fn title(incident: &Incident) -> String {
    match incident.span.0 {
        0 => tr!("incident.happened").to_owned(),
        at => tr!("ticket.title", day = stamp::format_date(at)),
    }
}

/// Returns the report's two opening lines: the members and period that the logs cover, and whether writes worked.
fn summary_lines(incident: &Incident) -> [String; 2] {
    let summary = sentences::summarize(incident);
    let names: Vec<&str> = incident.members.iter().map(|m| &m.name[..]).collect();
    let members = names.join(", ");
    let seen = tr!("ticket.seen", seen = summary.coverage, members = members);
    let writes = format!("{} {}", summary.availability, summary.no_problems);
    [seen, writes.trim_end().to_owned()]
}

/// Returns the heading and the plain text of the list of warnings, which ends with the count of unread lines.
pub fn warnings_section(incident: &Incident) -> [String; 2] {
    let list = sentences::describe_warnings(incident);
    let locate = |line: LineRef| format!("{}:{}", incident.file_name_of(line), line.number);
    let mut lines: Vec<String> = Vec::new();
    for entry in list.entries {
        lines.push(entry.message.replace(char::is_control, " "));
        lines.push(format!("  {} · {}", entry.details, locate(entry.line)));
        lines.extend((!entry.hint.is_empty()).then(|| format!("  {}", entry.hint)));
    }
    lines.extend((!list.omitted.is_empty()).then_some(list.omitted));
    lines.extend(
        list.unparsed_lines
            .map(|(text, line)| format!("{text} {}", locate(line))),
    );
    [list.heading, lines.join("\n")]
}

/// Returns the items of the report, each a description with quoted log lines. Related findings share one item.
fn findings_with_quotes(incident: &Incident) -> Vec<(FindingText, Vec<String>)> {
    let quote = |line: &LineRef| {
        let text = incident.quoted_line(*line).unwrap_or_default();
        format!("{}:{}  {text}", incident.file_name_of(*line), line.number)
    };
    let mut items: Vec<(FindingText, Vec<String>)> = Vec::new();
    for group in sentences::group_findings(incident) {
        let findings = group.findings.iter().map(|i| &incident.findings[*i]);
        let lines = findings.flat_map(|f| &f.lines).take(MAX_QUOTED_LINES);
        items.push((group.text, lines.map(quote).collect()));
    }
    items
}

/// Returns the start and end of the report's timeline, which spans all detected problems plus a margin. If no problem
/// was detected, the timeline spans the entire logs.
fn timeline_range(incident: &Incident) -> (Timestamp, Timestamp) {
    let (first, last) = incident.span;
    let is_problem = |finding: &&Finding| finding.kind != FindingKind::ClusterStarted;
    let shown = incident.findings.iter().filter(is_problem);
    let start = shown.clone().map(|finding| finding.from);
    let ends = shown.map(|finding| finding.until.unwrap_or(last));
    let (from, to) = (start.min().unwrap_or(first), ends.max().unwrap_or(last));
    let margin = ((to - from) / 8).max(stamp::SECOND);
    ((from - margin).max(first), (to + margin).min(last))
}

/// Returns the text-art character, SVG colour and legend label for a member state.
fn state_style(member_state: MemberState) -> (char, &'static str, &'static str) {
    match member_state {
        MemberState::Leader => ('█', "#1d4ed8", tr!("ticket.leader")),
        MemberState::Follower => ('─', "#94a3b8", tr!("ticket.follower")),
        MemberState::Candidate => ('?', "#f59e0b", tr!("ticket.candidate")),
        MemberState::Paused => ('z', "#7c3aed", tr!("ticket.paused")),
        MemberState::Down => ('×', "#dc2626", tr!("ticket.down")),
        MemberState::Unknown => (' ', "none", tr!("ticket.unknown")),
    }
}

const LEGEND_STATES: [MemberState; 5] = [
    MemberState::Leader,
    MemberState::Follower,
    MemberState::Candidate,
    MemberState::Paused,
    MemberState::Down,
];

fn render_text_timeline(incident: &Incident) -> String {
    const WIDTH_CHARS: i64 = 72;
    let (from, to) = timeline_range(incident);
    let lengths = incident.members.iter().map(|m| m.name.chars().count());
    let names = lengths.max().unwrap_or(0);
    let (start, end) = (format_time(from, 1), format_time(to, 1));
    let gap = (WIDTH_CHARS as usize).saturating_sub(start.len() + end.len());
    let mut text = format!("{:names$}  {start}{}{end}\n", "", " ".repeat(gap));
    for (member, lane) in incident.members.iter().zip(&incident.state_timelines) {
        let parts = clip_intervals(lane, (from, to));
        let row = (0..WIDTH_CHARS).map(|column| {
            let at = from + (to - from) / (2 * WIDTH_CHARS) * (2 * column + 1);
            let now = parts.iter().find(|(from, to, _)| *from <= at && at < *to);
            now.map_or(' ', |(.., state)| state_style(*state).0)
        });
        let row: String = row.collect();
        let _ = writeln!(text, "{:names$}  {}", member.name, row.trim_end());
    }
    let legend = LEGEND_STATES.map(|member_state| {
        let (character, _, name) = state_style(member_state);
        format!("{character} {name}")
    });
    let _ = writeln!(text, "\n{:names$}  {}", "", legend.join("   "));
    text
}

fn render_svg_timeline(incident: &Incident) -> String {
    const LEFT_PX: i64 = 140;
    const RIGHT_PX: i64 = 940;
    const ROW_HEIGHT_PX: i64 = 28;
    let (from, to) = timeline_range(incident);
    let (plot_width, duration) = ((RIGHT_PX - LEFT_PX) as f64, (to - from).max(1) as f64);
    let x = |at: Timestamp| LEFT_PX + (plot_width * (at - from) as f64 / duration) as i64;
    let height = ROW_HEIGHT_PX * (incident.members.len() as i64 + 3);
    let mut text =
        format!("<svg viewBox=\"0 0 {RIGHT_PX} {height}\" font-size=\"14\" role=\"img\">\n");
    let _ = writeln!(
        text,
        "<text x=\"{LEFT_PX}\" y=\"16\">{}</text><text x=\"{RIGHT_PX}\" y=\"16\" text-anchor=\"end\">{}</text>",
        format_time(from, 1),
        format_time(to, 1)
    );
    for ((member, lane), row) in incident
        .members
        .iter()
        .zip(&incident.state_timelines)
        .zip(1..)
    {
        let (y, name) = (row * ROW_HEIGHT_PX, escape_markup(&member.name));
        let _ = writeln!(text, "<text x=\"0\" y=\"{}\">{name}</text>", y + 14);
        for (start, end, member_state) in clip_intervals(lane, (from, to)) {
            let (_, colour, name) = state_style(member_state);
            let (left, width) = (x(start), (x(end) - x(start)).max(1));
            let _ = writeln!(
                text,
                "<rect x=\"{left}\" y=\"{y}\" width=\"{width}\" height=\"18\" fill=\"{colour}\"><title>{name}</title></rect>"
            );
        }
    }
    let y = height - ROW_HEIGHT_PX;
    for (member_state, index) in LEGEND_STATES.into_iter().zip(0..) {
        let (_, colour, name) = state_style(member_state);
        let left = LEFT_PX + index * 160;
        let _ = writeln!(
            text,
            "<rect x=\"{left}\" y=\"{y}\" width=\"14\" height=\"14\" fill=\"{colour}\"/><text x=\"{}\" y=\"{}\">{name}</text>",
            left + 20,
            y + 12
        );
    }
    text + "</svg>\n"
}
