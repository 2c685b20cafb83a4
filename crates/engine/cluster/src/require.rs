//! The `require` function, which turns a failed condition into an error so that validation code can use `?`.

/// Returns `Ok(())` if `condition` holds, and `Err(error)` otherwise.
pub(super) fn require<E>(condition: bool, error: E) -> Result<(), E> {
    if condition { Ok(()) } else { Err(error) }
}
