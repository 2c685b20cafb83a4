//! A bidirectional codec for numbered fields in the Protocol Buffers wire format.
//!
//! Each message type has a single function that visits its fields in field number order. The [`FieldCodec`] either
//! writes each visited value or overwrites it with the decoded value, so encoding and decoding always agree. A field
//! that has its default value is omitted.
//!
//! Decoding accepts only canonical input, which encodes back to the same bytes. It rejects unknown fields, explicitly
//! written defaults and overlong varints. A later format version may give these a meaning, so a decoder that ignored
//! them could replay a different run than the one saved.

use super::error::OpenError;
use bytes::Bytes;
use quorum_base::varint;

/// The maximum nesting depth of messages. It is greater than any valid action needs.
const MAX_DEPTH: usize = 100;

/// The Protocol Buffers wire type (the low three bits of a field key) of an integer field.
const WIRE_TYPE_VARINT: u64 = 0;
const WIRE_TYPE_LEN: u64 = 2;

/// A limit on the length of a decoded list.
#[derive(Clone, Copy)]
pub(super) struct ListLimit {
    pub max_len: usize,
    /// The message to report, as an [`OpenError::Value`], if the list is longer than `max_len`.
    pub error: &'static str,
}

/// A Protocol Buffers writer or reader. Each `visit_*` method encodes its argument when writing, and overwrites it with
/// the decoded value when reading.
#[derive(Default)]
pub(super) struct FieldCodec<'a> {
    is_reading: bool,
    output: Vec<u8>,
    remaining_input: &'a [u8],
    nesting_depth: usize,
    error: Option<OpenError>,
}

impl<'a> FieldCodec<'a> {
    pub(crate) fn writer() -> FieldCodec<'a> {
        FieldCodec::default()
    }

    pub(crate) fn reader(bytes: &'a [u8]) -> FieldCodec<'a> {
        FieldCodec {
            is_reading: true,
            remaining_input: bytes,
            ..FieldCodec::default()
        }
    }

    /// Returns whether the codec is decoding. If so, the `visit_*` methods overwrite their arguments with decoded
    /// values.
    pub(crate) fn is_reading(&self) -> bool {
        self.is_reading
    }

    /// Returns the bytes written so far.
    pub(crate) fn into_bytes(self) -> Vec<u8> {
        self.output
    }

    /// Checks that no error has occurred and that all input has been consumed.
    pub(crate) fn finish(mut self) -> Result<(), OpenError> {
        self.expect_end();
        self.check_error()
    }

    /// Returns the first decoding error so far, if any.
    pub(crate) fn check_error(&self) -> Result<(), OpenError> {
        self.error.clone().map_or(Ok(()), Err)
    }

    /// Records a decoding error and discards the remaining input. Only the first error is kept. Does nothing when
    /// writing, because a writer accepts any value.
    pub(crate) fn fail(&mut self, error: OpenError) {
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

    /// Writes `value` as a varint (seven bits per byte, lowest first) and returns it, or reads and returns a varint.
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

    /// Reads or writes a field's key (its number and wire type), and returns whether the field is present. `differs`
    /// says whether the value differs from its default. If it doesn't, a writer omits the field.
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

    /// When reading, returns the next field number without consuming it, or 0 at the end of the input. When writing,
    /// returns `field`, the number that the caller is about to write.
    pub(crate) fn peek_field_number(&mut self, field: u32) -> u32 {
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

    pub(crate) fn visit_required_u64(&mut self, field: u32, value: &mut u64) {
        if self.visit_field_key(field, WIRE_TYPE_VARINT, true) {
            *value = self.visit_varint(*value);
        } else {
            self.fail(OpenError::Unknown);
        }
    }

    /// Reads or writes an integer field that is omitted if it equals `default`.
    pub(crate) fn visit_u64_with_default(&mut self, default: u64, field: u32, value: &mut u64) {
        if !self.visit_field_key(field, WIRE_TYPE_VARINT, *value != default) {
            *value = default;
            return;
        }
        *value = self.visit_varint(*value);
        if *value == default {
            self.fail(OpenError::Unknown);
        }
    }

    /// Reads or writes an integer field that is omitted if it is 0.
    pub(crate) fn visit_u64(&mut self, field: u32, value: &mut u64) {
        self.visit_u64_with_default(0, field, value);
    }

    /// Reads or writes an integer field that is omitted if it equals `default`, and returns its value.
    ///
    /// Reading fails if the value doesn't fit in 32 bits. `description` names the field in that error.
    pub(crate) fn visit_usize(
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

    /// Reads or writes a probability in parts per million, such as a network link's loss rate.
    pub(crate) fn visit_ppm(&mut self, field: u32, ppm: &mut u32) {
        *ppm = self.visit_usize(0, field, *ppm as usize, "a message fault probability") as u32;
    }

    /// Reads or writes a boolean field that is omitted if it equals `default`.
    pub(crate) fn visit_bool(&mut self, default: bool, field: u32, value: &mut bool) {
        let mut number = u64::from(*value);
        self.visit_u64_with_default(u64::from(default), field, &mut number);
        if number > 1 {
            self.fail(OpenError::Unknown);
        }
        *value = number == 1;
    }

    /// Reads or writes a signed integer field that is omitted if it is 0. ZigZag encoding keeps values near 0 short,
    /// whatever their sign.
    pub(crate) fn visit_i64(&mut self, field: u32, value: &mut i64) {
        let mut zigzag = varint::zigzag_encode(*value);
        self.visit_u64(field, &mut zigzag);
        *value = varint::zigzag_decode(zigzag);
    }

    /// Reads or writes a bytes field that is omitted if it is empty.
    pub(crate) fn visit_bytes(&mut self, field: u32, bytes: &mut Bytes) {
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

    /// Reads or writes a UTF-8 string field that is omitted if it is empty.
    pub(crate) fn visit_string(&mut self, field: u32, text: &mut String) {
        let mut bytes = Bytes::from(std::mem::take(text));
        self.visit_bytes(field, &mut bytes);
        match String::from_utf8(bytes.into()) {
            Ok(read) => *text = read,
            Err(_) => self.fail(OpenError::Damaged),
        }
    }

    /// Reads or writes a nested message, whose fields `visit` handles. A writer emits the message even if it is empty.
    /// A reader treats a missing message as empty.
    pub(crate) fn visit_message(&mut self, field: u32, visit: &mut dyn FnMut(&mut Self)) {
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

    /// Reads or writes a list of nested messages, calling `visit` for each item. A reader decodes each item into a copy
    /// of `blank`, and fails if the list is longer than `limit`.
    pub(crate) fn visit_repeated_message<T: Clone>(
        &mut self,
        field: u32,
        list: &mut Vec<T>,
        blank: T,
        limit: ListLimit,
        visit: fn(&mut Self, &mut T),
    ) {
        if self.is_reading {
            while self.visit_field_key(field, WIRE_TYPE_LEN, true) {
                if list.len() == limit.max_len {
                    return self.fail(OpenError::Value(limit.error));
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

    /// Reads or writes a packed list of integers. Reading fails if the list exceeds the given limit.
    pub(crate) fn visit_packed_u64(&mut self, field: u32, list: &mut Vec<u64>, limit: ListLimit) {
        if !self.visit_field_key(field, WIRE_TYPE_LEN, !list.is_empty()) {
            return;
        }
        self.visit_length_prefixed(&mut |coder| {
            for value in &mut *list {
                coder.visit_varint(*value);
            }
            while !coder.remaining_input.is_empty() {
                if list.len() == limit.max_len {
                    return coder.fail(OpenError::Value(limit.error));
                }
                let value = coder.visit_varint(0);
                list.push(value);
            }
        });
        if list.is_empty() {
            self.fail(OpenError::Unknown);
        }
    }

    /// Reads or writes a length prefix, followed by the payload that `visit` reads or writes.
    pub(crate) fn visit_length_prefixed(&mut self, visit: &mut dyn FnMut(&mut Self)) {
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
