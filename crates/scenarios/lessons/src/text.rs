//! The rich text of a lesson as data for rendering: blocks, styled spans and links.

use super::highlight::HighlightTarget;

/// A passage of formatted lesson text with its highlight targets.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Text {
    pub blocks: Vec<Block>,
    /// The items (such as members) to highlight while the text is shown, at most `MAX_HIGHLIGHTS`. The author names
    /// them in links or in a code block tagged `look`. [`Link::Highlight`] indexes into this list.
    pub highlight_targets: Vec<HighlightTarget>,
}

impl Text {
    /// Returns all spans outside code blocks, in order.
    pub fn spans(&self) -> impl Iterator<Item = &StyledSpan> {
        self.blocks.iter().flat_map(|block| match block {
            Block::Paragraph(spans) => spans.iter().collect::<Vec<_>>(),
            Block::List(_, items) => items.iter().flatten().collect(),
            Block::Table(rows) => rows.iter().flatten().flatten().collect(),
            Block::Code(_) => Vec::new(),
        })
    }
}

/// A block-level element of lesson text, such as a paragraph.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Block {
    Paragraph(Vec<StyledSpan>),
    /// A list: its start number, if it is numbered, and its items.
    List(Option<u64>, Vec<Vec<StyledSpan>>),
    /// A table as rows of cells. The first row is the header, and all rows have the same length.
    Table(Vec<Vec<Vec<StyledSpan>>>),
    /// A code block, such as shell commands.
    Code(String),
}

/// A piece of lesson text with uniform formatting.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StyledSpan {
    /// The plain text, to be displayed literally even if it looks like markup.
    pub text: String,
    /// Whether the text is bold (`**leader**`), which marks a term where it is introduced.
    pub strong: bool,
    /// Whether the text is italic (`*all*`).
    pub emphasis: bool,
    /// Whether the text is inline code.
    pub code: bool,
    pub link: Option<Link>,
}

impl StyledSpan {
    pub(super) fn plain(text: &str) -> StyledSpan {
        StyledSpan {
            text: text.to_owned(),
            ..StyledSpan::default()
        }
    }
}

/// The target of a link in lesson text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Link {
    /// A highlight target, as an index into [`Text::highlight_targets`]. The link is rendered as a button that selects the target.
    Highlight(usize),
    /// Another lesson, identified by its folder name. A link to a step has the one-based step number after the name, as
    /// in the app's URLs: `keys&step=2`.
    Lesson(String),
    /// An external `http://` or `https://` URL.
    Web(String),
}

/// Separates the lesson's name from the step number in a [`Link::Lesson`].
const STEP_SEPARATOR: &str = "&step=";

impl Link {
    pub(crate) fn to_lesson(name: &str, step: Option<usize>) -> Link {
        Link::Lesson(match step {
            Some(step) => format!("{name}{STEP_SEPARATOR}{step}"),
            None => name.to_owned(),
        })
    }

    /// Splits the target of a [`Link::Lesson`] into the lesson's name and the one-based step number, if it has one.
    pub fn split_lesson_target(target: &str) -> (&str, Option<usize>) {
        match target.split_once(STEP_SEPARATOR) {
            Some((name, step)) => (name, step.parse().ok()),
            None => (target, None),
        }
    }
}
