//! Sentences of the engine that the page can translate. The engine only has the English; the page finds the translation
//! of a sentence by its key.

use std::fmt::Display;

/// A sentence with placeholders, and their values.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Phrase {
    /// The key of its translations in the catalogue. If it is empty, the key is made of the English words, such as
    /// `text.a-disk-s-write`.
    pub key: &'static str,
    /// The English template. A placeholder is a name in braces.
    pub english: &'static str,
    /// The value of each placeholder, by name.
    pub values: Vec<(&'static str, Value)>,
}

/// The value of a placeholder in a [`Phrase`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    /// Text that is the same in every language, such as a name or a number.
    Word(String),
    /// A phrase that is translated, too.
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
    /// A phrase without placeholders whose key is made of its English words.
    pub fn from_english(english: &'static str) -> Phrase {
        Phrase {
            key: "",
            english,
            values: Vec::new(),
        }
    }

    /// Text that is the same in every language, such as etcd's messages.
    pub fn untranslated(text: impl Display) -> Phrase {
        Phrase {
            key: "",
            english: "{words}",
            values: vec![("words", text.into())],
        }
    }

    /// Fills in the placeholders. `template` returns the template of a phrase: the English one or a translation.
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

/// Errors and claims that can be translated. [`says!`](crate::says) implements `Display` for them, in English.
pub trait Localize {
    fn phrase(&self) -> Phrase;
}

impl Localize for Phrase {
    fn phrase(&self) -> Phrase {
        self.clone()
    }
}

/// Makes a [`Phrase`] from its key, its English template and the values of the placeholders, as in
/// `phrase!("error.not-paused", "{member} is not paused", member = name)`. It does not compile if a value is missing.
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

/// Implements `Display` for types that implement [`Localize`], with the English sentence.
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
