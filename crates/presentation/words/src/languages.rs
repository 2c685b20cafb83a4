//! The languages of the page.

/// The catalogue of a language: its interface strings, followed by its glossary.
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
        /// A language of the page.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Language {
            $(#[doc = concat!($name, ".")] $language,)*
        }

        impl Language {
            /// All of them, in the order of the switch.
            pub const ALL: [Language; [$($tag),*].len()] = [$(Language::$language),*];

            /// Its tag (BCP 47).
            pub fn tag(self) -> &'static str {
                match self {
                    $(Language::$language => $tag,)*
                }
            }

            /// The name of the language in that language.
            pub fn name(self) -> &'static str {
                match self {
                    $(Language::$language => $name,)*
                }
            }

            /// The text of the catalogue's file.
            pub fn file(self) -> &'static str {
                match self {
                    $(Language::$language => include_catalogue!($tag),)*
                }
            }

            /// The same, but empty for English: each key holds its English text.
            pub(crate) fn translation(self) -> &'static str {
                match self {
                    $(Language::$language => const {
                        match Language::$language {
                            Language::English => "",
                            _ => include_catalogue!($tag),
                        }
                    },)*
                }
            }
        }
    };
}

// Each with its tag and its own name. Its texts are in a file called like the tag. English comes first: it is complete.
languages! {
    English, "en", "English";
    Portuguese, "pt-BR", "Português";
}

impl Language {
    /// The name of files in this language: `en`, `pt`.
    pub fn code(self) -> &'static str {
        self.tag().split('-').next().unwrap_or_default()
    }

    /// The language for a browser's tag: `pt-PT` is closer to Brazilian Portuguese than to English.
    pub fn of_tag(tag: &str) -> Option<Language> {
        let primary = |tag: &str| {
            tag.split('-')
                .next()
                .unwrap_or_default()
                .to_ascii_lowercase()
        };
        let mut all = Language::ALL.into_iter();
        let same = all
            .clone()
            .find(|language| language.tag().eq_ignore_ascii_case(tag));
        same.or_else(|| all.find(|language| primary(language.tag()) == primary(tag)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn browser_tags_map_to_languages() {
        assert_eq!(Language::of_tag("pt"), Some(Language::Portuguese));
        assert_eq!(Language::of_tag("en-GB"), Some(Language::English));
        assert_eq!(Language::of_tag("de"), None);
        assert_eq!(Language::of_tag(""), None);
    }
}
