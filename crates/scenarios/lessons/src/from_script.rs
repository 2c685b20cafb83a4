//! Converts a `.quorum` script into a lesson that can be played step by step. Each comment becomes a step, and the
//! statements below it become that step's script. `view` and `hide` lines are left out, since lessons refuse them.

use quorum_base::pasted;
use quorum_script::is_display_line;
use std::borrow::Cow;

/// Returns whether `text` is a `.quorum` script rather than Markdown: it begins with `start` and has no code fence.
pub fn is_script(text: &str) -> bool {
    clean_pasted_script(text).is_some()
}

/// Returns the script in `text` with copy-and-paste artifacts removed, or `None` if `text` is not a script.
fn clean_pasted_script(text: &str) -> Option<Cow<'_, str>> {
    let (script, result) = pasted::parse_with_cleanup(text, |text| {
        let starts = first_statement(text).is_some_and(|statement| statement.starts_with("start "));
        let is_script = starts && !text.lines().any(pasted::is_fence);
        is_script.then_some(()).ok_or(())
    });
    result.is_ok().then_some(script)
}

fn is_blank_or_comment(line: &&str) -> bool {
    line.is_empty() || line.starts_with('#')
}

fn lesson_lines(script: &str) -> impl Iterator<Item = &str> {
    let lines = script.lines().map(str::trim);
    lines.filter(|line| !is_display_line(line))
}

fn first_statement(script: &str) -> Option<&str> {
    lesson_lines(script).find(|line| !is_blank_or_comment(line))
}

/// Converts a `.quorum` script into the Markdown source of a lesson. Returns `None` if the input is not a script.
pub fn script_to_lesson_markdown(script: &str) -> Option<String> {
    let script = clean_pasted_script(script)?;
    let start = first_statement(&script)?;
    let mut lines = lesson_lines(&script);
    let header = lines.by_ref().take_while(is_blank_or_comment);
    let comment = header.map(|line| line.trim_start_matches('#').trim());
    let summary = comment.collect::<Vec<_>>().join(" ");
    let summary = match summary.trim() {
        "" => "A script",
        summary => summary,
    };
    let title = summary.split(['.', ':']).next().unwrap_or(summary);
    let mut lesson =
        format!("---\ntitle: {title}\nminutes: 1\nlearn: {summary}\n---\n\n```quorum\n{start}\n");
    let mut has_step = false;
    for line in lines {
        match line.strip_prefix('#') {
            Some(comment) => {
                let heading = comment.trim().trim_end_matches('.');
                lesson += &format!("```\n\n## {heading}\n\n```quorum\n");
                has_step = true;
            }
            None if !line.is_empty() => {
                lesson += line;
                lesson.push('\n');
            }
            None => {}
        }
    }
    lesson += "```\n";
    if !has_step {
        let with_step = format!("{start}\n```\n\n## {title}\n\n```quorum\n");
        lesson = lesson.replacen(&format!("{start}\n"), &with_step, 1);
    }
    Some(lesson)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Lesson, play};
    use quorum_script::SCENARIOS;

    #[test]
    fn each_scenario_can_be_read_as_a_lesson() {
        for scenario in SCENARIOS {
            let text = script_to_lesson_markdown(scenario.script).unwrap();
            let lesson = Lesson::parse(&text)
                .unwrap_or_else(|errors| panic!("{}\n{text}", errors.render(scenario.name)));
            let is_comment = |line: &&str| line.starts_with('#');
            let body = scenario.script.lines().skip_while(is_comment);
            assert_eq!(lesson.steps.len(), body.filter(is_comment).count());
            play(&lesson).unwrap_or_else(|failure| panic!("{}: {failure}", scenario.name));
        }
    }

    #[test]
    fn display_lines_are_left_out() {
        let script = "view logs\n# T\nhide controls\nstart 3\n# One\nview ring\nput a 1";
        assert!(is_script(script));
        assert_eq!(
            script_to_lesson_markdown(script),
            script_to_lesson_markdown("# T\nstart 3\n# One\nput a 1")
        );
    }

    #[test]
    fn uncommented_script_is_one_step_and_other_text_is_rejected() {
        let lesson = Lesson::parse(
            &script_to_lesson_markdown("start 3 members\nwait until leader").unwrap(),
        )
        .unwrap();
        assert_eq!((lesson.steps.len(), &*lesson.title), (1, "A script"));
        for text in [
            "",
            "# only this",
            "```quorum\nstart 3 members\n```\n## A lesson without its top\n```quorum\nstep\n```",
            "---\ntitle: T\n---",
            "put name joe via infra1",
        ] {
            assert_eq!(script_to_lesson_markdown(text), None, "{text}");
        }
    }
}
