//! Shell commands after word expansion, with their redirections resolved.

use super::command_form::CommandForm;
use super::expand::{ExpandError, Expander};
use super::streams::{Redirections, Sink};
use super::wrappers::strip_wrappers;
use crate::env::Env;
use quorum_shell::grammar::{Redirect, ShellCommand, ShellCommandKind};

/// A shell command whose words are expanded and whose redirections are resolved.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct ExpandedCommand {
    pub form: CommandForm,
    /// The destinations of stdout and stderr after redirections such as `2>&1`. For `> FILE`, see `output_file`.
    pub redirections: Redirections,
    /// The target of `> FILE`, and whether to append to it (`>>`).
    pub output_file: Option<(String, bool)>,
    /// The contents of standard input, if it is redirected or piped.
    pub stdin: Option<String>,
    /// The command as the console displays it; see [`Shell::command_text`](super::Shell::command_text).
    pub text: String,
    /// Whether the command is a stage of a pipeline or a background job, and so can't change the shell's own state.
    pub is_in_subshell: bool,
}

/// Expands the words of a command and resolves its redirections.
pub(super) fn expand_command(
    command: &ShellCommand,
    expander: &mut Expander<'_>,
) -> Result<ExpandedCommand, ExpandError> {
    let (mut word_count, mut has_stdin) = (0, true);
    let kind = match &command.kind {
        ShellCommandKind::Simple(words) => {
            let words = expander.expand_words(words)?;
            word_count = words.len();
            let inner = strip_wrappers(words, expander.env).map_err(ExpandError::Invalid)?;
            has_stdin = inner.has_stdin;
            inner.form
        }
        ShellCommandKind::For(name, words, body) => {
            CommandForm::For(name.clone(), expander.expand_words(words)?, body.clone())
        }
        ShellCommandKind::Subshell(list) => CommandForm::Subshell(list.clone(), None),
    };
    let text = match &kind {
        // Show expanded values, which are more informative than variable names, and omit wrappers such as `sudo`.
        CommandForm::Simple(words, _)
            if command.text.contains(['$', '`', '*', '{']) || words.len() < word_count =>
        {
            let text = shlex::try_join(words.iter().map(String::as_str));
            text.unwrap_or_else(|_| command.text.clone())
        }
        _ => command.text.clone(),
    };
    let mut expanded = ExpandedCommand {
        form: kind,
        redirections: Redirections::default(),
        output_file: None,
        stdin: None,
        text,
        is_in_subshell: false,
    };
    for redirect in &command.redirects {
        expanded.apply_redirect(redirect, expander)?;
    }
    if !has_stdin {
        expanded.stdin = Some(String::new());
    }
    Ok(expanded)
}

impl ExpandedCommand {
    fn apply_redirect(
        &mut self,
        redirect: &Redirect,
        expander: &mut Expander<'_>,
    ) -> Result<(), ExpandError> {
        let Redirections { out, err } = &mut self.redirections;
        match redirect {
            Redirect::HereDoc(text) => self.stdin = Some(expander.expand_unsplit(text)?),
            Redirect::Input(file) => {
                let path = expander.expand_unsplit(file)?;
                self.stdin = Some(read_file(&path, expander.env).map_err(ExpandError::BadFile)?);
            }
            Redirect::Duplicate(fd, to) => {
                let to = if *to == 1 { *out } else { *err };
                *if *fd == 1 { out } else { err } = to;
            }
            Redirect::Output(fd, file, appends) => {
                let path = expander.expand_unsplit(file)?;
                let to = match path.as_str() {
                    "/dev/null" => Some(Sink::DevNull),
                    "/dev/stderr" => Some(Sink::Stderr),
                    "/dev/stdout" => Some(Sink::Stdout),
                    _ => None,
                };
                if let Some(to) = to {
                    *if *fd == 2 { err } else { out } = to;
                    return Ok(());
                }
                let unwritable_reason = expander.env.unwritable_reason(&path);
                let reason = if *fd == 2 {
                    "stderr can go to a file only together with stdout: > FILE 2>&1".to_owned()
                } else if *err == Sink::Stdout {
                    "put > FILE before 2>&1, or stderr will not go to the file".into()
                } else if let Some(reason) = unwritable_reason {
                    return Err(ExpandError::BadFile(format!("{path}: {reason}")));
                } else {
                    self.output_file = Some((expander.env.resolve(&path), *appends));
                    return Ok(());
                };
                return Err(ExpandError::Invalid(reason));
            }
        }
        Ok(())
    }
}

/// Reads a text file from the simulated file system.
pub(super) fn read_file(path: &str, env: &Env) -> Result<String, String> {
    match env.read_file(path) {
        _ if path == "/dev/null" => Ok(String::new()),
        Some(text) => Ok(text),
        None if env.is_directory(path) => Err(format!("{path}: Is a directory")),
        None if env.path_exists(path) => Err(format!(
            "this console cannot display {path}; for a snapshot, use etcdutl snapshot status"
        )),
        None => Err(format!("{path}: No such file or directory")),
    }
}
