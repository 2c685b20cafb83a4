//! Stored lists of `name:value` entries, separated by spaces. Lesson progress and quiz scores have this form.

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct EntryList(pub String);

impl EntryList {
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        let (_, value) = entries(&self.0).find(|(other, _)| *other == name)?;
        Some(value)
    }

    /// Sets the value of an entry. A new or changed entry moves to the end, and an empty value removes it.
    pub(crate) fn set(&mut self, name: &str, value: &str) {
        if self.get(name).unwrap_or_default() == value {
            return;
        }
        let others = entries(&self.0).filter(|(other, _)| *other != name);
        let mut text = String::new();
        for (name, value) in others.chain([(name, value)]).filter(|it| !it.1.is_empty()) {
            text += &format!(" {name}:{value}");
        }
        self.0 = text.trim_start().to_owned();
    }

    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        entries(&self.0).map(|(name, _)| name)
    }
}

fn entries(text: &str) -> impl Iterator<Item = (&str, &str)> {
    let words = text.split_ascii_whitespace();
    words.filter_map(|word| word.rsplit_once(':'))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn changed_entry_moves_to_the_end_and_malformed_ones_are_dropped() {
        let mut list = EntryList("a:1 junk b:2 c:3".to_owned());
        list.set("a", "1");
        assert_eq!(list.0, "a:1 junk b:2 c:3");
        list.set("b", "4");
        assert_eq!(list.0, "a:1 c:3 b:4");
        assert_eq!((list.get("b"), list.get("junk")), (Some("4"), None));
        list.set("c", "");
        assert_eq!(list.0, "a:1 b:4");
    }
}
