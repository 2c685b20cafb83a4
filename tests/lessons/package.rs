//! Tests `quorum-headless package`: reads the package as a learning platform does.

use quorum::lessons::SharedLesson;
use std::fs;
use std::path::Path;
use std::process::Command;

/// A file of a package.
fn read_zip_entry(package: &[u8], wanted: &str) -> String {
    let archive = rawzip::ZipArchive::from_slice(package).expect("it is an archive");
    let mut entries = archive.entries();
    while let Some(entry) = entries.next_entry().expect("it lists its files") {
        if entry.file_path().as_ref() == wanted.as_bytes() {
            let packed = archive
                .get_entry(entry.wayfinder())
                .expect("it has the file");
            let bytes = miniz_oxide::inflate::decompress_to_vec(packed.data());
            return String::from_utf8(bytes.expect("it is whole")).expect("it is a text");
        }
    }
    panic!("there is no {wanted}");
}

#[test]
fn lessons_with_the_same_file_name_get_separate_pages() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("package");
    let lesson = |title: &str| {
        format!(
            "---\ntitle: {title}\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 3 members\n```\n## S\nT.\n"
        )
    };
    for (file, content) in [
        ("dist/quorum.html", "page".to_owned()),
        ("dist/scorm.js", "script".to_owned()),
        ("a/en.md", lesson("One")),
        ("b/en.md", lesson("Two")),
    ] {
        let path = folder.join(file);
        fs::create_dir_all(path.parent().expect("it is in a folder")).expect("it can be made");
        fs::write(path, content).expect("it can be written");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorum-headless"));
    let status = command
        .args(["package", "a/en.md", "b/en.md"])
        .current_dir(&folder)
        .status();
    assert!(status.expect("it can be started").success());

    let package = fs::read(folder.join("lessons.zip")).expect("it has been written");
    for (page, title) in [("lesson-1.html", "One"), ("lesson-2.html", "Two")] {
        let page = read_zip_entry(&package, page);
        let (_, link) = page
            .split_once("data-lesson=\"")
            .expect("it names its lesson");
        let (link, _) = link.split_once('"').expect("the name ends");
        let shared = SharedLesson::from_link(link)
            .expect("the lesson is in it")
            .expect("it can be read");
        assert_eq!(shared.in_language("en"), lesson(title));
    }
}
