//! The supported UI languages (locales) and their catalogue files.

/// Embeds the message catalogue for a language tag: the UI strings, followed by the glossary.
macro_rules! include_catalogue {
    ($tag:literal) => {
        concat!(
            include_str!(concat!($tag, ".txt")),
            include_str!(concat!("glossary/", $tag, ".txt"))
        )
    };
}

macro_rules! languages {
    ($($language:ident, $tag:literal, $name:literal;)*) => {
        /// A supported UI language.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Language {
            $(#[doc = concat!($name, ".")] $language,)*
        }

        impl Language {
            /// All languages, in the order of the language selector.
            pub const ALL: [Language; [$($tag),*].len()] = [$(Language::$language),*];

            /// Returns the BCP 47 language tag, such as `pt-BR`.
            pub fn tag(self) -> &'static str {
                match self {
                    $(Language::$language => $tag,)*
                }
            }

            /// Returns the language's name in the language itself, such as "Português".
            pub fn name(self) -> &'static str {
                match self {
                    $(Language::$language => $name,)*
                }
            }

            /// Returns the contents of the language's message catalogue.
            pub fn file(self) -> &'static str {
                match self {
                    $(Language::$language => include_catalogue!($tag),)*
                }
            }

            /// Returns the catalogue to load at run time, as `ordering.rs` writes it. Empty for English, whose messages are embedded in each `Key`.
            pub(crate) fn translation(self) -> &'static str {
                match self {
                    $(Language::$language => const {
                        match Language::$language {
                            Language::English => "",
                            _ => include_str!(concat!(env!("OUT_DIR"), "/", $tag, ".txt")),
                        }
                    },)*
                }
            }
        }
    };
}

// Variant, BCP 47 tag (also the catalogue's file name), native name. English, the source language, comes first.
languages! {
    English, "en", "English";
    Portuguese, "pt-BR", "Português";
}

impl Language {
    /// Returns the primary language subtag, such as `en` or `pt`. Translated lesson files are named after it.
    pub fn code(self) -> &'static str {
        self.tag().split('-').next().unwrap_or_default()
    }

    /// Returns the best match for a BCP 47 tag. Falls back to the primary subtag, so `pt-PT` matches `pt-BR`.
    pub fn from_tag(tag: &str) -> Option<Language> {
        let primary = |tag: &str| {
            tag.split('-')
                .next()
                .unwrap_or_default()
                .to_ascii_lowercase()
        };
        let mut all = Language::ALL.into_iter();
        let is_exact = |language: &Language| language.tag().eq_ignore_ascii_case(tag);
        let exact = all.clone().find(is_exact);
        exact.or_else(|| all.find(|language| primary(language.tag()) == primary(tag)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn browser_tags_map_to_languages() {
        assert_eq!(Language::from_tag("pt"), Some(Language::Portuguese));
        assert_eq!(Language::from_tag("en-GB"), Some(Language::English));
        assert_eq!(Language::from_tag("de"), None);
        assert_eq!(Language::from_tag(""), None);
    }
}
