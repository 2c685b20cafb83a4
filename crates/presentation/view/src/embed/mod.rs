//! The HTML or Markdown that embeds a cluster in another page. `docs/embedding.md` has the parameters.

mod poster;

pub use poster::{letters, picture};

use crate::wording::Wording;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use quorum_base::escape_markup;
use quorum_timeline::MAX_LINK;
use std::fmt::Write;

/// A lesson that can be shared.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Lesson {
    /// The name of the lesson in an address: `keys`, `mine/first.md` or, if it is on no server, a link that holds all
    /// of it: `#l=…`. The error says why the lesson cannot be shared.
    pub name: Result<String, String>,
    pub title: String,
    /// The step that is open, counted from 1.
    pub step: usize,
    /// The lesson as files: names and texts.
    pub files: Vec<(String, String)>,
}

impl Lesson {
    /// The lesson from this step on.
    ///
    /// # Errors
    /// If the lesson cannot be shared, or is too long for an address.
    pub fn from_step(&self, step: usize) -> Result<Subject, String> {
        let name = self.name.clone()?;
        match name.len() {
            ..=MAX_LINK => Ok(Subject::Lesson(name, step)),
            length => Err(quorum_words::lesson_link_too_long(length, MAX_LINK).wording()),
        }
    }
}

/// What the embedded cluster shows.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Subject {
    /// A run, at its moment: the end of a link to it, from the `#` on.
    Run(String),
    /// A lesson as [`Lesson::name`] has it, from this step on, counted from 1.
    Lesson(String, usize),
}

impl Subject {
    fn parameters(&self) -> Vec<(&'static str, String)> {
        let Subject::Lesson(name, step) = self else {
            return Vec::new();
        };
        let mut all = vec![("lesson", name.clone())];
        if *step > 1 {
            all.push(("step", step.to_string()));
        }
        all
    }

    /// The part of the address behind the `#`.
    fn fragment(&self) -> &str {
        match self {
            Subject::Run(link) => link,
            Subject::Lesson(name, _) if name.starts_with('#') => name,
            Subject::Lesson(..) => "",
        }
    }

    /// The address that shows the subject, with these parameters. `home` is the address of the page.
    pub fn address(&self, home: &str, parameters: &[(&'static str, String)]) -> String {
        let (mut address, fragment) = (home.to_owned(), self.fragment());
        let own = self.parameters();
        for (place, (name, value)) in own.iter().chain(parameters).enumerate() {
            address.push(if place == 0 { '?' } else { '&' });
            address += name;
            // A long link stands in the fragment, which is never sent to a server.
            if !value.is_empty() && value != fragment {
                address.push('=');
                address.extend(utf8_percent_encode(value, ESCAPED));
            }
        }
        address + fragment
    }
}

/// The form in which a cluster is embedded.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Form {
    /// An `<iframe>`.
    #[default]
    Frame,
    /// The element `<quorum-cluster>`.
    Element,
    /// A picture that links to the cluster, for places where only Markdown can be written.
    Markdown,
}

/// A cluster that is embedded in another page.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Embedding {
    pub subject: Subject,
    /// The title in that page.
    pub title: String,
    /// Parameters of the address other than those of the subject, with their values.
    pub parameters: Vec<(&'static str, String)>,
    /// In pixels; 0 for the full width.
    pub width: u32,
    /// In pixels.
    pub height: u32,
}

impl Embedding {
    /// The address that shows the cluster. `home` is the address of the page.
    pub fn address(&self, home: &str) -> String {
        let mut parameters = self.parameters.clone();
        // Until the program has loaded, only the titles of the course are known.
        let has_poster = parameters.iter().any(|(name, _)| *name == "poster");
        if let Subject::Lesson(name, _) = &self.subject
            && has_poster
            && name.contains(['#', '.', '/'])
        {
            parameters.push(("title", self.title.clone()));
        }
        self.subject.address(home, &parameters)
    }

    /// The text to write into the other page.
    pub fn write(&self, form: Form, home: &str) -> String {
        let address = escape_markup(&self.address(home));
        let title = escape_markup(&self.title);
        let (width, height) = (self.width, self.height);
        match form {
            Form::Frame => {
                let width = match width {
                    0 => "100%".to_owned(),
                    width => width.to_string(),
                };
                // Pages that are made with React, as those of Docusaurus, refuse a `style`.
                format!(
                    r#"<iframe src="{address}" title="{title}" width="{width}" height="{height}" frameborder="0"></iframe>"#
                )
            }
            Form::Element => {
                let (folder, file) = home.split_at(home.rfind('/').map_or(0, |slash| slash + 1));
                let mut text = format!(
                    "<script type=\"module\" src=\"{}quorum-cluster.js\"></script>\n<quorum-cluster title=\"{title}\"",
                    escape_markup(folder)
                );
                // The host may have no page for a folder.
                if !file.is_empty() {
                    let _ = write!(text, " home=\"{}\"", escape_markup(home));
                }
                for (name, value) in self.subject.parameters().iter().chain(&self.parameters) {
                    // Writing to a string cannot fail.
                    let _ = write!(text, " {name}=\"{}\"", escape_markup(value));
                }
                if let Subject::Run(link) = &self.subject {
                    let _ = write!(text, " recording=\"{}\"", escape_markup(link));
                }
                let width = match width {
                    0 => String::new(),
                    width => format!("width: {width}px; "),
                };
                text + &format!(" style=\"{width}height: {height}px\"></quorum-cluster>")
            }
            Form::Markdown => {
                let title = self.title.replace(['[', ']'], "");
                let address = self.address(home).replace(')', "%29");
                format!("[![{title}]({PICTURE})]({address})")
            }
        }
    }
}

/// The file name of the picture in Markdown.
pub const PICTURE: &str = "quorum.svg";

/// What is encoded in the value of a parameter.
const ESCAPED: &AsciiSet = &NON_ALPHANUMERIC
    .remove(b'-')
    .remove(b'_')
    .remove(b'.')
    .remove(b',')
    .remove(b'/');

#[cfg(test)]
mod tests {
    use super::*;

    fn lesson() -> Embedding {
        Embedding {
            subject: Subject::Lesson("mine/a b.md".to_owned(), 2),
            title: "\"Who\" leads & why?".to_owned(),
            parameters: vec![("allow", "crash,cut".to_owned())],
            width: 0,
            height: 500,
        }
    }

    #[test]
    fn a_frame_shows_the_lesson_and_keeps_its_quotes() {
        let text = lesson().write(Form::Frame, "https://x.example/q/");
        assert_eq!(
            text,
            "<iframe src=\"https://x.example/q/?lesson=mine/a%20b.md&amp;step=2&amp;allow=crash,cut\" \
             title=\"&quot;Who&quot; leads &amp; why?\" width=\"100%\" height=\"500\" frameborder=\"0\"></iframe>"
        );
    }

    #[test]
    fn a_lesson_that_is_on_no_server_is_in_the_address() {
        let mut embedding = Embedding {
            subject: Subject::Lesson("#l=abc".to_owned(), 1),
            parameters: vec![("poster", "fLf".to_owned())],
            ..lesson()
        };
        let address = "q/?lesson&poster=fLf&title=%22Who%22%20leads%20%26%20why%3F#l=abc";
        assert_eq!(embedding.address("q/"), address);
        let element = embedding.write(Form::Element, "q/");
        assert!(
            element.contains(r##" lesson="#l=abc" poster="fLf" style"##),
            "{element}"
        );
        embedding.parameters.clear();
        assert_eq!(embedding.address("q/"), "q/?lesson#l=abc");
    }

    #[test]
    fn the_poster_of_a_question_has_its_title_since_the_course_lacks_it() {
        let poster = |name: &str| Embedding {
            subject: Subject::Lesson(name.to_owned(), 1),
            title: "Why?".to_owned(),
            parameters: vec![("poster", "fLf".to_owned())],
            ..lesson()
        };
        let question = poster("questions/why-odd").address("q/");
        assert_eq!(
            question,
            "q/?lesson=questions/why-odd&poster=fLf&title=Why%3F"
        );
        assert_eq!(poster("keys").address("q/"), "q/?lesson=keys&poster=fLf");
    }

    #[test]
    fn a_lesson_that_is_too_long_for_a_link_says_so() {
        let mut lesson = Lesson {
            name: Ok("#l=".to_owned() + &"a".repeat(MAX_LINK)),
            title: String::new(),
            step: 2,
            files: Vec::new(),
        };
        assert!(
            lesson
                .from_step(1)
                .unwrap_err()
                .contains("too long for a link")
        );
        lesson.name = Ok("keys".to_owned());
        assert_eq!(
            lesson.from_step(2),
            Ok(Subject::Lesson("keys".to_owned(), 2))
        );
    }

    #[test]
    fn an_element_has_the_parameters_as_attributes() {
        let embedding = Embedding {
            subject: Subject::Run("#r=abc".to_owned()),
            width: 640,
            ..lesson()
        };
        let text = embedding.write(Form::Element, "q/");
        assert!(text.contains(r#"src="q/quorum-cluster.js""#), "{text}");
        assert!(
            text.contains(r##" allow="crash,cut" recording="#r=abc""##),
            "{text}"
        );
        assert!(text.contains("width: 640px; height: 500px"), "{text}");
        let text = embedding.write(Form::Element, "q/index.html");
        assert!(text.contains(r#"src="q/quorum-cluster.js""#), "{text}");
        assert!(text.contains(r#" home="q/index.html""#), "{text}");
    }

    #[test]
    fn markdown_has_a_picture_that_leads_there() {
        let text = lesson().write(Form::Markdown, "q/");
        assert!(text.starts_with("[![\"Who\" leads & why?](quorum.svg)](q/?lesson="));
    }
}
