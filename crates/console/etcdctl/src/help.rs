//! Usage text, printed for `--help` and after a usage error.

use super::command::{Command, inherited_flags, own_flags, path_name, subcommands};
use super::flags::{Flag, FlagKind, HELP_FLAG};
use super::version::Release;
use std::fmt::Write;

/// Returns the help text for the last command in `path`.
pub(crate) fn usage(release: &Release, path: &[&'static Command]) -> String {
    let (current, line) = (path[path.len() - 1], path_name(path));
    let name = line.split_once(' ').map_or(&line[..], |(_, name)| name);
    let mut text = format!("NAME:\n\t{name} - {}\n\nUSAGE:\n\t{line}", current.about);
    match current.usage.split_once(' ') {
        Some((_, arguments)) => text += &format!(" {arguments}"),
        None if current.subcommands.is_empty() => {}
        None => text += " <command>",
    }
    text.push('\n');
    let mut rows = Vec::new();
    collect_command_rows(release, path, "", &mut rows);
    write_section(&mut text, "COMMANDS", &rows);
    let own = own_flags(release, path).into_iter();
    write_flags(&mut text, "OPTIONS", own.chain([&HELP_FLAG]));
    write_flags(
        &mut text,
        "GLOBAL OPTIONS",
        inherited_flags(release, path).into_iter(),
    );
    text.push('\n');
    text
}

/// Appends a row of name and description for each runnable descendant of the last command in `path`.
fn collect_command_rows(
    release: &Release,
    path: &[&'static Command],
    prefix: &str,
    rows: &mut Vec<(String, String)>,
) {
    for sub in subcommands(release, path) {
        let name = format!("{prefix}{}", sub.name());
        if sub.handler.is_some() {
            rows.push((name.clone(), sub.about.to_owned()));
        }
        collect_command_rows(release, &[path, &[sub]].concat(), &format!("{name} "), rows);
    }
}

fn write_flags<'a>(text: &mut String, title: &str, flags: impl Iterator<Item = &'a Flag>) {
    let row = |flag: &Flag| {
        let short = flag.short.map(|letter| format!("-{letter}, "));
        let value = match (flag.kind, flag.default) {
            (FlagKind::Bool, "false") => String::new(),
            (_, "") => "=\"\"".to_owned(),
            (_, default) => format!("={default}"),
        };
        let name = format!("{:4}--{}{value}", short.unwrap_or_default(), flag.name);
        (name, flag.about.to_owned())
    };
    write_section(text, title, &flags.map(row).collect::<Vec<_>>());
}

/// Appends a titled two-column list to `text`, unless `rows` is empty.
fn write_section(text: &mut String, title: &str, rows: &[(String, String)]) {
    let Some(width) = rows.iter().map(|(name, _)| name.len()).max() else {
        return;
    };
    let _ = write!(text, "\n{title}:\n");
    for (name, about) in rows {
        let _ = writeln!(text, "\t{name:width$}  {about}");
    }
}

/// Returns the short usage text that cobra prints after an invalid request inside `txn`.
pub(crate) fn short_usage(release: &Release, path: &[&'static Command]) -> String {
    let mut text = format!("Usage:\n  {}\n", path[path.len() - 1].usage);
    write_flags(&mut text, "Flags", own_flags(release, path).into_iter());
    text.push('\n');
    text
}
