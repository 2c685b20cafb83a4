//! Parses redirections and here-documents.

use super::{Parser, Piece, Redirect, Unfinished, Word, wrong};

impl Parser<'_> {
    /// Parses a redirection, if there is one here.
    pub(super) fn redirect(&mut self, all: &mut Vec<Redirect>) -> Result<bool, Unfinished> {
        let digits = self.rest().bytes().take_while(u8::is_ascii_digit).count();
        let (number, sign) = self.rest().split_at(digits);
        let both = digits == 0 && sign.starts_with("&>");
        if !both && !sign.starts_with(['<', '>']) {
            return Ok(false);
        }
        let reads = sign.starts_with('<');
        let of = match number {
            "" if reads => 0,
            "" | "1" if !reads => 1,
            "2" if !reads => 2,
            "0" if reads => 0,
            other => {
                return wrong(format!(
                    "only file descriptors 1 and 2 can be redirected, not {other}"
                ));
            }
        };
        self.at += digits + usize::from(both);
        if self.eat("<<<") {
            self.blanks();
            let mut text = self.target()?;
            text.push(Piece::Quoted("\n".to_owned()));
            all.push(Redirect::Text(text));
        } else if self.eat("<<") {
            all.push(Redirect::Text(self.document()?));
        } else if self.eat("<") {
            all.push(Redirect::Input(self.target()?));
        } else if !both && self.eat(">&") {
            let to = self.reserved();
            let Ok(to @ 1..=2) = to.parse() else {
                return wrong("expected 1 or 2 after >&, as in 2>&1");
            };
            self.at += 1;
            all.push(Redirect::Copy(of, to));
        } else {
            let appends = self.eat(">>");
            self.at += usize::from(!appends);
            self.eat("|");
            all.push(Redirect::File(of, self.target()?, appends));
            if both {
                all.push(Redirect::Copy(2, 1));
            }
        }
        Ok(true)
    }

    /// The word after `<`, `>` or `<<<`.
    fn target(&mut self) -> Result<Word, Unfinished> {
        self.blanks();
        let word = self.word()?;
        match word.is_empty() {
            true => wrong("expected a file name after < or >"),
            false => Ok(word),
        }
    }

    /// The here-document of a `<<EOF`, which begins on the next line.
    fn document(&mut self) -> Result<Word, Unfinished> {
        let indented = self.eat("-");
        self.blanks();
        let typed = self.reserved();
        self.at += typed.len();
        let end = typed.replace(['\'', '"', '\\'], "");
        if end.is_empty() {
            return wrong("expected a delimiter after <<, as in <<EOF");
        }
        let line = self.rest().find('\n').ok_or(Unfinished::More)? + self.at;
        let (line, mut at) = self.documents.unwrap_or((line, line + 1));
        let mut text = String::new();
        loop {
            let rest = self.text.get(at..).ok_or(Unfinished::More)?;
            let found = rest.split('\n').next().unwrap_or_default();
            at += found.len() + 1;
            let found = match indented {
                true => found.trim_start_matches('\t'),
                false => found,
            };
            if found == end {
                break;
            }
            if at > self.text.len() {
                return Err(Unfinished::More);
            }
            text.push_str(found);
            text.push('\n');
        }
        self.documents = Some((line, at.min(self.text.len())));
        self.typed.push_str(&format!("\n{text}{end}"));
        if end != typed {
            return Ok(vec![Piece::Quoted(text)]);
        }
        let mut word = Vec::new();
        Parser::of(&text).in_quotes(&mut word, false)?;
        Ok(word)
    }
}
