//! Enums that are tables: each variant has a row with what belongs to it.

/// Defines such an enum, and a function that returns the row of a variant. `ALL` has the variants in their order.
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

pub(crate) use enum_table;
