//! Numbered fields in the encoding of Protocol Buffers.
//!
//! Each kind of message has one function that visits its fields in the order of their numbers. The
//! [`Coder`] either writes the values that it is shown or overwrites them with what it reads, so
//! both directions always agree. A field with its default value is not written.
//!
//! Bytes are only accepted if writing their values again gives the same bytes. An unknown field, a
//! default that is written out, or a number in more bytes than necessary may have a meaning in a
//! later version; ignoring it would replay another run.

use super::error::OpenError;
use bytes::Bytes;
use quorum_base::varint;

/// The deepest nesting of messages: more than actions can have.
const MAX_DEPTH: usize = 100;

/// The wire types that are used (the low three bits of a field's key): a varint, and bytes after
/// their length.
const NUMBER: u64 = 0;
const BLOCK: u64 = 2;

#[derive(Default)]
pub(super) struct Coder<'a> {
    reads: bool,
    written: Vec<u8>,
    rest: &'a [u8],
    depth: usize,
    error: Option<OpenError>,
}

impl<'a> Coder<'a> {
    pub fn writer() -> Coder<'a> {
        Coder::default()
    }

    pub fn reader(bytes: &'a [u8]) -> Coder<'a> {
        Coder {
            reads: true,
            rest: bytes,
            ..Coder::default()
        }
    }

    /// Returns whether visited values are overwritten.
    pub fn reads(&self) -> bool {
        self.reads
    }

    /// The bytes that were written.
    pub fn written(self) -> Vec<u8> {
        self.written
    }

    /// Checks that nothing has failed and that no bytes are left.
    pub fn finish(mut self) -> Result<(), OpenError> {
        self.end();
        self.check()
    }

    /// Checks that nothing has failed so far.
    pub fn check(&self) -> Result<(), OpenError> {
        self.error.clone().map_or(Ok(()), Err)
    }

    /// Reports that the bytes cannot be read, and skips the rest of them. Only the first error is
    /// kept. (A writer writes whatever it is shown.)
    pub fn fail(&mut self, error: OpenError) {
        if self.reads {
            self.error.get_or_insert(error);
            self.rest = &[];
        }
    }

    fn end(&mut self) {
        if !self.rest.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Writes `value`, or reads and returns another one: seven bits per byte, the lowest first.
    fn varint(&mut self, value: u64) -> u64 {
        if !self.reads {
            varint::write(value, &mut self.written);
            return value;
        }
        let before = self.rest;
        let Some(read) = varint::read(&mut self.rest) else {
            self.fail(OpenError::Damaged);
            return 0;
        };
        let written = &before[..before.len() - self.rest.len()];
        if written.len() > 1 && written.ends_with(&[0]) {
            self.fail(OpenError::Unknown);
        }
        read
    }

    /// Returns whether this field is present, and moves past its key if it is. When writing,
    /// `differs` says whether the value differs from the default; if not, the field is left out.
    fn key(&mut self, field: u32, kind: u64, differs: bool) -> bool {
        let key = u64::from(field) << 3 | kind;
        if !self.reads {
            if differs {
                self.varint(key);
            }
            return differs;
        }
        let before = self.rest;
        if !before.is_empty() && self.varint(0) == key {
            return true;
        }
        self.rest = before;
        false
    }

    /// The number of the next field when reading, 0 at the end. When writing, it is `field`.
    pub fn choice(&mut self, field: u32) -> u32 {
        if !self.reads {
            return field;
        }
        let before = self.rest;
        if before.is_empty() {
            return 0;
        }
        let key = self.varint(0);
        self.rest = before;
        u32::try_from(key >> 3).unwrap_or(0)
    }

    pub fn always(&mut self, field: u32, value: &mut u64) {
        if self.key(field, NUMBER, true) {
            *value = self.varint(*value);
        } else {
            self.fail(OpenError::Unknown);
        }
    }

    /// A number that is left out if it is `usual`.
    pub fn unless(&mut self, usual: u64, field: u32, value: &mut u64) {
        if !self.key(field, NUMBER, *value != usual) {
            *value = usual;
            return;
        }
        *value = self.varint(*value);
        if *value == usual {
            self.fail(OpenError::Unknown);
        }
    }

    /// A number that is left out if it is 0.
    pub fn number(&mut self, field: u32, value: &mut u64) {
        self.unless(0, field, value);
    }

    /// A number that fits into 32 bits. `what` names it in the error if it does not.
    pub fn size(&mut self, usual: u64, field: u32, value: usize, what: &'static str) -> usize {
        let mut value = value as u64;
        self.unless(usual, field, &mut value);
        if value > u32::MAX.into() {
            value = usual;
            self.fail(OpenError::Value(what));
        }
        value as usize
    }

    /// A probability for messages, in parts per million.
    pub fn share(&mut self, field: u32, ppm: &mut u32) {
        *ppm = self.size(0, field, *ppm as usize, "a message fault probability") as u32;
    }

    /// A boolean that is left out if it is `usual`.
    pub fn flag(&mut self, usual: bool, field: u32, value: &mut bool) {
        let mut number = u64::from(*value);
        self.unless(u64::from(usual), field, &mut number);
        if number > 1 {
            self.fail(OpenError::Unknown);
        }
        *value = number == 1;
    }

    /// A signed number that is left out if it is 0. Numbers near 0 take few bytes, whatever their
    /// sign is (ZigZag).
    pub fn signed(&mut self, field: u32, value: &mut i64) {
        let mut folded = varint::zigzag_encode(*value);
        self.number(field, &mut folded);
        *value = varint::zigzag_decode(folded);
    }

    /// Bytes that are left out if there are none.
    pub fn bytes(&mut self, field: u32, bytes: &mut Bytes) {
        let shown = bytes.clone();
        if !self.key(field, BLOCK, !shown.is_empty()) {
            *bytes = Bytes::new();
            return;
        }
        self.framed(&mut |coder| {
            if coder.reads {
                *bytes = Bytes::copy_from_slice(coder.rest);
                coder.rest = &[];
            } else {
                coder.written.extend_from_slice(&shown);
            }
        });
        if bytes.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Text that is left out if it is empty.
    pub fn text(&mut self, field: u32, text: &mut String) {
        let mut bytes = Bytes::from(std::mem::take(text));
        self.bytes(field, &mut bytes);
        match String::from_utf8(bytes.into()) {
            Ok(read) => *text = read,
            Err(_) => self.fail(OpenError::Damaged),
        }
    }

    /// A message that is always written. If it is missing, it is read as an empty one.
    pub fn message(&mut self, field: u32, visit: &mut dyn FnMut(&mut Self)) {
        if self.key(field, BLOCK, true) {
            self.framed(visit);
        } else {
            let rest = std::mem::take(&mut self.rest);
            visit(self);
            if self.error.is_none() {
                self.rest = rest;
            }
        }
    }

    /// A list of at most `most` messages. `what` names them in the error if there are more.
    pub fn messages<T: Clone>(
        &mut self,
        field: u32,
        list: &mut Vec<T>,
        blank: T,
        (most, what): (usize, &'static str),
        visit: fn(&mut Self, &mut T),
    ) {
        if self.reads {
            while self.key(field, BLOCK, true) {
                if list.len() == most {
                    return self.fail(OpenError::Value(what));
                }
                let mut item = blank.clone();
                self.framed(&mut |coder| visit(coder, &mut item));
                list.push(item);
            }
        } else {
            for item in list {
                self.key(field, BLOCK, true);
                self.framed(&mut |coder| visit(coder, item));
            }
        }
    }

    /// A list of at most `most` numbers. `what` names them in the error if there are more.
    pub fn numbers(
        &mut self,
        field: u32,
        list: &mut Vec<u64>,
        (most, what): (usize, &'static str),
    ) {
        if !self.key(field, BLOCK, !list.is_empty()) {
            return;
        }
        self.framed(&mut |coder| {
            for value in &mut *list {
                coder.varint(*value);
            }
            while !coder.rest.is_empty() {
                if list.len() == most {
                    return coder.fail(OpenError::Value(what));
                }
                let value = coder.varint(0);
                list.push(value);
            }
        });
        if list.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Writes the length of what `visit` writes, then that. Reads it in the same way.
    pub fn framed(&mut self, visit: &mut dyn FnMut(&mut Self)) {
        self.depth += 1;
        if self.reads {
            let length = usize::try_from(self.varint(0)).unwrap_or(usize::MAX);
            match self.rest.split_at_checked(length) {
                Some((inside, after)) if self.depth <= MAX_DEPTH => {
                    self.rest = inside;
                    visit(self);
                    self.end();
                    if self.error.is_none() {
                        self.rest = after;
                    }
                }
                _ => self.fail(OpenError::Damaged),
            }
        } else {
            let start = self.written.len();
            visit(self);
            let inside = self.written.split_off(start);
            self.varint(inside.len() as u64);
            self.written.extend(inside);
        }
        self.depth -= 1;
    }
}
