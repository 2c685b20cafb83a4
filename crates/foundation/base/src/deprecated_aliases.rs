//! The macro that declares deprecated aliases for renamed items.

/// Declares deprecated aliases that keep the old names of renamed items working. The aliases are hidden from the docs.
///
/// Each line has the form `"NewName" => pub type OldName = NewName;`. The string goes into the deprecation warning, and
/// any kind of item can follow the arrow.
///
/// For enums, tuple structs and traits, write `pub use NewName as OldName;` instead, because a type alias cannot import
/// a variant, call a constructor or name a trait. The compiler gives no deprecation warning for such a re-export.
#[doc(hidden)]
#[macro_export]
macro_rules! deprecated_aliases {
    ($($new_name:literal => $alias:item)*) => {$(
        #[doc(hidden)]
        #[deprecated = concat!("renamed to `", $new_name, "`")]
        $alias
    )*};
}
