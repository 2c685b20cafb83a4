//! Exports lessons as a SCORM 1.2 package, which every learning management system (LMS) can import.
//!
//! A package holds the whole app as one HTML file, plus a launch page per lesson that shows the lesson and reports the
//! student's progress to the LMS (`embed/scorm.js`).

use crate::zip::ZipWriter;
use quorum_base::escape_markup;
use rawzip::Error;

/// A lesson to include in a SCORM package.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PackagedLesson {
    /// The value that identifies the lesson in the app's URL.
    pub name: String,
    /// The title shown in the learning management system.
    pub title: String,
}

/// The static files that every SCORM package needs: the single-file app and the script that reports progress.
pub const SCORM_ASSETS: [&str; 2] = ["quorum.html", "scorm.js"];

/// Builds a SCORM package as a ZIP archive. `files` holds (name, content) pairs for the [`SCORM_ASSETS`] and for each
/// lesson that is not built into the app. A lesson's file name must equal its [`PackagedLesson::name`].
///
/// # Errors
/// Fails if a file name is too long for a ZIP archive.
pub fn build_scorm_package(
    title: &str,
    lessons: &[PackagedLesson],
    files: &[(&str, &[u8])],
) -> Result<Vec<u8>, Error> {
    let mut archive = ZipWriter::new(Vec::new(), None);
    let manifest = manifest_xml(title, lessons, files);
    archive.add("imsmanifest.xml", manifest.as_bytes())?;
    for (index, lesson) in lessons.iter().enumerate() {
        let page = launch_page_html(lesson);
        archive.add(&launch_page_name(index), page.as_bytes())?;
    }
    for (name, content) in files {
        archive.add(archive_path(name), content)?;
    }
    archive.finish()
}

/// Converts a file's relative URL to its path inside the ZIP archive, by stripping any leading `../`.
fn archive_path(name: &str) -> &str {
    name.trim_start_matches("../")
}

fn launch_page_name(index: usize) -> String {
    format!("lesson-{}.html", index + 1)
}

/// Renders the HTML page that the learning management system opens for a lesson.
fn launch_page_html(lesson: &PackagedLesson) -> String {
    let name = escape_markup(archive_path(&lesson.name));
    let title = escape_markup(&lesson.title);
    format!(
        "<!doctype html>\n<html>\n<head><meta charset=\"utf-8\" /><title>{title}</title></head>\n\
         <body data-lesson=\"{name}\"><script src=\"scorm.js\"></script></body>\n</html>\n"
    )
}

/// Renders `imsmanifest.xml`, the SCORM package's table of contents.
fn manifest_xml(title: &str, lessons: &[PackagedLesson], files: &[(&str, &[u8])]) -> String {
    let title = escape_markup(title);
    let indexed = lessons.iter().enumerate();
    let items: String = indexed
        .clone()
        .map(|(index, lesson)| {
            let (n, title) = (index + 1, escape_markup(&lesson.title));
            format!("      <item identifier=\"item-{n}\" identifierref=\"lesson-{n}\" isvisible=\"true\"><title>{title}</title></item>\n")
        })
        .collect();
    let pages: String = indexed
        .map(|(index, _)| {
            let (n, page) = (index + 1, launch_page_name(index));
            format!(
                "    <resource identifier=\"lesson-{n}\" type=\"webcontent\" adlcp:scormtype=\"sco\" href=\"{page}\">\
                 <file href=\"{page}\" /><dependency identifierref=\"quorum\" /></resource>\n"
            )
        })
        .collect();
    let files: String = files
        .iter()
        .map(|(name, _)| format!("<file href=\"{}\" />", escape_markup(archive_path(name))))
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
    fn package_has_a_launch_page_per_lesson_and_all_assets() {
        let lessons = ["keys", "../mine/a&b.md"].map(|name| PackagedLesson {
            name: name.to_owned(),
            title: format!("About <{name}>"),
        });
        let files: [(&str, &[u8]); 3] = [
            ("quorum.html", b"page"),
            ("scorm.js", b"script"),
            ("../mine/a&b.md", b"text"),
        ];
        let build = || build_scorm_package("Both", &lessons, &files).unwrap();
        let bytes = build();
        assert_eq!(bytes, build());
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
