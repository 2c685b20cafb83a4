//! Golden test of the summaries of short log excerpts like those that users post, each with one fault or log format.
//!
//! `UPDATE_EXPECT=1` regenerates `posted/said.txt`. Check that you can explain each change.

use crate::support;
use quorum_incident::sentences;
use std::fs;

#[test]
fn posted_logs_match_golden_summaries() {
    let folder = support::incidents_dir().with_file_name("posted");
    let entries = fs::read_dir(&folder).unwrap().map(|entry| entry.unwrap());
    let mut names: Vec<String> = entries
        .map(|entry| entry.file_name().into_string().unwrap())
        .filter(|name| name.ends_with(".log"))
        .collect();
    names.sort();
    let mut actual = String::new();
    for name in names {
        let text = fs::read(folder.join(&name)).unwrap();
        let incident = support::analyze(&[(name.clone(), &text)], 1 << 12);
        let lines: Vec<&str> = str::from_utf8(&text).unwrap().lines().collect();
        let contradictions = support::contradicted_claims(&incident, &lines);
        assert_eq!(contradictions, [""; 0], "{name}");
        actual += &format!("{}\n", name.trim_end_matches(".log"));
        let answer = sentences::summarize(&incident);
        actual += &format!("  {}\n  {}\n", answer.coverage, answer.availability);
        for sentences::FindingGroup { text, .. } in sentences::group_findings(&incident) {
            actual += &format!("  {}\n", text.full_text());
            if !text.advice.is_empty() {
                actual += &format!("    {}\n", text.advice);
            }
        }
        if !answer.no_problems.is_empty() {
            actual += &format!("  {}\n", answer.no_problems);
        }
        let warnings = sentences::describe_warnings(&incident);
        for entry in warnings.entries {
            let text = format!(
                "  - line {}: {} {}",
                entry.line.number, entry.details, entry.hint
            );
            actual += &format!("{}\n", text.trim_end());
        }
        if let Some((text, line)) = warnings.unparsed_lines {
            actual += &format!("  {text} {}\n", line.number);
        }
    }
    expect_test::expect_file![folder.join("said.txt")].assert_eq(&actual);
}
