//! The status line as text that an image can wrap.

use super::Narration;
use crate::model::frame::TextSpan;
use crate::model::member_names::Names;
use crate::text::text_layout::{StyledText, TextStyle};

impl StyledText {
    pub fn of_status_line(narration: &Narration, names: &Names) -> StyledText {
        let mut styled = StyledText::default();
        for span in &narration.text {
            match span {
                TextSpan::Text(text) if narration.is_verbatim => {
                    styled.push(text, TextStyle::Plain)
                }
                TextSpan::Text(text) => styled.push_with_emphasis(text),
                TextSpan::Member(id, term) => {
                    styled.push(&names.member(*id), TextStyle::Member(*term))
                }
                TextSpan::Code(text) => styled.push(text, TextStyle::Code),
            }
        }
        styled
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_raft::{NodeId, Term};

    #[test]
    fn status_line_is_styled_and_a_value_stays_verbatim() {
        let narration = Narration {
            text: vec![
                TextSpan::Member(NodeId(2), Term(1)),
                TextSpan::Text(" **cannot commit** ".into()),
                TextSpan::Code("**a**\n</text>".into()),
            ],
            ..Narration::default()
        };
        let runs: Vec<_> = StyledText::of_status_line(&narration, &Names::default())
            .runs()
            .collect();
        let expected = [
            ("infra2", TextStyle::Member(Term(1))),
            (" ", TextStyle::Plain),
            ("cannot commit", TextStyle::Emphasis),
            (" ", TextStyle::Plain),
            ("**a** </text>", TextStyle::Code),
        ];
        assert_eq!(runs, expected.map(|(text, style)| (text.to_owned(), style)));
    }
}
