//! Reverse search of the console's command history (Ctrl-R), as in Bash.

use super::State;

/// The state of an active Ctrl-R search of the command history.
pub(crate) struct HistorySearch {
    /// The input line from before the search, which is restored on cancel.
    saved_input: String,
    /// The history line that matches the search text, if any.
    pub matched_line: Option<String>,
}

impl State {
    /// Starts a history search for the current input, or moves an active search to the next older match.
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

    /// Sets the input line and updates the match of an active history search.
    pub(super) fn set_input(&mut self, line: String) {
        let narrows = line.starts_with(&self.input);
        self.input = line;
        if let Some(search) = &mut self.search {
            search.matched_line = None;
            // If the search text was only extended, the current match may still fit.
            let newer = if narrows { self.history_offset } else { 0 };
            self.find_in_history(newer.saturating_sub(1));
        }
    }

    /// Searches the history backwards for a line that contains the input, and makes that line the match. `newer` is the
    /// number of recent lines to skip. Changes nothing if no line matches or the input is empty.
    fn find_in_history(&mut self, newer: usize) {
        let older = self.shell.history().iter().rev().enumerate().skip(newer);
        let mut older = older.filter(|(_, line)| line.contains(&self.input));
        let found = older.next().filter(|_| !self.input.is_empty());
        if let (Some(search), Some((index, line))) = (&mut self.search, found) {
            search.matched_line = Some(line.clone());
            self.history_offset = index + 1;
        }
    }

    /// Ends the history search and puts the match in the input line, or restores the previous input if nothing matched.
    /// Returns whether there was a match.
    pub(super) fn accept_search(&mut self) -> bool {
        let search = self.search.as_mut();
        let Some(line) = search.and_then(|search| search.matched_line.take()) else {
            self.cancel_search();
            return false;
        };
        (self.input, self.search) = (line, None);
        true
    }

    /// Ends the history search and restores the previous input. Returns whether a search was active.
    pub(super) fn cancel_search(&mut self) -> bool {
        let search = self.search.take();
        let was_active = search.is_some();
        if let Some(search) = search {
            (self.input, self.history_offset) = (search.saved_input, 0);
        }
        was_active
    }
}
