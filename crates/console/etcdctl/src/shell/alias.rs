//! Aliases as in interactive bash: the built-ins `alias` and `unalias`, and alias expansion.

use crate::output::Output;
use quorum_shell::EXIT_USAGE;
use quorum_shell::grammar::{Scanner, first_word};
use quorum_shell::options::flags_only;
use std::collections::BTreeMap;

/// The maximum number of aliases expanded in one command line. Nested aliases can multiply exponentially.
const MAX_EXPANSIONS: usize = 500;

/// The text of each alias, by name.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub(super) struct Aliases(BTreeMap<String, String>);

impl Aliases {
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    /// Runs `alias [-p] [NAME[=TEXT] …]` and returns its exit status. Fails only on an unsupported option.
    pub(crate) fn run_alias(&mut self, args: &[String], out: &mut Output) -> Result<u8, String> {
        let count = args.iter().take_while(|arg| arg.starts_with('-')).count();
        let (options, args) = args.split_at(count);
        let definition =
            |name: &str, text: &str| format!("alias {name}='{}'", text.replace('\'', "'\\''"));
        if flags_only("p", &[]).parse("alias", options)?.has('p') || args.is_empty() {
            for (name, text) in &self.0 {
                out.println(&definition(name, text));
            }
        }
        let mut code = 0;
        for arg in args {
            let message = match (arg.split_once('='), self.0.get(arg)) {
                (Some((name, text)), _) if is_alias_name(name) => {
                    self.0.insert(name.to_owned(), text.to_owned());
                    continue;
                }
                (_, Some(text)) => {
                    out.println(&definition(arg, text));
                    continue;
                }
                (Some((name, _)), _) if !name.is_empty() => format!("`{name}': invalid alias name"),
                _ => format!("{arg}: not found"),
            };
            out.eprintln(&format!("alias: {message}"));
            code = 1;
        }
        Ok(code)
    }

    /// Runs `unalias [-a] NAME …` and returns its exit status. Fails only on an unsupported option.
    pub(crate) fn run_unalias(&mut self, args: &[String], out: &mut Output) -> Result<u8, String> {
        let options = flags_only("a", &[]).parse("unalias", args)?;
        if options.has('a') {
            self.0.clear();
            return Ok(0);
        }
        if options.operands.is_empty() {
            out.eprintln("unalias: usage: unalias [-a] name [name ...]");
            return Ok(EXIT_USAGE);
        }
        let mut code = 0;
        for name in options.operands {
            if self.0.remove(name).is_none() {
                out.eprintln(&format!("unalias: {name}: not found"));
                code = 1;
            }
        }
        Ok(code)
    }

    /// Returns `line` with each unquoted alias in the place of a command name replaced by its text.
    pub(crate) fn expand(&self, line: &str) -> Result<String, String> {
        let mut expansion = Expansion::default();
        expansion.append(line, self)?;
        Ok(expansion.text)
    }
}

fn is_alias_name(name: &str) -> bool {
    !name.is_empty() && first_word(name) == name && !name.contains(['/', '$', '`', '\\', '\'', '"'])
}

/// The state of the alias expansion of one command line.
#[derive(Default)]
struct Expansion<'a> {
    text: String,
    scanner: Scanner,
    /// The aliases whose text is being expanded. They aren't expanded again, so `alias ls='ls -l'` terminates.
    active: Vec<&'a str>,
    /// Whether the previous word was an alias that ends in a blank, which makes the next word a candidate too.
    follows_blank: bool,
    count: usize,
}

impl<'a> Expansion<'a> {
    fn append(&mut self, mut rest: &'a str, aliases: &'a Aliases) -> Result<(), String> {
        loop {
            let starts_word = self.scanner.is_between_words() && !rest.starts_with("\\\n");
            let word = if starts_word { first_word(rest) } else { "" };
            let is_candidate = !word.is_empty()
                && (std::mem::take(&mut self.follows_blank) || self.scanner.expects_command())
                && !self.active.contains(&word);
            if let Some(text) = aliases.0.get(word).filter(|_| is_candidate) {
                self.count += 1;
                if self.count > MAX_EXPANSIONS {
                    return Err(format!(
                        "this console expands at most {MAX_EXPANSIONS} aliases per line"
                    ));
                }
                self.active.push(word);
                // The first word of the text is a candidate wherever the alias stands.
                self.follows_blank = true;
                self.append(text, aliases)?;
                self.active.pop();
                self.follows_blank = text.ends_with([' ', '\t']);
                rest = &rest[word.len()..];
            } else if let Some(token) = self.scanner.next_token(&mut rest) {
                self.text.push_str(token);
            } else {
                return Ok(());
            }
        }
    }
}
