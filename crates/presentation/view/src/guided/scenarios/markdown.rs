//! Finds the `quorum` code blocks of a Markdown document, as CommonMark defines them.

use pulldown_cmark::{CodeBlockKind, Event, LinkType, Parser, Tag, TagEnd};
use std::ops::Range;

/// The start of the element that holds a block below its image. `embed/blocks/illustration.js` looks for it too.
pub const DETAILS_START: &str = "<details data-quorum";

/// A fenced code block whose language is `quorum`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CodeBlock {
    /// The line of the opening fence, starting at 1. Line `n` of the script is line `line + n` of the document.
    pub line: usize,
    /// The block's text, without the indentation or the `>` of a list or quote around it.
    pub script: String,
    /// The bytes from the opening fence to the end of the block's last line, without its line ending.
    pub range: Range<usize>,
    /// Whether the block has a closing fence. Otherwise it ends with its list item, quote or document.
    pub is_closed: bool,
    /// Whether the block is the first thing in its list item, quote or document.
    pub is_first: bool,
    /// The offset of the [`DETAILS_START`] just above the block, if an export has put it there.
    pub details_offset: Option<usize>,
    /// The images between the previous block and this one.
    pub images_above: Vec<ImageReference>,
}

/// An image whose URL is written in place, in Markdown or as an `<img>`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ImageReference {
    pub url: Range<usize>,
    /// The bytes of a Markdown image's alt text, and that text without its escapes.
    pub alt: Option<(Range<usize>, String)>,
}

/// Returns the blocks in their order, including those in lists and quotes, but not those inside another fence or in the
/// front matter.
pub fn find_code_blocks(markdown: &str) -> Vec<CodeBlock> {
    let text = with_lf_for_lone_cr(markdown);
    let body = body_start(&text);
    let (mut blocks, mut open) = (Vec::new(), None::<CodeBlock>);
    let (mut line, mut counted) = (1, 0);
    // The context that the latest events give a block which comes next.
    let (mut is_first, mut details) = (true, None);
    let mut images = ImageCollector::default();
    for (event, range) in Parser::new(&text[body..]).into_offset_iter() {
        let range = body + range.start..body + range.end;
        let starts_container = matches!(event, Event::Start(Tag::Item | Tag::BlockQuote(_)));
        images.visit(&event, &range, &text);
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) if is_quorum(&info) => {
                line += text[counted..range.start].matches('\n').count();
                counted = range.start + text[range.start..].find(['`', '~']).unwrap_or(0);
                open = Some(CodeBlock {
                    line,
                    script: String::new(),
                    range: counted..line_end(&text, counted),
                    is_closed: false,
                    is_first,
                    images_above: images.take_before(details.unwrap_or(range.start)),
                    details_offset: details.take(),
                });
            }
            Event::Text(part) if let Some(block) = &mut open => {
                block.script.extend(part.split('\r'));
                block.range.end = line_end(&text, range.end.saturating_sub(1));
            }
            Event::End(TagEnd::CodeBlock) if let Some(mut block) = open.take() => {
                let rest = text.get(block.range.end..range.end).unwrap_or_default();
                if let Some(fence) = rest.find(['`', '~']) {
                    block.range.end = line_end(&text, block.range.end + fence);
                    block.is_closed = true;
                }
                blocks.push(block);
            }
            Event::Start(Tag::HtmlBlock) if is_open_details(&text[range.clone()]) => {
                details = text[range.start..].find('<').map(|it| range.start + it)
            }
            Event::End(TagEnd::HtmlBlock | TagEnd::Paragraph | TagEnd::Link) => {}
            Event::Html(_) | Event::Text(_) if details.is_some() => {}
            _ => details = None,
        }
        is_first = starts_container;
    }
    blocks
}

#[derive(Default)]
struct ImageCollector {
    found: Vec<ImageReference>,
    /// The alt text so far, while the parser is inside an image.
    alt: Option<(Range<usize>, String)>,
}

impl ImageCollector {
    fn take_before(&mut self, offset: usize) -> Vec<ImageReference> {
        self.found
            .drain(..)
            .filter(|it| it.url.end <= offset)
            .collect()
    }

    fn visit(&mut self, event: &Event, range: &Range<usize>, text: &str) {
        const SOURCE: &str = " src=\"";
        match (event, &mut self.alt) {
            (
                Event::Start(Tag::Image {
                    link_type: LinkType::Inline,
                    ..
                }),
                _,
            ) => {
                let start = range.start + "![".len();
                self.alt = Some((start..start, String::new()));
            }
            (Event::End(TagEnd::Image), Some((alt, _))) => {
                if let Some(at) = text[alt.end..range.end].find("](") {
                    alt.end += at;
                    let url = text[alt.end + "](".len()..range.end].trim_start_matches([' ', '<']);
                    let (start, length) =
                        (range.end - url.len(), url.find([' ', '>', ')', '\r', '\n']));
                    let (url, alt) = (start..start + length.unwrap_or(0), self.alt.clone());
                    self.found.push(ImageReference { url, alt });
                }
                self.alt = None;
            }
            (_, Some((bytes, plain))) => {
                bytes.end = bytes.end.max(range.end);
                *plain += if let Event::Text(part) | Event::Code(part) = event {
                    part
                } else {
                    " "
                };
            }
            (Event::Html(_) | Event::InlineHtml(_), None) => {
                for (at, _) in text[range.clone()].match_indices(SOURCE) {
                    let start = range.start + at + SOURCE.len();
                    let url = start..start + text[start..range.end].find('"').unwrap_or(0);
                    self.found.push(ImageReference { url, alt: None });
                }
            }
            _ => {}
        }
    }
}

/// Replaces each CR that ends a line by itself, which the parser doesn't accept everywhere. All offsets stay.
fn with_lf_for_lone_cr(markdown: &str) -> String {
    let lines: Vec<String> = markdown
        .split("\r\n")
        .map(|it| it.replace('\r', "\n"))
        .collect();
    lines.join("\r\n")
}

/// Returns the offset after any front matter in YAML or TOML.
fn body_start(text: &str) -> usize {
    let mut lines = text.split_inclusive('\n');
    let first = lines.next().unwrap_or_default();
    let (marker, mut end) = (first.trim_end(), first.len());
    // With a blank line after it, `---` is a rule or the border of a slide.
    if !["---", "+++"].contains(&marker) || text[end..].starts_with(['\r', '\n']) {
        return 0;
    }
    for line in lines {
        end += line.len();
        if line.trim_end() == marker {
            return end;
        }
    }
    0
}

/// Returns the offset of the line ending of the line that has the byte at `offset`.
fn line_end(text: &str, offset: usize) -> usize {
    let rest = text.as_bytes()[offset..].iter().position(|it| *it == b'\n');
    let end = rest.map_or(text.len(), |it| offset + it);
    end - usize::from(text[..end].ends_with('\r'))
}

fn is_open_details(html: &str) -> bool {
    html.trim_start().starts_with(DETAILS_START) && !html.contains("</details>")
}

/// Returns whether an info string names the language `quorum`. Pandoc and Quarto also write it as `{.quorum}`.
fn is_quorum(info: &str) -> bool {
    let mut words = info
        .trim_start_matches(['{', '.', ' '])
        .split([' ', '\t', '{', '}']);
    words.next() == Some("quorum")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_are_found_in_lists_and_quotes_but_not_in_other_fences() {
        let markdown = "```quorum\na\n```\n\n- item\n\n  ~~~quorum title\n  b\n\n  c\n  ~~~\n\n> ```{.quorum}\n> d\n> ```\n\n````md\n```quorum\nno\n```\n````\n\n```quorums\nno\n```\n```quorum\ne";
        for ending in ["\n", "\r\n", "\r"] {
            let blocks = find_code_blocks(&markdown.replace('\n', ending));
            let found: Vec<_> = blocks.iter().map(|it| (it.line, &it.script[..])).collect();
            assert_eq!(found, [(1, "a\n"), (7, "b\n\nc\n"), (13, "d\n"), (26, "e")]);
        }
    }

    #[test]
    fn front_matter_has_no_blocks_but_a_slide_between_rules_has() {
        let lines = |markdown: &str| -> Vec<usize> {
            find_code_blocks(markdown)
                .iter()
                .map(|it| it.line)
                .collect()
        };
        let block = "```quorum\na\n```\n";
        assert_eq!(lines(&format!("---\nx: |\n  ```quorum\n---\n{block}")), [5]);
        assert_eq!(
            lines(&format!("+++\nx = \'\'\'\n{block}\'\'\'\n+++\n{block}")),
            [8]
        );
        assert_eq!(lines(&format!("---\n\n{block}---\n{block}---\n")), [3, 7]);
    }
}
