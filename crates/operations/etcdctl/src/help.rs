//! What `--help` prints, and what is printed after a wrong flag.

use super::command::Command;
use super::flags::{Flag, HELP, Kind};
use std::fmt::Write;

/// The help for the last command of a path.
pub(crate) fn usage(path: &[&'static Command]) -> String {
    let (here, above) = (path[path.len() - 1], &path[..path.len() - 1]);
    let names: Vec<&str> = path.iter().map(|command| command.name()).collect();
    let line = names.join(" ");
    let name = line.split_once(' ').map_or(&line[..], |(_, name)| name);
    let mut text = format!("NAME:\n\t{name} - {}\n\nUSAGE:\n\t{line}", here.about);
    match here.usage.split_once(' ') {
        Some((_, arguments)) => text += &format!(" {arguments}"),
        None if here.sub.is_empty() => {}
        None => text += " <command>",
    }
    text.push('\n');
    let mut rows = Vec::new();
    commands(here, "", &mut rows);
    section(&mut text, "COMMANDS", &rows);
    let own = here.flags.iter().chain(here.persistent).chain([&HELP]);
    flags(&mut text, "OPTIONS", own);
    let inherited = above.iter().flat_map(|command| command.persistent);
    flags(&mut text, "GLOBAL OPTIONS", inherited);
    text.push('\n');
    text
}

/// Adds a row for each command below `here` that can be run.
fn commands(here: &Command, before: &str, rows: &mut Vec<(String, String)>) {
    for sub in here.sub {
        let name = format!("{before}{}", sub.name());
        if sub.run.is_some() {
            rows.push((name.clone(), sub.about.to_owned()));
        }
        commands(sub, &format!("{name} "), rows);
    }
}

fn flags<'a>(text: &mut String, title: &str, flags: impl Iterator<Item = &'a Flag>) {
    let row = |flag: &Flag| {
        let short = flag.short.map(|letter| format!("-{letter}, "));
        let value = match (flag.kind, flag.default) {
            (Kind::Bool, "false") => String::new(),
            (_, "") => "=\"\"".to_owned(),
            (_, default) => format!("={default}"),
        };
        let name = format!("{:4}--{}{value}", short.unwrap_or_default(), flag.name);
        (name, flag.about.to_owned())
    };
    section(text, title, &flags.map(row).collect::<Vec<_>>());
}

/// A list with a title; nothing if it is empty.
fn section(text: &mut String, title: &str, rows: &[(String, String)]) {
    let Some(width) = rows.iter().map(|(name, _)| name.len()).max() else {
        return;
    };
    let _ = write!(text, "\n{title}:\n");
    for (name, about) in rows {
        let _ = writeln!(text, "\t{name:width$}  {about}");
    }
}

/// What cobra prints after a wrong request in a transaction (`txn`).
pub(crate) fn short_usage(command: &Command) -> String {
    let mut text = format!("Usage:\n  {}\n", command.usage);
    flags(&mut text, "Flags", command.flags.iter());
    text.push('\n');
    text
}
