//! Tests of *Put a cluster in your notes*.

use super::*;
use crate::ui::router::ScenarioSource;
use crate::ui::tools::notes::{Format, Message as Notes};

fn script_in(url: &str) -> String {
    match Location::parse(url, true).scenario() {
        Some(ScenarioSource::Script(text)) => text,
        other => panic!("{url} has {other:?}"),
    }
}

fn previewed(tab: &Tab) -> String {
    script_in(tab.dom().attribute("iframe", "src"))
}

fn type_script(tab: &mut Tab, text: &str) {
    tab.send(Notes::SetScript(text.to_owned()));
    let (update, _) = tab.next_tool_work_message().unwrap();
    tab.send(update);
}

#[test]
fn result_follows_the_script_and_stays_while_it_has_errors() {
    let mut tab = Tab::open("?notes");
    assert_eq!(tab.dom().count(".segments button"), 7);
    assert_contains(&previewed(&tab), "blue via S2");
    type_script(&mut tab, "start 5 members");
    assert_eq!(previewed(&tab), "start 5 members");
    type_script(&mut tab, "start 5 members\ncrsh leader");
    assert_eq!(previewed(&tab), "start 5 members");
    assert_contains(&tab.text(".mistakes"), "Line 2");
}

#[test]
fn each_example_keeps_its_changes_until_they_are_discarded() {
    let mut tab = Tab::open("?notes");
    type_script(&mut tab, "start 5 members");
    tab.send(Notes::SelectExample(4));
    assert_contains(&previewed(&tab), "partition 3 | 3");
    tab.send(Notes::SelectExample(0));
    assert_eq!(previewed(&tab), "start 5 members");
    tab.send(Notes::Draft(crate::ui::storage::DraftMessage::Discard));
    tab.send(Notes::UpdatePreview);
    assert_contains(&previewed(&tab), "blue via S2");
}

#[test]
fn link_and_iframe_carry_any_text() {
    let script = "# 100% \"a+b\" (é) &r=1 </iframe>.\nstart 3 members";
    let mut tab = Tab::open("?notes");
    type_script(&mut tab, script);
    tab.send(Notes::Copy(Format::Link));
    let link = tab.dom().attribute("#notes-code", "value").to_owned();
    assert_eq!(script_in(&link), script);
    assert!(!link.contains([' ', '(', ')', '"', '<', '&']), "{link}");
    tab.send(Notes::PreviewResized(432));
    tab.send(Notes::Copy(Format::Iframe));
    let iframe = tab.dom().attribute("#notes-code", "value").to_owned();
    assert!(
        iframe.contains(&link) && iframe.contains("height=\"432\""),
        "{iframe}"
    );

    type_script(
        &mut tab,
        &format!("# {}\nstart 3 members", "é".repeat(6_000)),
    );
    tab.send(Notes::Copy(Format::Link));
    assert_contains(&tab.text(".notes-copy [role=alert]"), "too long");
}

#[test]
fn editor_marks_lines_and_lists_outcomes_with_warnings() {
    let mut tab = Tab::open("?notes");
    let script = "start 3 members named A B C\nelect A\n# Cut\npartition A | B";
    type_script(&mut tab, script);
    assert_eq!(tab.dom().count(".script-lines > div"), 4);
    assert_eq!(tab.dom().attribute("[data-mark=warning]", "data-line"), "4");
    assert_contains(&tab.text(".notes-outcomes"), "A leads term 1.");
    assert_contains(
        &tab.text(".notes-warning"),
        "Line 4: This partition also cuts off C",
    );

    type_script(&mut tab, &format!("{script}\n# Elect\nelect B"));
    assert_eq!(tab.dom().attribute("[data-mark=error]", "data-line"), "6");
    assert_contains(&tab.text(".mistakes"), "B can't win");
    assert_contains(&tab.text(".notes-outcomes"), "A | B | C");
    assert_eq!(previewed(&tab), script);

    let reader = Tab::open(&Location::of_script(script).to_url());
    assert!(reader.dom().has(".pg-scenario") && !reader.dom().has(".notes-warning"));
}

#[test]
fn long_script_is_played_in_slices_until_it_changes() {
    let mut tab = Tab::open("?notes");
    type_script(&mut tab, "start 5 members\nwait 200s");
    assert_eq!(tab.next_tool_work_message().map(|it| it.1), Some(0));
    assert_contains(&previewed(&tab), "blue via S2");
    type_script(&mut tab, "start 3 members\nwait 100s");
    while let Some((slice, _)) = tab.next_tool_work_message() {
        tab.send(slice);
    }
    assert_eq!(previewed(&tab), "start 3 members\nwait 100s");
}

fn open_file(tab: &mut Tab, name: &str, text: &str) {
    tab.send(Notes::FileRead(Ok((name.to_owned(), text.into())), None));
    while let Some((slice, _)) = tab.next_tool_work_message() {
        tab.send(slice);
    }
}

const FILE: &str = "# Notes\n\n```quorum\n# <b>Good</b>\nstart 3 members\n```\n\n\
    - ```quorum\n  start 3 members\n  crush leader\n  ```\n\n\
    > ~~~quorum\n> # Cut\n> start 3 members named A B C\n> partition A | B\n> ~~~\n";

#[test]
fn file_lists_its_blocks_and_problems_with_its_own_line_numbers() {
    let mut tab = Tab::open("?notes");
    open_file(&mut tab, "a.md", FILE);
    let dom = tab.dom();
    assert_eq!(
        dom.texts(".notes-blocks [dir]"),
        ["<b>Good</b>", "Untitled block", "Cut"]
    );
    assert_contains(
        &dom.text(".notes-file"),
        "Blocks: 3 · Errors: 1 · Warnings: 1",
    );
    assert_contains(&dom.text(".notes-blocks [data-mark=error]"), "Line 10");
    assert_contains(&dom.text(".notes-blocks [data-mark=warning]"), "Line 16");
    assert!(dom.has("textarea[readonly]") && dom.has("#download-notes:not([disabled])"));
    assert_contains(&previewed(&tab), "Good");

    tab.send(Notes::SelectBlock(1));
    assert_eq!(
        tab.dom()
            .attribute(".script-lines [data-mark]", "data-line"),
        "10"
    );
    assert!(!tab.dom().has("iframe"), "another block must not stand in");
    open_file(
        &mut tab,
        "a.md",
        &FILE.replace("start 3 members named", "strat"),
    );
    assert_eq!(tab.dom().texts(".notes-blocks [dir]")[2], "Cut");
    open_file(&mut tab, "a.md", FILE);
    tab.send(Notes::SelectBlock(2));
    assert_contains(&previewed(&tab), "partition A | B");
    open_file(&mut tab, "a.md", &FILE.replace("A | B", "A | others"));
    assert_contains(&previewed(&tab), "partition A | others");
}

#[test]
fn refused_file_leaves_the_open_one_and_closing_that_returns_to_the_changed_example() {
    let mut tab = Tab::open("?notes");
    type_script(&mut tab, "start 5 members");
    open_file(&mut tab, "a.md", FILE);
    open_file(&mut tab, "b.md", "Only prose.");
    assert_contains(
        &tab.text("#notes-file-error"),
        "b.md has no quorum code blocks",
    );
    assert_eq!(tab.text(".notes-file h2"), "a.md");
    tab.send(Notes::CloseFile);
    assert_eq!(previewed(&tab), "start 5 members");
    assert!(
        !tab.dom()
            .has("#notes-file-error, .notes-file, .script-editor [readonly]")
    );
}
