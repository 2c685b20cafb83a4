//! Macros for enums with a translatable message per variant, such as errors. The English text is written next to its
//! variant.

use super::address::Address;
use super::client::{ClientId, OperationId};
use super::identity::default_name;
use quorum_base::{Localize, Value};
use quorum_kv::Revision;
use quorum_raft::{ConfState, Index, NodeId, Term};
use quorum_sim::{FlightId, SimTime};

/// Defines enums that implement `Localize` and `Display`. Each variant is followed by `=>` and an expression for its
/// message, usually a `phrase!`.
#[doc(hidden)]
#[macro_export]
macro_rules! localized_enums {
    ($($(#[$enum_attr:meta])* pub enum $name:ident {$(
        $(#[$variant_attr:meta])*
        $variant:ident
            $(($($(#[$item_attr:meta])* $item:ident: $type:ty),+))?
            $({ $($(#[$field_attr:meta])* $field:ident: $field_type:ty),+ $(,)? })?
            => $message:expr;
    )+})+) => {$(
        $(#[$enum_attr])*
        pub enum $name {$(
            $(#[$variant_attr])*
            $variant
                $(($($(#[$item_attr])* $type),+))?
                $({$(
                    #[allow(missing_docs, reason = "field docs are optional in this macro")]
                    $(#[$field_attr])*
                    $field: $field_type
                ),+})?,
        )+}

        impl quorum_base::Localize for $name {
            #[allow(unused_variables, reason = "a message may omit some fields")]
            fn phrase(&self) -> quorum_base::Phrase {
                match self {
                    $($name::$variant $(($($item),+))? $({ $($field),+ })? => $message,)+
                }
            }
        }

        quorum_base::impl_localized_display!($name);
    )+};
}

/// Builds a translatable message from a translation key, its English text and values for the text's placeholders.
///
/// It extends [`quorum_base::phrase!`] with a shorthand: a bare argument such as `term` fills the placeholder `{term}`
/// with `term.to_phrase_value()`.
macro_rules! phrase {
    ($key:literal, $english:literal $(, $placeholder:ident $(= $value:expr)?)* $(,)?) => {
        quorum_base::phrase!($key, $english $(, $placeholder = phrase!(@value $placeholder $($value)?))*)
    };
    (@value $placeholder:ident) => { $crate::localized_enums::ToPhraseValue::to_phrase_value($placeholder) };
    (@value $placeholder:ident $value:expr) => { $value };
}

/// A value that can fill a placeholder in a translatable message.
pub(super) trait ToPhraseValue {
    fn to_phrase_value(&self) -> Value;
}

/// Implements [`ToPhraseValue`] for each listed type, using the given conversion expression.
macro_rules! impl_to_phrase_value {
    ($($($type:ty)|+: $value:ident => $conversion:expr;)+) => {$($(
        impl $crate::localized_enums::ToPhraseValue for $type {
            fn to_phrase_value(&self) -> quorum_base::Value {
                let $value = self;
                $conversion.into()
            }
        }
    )+)+};
}

pub(super) use {impl_to_phrase_value, localized_enums, phrase};

impl_to_phrase_value! {
    NodeId: id => default_name(*id);
    ClientId: it => it.phrase();
    FlightId | OperationId | Revision: number => number.0;
    Index | SimTime | String | Term | u32 | u64 | usize: it => it;
}

impl ToPhraseValue for Address {
    fn to_phrase_value(&self) -> Value {
        match self {
            Address::Member(id) => id.to_phrase_value(),
            Address::Client(client) => client.to_phrase_value(),
        }
    }
}

impl ToPhraseValue for Vec<NodeId> {
    fn to_phrase_value(&self) -> Value {
        match &self[..] {
            [] => phrase!("claim.nobody", "no member").into(),
            members => {
                let names: Vec<String> = members.iter().copied().map(default_name).collect();
                names.join(", ").into()
            }
        }
    }
}

impl ToPhraseValue for ConfState {
    fn to_phrase_value(&self) -> Value {
        let (members, others) = (&self.voters, &self.voters_outgoing);
        match others[..] {
            [] => phrase!("claim.voters", "the voters {members}", members),
            _ => phrase!(
                "claim.voters-before",
                "the new voters {members} and the old voters {others}",
                members,
                others
            ),
        }
        .into()
    }
}
