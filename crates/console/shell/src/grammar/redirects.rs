//! Parses redirections and here-documents.

use super::{Parser, Redirect, SyntaxError, Word, WordPart, syntax_error};

impl Parser<'_> {
    /// Parses a redirection at the current position and appends it to `all`. Returns whether there was one.
    pub(super) fn parse_redirect(&mut self, all: &mut Vec<Redirect>) -> Result<bool, SyntaxError> {
        let digits = self.rest().bytes().take_while(u8::is_ascii_digit).count();
        let (number, op) = self.rest().split_at(digits);
        let both = digits == 0 && op.starts_with("&>");
        if !both && !op.starts_with(['<', '>']) {
            return Ok(false);
        }
        let reads = op.starts_with('<');
        let fd = match number {
            "" if reads => 0,
            "" | "1" if !reads => 1,
            "2" if !reads => 2,
            "0" if reads => 0,
            other => {
                return syntax_error(format!(
                    "only file descriptors 1 and 2 can be redirected, not {other}"
                ));
            }
        };
        self.pos += digits + usize::from(both);
        if self.eat("<<<") {
            self.skip_blanks();
            let mut text = self.parse_redirect_target()?;
            text.push(WordPart::Quoted("\n".to_owned()));
            all.push(Redirect::HereDoc(text));
        } else if self.eat("<<") {
            all.push(Redirect::HereDoc(self.parse_heredoc()?));
        } else if self.eat("<") {
            all.push(Redirect::Input(self.parse_redirect_target()?));
        } else if !both && self.eat(">&") {
            let to = self.peek_word();
            let Ok(to @ 1..=2) = to.parse() else {
                return syntax_error("expected 1 or 2 after >&, as in 2>&1");
            };
            self.pos += 1;
            all.push(Redirect::Duplicate(fd, to));
        } else {
            let appends = self.eat(">>");
            self.pos += usize::from(!appends);
            self.eat("|");
            all.push(Redirect::Output(fd, self.parse_redirect_target()?, appends));
            if both {
                all.push(Redirect::Duplicate(2, 1));
            }
        }
        Ok(true)
    }

    /// Parses the word after `<`, `>` or `<<<`.
    fn parse_redirect_target(&mut self) -> Result<Word, SyntaxError> {
        self.skip_blanks();
        let word = self.parse_word()?;
        if word.is_empty() {
            return syntax_error("expected a file name after < or >");
        }
        Ok(word)
    }

    /// Parses the delimiter after `<<`, and returns the here-document's body, which starts on the next line.
    fn parse_heredoc(&mut self) -> Result<Word, SyntaxError> {
        let strip_tabs = self.eat("-");
        self.skip_blanks();
        let raw = self.peek_word();
        self.pos += raw.len();
        let end = raw.replace(['\'', '"', '\\'], "");
        if end.is_empty() {
            return syntax_error("expected a delimiter after <<, as in <<EOF");
        }
        let mut newlines = self.rest().match_indices('\n').map(|(at, _)| at + self.pos);
        let line = newlines.find(|at| !self.text[..*at].ends_with('\\'));
        let line = line.ok_or(SyntaxError::Incomplete)?;
        let (line, mut at) = self.heredoc_span.unwrap_or((line, line + 1));
        let mut text = String::new();
        loop {
            let rest = self.text.get(at..).ok_or(SyntaxError::Incomplete)?;
            let mut found = rest.split('\n').next().unwrap_or_default();
            at += found.len() + 1;
            if strip_tabs {
                found = found.trim_start_matches('\t');
            }
            if found == end {
                break;
            }
            if at > self.text.len() {
                return Err(SyntaxError::Incomplete);
            }
            text.push_str(found);
            text.push('\n');
        }
        self.heredoc_span = Some((line, at.min(self.text.len())));
        self.heredoc_source.push_str(&format!("\n{text}{end}"));
        if end != raw {
            return Ok(vec![WordPart::Quoted(text)]);
        }
        let mut word = Vec::new();
        Parser::new(&text, self.depth).parse_double_quoted(&mut word, false)?;
        Ok(word)
    }
}
