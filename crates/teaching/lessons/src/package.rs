//! Lessons as a package for a learning platform: SCORM 1.2, which all of them read.
//!
//! A package holds the whole page as one file, and for each lesson a page that shows it and tells the platform how far
//! the learner is (`embed/scorm.js`).

use miniz_oxide::deflate::compress_to_vec;
use quorum_base::escape_markup;
use rawzip::{CompressionMethod, Error, ZipArchiveWriter};
use std::io::{Write, sink};

/// The compression level, from 1 to 10.
const EFFORT: u8 = 6;

/// A lesson in a package.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Packed {
    /// The name in the address of the page.
    pub name: String,
    /// The title in the platform's list.
    pub title: String,
}

/// The files that a package needs beside those that are made for it: the page as one file, and the script that talks to
/// the platform.
pub const NEEDED: [&str; 2] = ["quorum.html", "scorm.js"];

/// Makes a package. `files` has the [`NEEDED`] files, and those lessons that are not part of the page, under their
/// names in `lessons`.
///
/// # Errors
/// A name is too long for an archive.
pub fn package(title: &str, lessons: &[Packed], files: &[(&str, &[u8])]) -> Result<Vec<u8>, Error> {
    let mut bytes = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut bytes);
    let mut add = |name: &str, content: &[u8]| -> Result<(), Error> {
        let file = archive.new_file(name);
        let (mut entry, measure) = file
            .compression_method(CompressionMethod::DEFLATE)
            .start()?;
        let mut measured = measure.wrap(sink());
        measured.write_all(content)?;
        entry.write_all(&compress_to_vec(content, EFFORT))?;
        let (_, size) = measured.finish()?;
        entry.finish(size).map(|_| ())
    };
    add(
        "imsmanifest.xml",
        manifest(title, lessons, files).as_bytes(),
    )?;
    for (place, lesson) in lessons.iter().enumerate() {
        add(&page_name(place), page(lesson).as_bytes())?;
    }
    for (name, content) in files {
        add(inside(name), content)?;
    }
    archive.finish()?;
    Ok(bytes)
}

/// The name of a file within the package. A lesson may lie beside the page (`../`), but nothing lies beside a package.
fn inside(name: &str) -> &str {
    name.trim_start_matches("../")
}

fn page_name(place: usize) -> String {
    format!("lesson-{}.html", place + 1)
}

/// The page that the platform opens for a lesson.
fn page(lesson: &Packed) -> String {
    let (name, title) = (
        escape_markup(inside(&lesson.name)),
        escape_markup(&lesson.title),
    );
    format!(
        "<!doctype html>\n<html>\n<head><meta charset=\"utf-8\" /><title>{title}</title></head>\n\
         <body data-lesson=\"{name}\"><script src=\"scorm.js\"></script></body>\n</html>\n"
    )
}

/// The table of contents, as SCORM wants it.
fn manifest(title: &str, lessons: &[Packed], files: &[(&str, &[u8])]) -> String {
    let title = escape_markup(title);
    let places = lessons.iter().enumerate();
    let items: String = places
        .clone()
        .map(|(place, lesson)| {
            let (n, title) = (place + 1, escape_markup(&lesson.title));
            format!("      <item identifier=\"item-{n}\" identifierref=\"lesson-{n}\" isvisible=\"true\"><title>{title}</title></item>\n")
        })
        .collect();
    let pages: String = places
        .map(|(place, _)| {
            let (n, page) = (place + 1, page_name(place));
            format!(
                "    <resource identifier=\"lesson-{n}\" type=\"webcontent\" adlcp:scormtype=\"sco\" href=\"{page}\">\
                 <file href=\"{page}\" /><dependency identifierref=\"quorum\" /></resource>\n"
            )
        })
        .collect();
    let files: String = files
        .iter()
        .map(|(name, _)| format!("<file href=\"{}\" />", escape_markup(inside(name))))
        .collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorum-lessons" version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>{title}</title>
{items}    </organization>
  </organizations>
  <resources>
{pages}    <resource identifier="quorum" type="webcontent" adlcp:scormtype="asset">{files}</resource>
  </resources>
</manifest>
"#
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use miniz_oxide::inflate::decompress_to_vec;

    #[test]
    fn a_package_has_a_page_for_each_lesson_and_what_they_need() {
        let lessons = ["keys", "../mine/a&b.md"].map(|name| Packed {
            name: name.to_owned(),
            title: format!("About <{name}>"),
        });
        let files: [(&str, &[u8]); 3] = [
            ("quorum.html", b"page"),
            ("scorm.js", b"script"),
            ("../mine/a&b.md", b"text"),
        ];
        let bytes = package("Both", &lessons, &files).unwrap();
        assert_eq!(bytes, package("Both", &lessons, &files).unwrap());
        let archive = rawzip::ZipArchive::from_slice(&bytes).unwrap();
        let read = |wanted: &str| {
            let mut entries = archive.entries();
            while let Some(entry) = entries.next_entry().unwrap() {
                if entry.file_path().as_ref() == wanted.as_bytes() {
                    let packed = archive.get_entry(entry.wayfinder()).unwrap();
                    return String::from_utf8(decompress_to_vec(packed.data()).unwrap()).unwrap();
                }
            }
            panic!("there is no {wanted}");
        };
        assert!(read("lesson-2.html").contains("data-lesson=\"mine/a&amp;b.md\""));
        assert_eq!(read("quorum.html"), "page");
        let manifest = read("imsmanifest.xml");
        for part in [
            "<title>Both</title>",
            "<title>About &lt;keys&gt;</title>",
            "href=\"lesson-2.html\"",
            "<file href=\"mine/a&amp;b.md\" />",
        ] {
            assert!(manifest.contains(part), "{part} is not in {manifest}");
        }
    }
}
