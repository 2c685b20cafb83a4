//! The syntax of a URL's query and fragment.

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

/// The characters to escape. Paths and typed logs stay readable, and a space becomes `+`.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b',')
    .remove(b'/')
    .remove(b':')
    .remove(b'(')
    .remove(b')')
    .remove(b' ');

/// The characters to escape in a fragment. A parenthesis or a final full stop would end a link in Markdown or a chat.
const ESCAPED_IN_FRAGMENT: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b':');

pub(crate) fn encode_fragment(text: &str) -> String {
    utf8_percent_encode(text, ESCAPED_IN_FRAGMENT).collect()
}

pub(crate) fn decode(text: &str) -> String {
    percent_decode_str(text).decode_utf8_lossy().into_owned()
}

/// Returns the names and values of a query without its `?`.
pub(crate) fn parse(query: &str) -> impl Iterator<Item = (String, String)> {
    let decode = |text: &str| decode(&text.replace('+', " "));
    let pairs = query
        .split('&')
        .map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    pairs
        .filter(|(name, _)| !name.is_empty())
        .map(move |(name, value)| (decode(name), decode(value)))
}

/// Returns the query with its `?`, or nothing if there are no parameters.
pub(crate) fn format(parameters: &[(String, String)]) -> String {
    let mut query = String::new();
    for (name, value) in parameters {
        query.push(if query.is_empty() { '?' } else { '&' });
        query.extend(utf8_percent_encode(name, ESCAPED));
        if !value.is_empty() {
            query.push('=');
            query.extend(utf8_percent_encode(value, ESCAPED));
        }
    }
    query.replace(' ', "+")
}
