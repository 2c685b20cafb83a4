//! A report for a ticket: what happened, the lines that show it, and who led when. As Markdown to paste, or as an HTML page of
//! its own.

use super::outline::{Standing, stretches};
use super::sentences::{self, Told};
use super::stamp::{self, Timestamp};
use super::{Incident, Line};
use quorum_words::tr;
use std::fmt::Write;

/// How many lines are quoted for each finding.
const QUOTED: usize = 4;

/// The report as Markdown. The timeline is drawn with characters, since few trackers show pictures from a text.
pub fn markdown(incident: &Incident) -> String {
    let (title, [seen, writes]) = (title(incident), head(incident));
    let mut text = format!("# {title}\n\n{seen}\n\n**{writes}**\n");
    for ((told, quotes), number) in items(incident).into_iter().zip(1..) {
        let _ = write!(text, "\n{number}. **{}** {}\n", told.what, told.then);
        if !told.next.is_empty() {
            let _ = write!(text, "\n   {}\n", told.next);
        }
        text += "\n   ```\n";
        for quote in quotes {
            let _ = writeln!(text, "   {quote}");
        }
        text += "   ```\n";
    }
    let _ = write!(text, "\n```\n{}```\n", drawn(incident));
    for remark in sentences::remarks(incident) {
        let _ = write!(text, "\n- {remark}");
    }
    text + "\n"
}

/// The report as a page, with everything in one file.
pub fn html(incident: &Incident) -> String {
    let title = escaped(&title(incident));
    let [seen, writes] = head(incident).map(|text| escaped(&text));
    let mut text = format!(
        "<!doctype html>\n<meta charset=\"utf-8\">\n<meta name=\"viewport\" content=\"width=device-width\">\n<title>{title}</title>\n<style>{STYLE}</style>\n<h1>{title}</h1>\n<p>{seen}</p>\n<p><b>{writes}</b></p>\n{}<ol>\n",
        picture(incident)
    );
    for (told, quotes) in items(incident) {
        let [what, then, next, quotes] =
            [told.what, told.then, told.next, quotes.join("\n")].map(|text| escaped(&text));
        let _ = writeln!(
            text,
            "<li><b>{what}</b> {then}\n<p>{next}</p>\n<pre>{quotes}</pre>"
        );
    }
    text += "</ol>\n<ul>\n";
    for remark in sentences::remarks(incident) {
        let _ = writeln!(text, "<li>{}", escaped(&remark));
    }
    text + "</ul>\n"
}

const STYLE: &str = "body{font:16px/1.5 system-ui,sans-serif;max-width:960px;margin:32px auto;padding:0 16px;color:#1a202c;background:#fff}pre{overflow:auto;font-size:13px;padding:8px;background:#f1f5f9}li{margin:16px 0}svg{width:100%;height:auto}";

fn title(incident: &Incident) -> String {
    let day = stamp::format_date(incident.span.0);
    tr!("ticket.title", day = day)
}

/// How much was seen, and whether clients could write.
fn head(incident: &Incident) -> [String; 2] {
    let answer = sentences::answer(incident);
    let names: Vec<&str> = incident
        .members
        .iter()
        .map(|member| &member.name[..])
        .collect();
    let writes = format!("{} {}", answer.writes, answer.quiet);
    [
        tr!(
            "ticket.seen",
            seen = answer.seen,
            members = names.join(", ")
        ),
        writes.trim_end().to_owned(),
    ]
}

/// The findings and what is not understood, each with its first lines.
fn items(incident: &Incident) -> Vec<(Told, Vec<String>)> {
    let quote = |line: &Line| {
        let text = incident.quote(*line).unwrap_or_default();
        format!("{}:{}  {text}", incident.file(*line), line.number)
    };
    let mut items: Vec<(Told, Vec<String>)> = Vec::new();
    for group in sentences::groups(incident) {
        let lines = group
            .findings
            .iter()
            .flat_map(|place| &incident.findings[*place].lines);
        items.push((group.told, lines.take(QUOTED).map(quote).collect()));
    }
    let what = sentences::answer(incident).unknown;
    let lines = incident
        .unknown()
        .iter()
        .map(|(line, _)| quote(line))
        .collect();
    items.extend((!what.is_empty()).then(|| {
        (
            Told {
                what,
                ..Told::default()
            },
            lines,
        )
    }));
    items
}

fn escaped(text: &str) -> String {
    text.replace('&', "&amp;")
        .replace('<', "&lt;")
        .replace('>', "&gt;")
}

/// What the timeline shows: the time around the findings, or everything if there are none.
fn window(incident: &Incident) -> (Timestamp, Timestamp) {
    let (first, last) = incident.span;
    let shown = incident
        .findings
        .iter()
        .filter(|finding| finding.what != super::What::Began);
    let begins = shown.clone().map(|finding| finding.from);
    let ends = shown.map(|finding| finding.until.unwrap_or(last));
    let (from, to) = (begins.min().unwrap_or(first), ends.max().unwrap_or(last));
    let margin = ((to - from) / 8).max(stamp::SECOND);
    ((from - margin).max(first), (to + margin).min(last))
}

/// How a state is drawn: a character, a colour, and its name.
fn look(standing: Standing) -> (char, &'static str, &'static str) {
    match standing {
        Standing::Leader => ('█', "#1d4ed8", tr!("ticket.leader")),
        Standing::Follower => ('─', "#94a3b8", tr!("ticket.follower")),
        Standing::Candidate => ('?', "#f59e0b", tr!("ticket.candidate")),
        Standing::Paused => ('z', "#7c3aed", tr!("ticket.paused")),
        Standing::Down => ('×', "#dc2626", tr!("ticket.down")),
        Standing::Unknown => (' ', "none", tr!("ticket.unknown")),
    }
}

const SHOWN: [Standing; 5] = [
    Standing::Leader,
    Standing::Follower,
    Standing::Candidate,
    Standing::Paused,
    Standing::Down,
];

/// The timeline in characters.
fn drawn(incident: &Incident) -> String {
    const WIDTH: i64 = 72;
    let (from, to) = window(incident);
    let longest = incident
        .members
        .iter()
        .map(|member| member.name.chars().count());
    let names = longest.max().unwrap_or(0);
    let (begins, ends) = (stamp::format_time(from, 1), stamp::format_time(to, 1));
    let gap = (WIDTH as usize).saturating_sub(begins.len() + ends.len());
    let mut text = format!("{:names$}  {begins}{}{ends}\n", "", " ".repeat(gap));
    for (member, lane) in incident.members.iter().zip(&incident.lanes) {
        let parts = stretches(lane, (from, to));
        let drawn = (0..WIDTH).map(|column| {
            let at = from + (to - from) / (2 * WIDTH) * (2 * column + 1);
            let now = parts
                .iter()
                .find(|(from, to, _)| (*from..*to).contains(&at));
            now.map_or(' ', |(.., standing)| look(*standing).0)
        });
        let _ = writeln!(
            text,
            "{:names$}  {}",
            member.name,
            drawn.collect::<String>().trim_end()
        );
    }
    let legend = SHOWN.map(|standing| {
        let (character, _, name) = look(standing);
        format!("{character} {name}")
    });
    let _ = writeln!(text, "\n{:names$}  {}", "", legend.join("   "));
    text
}

/// The timeline as a picture (SVG).
fn picture(incident: &Incident) -> String {
    const LEFT: i64 = 140;
    const RIGHT: i64 = 940;
    const ROW: i64 = 28;
    let (from, to) = window(incident);
    let x = |at: Timestamp| {
        LEFT + ((RIGHT - LEFT) as f64 * (at - from) as f64 / (to - from).max(1) as f64) as i64
    };
    let height = ROW * (incident.members.len() as i64 + 3);
    let mut text =
        format!("<svg viewBox=\"0 0 {RIGHT} {height}\" font-size=\"14\" role=\"img\">\n");
    let _ = writeln!(
        text,
        "<text x=\"{LEFT}\" y=\"16\">{}</text><text x=\"{RIGHT}\" y=\"16\" text-anchor=\"end\">{}</text>",
        stamp::format_time(from, 1),
        stamp::format_time(to, 1)
    );
    for ((member, lane), row) in incident.members.iter().zip(&incident.lanes).zip(1..) {
        let y = row * ROW;
        let _ = writeln!(
            text,
            "<text x=\"0\" y=\"{}\">{}</text>",
            y + 14,
            escaped(&member.name)
        );
        for (begins, ends, standing) in stretches(lane, (from, to)) {
            let (_, colour, name) = look(standing);
            let (left, width) = (x(begins), (x(ends) - x(begins)).max(1));
            let _ = writeln!(
                text,
                "<rect x=\"{left}\" y=\"{y}\" width=\"{width}\" height=\"18\" fill=\"{colour}\"><title>{name}</title></rect>"
            );
        }
    }
    let y = height - ROW;
    for (standing, place) in SHOWN.into_iter().zip(0..) {
        let (_, colour, name) = look(standing);
        let left = LEFT + place * 160;
        let _ = writeln!(
            text,
            "<rect x=\"{left}\" y=\"{y}\" width=\"14\" height=\"14\" fill=\"{colour}\"/><text x=\"{}\" y=\"{}\">{name}</text>",
            left + 20,
            y + 12
        );
    }
    text + "</svg>\n"
}
