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

/// Truncates an etcd key to `limit` columns. A path keeps its last segment, since Kubernetes keys share a long prefix.
pub fn truncate_key(key: &str, limit: usize) -> String {
    match key.rsplit_once('/') {
        Some((_, name)) if display_width(key) > limit && !name.is_empty() => {
            truncate(&format!("…/{name}"), limit)
        }
        _ => truncate(key, limit),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_path_keeps_its_last_segment() {
        for (key, shown) in [
            ("/registry/pods/default/web", "…/web"),
            ("/registry/namespaces/default", "…/defau…"),
            ("load/3", "load/3"),
            ("/registry/", "/regist…"),
            ("temperature", "tempera…"),
        ] {
            assert_eq!(truncate_key(key, 8), shown);
        }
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
