//! A condition as a result.

/// Refuses something unless a condition is fulfilled.
pub(super) fn require<E>(condition: bool, error: E) -> Result<(), E> {
    if condition { Ok(()) } else { Err(error) }
}
