//! A compact binary encoding for requests, responses, store snapshots and other values that are sent or persisted.
//!
//! Each type implements a single function that passes its fields to a [`Coder`], which either encodes them or
//! overwrites them with decoded values. Encoding and decoding therefore agree by construction, and the compiled code
//! stays small. Integers are varints; lists and strings are length-prefixed.

use super::varint;
use bytes::Bytes;
use std::sync::Arc;
use thiserror::Error;

/// The error for input that is not a valid result of [`encode`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
#[error("these bytes are not what this version of the store writes")]
pub struct DecodeError;

/// The maximum nesting depth of lists when decoding. Valid values, such as nested etcd transactions, stay below it.
const MAX_DEPTH: usize = 300;

/// A type with a binary encoding.
pub trait Codec {
    /// Encodes or decodes `self` by passing each field to `coder`, in order.
    fn code(&mut self, coder: &mut Coder<'_>);
}

/// Encodes `value` as bytes.
pub fn encode<T: Codec + Clone>(value: &T) -> Vec<u8> {
    encode_owned(value.clone())
}

/// Consumes `value` and encodes it as bytes. This is cheaper than [`encode`], which must clone the value because
/// [`Codec::code`] takes `&mut self`.
pub fn encode_owned<T: Codec>(mut value: T) -> Vec<u8> {
    let mut coder = Coder {
        // Large enough to encode a small request without reallocating.
        output: Vec::with_capacity(64),
        ..Coder::default()
    };
    value.code(&mut coder);
    coder.output
}

/// Decodes a value that was produced by [`encode`].
///
/// # Errors
/// Returns [`DecodeError`] if the input is invalid or has trailing bytes.
pub fn decode<T: Codec + Default>(bytes: &[u8]) -> Result<T, DecodeError> {
    decode_inner(bytes, None).ok_or(DecodeError)
}

/// Decodes a value that was produced by [`encode`], without copying its `Bytes` fields. Returns `None` if the input is
/// invalid.
///
/// Those fields are slices of `bytes`, so each of them keeps the whole buffer alive.
pub fn decode_shared<T: Codec + Default>(bytes: &Bytes) -> Option<T> {
    decode_inner(bytes, Some(bytes))
}

fn decode_inner<T: Codec + Default>(bytes: &[u8], shared_input: Option<&Bytes>) -> Option<T> {
    let mut coder = Coder {
        decoding: true,
        input: bytes,
        shared_input,
        ..Coder::default()
    };
    let mut value = T::default();
    value.code(&mut coder);
    (!coder.failed && coder.input.is_empty()).then_some(value)
}

/// An encoder or decoder that processes fields in sequence. After a decoding error, all further fields decode as zero
/// or empty.
#[derive(Default)]
pub struct Coder<'a> {
    output: Vec<u8>,
    decoding: bool,
    input: &'a [u8],
    /// The whole input buffer, if `Bytes` fields should be decoded as zero-copy slices of it.
    shared_input: Option<&'a Bytes>,
    depth: usize,
    failed: bool,
}

impl<'a> Coder<'a> {
    /// Returns whether this coder is decoding rather than encoding.
    pub fn is_decoding(&self) -> bool {
        self.decoding
    }

    /// Returns whether all input has been consumed.
    pub fn is_at_end(&self) -> bool {
        self.input.is_empty()
    }

    /// Marks the input as invalid and discards the rest of it.
    pub fn fail(&mut self) {
        self.failed = true;
        self.input = &[];
    }

    /// Increments the list nesting depth. Decoding fails beyond [`MAX_DEPTH`], to prevent a stack overflow.
    fn enter_list(&mut self) {
        self.depth += 1;
        if self.decoding && self.depth > MAX_DEPTH {
            self.fail();
        }
    }

    fn leave_list(&mut self) {
        self.depth -= 1;
    }

    /// Writes `value` as a varint when encoding, or reads a varint when decoding. Returns the value written or read.
    pub fn number(&mut self, value: u64) -> u64 {
        if !self.decoding {
            varint::write(value, &mut self.output);
            return value;
        }
        varint::read(&mut self.input).unwrap_or_else(|| {
            self.fail();
            0
        })
    }

    /// Writes or reads the length of a list or byte string, and returns it.
    ///
    /// Decoding fails if the length exceeds the number of bytes left in the input. Each list item must therefore encode
    /// to at least one byte.
    pub fn length(&mut self, length: usize) -> usize {
        let length = self.number(length as u64);
        if self.decoding && length > self.input.len() as u64 {
            self.fail();
            return 0;
        }
        length as usize
    }

    /// Reserves capacity for `bytes` more bytes of output.
    pub fn reserve(&mut self, bytes: u64) {
        self.output.reserve(bytes as usize);
    }

    /// Writes or reads a length-prefixed byte string. Returns the bytes read when decoding, and an empty slice when
    /// encoding.
    pub fn byte_string(&mut self, bytes: &[u8]) -> &'a [u8] {
        let length = self.length(bytes.len());
        if !self.decoding {
            self.output.extend_from_slice(bytes);
            return &[];
        }
        let (bytes, rest) = self.input.split_at(length);
        self.input = rest;
        bytes
    }
}

impl Codec for u64 {
    fn code(&mut self, coder: &mut Coder<'_>) {
        *self = coder.number(*self);
    }
}

/// Encodes the number as a varint after mapping 0, -1, 1, -2, … to 0, 1, 2, 3, … (zigzag encoding). This keeps small
/// negative numbers short.
impl Codec for i64 {
    fn code(&mut self, coder: &mut Coder<'_>) {
        *self = varint::zigzag_decode(coder.number(varint::zigzag_encode(*self)));
    }
}

impl Codec for bool {
    fn code(&mut self, coder: &mut Coder<'_>) {
        let read = coder.number(u64::from(*self));
        if read > 1 {
            coder.fail();
        }
        *self = read == 1;
    }
}

impl Codec for Bytes {
    fn code(&mut self, coder: &mut Coder<'_>) {
        let read = coder.byte_string(self);
        if !read.is_empty() {
            *self = match coder.shared_input {
                Some(shared_input) => shared_input.slice_ref(read),
                None => Bytes::copy_from_slice(read),
            };
        }
    }
}

impl Codec for String {
    fn code(&mut self, coder: &mut Coder<'_>) {
        match std::str::from_utf8(coder.byte_string(self.as_bytes())) {
            Ok("") => {}
            Ok(text) => *self = text.to_owned(),
            Err(_) => coder.fail(),
        }
    }
}

impl<T: Codec + Default> Codec for Vec<T> {
    fn code(&mut self, coder: &mut Coder<'_>) {
        let length = coder.length(self.len());
        coder.enter_list();
        if coder.is_decoding() {
            for _ in 0..length {
                let mut item = T::default();
                item.code(coder);
                if coder.failed {
                    break;
                }
                self.push(item);
            }
        } else {
            self.iter_mut().for_each(|item| item.code(coder));
        }
        coder.leave_list();
    }
}

impl<T: Codec + Clone> Codec for Arc<T> {
    fn code(&mut self, coder: &mut Coder<'_>) {
        Arc::make_mut(self).code(coder);
    }
}

impl<T: Codec> Codec for Box<T> {
    fn code(&mut self, coder: &mut Coder<'_>) {
        (**self).code(coder);
    }
}

impl<T: Codec + Default> Codec for Option<T> {
    fn code(&mut self, coder: &mut Coder<'_>) {
        let mut some = self.is_some();
        some.code(coder);
        if coder.is_decoding() && some {
            *self = Some(T::default());
        }
        if let Some(value) = self {
            value.code(coder);
        }
    }
}

/// Implements `Codec` for structs by encoding the listed fields in order.
#[macro_export]
macro_rules! impl_struct_codec {
    ($($name:ty { $($field:tt),* $(,)? })*) => {$(
        impl $crate::codec::Codec for $name {
            fn code(&mut self, _coder: &mut $crate::codec::Coder<'_>) {
                $($crate::codec::Codec::code(&mut self.$field, _coder);)*
            }
        }
    )*};
}

/// Implements `Codec` for enums by encoding the variant's number, followed by its field if it has one.
#[macro_export]
macro_rules! impl_enum_codec {
    ($($name:ty { $($number:literal => $variant:ident $(($field:ident))?),* $(,)? })*) => {$(
        impl $crate::codec::Codec for $name {
            fn code(&mut self, coder: &mut $crate::codec::Coder<'_>) {
                let number = coder.number(match self {
                    $($crate::impl_enum_codec!(@pattern $variant $($field)?) => $number,)*
                });
                if coder.is_decoding() {
                    *self = match number {
                        $($number => $crate::impl_enum_codec!(@default $variant $($field)?),)*
                        _ => return coder.fail(),
                    };
                }
                match self {
                    $($crate::impl_enum_codec!(@bind $variant $($field)?) => {
                        $($crate::codec::Codec::code($field, coder);)?
                    })*
                }
            }
        }
    )*};
    (@pattern $variant:ident $field:ident) => { Self::$variant(_) };
    (@pattern $variant:ident) => { Self::$variant };
    (@default $variant:ident $field:ident) => { Self::$variant(Default::default()) };
    (@default $variant:ident) => { Self::$variant };
    (@bind $variant:ident $field:ident) => { Self::$variant($field) };
    (@bind $variant:ident) => { Self::$variant };
}

/// Implements `Serialize` and `Deserialize` for `Codec` types, representing each value as its encoded bytes.
#[macro_export]
macro_rules! serde_as_bytes {
    ($($name:ty),* $(,)?) => {$(
        impl serde::Serialize for $name {
            fn serialize<S: serde::Serializer>(&self, output: S) -> Result<S::Ok, S::Error> {
                output.serialize_bytes(&$crate::codec::encode(self))
            }
        }

        impl<'de> serde::Deserialize<'de> for $name {
            fn deserialize<D: serde::Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
                let bytes = bytes::Bytes::deserialize(input)?;
                $crate::codec::decode(&bytes).map_err(serde::de::Error::custom)
            }
        }
    )*};
}

pub use {impl_enum_codec, impl_struct_codec, serde_as_bytes};
