//! Items that exist only because they were released. The project itself uses none of them.
#![allow(deprecated, reason = "the deprecated items use each other")]

use super::{
    Catalogue, Language, TemplatePart, catalogue_entries, interpolate, language, parse_template,
    slug,
};
use crate::key_lookup::SORTED_KEYS;
use crate::{Key, tr};
use std::fmt::Display;

/// Now [`translation`](super::translation).
#[deprecated(note = "use `tr!`, or `view::Wording` for the engine's messages")]
pub fn other(key: &str, english: &'static str) -> &'static str {
    let own = catalogue_entries(language().file()).find(|(own, _)| *own == key);
    own.map_or(english, |(_, text)| text)
}

/// Returns the translation stored under `key`, or `english` if there is none.
#[deprecated(note = "use `tr!`, or `view::Wording` for the engine's messages")]
pub fn translation_or_english(key: &str, english: &'static str) -> &'static str {
    if language() == Language::English {
        return english;
    }
    other(key, english)
}

/// Translates an English sentence of the engine (an error, a claim of the checks) into this thread's language. A
/// sentence that the catalogue does not have stays English.
///
/// Errors and claims have translations of their own now: `view::Wording`.
#[deprecated(note = "use `view::Wording`")]
pub fn translate(text: &str) -> String {
    let Some(Catalogue { by_key: spoken, .. }) = Catalogue::current() else {
        return text.to_owned();
    };
    let whole = ["text", "property"].map(|kind| format!("{kind}.{}", slug(text)));
    if let Some(whole) = whole.iter().find_map(|key| spoken.get(&**key)) {
        return (*whole).to_owned();
    }
    let texts = catalogue_entries(include_str!("released.txt")).map(|(key, english)| {
        let told = spoken.get(key).copied();
        (english, told.unwrap_or_else(|| other(key, english)))
    });
    let found = texts.chain([(SEEN, SEEN)]).filter_map(|(english, told)| {
        let pieces: Vec<TemplatePart> = parse_template(english).collect();
        Some((told, recognize(&pieces, text)?))
    });
    // Of several matches, the one with the least text in its placeholders.
    let filled = |fills: &Fills| -> usize { fills.iter().map(|(_, value)| value.len()).sum() };
    let Some((told, fills)) = found.min_by_key(|(_, fills)| filled(fills)) else {
        return text.to_owned();
    };
    let fills = fills.into_iter();
    let fills: Vec<(&str, String)> = fills.map(|(name, it)| (name, translate(it))).collect();
    let fills = fills.iter().map(|(name, it)| (*name, it as &dyn Display));
    interpolate(told, &fills.collect::<Vec<_>>())
}

/// A claim with the moment when it was seen to hold.
const SEEN: &str = "{claim} ({step}, {time})";

/// The values of the placeholders in a text.
type Fills<'a> = Vec<(&'static str, &'a str)>;

fn recognize<'a>(pieces: &[TemplatePart], text: &'a str) -> Option<Fills<'a>> {
    match pieces {
        [] => text.is_empty().then(Vec::new),
        [TemplatePart::Words(words), more @ ..] => recognize(more, text.strip_prefix(words)?),
        [TemplatePart::Place(name), more @ ..] => {
            let ends = text.char_indices().map(|(at, one)| at + one.len_utf8());
            let mut ends = ends.take_while(|end| fits(name, &text[..*end]));
            ends.find_map(|end| {
                let mut fills = recognize(more, &text[end..])?;
                fills.push((name, &text[..end]));
                Some(fills)
            })
        }
    }
}

/// Whether a text can be the value of a placeholder: these names stand for one word, the others for any words.
fn fits(name: &str, text: &str) -> bool {
    let one_word = ["member", "leader", "index", "term", "n"].contains(&name);
    !(one_word && text.contains(' '))
}

/// Does nothing, since all texts are in the program.
#[deprecated(note = "all texts are in the program")]
pub fn learn(_: Language, _: String) {}

/// Does nothing, since all texts are in the program.
#[deprecated(note = "all texts are in the program")]
pub fn learn_more(_: Language, _: String) {}

/// Does nothing, since all texts are in the program.
#[deprecated(note = "all texts are in the program")]
pub fn learn_tools() {}

/// Always `true`, since all texts are in the program.
#[deprecated(note = "all texts are in the program")]
pub fn knows_all(_: Language) -> bool {
    true
}

/// Always `true`, since all texts are in the program.
#[deprecated(note = "all texts are in the program")]
pub fn is_known(_: Language) -> bool {
    true
}

quorum_base::deprecated_aliases! {
    "TemplatePart" => pub use crate::TemplatePart as Piece;
    "catalogue_entries" => pub fn lines(file: &'static str) -> impl Iterator<Item = (&'static str, &'static str)> { crate::catalogue_entries(file) }
    "key_index" => pub const fn place(key: &str) -> usize { crate::key_index(key) }
    "set_language" => pub fn speak(language: Language) { crate::set_language(language) }
    "template_parts" => pub fn pieces(key: crate::Key) -> impl Iterator<Item = crate::TemplatePart> { crate::template_parts(key) }
    "tr" => pub fn say(key: crate::Key) -> &'static str { crate::tr(key) }
    "tr_by_index" => pub fn say_at(index: usize) -> &'static str { crate::tr_by_index(index) }
    "tr_with" => pub fn tell(key: crate::Key, values: &[(&str, &dyn std::fmt::Display)]) -> String { crate::tr_with(key, values) }
    "translation_or_english" => pub fn translation(key: &str, english: &'static str) -> &'static str { crate::translation_or_english(key, english) }
}

#[doc(hidden)]
#[deprecated = "renamed to `tr!`"]
#[macro_export]
macro_rules! say { ($($args:tt)*) => { $crate::tr!($($args)*) }; }

#[doc(hidden)]
#[deprecated = "renamed to `tr!`"]
#[macro_export]
macro_rules! tell { ($($args:tt)*) => { $crate::tr!($($args)*) }; }

/// Returns a key's index in the catalogue, for use with [`tr_by_index`]. Intended to be evaluated at compile time.
#[deprecated = "use `key!`"]
pub const fn key_index(key: &str) -> usize {
    Key::named(key).key_index as usize
}

/// Returns the translated message at a catalogue index from [`key_index`], or `""` if the index is out of range.
#[deprecated = "use `tr`"]
pub fn tr_by_index(index: usize) -> &'static str {
    name_at(index).map_or("", |name| tr(Key::named(name)))
}

/// Returns a key that has the catalogue index `index`.
fn name_at(index: usize) -> Option<&'static str> {
    let mut keys = SORTED_KEYS.iter();
    keys.find_map(|(name, (at, _))| (usize::from(*at) == index).then_some(*name))
}
