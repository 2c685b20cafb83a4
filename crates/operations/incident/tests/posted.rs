//! Small logs such as people post, each with what has to be said of it: one fault or one form each.
//!
//! `UPDATE_GOLDEN=1` writes `posted/said.txt` again. Check that you can explain each change.

mod support;

use quorum_incident::sentences;
use std::fs;

#[test]
fn each_posted_log_gets_its_sentence() {
    let folder = support::folder().with_file_name("posted");
    let entries = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap());
    let mut names: Vec<String> = entries
        .map(|entry| entry.file_name().into_string().unwrap())
        .filter(|name| name.ends_with(".log"))
        .collect();
    names.sort();
    let mut said = String::new();
    for name in names {
        let text = fs::read(folder.join(&name)).unwrap();
        let incident = support::read(&[(name.clone(), &text)], 1 << 12);
        let lines: Vec<&str> = str::from_utf8(&text).unwrap().lines().collect();
        assert_eq!(support::denials(&incident, &lines), [""; 0], "{name}");
        said += &format!("{}\n", name.trim_end_matches(".log"));
        let answer = sentences::answer(&incident);
        said += &format!("  {}\n  {}\n", answer.seen, answer.writes);
        for sentences::Group { told, .. } in sentences::groups(&incident) {
            said += &format!("  {}\n", told.whole());
            if !told.next.is_empty() {
                said += &format!("    {}\n", told.next);
            }
        }
        if !(answer.quiet.is_empty() && answer.unknown.is_empty()) {
            said += &format!("  {}{}\n", answer.quiet, answer.unknown);
        }
        for (line, times) in incident.unknown() {
            said += &format!("    {times}× line {}\n", line.number);
        }
    }
    let golden = folder.join("said.txt");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(golden, said).unwrap();
        return;
    }
    assert_eq!(fs::read_to_string(golden).unwrap(), said);
}
