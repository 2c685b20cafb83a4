//! A helper for validation code.

/// Returns `Ok(())` if `condition` holds, and `Err(error)` otherwise.
pub(super) fn require<E>(condition: bool, error: E) -> Result<(), E> {
    if condition { Ok(()) } else { Err(error) }
}
