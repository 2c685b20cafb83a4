//! Parses Markdown. No other file knows the parser.
//!
//! A lesson uses little of it: headings, paragraphs, lists, tables, blocks of code, and within a line what is strong,
//! stressed, code or a link. HTML is text like any other.

use super::text::{Block, Link, Span};
use pulldown_cmark::{CodeBlockKind, Event, HeadingLevel, Options, Parser, Tag, TagEnd};
use std::ops::Range;

/// A parser event, and its place in the text.
type Item<'a> = (Event<'a>, Range<usize>);

/// A heading with everything up to the next one.
#[derive(Default)]
pub(super) struct Section<'a> {
    /// The heading; before the first one there is none.
    pub(super) heading: Option<Heading>,
    /// The fenced blocks that have a meaning in lessons, in order.
    pub(super) fences: Vec<Fence>,
    /// Everything else.
    text: Vec<Item<'a>>,
    /// Pictures, which a lesson does not show.
    pub(super) pictures: Vec<Range<usize>>,
}

pub(super) struct Heading {
    /// Whether it is one of the second level: `## `.
    pub(super) is_step: bool,
    pub(super) title: String,
    pub(super) bytes: Range<usize>,
}

/// A fenced block.
pub(super) struct Fence {
    /// The word behind the first fence, such as `quorum`. A `puzzle` is a `do` that counts the moves, and a story that
    /// starts the cluster of a step is a `cluster`.
    pub(super) word: String,
    pub(super) counts_moves: bool,
    pub(super) bytes: Range<usize>,
    /// The bytes between the fences; empty if there are none.
    pub(super) inside: Range<usize>,
}

/// Reads the sections in this part of a text. Fenced blocks with one of these words behind their first fence are kept
/// apart.
pub(super) fn sections<'a>(text: &'a str, bytes: Range<usize>, words: &[&str]) -> Vec<Section<'a>> {
    let start = bytes.start;
    let parser = Parser::new_ext(&text[bytes], Options::ENABLE_TABLES).into_offset_iter();
    let mut items = parser.map(|(event, at)| (event, at.start + start..at.end + start));
    let mut sections = vec![Section::default()];
    // How many lists and quotes are open: a heading within one begins nothing.
    let mut depth = 0;
    while let Some((event, bytes)) = items.next() {
        match event {
            Event::Start(Tag::List(_) | Tag::BlockQuote(_)) => depth += 1,
            Event::End(TagEnd::List(_) | TagEnd::BlockQuote(_)) => depth -= 1,
            _ => {}
        }
        if let Event::Start(Tag::Heading { level, .. }) = event {
            let title = until(&mut items, |end| matches!(end, TagEnd::Heading(_)));
            sections.push(Section {
                heading: Some(Heading {
                    is_step: level == HeadingLevel::H2 && depth == 0,
                    title: plain(&title),
                    bytes,
                }),
                ..Section::default()
            });
            continue;
        }
        let Some(section) = sections.last_mut() else {
            break;
        };
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(ref info))) => {
                let word = info.split_whitespace().next().unwrap_or_default();
                let word = word.to_ascii_lowercase();
                if !words.contains(&word.as_str()) {
                    section.text.push((event, bytes));
                    continue;
                }
                let lines = until(&mut items, |end| *end == TagEnd::CodeBlock);
                let inside = match (lines.first(), lines.last()) {
                    (Some((_, first)), Some((_, last))) => first.start..last.end,
                    _ => bytes.end..bytes.end,
                };
                let counts_moves = word == "puzzle";
                let is_first = section.heading.is_some() && section.fences.is_empty();
                let word = match &word[..] {
                    "puzzle" => "do".to_owned(),
                    "quorum" if is_first && starts(&text[inside.clone()]) => "cluster".to_owned(),
                    _ => word,
                };
                section.fences.push(Fence {
                    word,
                    counts_moves,
                    bytes,
                    inside,
                });
            }
            Event::Start(Tag::Image { .. }) => section.pictures.push(bytes),
            _ => section.text.push((event, bytes)),
        }
    }
    sections
}

/// Whether a story begins with `start`.
fn starts(story: &str) -> bool {
    let mut words = story
        .lines()
        .filter_map(|line| line.split_whitespace().next());
    words.find(|word| !word.starts_with('#')) == Some("start")
}

/// The items before the end of an element.
fn until<'a>(
    items: &mut dyn Iterator<Item = Item<'a>>,
    is_end: impl Fn(&TagEnd) -> bool,
) -> Vec<Item<'a>> {
    let is_inside = |(event, _): &Item<'_>| !matches!(event, Event::End(end) if is_end(end));
    items.take_while(is_inside).collect()
}

/// The words of a text without its markup.
fn plain(items: &[Item<'_>]) -> String {
    let texts = items.iter().map(|(event, _)| match event {
        Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => text.as_ref(),
        Event::SoftBreak | Event::HardBreak => " ",
        _ => "",
    });
    texts.collect()
}

impl Section<'_> {
    /// The fenced blocks with this word, in order.
    pub(super) fn fenced(&self, word: &str) -> impl DoubleEndedIterator<Item = &Fence> {
        self.fences.iter().filter(move |fence| fence.word == word)
    }

    /// The first text behind this byte.
    pub(super) fn text_after(&self, byte: usize) -> Option<Range<usize>> {
        let mut texts = self.text.iter().map(|(_, bytes)| bytes);
        texts.find(|bytes| bytes.start >= byte).cloned()
    }

    /// The text in this range as data. `link` gets the address and the place of each link, and returns where it leads.
    pub(super) fn blocks(
        &self,
        range: Range<usize>,
        link: &mut dyn FnMut(&str, Range<usize>) -> Option<Link>,
    ) -> Vec<Block> {
        let mut writer = Writer::default();
        let text = { self.text.iter() }.filter(|(_, bytes)| range.contains(&bytes.start));
        for (event, bytes) in text {
            match event {
                Event::Start(Tag::Link { dest_url, .. }) => {
                    writer.style.link = link(dest_url, bytes.clone());
                }
                Event::Start(tag) => writer.start(tag),
                Event::End(end) => writer.end(*end),
                Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                    writer.write(text, false);
                }
                Event::Code(text) => writer.write(text, true),
                Event::SoftBreak | Event::HardBreak => writer.write(" ", false),
                _ => {}
            }
        }
        writer.blocks
    }
}

/// Builds blocks from parser events.
#[derive(Default)]
struct Writer {
    blocks: Vec<Block>,
    /// The style of the next words.
    style: Span,
    /// The words of the current paragraph, item or cell.
    spans: Vec<Span>,
    /// The list that is open, with the number of its first item.
    list: Option<(Option<u64>, Vec<Vec<Span>>)>,
    /// How many lists are open, one in the other.
    depth: usize,
    /// The rows of the table that is open.
    rows: Vec<Vec<Vec<Span>>>,
}

impl Writer {
    fn start(&mut self, tag: &Tag<'_>) {
        match tag {
            Tag::Strong => self.style.strong = true,
            Tag::Emphasis => self.style.emphasis = true,
            Tag::List(first) => {
                self.list.get_or_insert_with(|| (*first, Vec::new()));
                self.depth += 1;
            }
            // The items of a list within an item come after it, on the same level.
            Tag::Item => self.end_item(),
            Tag::TableHead | Tag::TableRow => self.rows.push(Vec::new()),
            _ => {}
        }
    }

    fn end(&mut self, end: TagEnd) {
        match end {
            TagEnd::Strong => self.style.strong = false,
            TagEnd::Emphasis => self.style.emphasis = false,
            TagEnd::Link => self.style.link = None,
            TagEnd::Item => self.end_item(),
            TagEnd::List(_) => {
                self.depth -= 1;
                if self.depth == 0
                    && let Some((first, items)) = self.list.take()
                {
                    self.blocks.push(Block::List(first, items));
                }
            }
            TagEnd::TableCell => {
                let cell = std::mem::take(&mut self.spans);
                if let Some(row) = self.rows.last_mut() {
                    row.push(cell);
                }
            }
            TagEnd::Table => {
                let mut rows = std::mem::take(&mut self.rows);
                let columns = rows.first().map_or(0, Vec::len);
                { rows.iter_mut() }.for_each(|row| row.resize(columns, Vec::new()));
                self.blocks.push(Block::Table(rows));
            }
            TagEnd::CodeBlock => {
                let lines = std::mem::take(&mut self.spans).into_iter();
                let code: String = lines.map(|line| line.text).collect();
                self.blocks.push(Block::Code(code.trim_end().to_owned()));
            }
            // A paragraph within an item is a part of it.
            TagEnd::Paragraph if self.depth > 0 => self.write(" ", false),
            TagEnd::Paragraph | TagEnd::HtmlBlock => {
                let spans = trimmed(std::mem::take(&mut self.spans));
                self.blocks.push(Block::Paragraph(spans));
            }
            _ => {}
        }
    }

    fn end_item(&mut self) {
        let spans = trimmed(std::mem::take(&mut self.spans));
        if let (Some((_, items)), false) = (&mut self.list, spans.is_empty()) {
            items.push(spans);
        }
    }

    /// Adds words in the current style.
    fn write(&mut self, text: &str, code: bool) {
        self.style.code = code;
        let style = |span: &Span| (span.strong, span.emphasis, span.code, span.link.clone());
        let alike = |last: &&mut Span| style(last) == style(&self.style);
        if let Some(last) = self.spans.last_mut().filter(alike) {
            return last.text.push_str(text);
        }
        self.spans.push(Span {
            text: text.to_owned(),
            ..self.style.clone()
        });
    }
}

/// The same words without space at the end.
fn trimmed(mut spans: Vec<Span>) -> Vec<Span> {
    if let Some(last) = spans.last_mut() {
        last.text.truncate(last.text.trim_end().len());
    }
    spans.retain(|span| !span.text.is_empty());
    spans
}
