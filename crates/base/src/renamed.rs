//! The macro that declares deprecated aliases for renamed items.

/// Declares deprecated aliases that are hidden from the docs, one per line: `"NewName" => ITEM`.
///
/// Enums, tuple structs and traits need `pub use`, because a type alias cannot be used to import a variant, call a constructor or
/// name a trait. The compiler does not warn about uses of such a re-export.
#[doc(hidden)]
#[macro_export]
macro_rules! renamed {
    ($($new_name:literal => $alias:item)*) => {$(
        #[doc(hidden)]
        #[deprecated = concat!("renamed to `", $new_name, "`")]
        $alias
    )*};
}
