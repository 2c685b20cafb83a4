//! Sorts a translation into the order of the English catalogue, so that the app needs no list of keys to index it.
//!
//! Only `build.rs` and the tests compile this file.

use std::collections::BTreeMap;

/// Returns a line for each of `keys`, which is empty if it has no translation, then the line `#`, then the other entries.
///
/// The lines before `#` have an empty key, since the keys are a fifth of the compressed file. The glossary's keep theirs,
/// because it looks its terms up by name.
pub(crate) fn order_by_keys<'a>(
    keys: &[&str],
    entries: impl Iterator<Item = (&'a str, &'a str)>,
) -> String {
    let mut texts: BTreeMap<&str, &str> = entries.collect();
    let line = |key: &&str| {
        let name = if key.starts_with("word.") { key } else { "" };
        texts
            .remove(*key)
            .map(|text| format!("{name} = {text}"))
            .unwrap_or_default()
    };
    let mut ordered: Vec<String> = keys.iter().map(line).collect();
    ordered.push("#".to_owned());
    ordered.extend(texts.iter().map(|(key, text)| format!("{key} = {text}")));
    ordered.join("\n")
}
