//! Numbered fields in the encoding of Protocol Buffers.
//!
//! Each kind of message has one function that visits its fields in the order of their numbers. The
//! [`FieldCodec`] either writes the values that it is shown or overwrites them with what it reads, so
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
const WIRE_TYPE_VARINT: u64 = 0;
const WIRE_TYPE_LEN: u64 = 2;

#[derive(Default)]
pub(super) struct FieldCodec<'a> {
    is_reading: bool,
    output: Vec<u8>,
    remaining_input: &'a [u8],
    nesting_depth: usize,
    error: Option<OpenError>,
}

impl<'a> FieldCodec<'a> {
    pub fn writer() -> FieldCodec<'a> {
        FieldCodec::default()
    }

    pub fn reader(bytes: &'a [u8]) -> FieldCodec<'a> {
        FieldCodec {
            is_reading: true,
            remaining_input: bytes,
            ..FieldCodec::default()
        }
    }

    /// Returns whether visited values are overwritten.
    pub fn is_reading(&self) -> bool {
        self.is_reading
    }

    /// The bytes that were written.
    pub fn into_bytes(self) -> Vec<u8> {
        self.output
    }

    /// Checks that nothing has failed and that no bytes are left.
    pub fn finish(mut self) -> Result<(), OpenError> {
        self.expect_end();
        self.check_error()
    }

    /// Checks that nothing has failed so far.
    pub fn check_error(&self) -> Result<(), OpenError> {
        self.error.clone().map_or(Ok(()), Err)
    }

    /// Reports that the bytes cannot be read, and skips the rest of them. Only the first error is
    /// kept. (A writer writes whatever it is shown.)
    pub fn fail(&mut self, error: OpenError) {
        if self.is_reading {
            self.error.get_or_insert(error);
            self.remaining_input = &[];
        }
    }

    fn expect_end(&mut self) {
        if !self.remaining_input.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Writes `value`, or reads and returns another one: seven bits per byte, the lowest first.
    fn visit_varint(&mut self, value: u64) -> u64 {
        if !self.is_reading {
            varint::write(value, &mut self.output);
            return value;
        }
        let before = self.remaining_input;
        let Some(read) = varint::read(&mut self.remaining_input) else {
            self.fail(OpenError::Damaged);
            return 0;
        };
        let written = &before[..before.len() - self.remaining_input.len()];
        if written.len() > 1 && written.ends_with(&[0]) {
            self.fail(OpenError::Unknown);
        }
        read
    }

    /// Returns whether this field is present, and moves past its key if it is. When writing,
    /// `differs` says whether the value differs from the default; if not, the field is left out.
    fn visit_field_key(&mut self, field: u32, wire_type: u64, differs: bool) -> bool {
        let key = u64::from(field) << 3 | wire_type;
        if !self.is_reading {
            if differs {
                self.visit_varint(key);
            }
            return differs;
        }
        let before = self.remaining_input;
        if !before.is_empty() && self.visit_varint(0) == key {
            return true;
        }
        self.remaining_input = before;
        false
    }

    /// The number of the next field when reading, 0 at the end. When writing, it is `field`.
    pub fn peek_field_number(&mut self, field: u32) -> u32 {
        if !self.is_reading {
            return field;
        }
        let before = self.remaining_input;
        if before.is_empty() {
            return 0;
        }
        let key = self.visit_varint(0);
        self.remaining_input = before;
        u32::try_from(key >> 3).unwrap_or(0)
    }

    pub fn visit_required_u64(&mut self, field: u32, value: &mut u64) {
        if self.visit_field_key(field, WIRE_TYPE_VARINT, true) {
            *value = self.visit_varint(*value);
        } else {
            self.fail(OpenError::Unknown);
        }
    }

    /// A number that is left out if it is `usual`.
    pub fn visit_u64_with_default(&mut self, default: u64, field: u32, value: &mut u64) {
        if !self.visit_field_key(field, WIRE_TYPE_VARINT, *value != default) {
            *value = default;
            return;
        }
        *value = self.visit_varint(*value);
        if *value == default {
            self.fail(OpenError::Unknown);
        }
    }

    /// A number that is left out if it is 0.
    pub fn visit_u64(&mut self, field: u32, value: &mut u64) {
        self.visit_u64_with_default(0, field, value);
    }

    /// A number that fits into 32 bits. `what` names it in the error if it does not.
    pub fn visit_usize(
        &mut self,
        default: u64,
        field: u32,
        value: usize,
        description: &'static str,
    ) -> usize {
        let mut value = value as u64;
        self.visit_u64_with_default(default, field, &mut value);
        if value > u32::MAX.into() {
            value = default;
            self.fail(OpenError::Value(description));
        }
        value as usize
    }

    /// A probability for messages, in parts per million.
    pub fn visit_ppm(&mut self, field: u32, ppm: &mut u32) {
        *ppm = self.visit_usize(0, field, *ppm as usize, "a message fault probability") as u32;
    }

    /// A boolean that is left out if it is `usual`.
    pub fn visit_bool(&mut self, default: bool, field: u32, value: &mut bool) {
        let mut number = u64::from(*value);
        self.visit_u64_with_default(u64::from(default), field, &mut number);
        if number > 1 {
            self.fail(OpenError::Unknown);
        }
        *value = number == 1;
    }

    /// A signed number that is left out if it is 0. Numbers near 0 take few bytes, whatever their
    /// sign is (ZigZag).
    pub fn visit_i64(&mut self, field: u32, value: &mut i64) {
        let mut zigzag = varint::zigzag_encode(*value);
        self.visit_u64(field, &mut zigzag);
        *value = varint::zigzag_decode(zigzag);
    }

    /// Bytes that are left out if there are none.
    pub fn visit_bytes(&mut self, field: u32, bytes: &mut Bytes) {
        let original = bytes.clone();
        if !self.visit_field_key(field, WIRE_TYPE_LEN, !original.is_empty()) {
            *bytes = Bytes::new();
            return;
        }
        self.visit_length_prefixed(&mut |coder| {
            if coder.is_reading {
                *bytes = Bytes::copy_from_slice(coder.remaining_input);
                coder.remaining_input = &[];
            } else {
                coder.output.extend_from_slice(&original);
            }
        });
        if bytes.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Text that is left out if it is empty.
    pub fn visit_string(&mut self, field: u32, text: &mut String) {
        let mut bytes = Bytes::from(std::mem::take(text));
        self.visit_bytes(field, &mut bytes);
        match String::from_utf8(bytes.into()) {
            Ok(read) => *text = read,
            Err(_) => self.fail(OpenError::Damaged),
        }
    }

    /// A message that is always written. If it is missing, it is read as an empty one.
    pub fn visit_message(&mut self, field: u32, visit: &mut dyn FnMut(&mut Self)) {
        if self.visit_field_key(field, WIRE_TYPE_LEN, true) {
            self.visit_length_prefixed(visit);
        } else {
            let rest = std::mem::take(&mut self.remaining_input);
            visit(self);
            if self.error.is_none() {
                self.remaining_input = rest;
            }
        }
    }

    /// A list of at most `most` messages. `what` names them in the error if there are more.
    pub fn visit_repeated_message<T: Clone>(
        &mut self,
        field: u32,
        list: &mut Vec<T>,
        blank: T,
        (max_len, description): (usize, &'static str),
        visit: fn(&mut Self, &mut T),
    ) {
        if self.is_reading {
            while self.visit_field_key(field, WIRE_TYPE_LEN, true) {
                if list.len() == max_len {
                    return self.fail(OpenError::Value(description));
                }
                let mut item = blank.clone();
                self.visit_length_prefixed(&mut |coder| visit(coder, &mut item));
                list.push(item);
            }
        } else {
            for item in list {
                self.visit_field_key(field, WIRE_TYPE_LEN, true);
                self.visit_length_prefixed(&mut |coder| visit(coder, item));
            }
        }
    }

    /// A list of at most `most` numbers. `what` names them in the error if there are more.
    pub fn visit_packed_u64(
        &mut self,
        field: u32,
        list: &mut Vec<u64>,
        (max_len, description): (usize, &'static str),
    ) {
        if !self.visit_field_key(field, WIRE_TYPE_LEN, !list.is_empty()) {
            return;
        }
        self.visit_length_prefixed(&mut |coder| {
            for value in &mut *list {
                coder.visit_varint(*value);
            }
            while !coder.remaining_input.is_empty() {
                if list.len() == max_len {
                    return coder.fail(OpenError::Value(description));
                }
                let value = coder.visit_varint(0);
                list.push(value);
            }
        });
        if list.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Writes the length of what `visit` writes, then that. Reads it in the same way.
    pub fn visit_length_prefixed(&mut self, visit: &mut dyn FnMut(&mut Self)) {
        self.nesting_depth += 1;
        if self.is_reading {
            let length = usize::try_from(self.visit_varint(0)).unwrap_or(usize::MAX);
            match self.remaining_input.split_at_checked(length) {
                Some((payload, after)) if self.nesting_depth <= MAX_DEPTH => {
                    self.remaining_input = payload;
                    visit(self);
                    self.expect_end();
                    if self.error.is_none() {
                        self.remaining_input = after;
                    }
                }
                _ => self.fail(OpenError::Damaged),
            }
        } else {
            let start = self.output.len();
            visit(self);
            let payload = self.output.split_off(start);
            self.visit_varint(payload.len() as u64);
            self.output.extend(payload);
        }
        self.nesting_depth -= 1;
    }
}
