//! Parses the member count and the seed that the user enters for a new cluster.

use quorum_cluster::MAX_MEMBERS;
use quorum_words::{key, tr_with};

/// Parses a member count from 1 to `MAX_MEMBERS`.
///
/// # Errors
/// Returns a localized message to show next to the input field.
pub fn parse_members(text: &str) -> Result<usize, String> {
    let text = text.trim();
    let key = match text.parse::<usize>() {
        Ok(members) if (1..=MAX_MEMBERS).contains(&members) => return Ok(members),
        Ok(_) => key!("new.members-range"),
        Err(_) if text.is_empty() => key!("new.members-missing"),
        Err(_) => key!("new.members-number"),
    };
    Err(tr_with(key, &[("text", &text), ("most", &MAX_MEMBERS)]))
}

/// Parses a seed, which is an unsigned 64-bit decimal number.
///
/// # Errors
/// Returns a localized message to show next to the input field.
pub fn parse_seed(text: &str) -> Result<u64, String> {
    let text = text.trim();
    let is_number = text.bytes().all(|byte| byte.is_ascii_digit());
    let key = match text.parse() {
        Ok(seed) if is_number => return Ok(seed),
        _ if text.is_empty() => key!("new.seed-missing"),
        _ if is_number => key!("new.seed-large"),
        _ => key!("new.seed-number"),
    };
    Err(tr_with(key, &[("text", &text), ("most", &u64::MAX)]))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_count_must_be_between_1_and_25() {
        assert_eq!(parse_members(" 5 "), Ok(5));
        assert_eq!(parse_members("1"), Ok(1));
        assert_eq!(parse_members("25"), Ok(25));
        for bad in [
            "",
            "0",
            "26",
            "-1",
            "three",
            "2.5",
            "99999999999999999999999",
        ] {
            let message = parse_members(bad).unwrap_err();
            let range = match bad {
                "0" | "26" => "between 1 and 25",
                _ => "1 to 25",
            };
            assert!(message.contains(range), "{bad}: {message}");
        }
    }

    #[test]
    fn seeds_are_64_bit_decimals() {
        assert_eq!(parse_seed("0"), Ok(0));
        assert_eq!(parse_seed(" 18446744073709551615 "), Ok(u64::MAX));
        for bad in ["", "-1", "0x12", "abc", "1.5", "+3"] {
            assert!(parse_seed(bad).is_err(), "{bad}");
        }
        let message = parse_seed("18446744073709551616").unwrap_err();
        assert!(message.contains("18446744073709551615"), "{message}");
    }
}
