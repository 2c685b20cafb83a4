//! The `enum_table!` macro, for enums in which each variant has associated constant data.

/// Defines an enum, a method that returns each variant's associated data, and an `ALL` array in declaration order.
#[macro_export]
macro_rules! enum_table {
    ($(#[$meta:meta])* enum $type:ident, $vis:vis $function:ident: $row:ty {
        $($(#[$doc:meta])* $variant:ident: $value:expr;)+
    }) => {
        $(#[$meta])*
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum $type {
            $($(#[$doc])* $variant,)+
        }

        impl $type {
            pub const ALL: [$type; [$($type::$variant),+].len()] = [$($type::$variant),+];

            $vis const fn $function(self) -> $row {
                match self {
                    $($type::$variant => $value,)+
                }
            }
        }
    };
}
