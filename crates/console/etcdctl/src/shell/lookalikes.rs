//! Warnings about Unicode lookalikes in pasted commands: non-breaking spaces, curly quotes and long dashes.

use quorum_base::pasted::is_odd_space;
use quorum_shell::grammar::{CommandList, ShellCommandKind, WordPart};

/// Returns a warning about the first unquoted lookalike space, quote or dash. The command still runs, treating the
/// character as literal text like bash does.
pub(super) fn find_warning(list: &CommandList) -> Option<String> {
    let mut commands = list.iter().flat_map(|pipeline| &pipeline.commands);
    commands.find_map(|command| match &command.kind {
        ShellCommandKind::Simple(words) => words.iter().find_map(|word| check_word(word)),
        ShellCommandKind::For(_, words, body) => {
            let head = words.iter().find_map(|word| check_word(word));
            head.or_else(|| find_warning(body))
        }
        ShellCommandKind::Subshell(list) => find_warning(list),
    })
}

fn check_word(word: &[WordPart]) -> Option<String> {
    word.iter().find_map(|part| match part {
        WordPart::Unquoted(text) => check_text(text),
        WordPart::CommandSubstitution(list, _) => find_warning(list),
        _ => None,
    })
}

fn check_text(text: &str) -> Option<String> {
    if let Some(space) = text.chars().find(|c| is_odd_space(*c)) {
        let (shown, number) = (text.replace(is_odd_space, "␣"), u32::from(space));
        return Some(format!(
            "note: ␣ in {shown} is U+{number:04X}, which does not separate words; use an ordinary space"
        ));
    }
    let value = text.split_once('=').map_or(text, |(_, value)| value);
    let mut candidates = [text, value].into_iter();
    if let Some(quote) =
        candidates.find_map(|text| text.chars().next().filter(|c| "“”„‘’".contains(*c)))
    {
        return Some(format!(
            "note: the shell does not treat {quote} in {text} as a quote; use \" or '"
        ));
    }
    let name = text.strip_prefix(['–', '—', '−'])?;
    name.starts_with(|c: char| c.is_ascii_alphabetic() || c == '-')
        .then(|| format!("note: {text} begins with a long dash; type - or -- for an option"))
}
