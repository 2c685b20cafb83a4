//! Variable-length integers (varints), as in Protocol Buffers: seven bits per byte, least significant first.

/// Appends `value` to `to` as a varint.
pub fn write(value: u64, to: &mut Vec<u8>) {
    let mut left = value;
    while left >= 0x80 {
        to.push(left as u8 | 0x80);
        left >>= 7;
    }
    to.push(left as u8);
}

/// Reads a varint from the start of `from` and advances the slice. Returns `None` if the varint is truncated or
/// overflows 64 bits.
#[inline]
pub fn read(from: &mut &[u8]) -> Option<u64> {
    match **from {
        // Fast path: most values fit in one byte.
        [byte, ref rest @ ..] if byte < 0x80 => {
            *from = rest;
            Some(byte.into())
        }
        _ => read_multibyte(from),
    }
}

fn read_multibyte(from: &mut &[u8]) -> Option<u64> {
    let (mut value, mut shift) = (0, 0);
    loop {
        let (byte, rest) = from.split_first()?;
        *from = rest;
        let bits = u64::from(byte & 0x7f);
        if shift > 63 || (bits << shift) >> shift != bits {
            return None;
        }
        value |= bits << shift;
        if *byte < 0x80 {
            return Some(value);
        }
        shift += 7;
    }
}

/// Maps 0, -1, 1, -2, … to 0, 1, 2, 3, …, so that signed integers near zero have short varints.
pub fn zigzag_encode(value: i64) -> u64 {
    ((value << 1) ^ (value >> 63)) as u64
}

/// Maps 0, 1, 2, 3, … back to 0, -1, 1, -2, …, reversing [`zigzag_encode`].
pub fn zigzag_decode(encoded: u64) -> i64 {
    (encoded >> 1) as i64 ^ -((encoded & 1) as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn round_trip_leaves_trailing_bytes() {
        for (value, length) in [(0, 1), (127, 1), (128, 2), (16_383, 2), (u64::MAX, 10)] {
            let mut bytes = Vec::new();
            write(value, &mut bytes);
            assert_eq!(bytes.len(), length);
            bytes.push(7);
            let mut rest = bytes.as_slice();
            assert_eq!(read(&mut rest), Some(value));
            assert_eq!(rest, [7]);
        }
    }

    #[test]
    fn truncated_or_overflowing_varint_is_rejected() {
        assert_eq!(read(&mut [].as_slice()), None);
        assert_eq!(read(&mut [0x80].as_slice()), None);
        let mut too_large = [0xff; 10];
        too_large[9] = 2;
        assert_eq!(read(&mut too_large.as_slice()), None);
        let mut too_long = [0x80; 11];
        too_long[10] = 1;
        assert_eq!(read(&mut too_long.as_slice()), None);
    }

    #[test]
    fn zigzag_maps_small_magnitudes_to_small_values() {
        for (value, small) in [(0, 0), (-1, 1), (1, 2), (-2, 3), (i64::MIN, u64::MAX)] {
            assert_eq!(zigzag_encode(value), small);
            assert_eq!(zigzag_decode(small), value);
        }
    }
}
