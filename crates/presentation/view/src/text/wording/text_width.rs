//! Measures and truncates keys and values by their display width in a monospaced font.

/// Returns a character's approximate width in monospace columns. An exact Unicode table isn't worth its download size.
fn char_width(character: char) -> usize {
    match u32::from(character) {
        // Combining marks, joiners, variation selectors and skin tones.
        0x300..=0x36F | 0x200B..=0x200F | 0xFE00..=0xFE0F | 0x1_F3FB..=0x1_F3FF => 0,
        // Hangul, symbols, CJK, full-width forms and emoji.
        0x1100..=0x115F | 0x2600..=0xD7FF | 0xF900..=0xFF60 | 0x1_F000.. => 2,
        _ => 1,
    }
}

/// Returns the approximate width of `text` in monospace columns.
pub fn display_width(text: &str) -> usize {
    // The check mark and cross that label replies are narrow, unlike their neighbours in Unicode.
    let narrow = text.matches(['✓', '✕']).count();
    text.chars().map(char_width).sum::<usize>() - narrow
}

/// Truncates `text` to `limit` monospace columns, ending it with an ellipsis if it was too long.
pub fn truncate(text: &str, limit: usize) -> String {
    if display_width(text) <= limit {
        return text.to_owned();
    }
    let mut used = 0;
    let fits = |character: &char| {
        used += char_width(*character);
        used < limit
    };
    text.chars().take_while(fits).chain(['…']).collect()
}

/// Truncates `text` to `limit` columns by replacing its middle with an ellipsis.
pub(super) fn truncate_middle(text: &str, limit: usize) -> String {
    if display_width(text) <= limit {
        return text.to_owned();
    }
    let (mut used, mut start) = (0, text.len());
    for (at, character) in text.char_indices().rev() {
        used += char_width(character);
        if used > limit.saturating_sub(1) / 2 {
            break;
        }
        // A combining mark must not lose its letter.
        if char_width(character) > 0 {
            start = at;
        }
    }
    truncate(text, limit - display_width(&text[start..])) + &text[start..]
}

/// Truncates a value to `limit` columns. One that ends in a digit keeps both ends, since versions and counters differ
/// only there.
pub fn truncate_value(value: &str, limit: usize) -> String {
    if value.ends_with(|it: char| it.is_ascii_digit()) {
        truncate_middle(value, limit)
    } else {
        truncate(value, limit)
    }
}

/// Returns the last segment of a path, or all of `key` if that is empty.
pub(super) fn last_segment(key: &str) -> &str {
    key.rsplit('/')
        .next()
        .filter(|it| !it.is_empty())
        .unwrap_or(key)
}

/// Truncates an etcd key to `limit` columns. A path keeps its last segment, since Kubernetes keys share a long prefix.
/// If that is too long as well it keeps both ends, since the names of replicas differ only in a suffix.
pub fn truncate_key(key: &str, limit: usize) -> String {
    let name = last_segment(key);
    if name == key || display_width(key) <= limit {
        truncate(key, limit)
    } else if display_width(name) + 2 <= limit {
        format!("…/{name}")
    } else {
        truncate_middle(name, limit)
    }
}

/// Truncates a command such as `del /a/b` or `/a/b = c` to `limit` columns. Its keys lose their prefixes first; a
/// URL does not.
pub fn truncate_command(command: &str, limit: usize) -> String {
    if display_width(command) <= limit {
        return command.to_owned();
    }
    let (keys, value) = command.split_at(command.find('=').unwrap_or(command.len()));
    let words = keys.split(' ').map(|word| {
        if word.contains("://") {
            word.to_owned()
        } else {
            truncate_key(word, display_width(last_segment(word)) + 2)
        }
    });
    truncate_middle(&(words.collect::<Vec<_>>().join(" ") + value), limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_path_keeps_its_last_segment() {
        for (key, shown) in [
            ("/registry/pods/default/web", "…/web"),
            ("/registry/namespaces/default", "default"),
            ("/registry/pods/nginx-7c5d-x2k", "ngin…x2k"),
            ("/a/日本語日本語", "日本…語"),
            ("load/3", "load/3"),
            ("/registry/", "/regist…"),
            ("temperature", "tempera…"),
        ] {
            assert_eq!(truncate_key(key, 8), shown);
        }
    }

    #[test]
    fn long_value_keeps_its_version() {
        assert_eq!(
            ["nginx:1.25", "Terminating", "v1"].map(|it| truncate_value(it, 6)),
            ["ngi…25", "Termi…", "v1"]
        );
    }

    #[test]
    fn long_command_keeps_the_name_and_the_value() {
        assert_eq!(
            truncate_command("/registry/pods/nginx = v2", 20),
            "…/nginx = v2"
        );
        assert_eq!(
            truncate_command("del /registry/pods/nginx", 20),
            "del …/nginx"
        );
        assert_eq!(
            truncate_command("/registry/pods/web=lib/nginx", 20),
            "…/web=lib/nginx"
        );
        assert_eq!(
            truncate_command("app/config/db = postgres16", 20),
            "…/db = postgres16"
        );
        assert_eq!(
            truncate_command("http://infra1/metrics", 15),
            "http://…metrics"
        );
        assert_eq!(truncate_command("del /pods/nginx", 20), "del /pods/nginx");
    }

    #[test]
    fn truncation_counts_columns_and_keeps_combining_marks() {
        for (text, shown) in [
            ("alice", "alice"),
            ("alexander", "alex…"),
            ("日本", "日本"),
            ("日本語", "日本…"),
            ("jose\u{301}phine", "jose\u{301}…"),
            ("🙂🙂🙂", "🙂🙂…"),
        ] {
            assert_eq!(truncate(text, 5), shown);
        }
    }
}
