//! File names from titles, which are safe in a zip, a URL and every common file system.

/// The maximum length of a name without its extension, in bytes. File systems allow 255 for the whole name.
const MAX_STEM_BYTES: usize = 80;

/// Returns the letters and digits of `title`, in any script and in lower case, with a hyphen between words. Returns
/// `None` if it has none.
pub fn file_stem(title: &str) -> Option<String> {
    // The other characters outside ASCII are dropped, since many are marks inside a word.
    let is_separator =
        |it: char| it.is_ascii() || it.is_whitespace() || ('\u{2010}'..='\u{303f}').contains(&it);
    let mut stem = String::new();
    for character in title.chars().flat_map(char::to_lowercase) {
        if stem.len() + character.len_utf8() > MAX_STEM_BYTES {
            break;
        }
        if character.is_alphanumeric() {
            stem.push(character);
        } else if is_separator(character) && !stem.ends_with('-') {
            stem.push('-');
        }
    }
    let stem = stem.trim_matches('-');
    let suffix = if is_windows_reserved_name(stem) {
        "-cluster"
    } else {
        ""
    };
    (!stem.is_empty()).then(|| format!("{stem}{suffix}"))
}

/// Returns whether Windows reserves the name, whatever its extension.
fn is_windows_reserved_name(stem: &str) -> bool {
    let port = stem.strip_prefix("com").or(stem.strip_prefix("lpt"));
    ["con", "prn", "aux", "nul"].contains(&stem)
        || port.is_some_and(|it| it.chars().count() == 1 && !it.starts_with(char::is_alphabetic))
}

/// Returns the stem for `title`, with a number if `taken` has it already.
pub(super) fn distinct_stem(title: &str, taken: &[String]) -> String {
    let plain = file_stem(title).unwrap_or_else(|| "cluster".to_owned());
    let (mut stem, mut number) = (plain.clone(), 1);
    while taken.contains(&stem) {
        number += 1;
        stem = format!("{plain}-{number}");
    }
    stem
}
