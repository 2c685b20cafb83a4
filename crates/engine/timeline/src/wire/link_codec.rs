//! The URL-safe envelope for binary data: a version byte, an optionally compressed body and a checksum, encoded as
//! base64url.

use super::FORMAT_VERSION;
use super::error::OpenError;
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_with_limit};
use xxhash_rust::xxh3::xxh3_64;

/// The maximum size of a decoded body, in bytes after decompression.
const MAX_BODY_BYTES: usize = 4 * 1024 * 1024;

/// The DEFLATE compression level. The highest level gives the shortest links. It is also the slowest, which is
/// acceptable because encoding is the only work that the user waits for when creating a link.
const COMPRESSION_LEVEL: u8 = 10;

/// The number of bytes to which the 64-bit checksum is truncated.
const CHECKSUM_BYTES: usize = 4;

/// Encodes `body` as base64url text with a version byte and a checksum. The body is compressed if that makes it
/// shorter.
pub fn write(body: &[u8]) -> String {
    let compressed = compress_to_vec(body, COMPRESSION_LEVEL);
    let is_compressed = compressed.len() < body.len();
    let version = u8::try_from(FORMAT_VERSION).expect("the format version fits in a byte");
    let mut bytes = vec![version * 2 + u8::from(is_compressed)];
    bytes.extend(if is_compressed { &compressed } else { body });
    let checksum = xxh3_64(&bytes).to_le_bytes();
    bytes.extend(&checksum[..CHECKSUM_BYTES]);
    Base64UrlUnpadded::encode_string(&bytes)
}

/// Decodes text produced by [`write()`] and returns the original body.
///
/// # Errors
/// Returns an error if the text is not base64url, is corrupt, has a newer format version, or has a body larger than 4
/// MiB.
pub fn read(text: &str) -> Result<Vec<u8>, OpenError> {
    let is_base64url = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    if !text.chars().all(is_base64url) {
        return Err(OpenError::Foreign);
    }
    let bytes = Base64UrlUnpadded::decode_vec(text).map_err(|_| OpenError::Damaged)?;
    let split = bytes.split_last_chunk::<CHECKSUM_BYTES>();
    let (bytes, checksum) = split.ok_or(OpenError::Damaged)?;
    if !xxh3_64(bytes).to_le_bytes().starts_with(checksum) {
        return Err(OpenError::Damaged);
    }
    let (header, body) = bytes.split_first().ok_or(OpenError::Damaged)?;
    let version = u32::from(header / 2);
    if version > FORMAT_VERSION {
        return Err(OpenError::Newer(version));
    }
    if header % 2 == 0 {
        return if body.len() <= MAX_BODY_BYTES {
            Ok(body.to_vec())
        } else {
            Err(OpenError::TooLong)
        };
    }
    decompress_to_vec_with_limit(body, MAX_BODY_BYTES).map_err(|error| match error.status {
        TINFLStatus::HasMoreOutput => OpenError::TooLong,
        _ => OpenError::Damaged,
    })
}
