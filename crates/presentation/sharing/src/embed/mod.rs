//! Embed snippets: the HTML or Markdown that shows a cluster in a host page. See `docs/embedding.md` for parameters.

mod markdown;
mod poster;

pub use markdown::markdown_image;
pub(crate) use markdown::{escape_text, escape_url};
pub use poster::{cut_links_url_value, roles_url_value};

use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use quorum_base::escape_markup;
use quorum_timeline::MAX_LINK;
use quorum_view::wording::ToLocalizedString;
use std::fmt::Write;

/// A lesson as offered for sharing or embedding.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareableLesson {
    /// The text that identifies the lesson in a URL, or an error that explains why the lesson can't be shared.
    ///
    /// A lesson hosted on a server has a name or path, such as `keys` or `mine/first.md`. Any other lesson is encoded
    /// in full as a URL fragment (`#l=…`).
    pub name: Result<String, String>,
    pub title: String,
    /// The number of the open lesson step, starting at 1.
    pub step: usize,
    /// The lesson's source files, as `(name, contents)` pairs.
    pub files: Vec<(String, String)>,
}

impl ShareableLesson {
    /// Returns embeddable content that opens the lesson at `step` (starting at 1).
    ///
    /// # Errors
    /// Returns a message if the lesson cannot be shared or is too long for a URL.
    pub fn content_at_step(&self, step: usize) -> Result<EmbedContent, String> {
        let name = self.name.clone()?;
        match name.len() {
            ..=MAX_LINK => Ok(EmbedContent::Lesson(name, step)),
            length => Err(quorum_words::lesson_link_too_long(length, MAX_LINK).localize()),
        }
    }
}

/// The simulation run or lesson that an embedded cluster shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EmbedContent {
    /// A simulation run at a given moment, encoded as a URL fragment that starts with `#`.
    Run(String),
    /// A lesson's [`ShareableLesson::name`] and the number of the step to open, starting at 1.
    Lesson(String, usize),
}

impl EmbedContent {
    fn query_parameters(&self) -> Vec<(&'static str, String)> {
        let EmbedContent::Lesson(name, step) = self else {
            return Vec::new();
        };
        let mut parameters = vec![("lesson", name.clone())];
        if *step > 1 {
            parameters.push(("step", step.to_string()));
        }
        parameters
    }

    /// Returns the URL fragment (with `#`) that encodes the content. Empty for a lesson that is loaded by name.
    fn fragment(&self) -> &str {
        match self {
            EmbedContent::Run(link) => link,
            EmbedContent::Lesson(name, _) if name.starts_with('#') => name,
            EmbedContent::Lesson(..) => "",
        }
    }

    /// Returns the URL that shows this content, with extra query `parameters`. `home` is the app's base URL.
    pub fn url(&self, home: &str, parameters: &[(&'static str, String)]) -> String {
        let (mut url, fragment) = (home.to_owned(), self.fragment());
        let subject_parameters = self.query_parameters();
        for (index, (name, value)) in subject_parameters.iter().chain(parameters).enumerate() {
            url.push(if index == 0 { '?' } else { '&' });
            url += name;
            // An inline lesson goes in the fragment, which is never sent to a server.
            if !value.is_empty() && value != fragment {
                url.push('=');
                url.extend(utf8_percent_encode(value, QUERY_ESCAPE_SET));
            }
        }
        url + fragment
    }
}

/// The markup used to embed a cluster in a host page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum EmbedFormat {
    /// An `<iframe>`.
    #[default]
    Iframe,
    /// The `<quorum-cluster>` custom element.
    Element,
    /// A static preview image that links to the app, for sites that only allow Markdown.
    Markdown,
}

/// The settings for embedding a cluster in a host page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EmbedOptions {
    pub content: EmbedContent,
    /// The `title` attribute of the embedded element, or the image's alt text in Markdown.
    pub title: String,
    /// Extra query parameters, as `(name, value)` pairs. Excludes those that select the lesson and step.
    pub parameters: Vec<(&'static str, String)>,
    /// The width in pixels, or 0 for the full width of the container.
    pub width: u32,
    /// The height in pixels.
    pub height: u32,
}

impl EmbedOptions {
    /// Returns the URL of the embedded cluster. `home` is the app's base URL.
    pub fn url(&self, home: &str) -> String {
        let mut parameters = self.parameters.clone();
        // Until the Wasm module has loaded, only the titles of the built-in course are known.
        let has_poster = parameters.iter().any(|(name, _)| *name == "poster");
        if let EmbedContent::Lesson(name, _) = &self.content
            && has_poster
            && name.contains(['#', '.', '/'])
        {
            parameters.push(("title", self.title.clone()));
        }
        self.content.url(home, &parameters)
    }

    /// Returns the HTML or Markdown to paste into the host page. `home` is the app's base URL.
    pub fn to_snippet(&self, format: EmbedFormat, home: &str) -> String {
        let title = escape_markup(&self.title);
        let (width, height) = (self.width, self.height);
        match format {
            EmbedFormat::Iframe => iframe_snippet(&self.url(home), &self.title, width, height),
            EmbedFormat::Element => {
                let (folder, file) = home.split_at(home.rfind('/').map_or(0, |slash| slash + 1));
                let mut text = format!(
                    "<script type=\"module\" src=\"{}quorum-cluster.js\"></script>\n<quorum-cluster title=\"{title}\"",
                    escape_markup(folder)
                );
                // The web server may not serve a directory index.
                if !file.is_empty() {
                    let _ = write!(text, " home=\"{}\"", escape_markup(home));
                }
                for (name, value) in self
                    .content
                    .query_parameters()
                    .iter()
                    .chain(&self.parameters)
                {
                    // Writing to a string cannot fail.
                    let _ = write!(text, " {name}=\"{}\"", escape_markup(value));
                }
                if let EmbedContent::Run(link) = &self.content
                    && !link.is_empty()
                {
                    text += &fragment_attribute(link);
                }
                let width = match width {
                    0 => String::new(),
                    width => format!("width: {width}px; "),
                };
                text + &format!(" style=\"{width}height: {height}px\"></quorum-cluster>")
            }
            EmbedFormat::Markdown => {
                markdown_image(&self.title, POSTER_FILE_NAME, Some(&self.url(home)))
            }
        }
    }
}

/// Returns the element's attribute for a URL fragment with a run or a script, after a space.
fn fragment_attribute(fragment: &str) -> String {
    let Some(script) = fragment.strip_prefix("#s=") else {
        return format!(" recording=\"{}\"", escape_markup(fragment));
    };
    let script = percent_decode_str(script).decode_utf8_lossy();
    // In Markdown, a blank line would end the element.
    let lines = script
        .lines()
        .map(|it| escape_markup(&it.replace('\t', " ")));
    format!(" script=\"{}\"", lines.collect::<Vec<_>>().join("&#10;"))
}

/// Returns the HTML of an iframe. A `width` of 0 fills the container.
pub fn iframe_snippet(url: &str, title: &str, width: u32, height: u32) -> String {
    let (url, title) = (escape_markup(url), escape_markup(title));
    let width = match width {
        0 => "100%".to_owned(),
        width => width.to_string(),
    };
    // React-based sites such as Docusaurus reject a string `style` attribute.
    format!(
        r#"<iframe src="{url}" title="{title}" width="{width}" height="{height}" frameborder="0"></iframe>"#
    )
}

/// The file name of the image that an [`EmbedFormat::Markdown`] snippet refers to.
pub(crate) const POSTER_FILE_NAME: &str = "quorum.svg";

/// The characters that are percent-encoded in a query parameter's value.
const QUERY_ESCAPE_SET: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b',')
    .remove(b'/');

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson_embedding() -> EmbedOptions {
        EmbedOptions {
            content: EmbedContent::Lesson("mine/a b.md".to_owned(), 2),
            title: "\"Who\" leads & why?".to_owned(),
            parameters: vec![("allow", "crash,cut".to_owned())],
            width: 0,
            height: 500,
        }
    }

    #[test]
    fn iframe_has_lesson_url_and_escaped_title() {
        let text = lesson_embedding().to_snippet(EmbedFormat::Iframe, "https://x.example/q/");
        assert_eq!(
            text,
            "<iframe src=\"https://x.example/q/?lesson=mine/a%20b.md&amp;step=2&amp;allow=crash,cut\" \
             title=\"&quot;Who&quot; leads &amp; why?\" width=\"100%\" height=\"500\" frameborder=\"0\"></iframe>"
        );
    }

    #[test]
    fn inline_lesson_is_in_the_url_fragment() {
        let mut embedding = EmbedOptions {
            content: EmbedContent::Lesson("#l=abc".to_owned(), 1),
            parameters: vec![("poster", "fLf".to_owned())],
            ..lesson_embedding()
        };
        let url = "q/?lesson&poster=fLf&title=%22Who%22%20leads%20%26%20why%3F#l=abc";
        assert_eq!(embedding.url("q/"), url);
        let element = embedding.to_snippet(EmbedFormat::Element, "q/");
        let attributes = r##" lesson="#l=abc" poster="fLf" style"##;
        assert!(element.contains(attributes), "{element}");
        embedding.parameters.clear();
        assert_eq!(embedding.url("q/"), "q/?lesson#l=abc");
    }

    #[test]
    fn poster_url_has_title_only_for_lessons_outside_the_course() {
        let poster = |name: &str| EmbedOptions {
            content: EmbedContent::Lesson(name.to_owned(), 1),
            title: "Why?".to_owned(),
            parameters: vec![("poster", "fLf".to_owned())],
            ..lesson_embedding()
        };
        let url = poster("questions/why-odd").url("q/");
        assert_eq!(url, "q/?lesson=questions/why-odd&poster=fLf&title=Why%3F");
        assert_eq!(poster("keys").url("q/"), "q/?lesson=keys&poster=fLf");
    }

    #[test]
    fn lesson_too_long_for_a_link_is_rejected() {
        let mut lesson = ShareableLesson {
            name: Ok("#l=".to_owned() + &"a".repeat(MAX_LINK)),
            title: String::new(),
            step: 2,
            files: Vec::new(),
        };
        let error = lesson.content_at_step(1).unwrap_err();
        assert!(error.contains("too long for a link"));
        lesson.name = Ok("keys".to_owned());
        let expected = EmbedContent::Lesson("keys".to_owned(), 2);
        assert_eq!(lesson.content_at_step(2), Ok(expected));
    }

    #[test]
    fn custom_element_has_parameters_as_attributes() {
        let embedding = EmbedOptions {
            content: EmbedContent::Run("#r=abc".to_owned()),
            width: 640,
            ..lesson_embedding()
        };
        let text = embedding.to_snippet(EmbedFormat::Element, "q/");
        assert!(text.contains(r#"src="q/quorum-cluster.js""#), "{text}");
        let attributes = r##" allow="crash,cut" recording="#r=abc""##;
        assert!(text.contains(attributes), "{text}");
        assert!(text.contains("width: 640px; height: 500px"), "{text}");
        let text = embedding.to_snippet(EmbedFormat::Element, "q/index.html");
        assert!(text.contains(r#"src="q/quorum-cluster.js""#), "{text}");
        assert!(text.contains(r#" home="q/index.html""#), "{text}");
    }

    #[test]
    fn markdown_is_an_image_linking_to_the_lesson() {
        let text = lesson_embedding().to_snippet(EmbedFormat::Markdown, "q/");
        assert!(text.starts_with("[![\"Who\" leads & why?](quorum.svg)](q/?lesson="));
    }
}
