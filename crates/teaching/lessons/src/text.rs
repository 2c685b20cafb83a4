//! The texts of a lesson, as data to draw.

use super::highlight::HighlightTarget;

/// A text, and what it refers to.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Text {
    /// Paragraphs, lists and tables, in order.
    pub blocks: Vec<Block>,
    /// What has a halo while the text is read, at most [`MAX_HIGHLIGHTS`](super::MAX_HIGHLIGHTS): what its links and its `look`
    /// block refer to. [`Link::Mark`] is a place in this list.
    pub marks: Vec<HighlightTarget>,
}

impl Text {
    /// All words outside blocks of code, in order.
    pub fn spans(&self) -> impl Iterator<Item = &StyledSpan> {
        self.blocks.iter().flat_map(|block| match block {
            Block::Paragraph(spans) => spans.iter().collect::<Vec<_>>(),
            Block::List(_, items) => items.iter().flatten().collect(),
            Block::Table(rows) => rows.iter().flatten().flatten().collect(),
            Block::Code(_) => Vec::new(),
        })
    }
}

/// A block of a text, such as a paragraph.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Block {
    Paragraph(Vec<StyledSpan>),
    /// A list; with the number of its first item if it is numbered.
    List(Option<u64>, Vec<Vec<StyledSpan>>),
    /// A table: the first row is its head. All rows have as many cells as that.
    Table(Vec<Vec<Vec<StyledSpan>>>),
    /// Lines as they were written, for example commands.
    Code(String),
}

/// Words in one style.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct StyledSpan {
    /// Plain text, even if it looks like markup.
    pub text: String,
    /// A term where it is introduced: `**leader**`.
    pub strong: bool,
    /// Words that are stressed: `*all*`.
    pub emphasis: bool,
    /// Something as it is typed: `` `name` ``.
    pub code: bool,
    pub link: Option<Link>,
}

/// The target of a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Link {
    /// To a thing with a halo: its place in [`Text::marks`]. The words are a button that selects it.
    Mark(usize),
    /// To another lesson, by the name of its folder.
    Lesson(String),
    /// Out of the page: an address that begins with `http://` or `https://`.
    Web(String),
}
