//! Marks, which are what a text refers to and shows with a halo, and links.

use super::Parser;
use crate::lesson::Question;
use crate::mark::{Mark, Part};
use crate::markdown::{Fence, Heading, Section, sections};
use crate::text::{Block, Link, Text};
use quorum_raft::Index;
use quorum_script::{FragmentParser, ScriptError, closest_match};
use std::ops::Range;

/// How many things can have a halo at the same time.
pub const MAX_MARKS: usize = 3;

const PARTS: [(&str, Part); 7] = [
    ("write", Part::Write),
    ("log", Part::Log),
    ("keys", Part::Keys),
    ("timeline", Part::Timeline),
    ("console", Part::Console),
    ("futures", Part::Futures),
    ("milestones", Part::Milestones),
];

/// What a text can refer to if there is a shop, besides its workers.
const OF_SHOP: [(&str, Part); 3] = [
    ("pods", Part::Pods),
    ("api-server", Part::ApiServer),
    ("controllers", Part::Controllers),
];

type Rule = fn(&mut FragmentParser<'_>) -> Result<Mark, ScriptError>;

/// The words for things other than members and parts of the page, with what reads the rest.
const THINGS: [(&str, Rule); 3] = [
    ("link", |words| {
        Ok(Mark::Link(words.target()?, words.target()?))
    }),
    ("messages", |_| Ok(Mark::Messages)),
    ("entry", |words| {
        Ok(Mark::Entry(Index(words.number("an entry index", 1)?)))
    }),
];

/// `PART`, `WORKER`, `messages`, `entry NUMBER`, `link MEMBER MEMBER` or `MEMBERS`
fn mark(words: &mut FragmentParser<'_>) -> Result<Mark, ScriptError> {
    if let Some(part) = words.one_of(&PARTS) {
        return Ok(Mark::Part(part));
    }
    if words.has_kubernetes_demo()
        && let Some(part) = words.one_of(&OF_SHOP)
    {
        return Ok(Mark::Part(part));
    }
    if let Some(worker) = words.worker()? {
        return Ok(Mark::Part(Part::Worker(worker)));
    }
    if let Some(rest) = words.one_of(&THINGS) {
        return rest(words);
    }
    let members = words.members().map_err(|error| {
        // The next word is the one that was not understood.
        let things = THINGS.map(|(word, _)| word);
        let others = PARTS.map(|(word, _)| word).into_iter().chain(things);
        match words.peek().and_then(|word| closest_match(word, others)) {
            Some(near) => error.with_help(format!("did you mean `{near}`?")),
            None => error,
        }
    });
    Ok(Mark::Members(members?))
}

/// Reads the name of a part of the page.
pub(super) fn part(words: &mut FragmentParser<'_>) -> Result<Part, ScriptError> {
    words.one_of(&PARTS).ok_or_else(|| words.unexpected_token())
}

impl Parser<'_> {
    /// Parses a part of a line with a rule. `text` is parsed in place of these bytes.
    pub(super) fn piece<T>(
        &mut self,
        bytes: Range<usize>,
        text: &str,
        rule: impl FnOnce(&mut FragmentParser<'_>) -> Result<T, ScriptError>,
    ) -> Option<T> {
        let place = self.source.place(bytes);
        let line = self.source.line(place.line);
        let read = self
            .script
            .parse_fragment((place.line, place.column), line, text, rule);
        self.keep(read)
    }

    /// Parses a list with commas, each item with the rule.
    pub(super) fn list<T>(
        &mut self,
        bytes: Range<usize>,
        rule: fn(&mut FragmentParser<'_>) -> Result<T, ScriptError>,
    ) -> Vec<T> {
        let mut start = bytes.start;
        let mut read = Vec::new();
        for piece in self.source.text[bytes].split(',') {
            let end = start + piece.len();
            read.extend(self.piece(start..end, piece, rule));
            start = end + 1;
        }
        read
    }

    /// Reads a `look` block.
    pub(super) fn look(&mut self, fence: &Fence, marks: &mut Vec<Mark>) {
        for number in self.lines(&fence.inside) {
            let bytes = self.source.range(number);
            if !self.source.line(number).trim().is_empty() {
                for mark in self.list(bytes, mark) {
                    place_of(mark, marks);
                }
            }
        }
    }

    /// The text of a section in this range. What its links refer to is added to `marks`.
    pub(super) fn blocks(
        &mut self,
        section: &Section<'_>,
        range: Range<usize>,
        marks: &mut Vec<Mark>,
    ) -> Vec<Block> {
        section.blocks(range, &mut |address, bytes| {
            self.link(address, bytes, marks)
        })
    }

    /// Reads a text that stands somewhere within a block.
    pub(super) fn text(&mut self, bytes: Range<usize>) -> Text {
        let mut text = Text::default();
        for section in sections(self.source.text, bytes.clone(), &[]) {
            let blocks = self.blocks(&section, 0..usize::MAX, &mut text.marks);
            text.blocks.extend(blocks);
        }
        if text.marks.len() > MAX_MARKS {
            self.too_many(bytes);
        }
        text
    }

    fn link(&mut self, address: &str, bytes: Range<usize>, marks: &mut Vec<Mark>) -> Option<Link> {
        if address.starts_with("https://") || address.starts_with("http://") {
            return Some(Link::Web(address.to_owned()));
        }
        // The address stands behind the words.
        let start = self.source.text[bytes.clone()].rfind(address);
        let at = start.map_or(bytes.clone(), |start| {
            bytes.start + start..bytes.start + start + address.len()
        });
        if let Some(target) = address.strip_prefix('#') {
            // Markdown has no spaces in an address.
            let target = match target.starts_with("entry-") || target.starts_with("link-") {
                true => target.replace('-', " "),
                false => target.to_owned(),
            };
            let mark = self.piece(at.start + 1..at.end, &target, mark)?;
            return Some(Link::Mark(place_of(mark, marks)));
        }
        let lesson = address.strip_prefix("../").and_then(|path| {
            let (name, file) = path.split_once('/').unwrap_or((path, ""));
            let letters = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
            let is_name = !name.is_empty() && name.chars().all(letters);
            (is_name && !file.contains('/')).then(|| name.to_owned())
        });
        if lesson.is_none() {
            let help = "use https://…, #leader for a highlight, or ../keys/en.md for a lesson";
            self.wrong(at, "invalid link target", help);
        }
        lesson.map(Link::Lesson)
    }

    /// Checks that a step does not refer to too many things at once.
    pub(super) fn check_marks(
        &mut self,
        heading: &Heading,
        text: &Text,
        question: Option<&Question>,
    ) {
        let asked = question.map_or(0, |question| question.text.marks.len());
        if text.marks.len() + asked > MAX_MARKS {
            self.too_many(heading.bytes.clone());
        }
    }

    fn too_many(&mut self, bytes: Range<usize>) {
        let message = format!("this has more than {MAX_MARKS} highlights");
        self.wrong(bytes, &message, "remove some, or split the step in two");
    }
}

/// The place of a mark among the others, where it is added if it is new.
fn place_of(mark: Mark, marks: &mut Vec<Mark>) -> usize {
    let found = marks.iter().position(|known| *known == mark);
    found.unwrap_or_else(|| {
        marks.push(mark);
        marks.len() - 1
    })
}
