//! Generates the reference pages `docs/cli.md` and `docs/rules.md` from the code, and compares them with the checked-in
//! files. `UPDATE_EXPECT=1 cargo test --test integration reference::` rewrites them.

use crate::support::files;
use clap::{Arg, Command, CommandFactory};
use quorum_chaos::Profile;
use quorum_cluster::Property;
use quorum_headless::Arguments;
use quorum_raft::rules::Rule;
use quorum_script::Script;

/// Separates the hand-written introduction of a page from its generated part.
const GENERATED_MARKER: &str = "<!-- Generated below this line by `UPDATE_EXPECT=1 cargo test --test integration reference::`. -->\n";

fn assert_page_matches(name: &str, generated: &str) {
    let path = files::path("../docs").join(name);
    let page = files::read(&path);
    let (introduction, _) = page
        .split_once(GENERATED_MARKER)
        .expect("the page has the marker");
    let expected = format!("{introduction}{GENERATED_MARKER}{generated}");
    files::compare(&path, &expected);
}

fn markdown_table(header: &[&str], rows: impl IntoIterator<Item = Vec<String>>) -> String {
    let delimiter = "---|".repeat(header.len());
    let mut text = format!("\n| {} |\n|{delimiter}\n", header.join(" | "));
    for row in rows {
        text += &format!("| {} |\n", row.join(" | "));
    }
    text
}

fn argument_row(argument: &Arg) -> Vec<String> {
    let takes_value = argument.get_action().takes_values();
    let short = argument.get_short().map(|short| format!("`-{short}`, "));
    let help = argument.get_help();
    let mut description = help
        .unwrap_or_else(|| panic!("{argument} has no help"))
        .to_string();
    if let [value] = argument.get_default_values()
        && takes_value
        && !value.is_empty()
    {
        description += &format!(" (default: `{}`)", value.display());
    }
    let values = argument.get_possible_values();
    for value in values.iter().filter(|_| takes_value) {
        description += &format!("<br>`{}`", value.get_name());
        if let Some(help) = value.get_help() {
            description += &format!(": {help}");
        }
    }
    let name = format!("{}`{argument}`", short.unwrap_or_default());
    vec![name, description]
}

fn command_section(command: &mut Command) -> String {
    let usage = command.render_usage().to_string().replace("Usage: ", "");
    let about = command.get_about().expect("each command has a summary");
    let name = command.get_name();
    let mut text = format!("\n## {name}\n\n{about}.\n\n```text\n{usage}\n```\n");
    let arguments = command
        .get_arguments()
        .filter(|arg| !arg.is_hide_set() && arg.get_id() != "help");
    let header = ["argument", "description"];
    text += &markdown_table(&header, arguments.map(argument_row));
    if let Some(details) = command.get_after_long_help() {
        text += &format!("\n```text\n{details}\n```\n");
    }
    text
}

#[test]
fn cli_page_matches_the_argument_parser() {
    let mut cli = Arguments::command().disable_help_subcommand(true);
    cli.build();
    let names = cli.get_subcommands().map(Command::get_name);
    let links: Vec<_> = names.map(|name| format!("[`{name}`](#{name})")).collect();
    let mut generated = format!("\nCommands: {}.\n", links.join(", "));
    generated.extend(cli.get_subcommands_mut().map(command_section));
    assert_page_matches("cli.md", &generated);
}

#[test]
fn chaos_help_lists_every_profile() {
    let cli = Arguments::command();
    let chaos = cli.find_subcommand("chaos").unwrap();
    let help = chaos.get_after_long_help().unwrap().to_string();
    let profiles = help.lines().skip(1).take_while(|line| !line.is_empty());
    let listed: Vec<&str> = profiles
        .filter_map(|line| line.split_whitespace().next())
        .collect();
    assert_eq!(listed, Profile::ALL.map(|profile| profile.to_string()));
}

#[test]
fn rules_page_matches_the_rule_and_property_tables() {
    let properties = Property::ALL.map(|property| {
        let name = format!("{}<br>`{property:?}`", property.name());
        vec![name, property.sentence().into(), property.origin().into()]
    });
    let rules = Rule::ALL.map(|rule| {
        let info = rule.info();
        let mut row = vec![format!("`{}`", info.name)];
        row.extend([info.sentence, info.property, info.section].map(String::from));
        row
    });
    let generated = format!(
        "\n## The {} checked properties\n{}\n## The {} switchable rules\n{}",
        properties.len(),
        markdown_table(&["property", "statement", "source"], properties),
        rules.len(),
        markdown_table(&["name", "rule", "protects", "source"], rules),
    );
    assert_page_matches("rules.md", &generated);
}

#[test]
fn rules_page_script_example_parses() {
    let page = files::read(files::path("../docs/rules.md"));
    let example = page.split('`').find(|code| code.starts_with("start "));
    Script::parse(example.expect("the page has an example")).unwrap();
}
