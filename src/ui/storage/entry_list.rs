//! Stored lists of `name:value` entries, separated by spaces. Lesson progress and quiz scores have this form.

#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct EntryList(pub String);

impl EntryList {
    pub fn get(&self, name: &str) -> Option<&str> {
        let (_, value) = entries(&self.0).find(|(other, _)| *other == name)?;
        Some(value)
    }

    /// Sets the value of an entry. A new or changed entry moves to the end.
    pub fn set(&mut self, name: &str, value: &str) {
        if self.get(name) == Some(value) {
            return;
        }
        let others = entries(&self.0).filter(|(other, _)| *other != name);
        let mut text = String::new();
        for (name, value) in others.chain([(name, value)]) {
            text += &format!(" {name}:{value}");
        }
        self.0 = text.split_off(1);
    }

    /// Sets each entry of `after` that is not in `before`. Other entries stay, since another tab may have written them.
    pub fn apply_changes(&mut self, before: &str, after: &str) {
        for entry in entries(after).filter(|entry| entries(before).all(|old| old != *entry)) {
            self.set(entry.0, entry.1);
        }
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
    }

    #[test]
    fn changes_of_one_tab_keep_those_of_another() {
        let mut stored = EntryList("a:done b:1 other:2".to_owned());
        stored.apply_changes("a:1 b:1", "a:1 b:2 c:1");
        assert_eq!(stored.0, "a:done other:2 b:2 c:1");
    }
}
