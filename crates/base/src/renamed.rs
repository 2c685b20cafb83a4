//! The macro that declares deprecated aliases for renamed items.

/// Keeps the old names of renamed items as deprecated aliases that are hidden from the docs. Each line has the form
/// `"NewName" => pub type OldName = NewName;`, with any item after the arrow.
///
/// For enums, tuple structs and traits, write `pub use NewName as OldName;`. A type alias cannot import a variant, call
/// a constructor or name a trait. The compiler gives no deprecation warning for such a re-export.
#[doc(hidden)]
#[macro_export]
macro_rules! renamed {
    ($($new_name:literal => $alias:item)*) => {$(
        #[doc(hidden)]
        #[deprecated = concat!("renamed to `", $new_name, "`")]
        $alias
    )*};
}
