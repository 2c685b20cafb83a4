//! Commands after the expansion of their words.

use super::command_kind::CommandKind;
use super::expand::{Expansion, NotExpanded};
use super::streams::{Streams, To};
use super::within::within;
use crate::env::Env;
use quorum_shell::grammar::{Redirect, ShellCommand, ShellCommandKind};

/// A command whose words and redirections are known.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ExpandedCommand {
    pub kind: CommandKind,
    /// Redirections, except that to a file.
    pub streams: Streams,
    /// The file of `> FILE`, and whether to append to it (`>>`).
    pub file: Option<(String, bool)>,
    /// Standard input, if it is redirected or comes through a pipe.
    pub input: Option<String>,
    /// See [`Shell::typed`](super::Shell::typed).
    pub typed: String,
}

/// Expands the words of a command, and resolves its redirections.
pub(super) fn expanded(
    command: &ShellCommand,
    expansion: &mut Expansion<'_>,
) -> Result<ExpandedCommand, NotExpanded> {
    let mut given = 0;
    let kind = match &command.kind {
        ShellCommandKind::Simple(words) => {
            let words = expansion.words(words)?;
            given = words.len();
            within(words, expansion.env).map_err(NotExpanded::CannotRun)?
        }
        ShellCommandKind::For(name, words, body) => {
            CommandKind::For(name.clone(), expansion.words(words)?, body.clone())
        }
        ShellCommandKind::Subshell(list) => CommandKind::Subshell(list.clone(), None),
    };
    let typed = match &kind {
        // The values of variables say more than their names, and a `sudo` in front says nothing here.
        CommandKind::Simple(words, _)
            if command.text.contains(['$', '`', '*', '{']) || words.len() < given =>
        {
            let text = shlex::try_join(words.iter().map(String::as_str));
            text.unwrap_or_else(|_| command.text.clone())
        }
        _ => command.text.clone(),
    };
    let mut expanded = ExpandedCommand {
        kind,
        streams: Streams::default(),
        file: None,
        input: None,
        typed,
    };
    for redirect in &command.redirects {
        expanded.redirect(redirect, expansion)?;
    }
    Ok(expanded)
}

impl ExpandedCommand {
    fn redirect(
        &mut self,
        redirect: &Redirect,
        expansion: &mut Expansion<'_>,
    ) -> Result<(), NotExpanded> {
        let Streams { out, err } = &mut self.streams;
        match redirect {
            Redirect::HereDoc(text) => self.input = Some(expansion.text(text)?),
            Redirect::Input(file) => {
                let path = expansion.text(file)?;
                self.input = Some(read(&path, expansion.env).map_err(NotExpanded::Wrong)?);
            }
            Redirect::Duplicate(of, to) => {
                let to = if *to == 1 { *out } else { *err };
                *if *of == 1 { out } else { err } = to;
            }
            Redirect::Output(of, file, appends) => {
                let path = expansion.text(file)?;
                let to = match path.as_str() {
                    "/dev/null" => Some(To::Nowhere),
                    "/dev/stderr" => Some(To::Err),
                    "/dev/stdout" => Some(To::Out),
                    _ => None,
                };
                if let Some(to) = to {
                    *if *of == 2 { err } else { out } = to;
                    return Ok(());
                }
                let obstacle = expansion.env.obstacle(&path);
                let why = if *of == 2 {
                    "stderr can go to a file only together with stdout: > FILE 2>&1".to_owned()
                } else if *err == To::Out {
                    "put > FILE before 2>&1, or stderr will not go to the file".into()
                } else if let Some(why) = obstacle {
                    format!("{path}: {why}")
                } else {
                    self.file = Some((path, *appends));
                    return Ok(());
                };
                return Err(NotExpanded::Wrong(why));
            }
        }
        Ok(())
    }
}

/// Reads a text file.
pub(super) fn read(path: &str, env: &Env) -> Result<String, String> {
    match env.text(path) {
        _ if path == "/dev/null" => Ok(String::new()),
        Some(text) => Ok(text),
        None if env.is_directory(path) => Err(format!("{path}: Is a directory")),
        None if env.is_known(path) => Err(format!(
            "this console cannot display {path}; for a snapshot, use etcdutl snapshot status"
        )),
        None => Err(format!("{path}: No such file or directory")),
    }
}
