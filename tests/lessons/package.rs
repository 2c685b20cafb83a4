//! Tests `quorum-headless package` by reading its SCORM package as a learning management system would.

use quorum_lessons::SharedLesson;
use std::fs;
use std::path::Path;
use std::process::Command;

fn read_zip_entry(package: &[u8], wanted: &str) -> String {
    let archive = rawzip::ZipArchive::from_slice(package).expect("a valid ZIP archive");
    let mut entries = archive.entries();
    while let Some(entry) = entries.next_entry().expect("a valid ZIP directory") {
        if entry.file_path().as_ref() == wanted.as_bytes() {
            let packed = archive.get_entry(entry.wayfinder()).unwrap();
            let bytes = miniz_oxide::inflate::decompress_to_vec(packed.data());
            return String::from_utf8(bytes.expect("valid DEFLATE data")).expect("UTF-8 text");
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
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_quorum-headless"));
    command.args(["package", "a/en.md", "b/en.md"]);
    assert!(command.current_dir(&folder).status().unwrap().success());

    let package = fs::read(folder.join("lessons.zip")).expect("the CLI writes the package");
    for (page, title) in [("lesson-1.html", "One"), ("lesson-2.html", "Two")] {
        let page = read_zip_entry(&package, page);
        let (_, link) = page.split_once("data-lesson=\"").unwrap();
        let (link, _) = link.split_once('"').unwrap();
        let shared = SharedLesson::from_link(link).expect("the page embeds a lesson");
        let shared = shared.expect("the lesson link is valid");
        assert_eq!(shared.source_in_language("en"), lesson(title));
    }
}
