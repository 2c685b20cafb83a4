//! Writes `tests/outlines.txt`, against which `tests/tooling/outline.test.mjs` checks the loader of code blocks.

use crate::support::files;
use quorum_view::scenarios::ScriptLoader;
use serde_json::json;

const SCRIPTS: [&str; 12] = [
    "start 1 member",
    "\n  # Two\n\n  ##   lines  \n  start 7 members seed 2 with paper",
    "# a\nview logs\n# b\nhide controls\nstart 5 members named A B C D E\n# c\n\n# d\nwait 1ms",
    "view quorum\nstart 4 members # no caption\n# C# and #2\nwait 1ms # nor this",
    "start 3 members\r\n# Windows\r\nwait 1ms\r\n",
    "start\u{a0}6\u{a0}members\n#\u{a0}Pasted “text”\u{a0}\nwait 1ms",
    "start 3 members\n#\nwait 1ms\n#\n# b\nwait 1ms",
    "start 3 members\n\nview logs\n# a\nwait 1ms",
    "start logs 1 1 2 / 1 1 / - named A B C",
    "start logs 1/1/1/1/- seed 3",
    "start logs 1,2/1 # a/b",
    "start 12 members",
];

/// Returns every script with up to four comments, statements and display lines after `start`.
fn combinations() -> Vec<String> {
    let mut all = vec!["start 3 members".to_owned()];
    let mut shorter = 0;
    for caption in ["# a", "# b", "# c", "# d"] {
        let lines = [caption, "wait 1ms", "view logs", "hide controls"];
        let scripts = all[shorter..].iter();
        let longer: Vec<String> = scripts
            .flat_map(|script| lines.map(|line| format!("{script}\n{line}")))
            .collect();
        shorter = all.len();
        all.extend(longer);
    }
    all
}

#[test]
fn outlines_match_the_golden_file() {
    let scripts = SCRIPTS.map(str::to_owned).into_iter().chain(combinations());
    let lines = scripts.map(|script| {
        let mut loader = ScriptLoader::new(&script).expect(&script);
        let run = loader.advance(&mut || false).unwrap().unwrap();
        let (outline, members) = (run.captioned_timeline, run.usage.max_members);
        format!(
            "{}\n",
            json!([script, outline.title, outline.captions, members])
        )
    });
    files::compare(&files::path("outlines.txt"), &lines.collect::<String>());
}
