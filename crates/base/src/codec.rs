//! The binary encoding of values: requests, answers, stores, and everything else that is sent or
//! stored.
//!
//! Each type has one function that visits its fields, and a [`Coder`] that either writes the fields
//! or overwrites them with what it reads. So both directions agree by construction, and the page
//! contains only one small function per type. Numbers are written with seven bits per byte; lists
//! and texts follow their length.

use super::varint;
use bytes::Bytes;
use std::sync::Arc;
use thiserror::Error;

/// The bytes were not made by [`encode`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Error)]
#[error("these bytes are not what this version of the store writes")]
pub struct DecodeError;

/// The deepest nesting of lists that can be read: more than transactions and directories need.
const MAX_DEPTH: usize = 300;

/// A type that can be written and read.
pub trait Codec {
    /// Passes every field to the coder, in order.
    fn code(&mut self, coder: &mut Coder<'_>);
}

pub fn encode<T: Codec + Clone>(value: &T) -> Vec<u8> {
    encode_owned(value.clone())
}

/// Like [`encode`], for a value that is not needed any more.
pub fn encode_owned<T: Codec>(mut value: T) -> Vec<u8> {
    let mut coder = Coder {
        // Room for a small request, so that the list need not grow.
        output: Vec::with_capacity(64),
        ..Coder::default()
    };
    value.code(&mut coder);
    coder.output
}

pub fn decode<T: Codec + Default>(bytes: &[u8]) -> Result<T, DecodeError> {
    decode_inner(bytes, None).ok_or(DecodeError)
}

/// Like [`decode`], but keys and values in the result are slices of the bytes: nothing is copied,
/// and all of the bytes live as long as any of the slices. `None` if the bytes were not made by
/// [`encode`].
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

/// Writes or reads fields, one after the other. After a failure, everything that is read is empty.
#[derive(Default)]
pub struct Coder<'a> {
    output: Vec<u8>,
    decoding: bool,
    input: &'a [u8],
    /// The bytes that are read, to take slices of them.
    shared_input: Option<&'a Bytes>,
    depth: usize,
    failed: bool,
}

impl<'a> Coder<'a> {
    /// Returns whether fields are overwritten with what is read.
    pub fn is_decoding(&self) -> bool {
        self.decoding
    }

    /// Returns whether everything was read.
    pub fn is_at_end(&self) -> bool {
        self.input.is_empty()
    }

    /// Notes that the bytes are invalid.
    pub fn fail(&mut self) {
        self.failed = true;
        self.input = &[];
    }

    /// Called when a list begins. A list that is read must not be nested so deeply that the stack
    /// overflows.
    fn enter_list(&mut self) {
        self.depth += 1;
        if self.decoding && self.depth > MAX_DEPTH {
            self.fail();
        }
    }

    fn leave_list(&mut self) {
        self.depth -= 1;
    }

    /// Writes or reads a number: seven bits per byte, the lowest first.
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

    /// Writes or reads the length of something whose items take at least one byte each.
    pub fn length(&mut self, length: usize) -> usize {
        let length = self.number(length as u64);
        if self.decoding && length > self.input.len() as u64 {
            self.fail();
            return 0;
        }
        length as usize
    }

    /// Reserves memory for about this many more bytes.
    pub fn reserve(&mut self, bytes: u64) {
        self.output.reserve(bytes as usize);
    }

    /// Writes these bytes after their length, or returns the bytes that are read.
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

/// Numbers near zero are short, whatever their sign.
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

/// Implements `Code` for structs: their fields follow each other.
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

/// Implements `Code` for enums: the number of the variant, then its fields.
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

/// Implements serde's traits for types that have `Code`: they are written as the bytes of `encode`.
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

crate::renamed! {
    "DecodeError" => pub use self::DecodeError as CodeError;
    "Codec" => pub use self::Codec as Code;
}
