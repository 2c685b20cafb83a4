//! Looking for a line of the history (Ctrl-R), as in bash.

use super::State;

/// A search that goes on.
pub struct HistorySearch {
    /// The input line before it.
    saved_input: String,
    /// The line that was found.
    pub matched_line: Option<String>,
}

impl State {
    /// Begins to look for what is typed, or goes on with older lines.
    pub(super) fn search_history(&mut self) {
        if self.search.is_none() {
            self.history_offset = 0;
            self.search = Some(HistorySearch {
                saved_input: self.input.clone(),
                matched_line: None,
            });
        }
        self.find_in_history(self.history_offset);
    }

    /// The input line has changed.
    pub(super) fn set_input(&mut self, line: String) {
        let narrows = line.starts_with(&self.input);
        self.input = line;
        if let Some(search) = &mut self.search {
            search.matched_line = None;
            // With more letters the line that was found may still be the right one.
            let newer = if narrows { self.history_offset } else { 0 };
            self.find_in_history(newer.saturating_sub(1));
        }
    }

    /// Finds the latest line that contains what is typed, apart from the last `newer` ones.
    fn find_in_history(&mut self, newer: usize) {
        let older = self.shell.history().iter().rev().enumerate().skip(newer);
        let mut older = older.filter(|(_, line)| line.contains(&self.input));
        let found = older.next().filter(|_| !self.input.is_empty());
        if let (Some(search), Some((index, line))) = (&mut self.search, found) {
            search.matched_line = Some(line.clone());
            self.history_offset = index + 1;
        }
    }

    /// Ends the search. The line that was found becomes the input line; without one it is what it was before. Returns
    /// whether there was one.
    pub(super) fn accept_search(&mut self) -> bool {
        let found = self
            .search
            .as_mut()
            .and_then(|search| search.matched_line.take());
        match found {
            Some(line) => {
                (self.input, self.search) = (line, None);
                true
            }
            None => {
                self.cancel_search();
                false
            }
        }
    }

    /// Ends the search, and restores the input line. Returns whether there was a search.
    pub(super) fn cancel_search(&mut self) -> bool {
        let search = self.search.take();
        let was_active = search.is_some();
        if let Some(search) = search {
            (self.input, self.history_offset) = (search.saved_input, 0);
        }
        was_active
    }
}
