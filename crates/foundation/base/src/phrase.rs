//! Localizable messages. Each message has an English text and a key, which the web app uses to look up translations.

use std::fmt::Display;

/// A localizable message: a template with placeholders, and the values to substitute.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Phrase {
    /// The key under which translations of the message are looked up, such as `error.not-paused`. If empty, the key is
    /// derived from the English text: "a slow disk" becomes `text.a-slow-disk`.
    pub key: &'static str,
    /// The English template, with placeholders written as `{name}`.
    pub english: &'static str,
    /// The value of each placeholder, by name.
    pub values: Vec<(&'static str, Value)>,
}

/// The value of a placeholder in a [`Phrase`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    /// Text that is the same in every language, such as a name or a number.
    Word(String),
    /// A nested phrase, which is translated too.
    Phrase(Phrase),
}

impl<T: Display> From<T> for Value {
    fn from(word: T) -> Value {
        Value::Word(word.to_string())
    }
}

impl From<Phrase> for Value {
    fn from(phrase: Phrase) -> Value {
        Value::Phrase(phrase)
    }
}

impl Phrase {
    /// Creates a phrase without placeholders. The key for looking up its translations is derived from the English text.
    pub fn from_english(english: &'static str) -> Phrase {
        Phrase {
            key: "",
            english,
            values: Vec::new(),
        }
    }

    /// Creates a phrase that is the same in every language, such as an etcd error message.
    pub fn untranslated(text: impl Display) -> Phrase {
        Phrase {
            key: "",
            english: "{words}",
            values: vec![("words", text.into())],
        }
    }

    /// Formats the phrase by substituting its placeholders. The `template` callback supplies the English or translated
    /// template for this phrase and for each nested phrase.
    pub fn render(&self, template: &dyn Fn(&Phrase) -> &'static str) -> String {
        let (mut text, mut rest) = (String::new(), template(self));
        while let Some((literal, after)) = rest.split_once('{') {
            let (name, after) = after.split_once('}').unwrap_or((after, ""));
            text.push_str(literal);
            match self
                .values
                .iter()
                .find(|(placeholder, _)| *placeholder == name)
            {
                Some((_, Value::Word(word))) => text.push_str(word),
                Some((_, Value::Phrase(phrase))) => text.push_str(&phrase.render(template)),
                None => {}
            }
            rest = after;
        }
        text + rest
    }
}

/// An error or other value that can describe itself in the user's language.
///
/// Use [`impl_localized_display!`](crate::impl_localized_display) to implement `Display` with the English text.
pub trait Localize {
    /// Returns the localizable description of this value.
    fn phrase(&self) -> Phrase;
}

impl Localize for Phrase {
    fn phrase(&self) -> Phrase {
        self.clone()
    }
}

/// Creates a [`Phrase`] from a translation key, an English template and placeholder values, for example
/// `phrase!("error.not-paused", "{member} is not paused", member = name)`. A missing value is a compile error.
#[macro_export]
macro_rules! phrase {
    ($key:literal, $english:literal $(, $name:ident = $value:expr)* $(,)?) => {{
        let _ = ::core::format_args!($english $(, $name = "")*);
        $crate::Phrase {
            key: $key,
            english: $english,
            values: ::std::vec![$((::core::stringify!($name), $crate::Value::from($value))),*],
        }
    }};
}

/// Implements `Display` for [`Localize`] types by rendering their English text.
#[macro_export]
macro_rules! impl_localized_display {
    ($($type:ty),*) => {$(
        impl ::std::fmt::Display for $type {
            fn fmt(&self, f: &mut ::std::fmt::Formatter<'_>) -> ::std::fmt::Result {
                f.write_str(&$crate::Localize::phrase(self).render(&|phrase| phrase.english))
            }
        }
    )*};
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nested_phrase_is_translated() {
        let inner = phrase!("name.client", "client {letter}", letter = 'A');
        let outer = phrase!(
            "error.gone",
            "{client} left at {time}",
            client = inner,
            time = 3
        );
        assert_eq!(outer.render(&|phrase| phrase.english), "client A left at 3");
        let translation = |phrase: &Phrase| match phrase.key {
            "name.client" => "cliente {letter}",
            _ => "às {time} saiu {client}",
        };
        assert_eq!(outer.render(&translation), "às 3 saiu cliente A");
    }
}
