//! JSON output that matches Go's `encoding/json`: compact, with `<`, `>` and `&` escaped.

use serde_json::Value;

pub(crate) fn to_go_json(json: &Value) -> String {
    // These characters can only occur inside JSON strings, so replacing them everywhere is safe.
    json.to_string()
        .replace('<', "\\u003c")
        .replace('>', "\\u003e")
        .replace('&', "\\u0026")
        .replace('\u{2028}', "\\u2028")
        .replace('\u{2029}', "\\u2029")
}

/// Returns whether Go's `omitempty` would omit a field with this value.
pub(crate) fn is_empty(value: &Value) -> bool {
    match value {
        Value::Null => true,
        Value::Bool(is_set) => !is_set,
        Value::Number(number) => number.as_u64() == Some(0),
        Value::String(text) => text.is_empty(),
        Value::Array(items) => items.is_empty(),
        Value::Object(_) => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn output_matches_go_encoding_json() {
        let json = json!({
            "header": { "revision": 2 },
            "kvs": [{ "key": "Zm9v" }],
            "took": "1.2ms \"<&>\"\n",
            "ok": true,
            "id": u64::MAX,
        });
        assert_eq!(
            to_go_json(&json),
            concat!(
                r#"{"header":{"revision":2},"kvs":[{"key":"Zm9v"}],"#,
                r#""took":"1.2ms \"\u003c\u0026\u003e\"\n","ok":true,"id":18446744073709551615}"#
            )
        );
        // Go has used these short escapes since 1.22.
        assert_eq!(to_go_json(&json!("\u{8}\u{c}")), r#""\b\f""#);
    }
}
