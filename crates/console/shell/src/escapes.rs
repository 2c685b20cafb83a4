//! The parts of backslash escapes that `echo`, `printf`, `tr` and `paste` have in common.

/// Returns the control character that a backslash and `letter` stand for, as in C.
pub fn control_char(letter: char) -> Option<char> {
    Some(match letter {
        'a' => '\x07',
        'b' => '\x08',
        'f' => '\x0c',
        'n' => '\n',
        'r' => '\r',
        't' => '\t',
        'v' => '\x0b',
        _ => return None,
    })
}

/// Splits a number of at most `max_digits` digits off the start of `text`. Returns `None` if there is no digit.
pub fn split_number(text: &str, radix: u32, max_digits: usize) -> Option<(u32, &str)> {
    let digits = text.chars().take(max_digits);
    let (number, rest) = text.split_at(digits.take_while(|c| c.is_digit(radix)).count());
    Some((u32::from_str_radix(number, radix).ok()?, rest))
}
