//! Removes the sentences of a status line that don't suit the screen or the reader.

use super::Narration;
use crate::model::frame::TextSpan;

impl Narration {
    /// Removes the advice to write again, for a screen without *Write*.
    pub fn remove_advice(&mut self) {
        // In every language, the advice is the emphasized sentence at the end.
        if self.retry_client.take().is_some()
            && let Some(TextSpan::Text(last)) = self.text.last_mut()
            && let Some((facts, _)) = last.split_once(" **")
        {
            last.truncate(facts.len());
        }
    }

    /// Keeps the sentences before the first one that `keeps` rejects, since later ones may refer to it. `keeps` gets a
    /// sentence without its member names, keys and values. If a sentence is removed, so is the answer to *Why?*.
    pub fn keep_sentences_while(&mut self, keeps: &dyn Fn(&str) -> bool) {
        let (mut kept, mut sentence, mut prose) = (Vec::new(), Vec::new(), String::new());
        let pieces = self.text.iter().flat_map(|span| match span {
            TextSpan::Text(text) => {
                let pieces = text.split_inclusive(". ");
                pieces.map(|it| TextSpan::Text(it.to_owned())).collect()
            }
            _ => vec![span.clone()],
        });
        for piece in pieces {
            prose.push_str(match &piece {
                TextSpan::Text(text) => text,
                _ => "_",
            });
            sentence.push(piece);
            if prose.ends_with(". ") {
                if !keeps(&prose) {
                    break;
                }
                kept.append(&mut sentence);
                prose.clear();
            }
        }
        if !keeps(&prose) {
            (self.text, self.has_answer) = (kept, false);
        }
    }
}
