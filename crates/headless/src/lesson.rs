//! `quorum-headless lesson`: checks that lessons can be played and that their tasks can be done.

use super::{Status, UNREADABLE, name_of, question, read_text};
use quorum_base::pasted;
use quorum_cluster::EDITION;
use quorum_lessons::{self as lessons, Flaw, Lesson, MAX_LESSON_BYTES};
use quorum_script::edition_advice;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

#[derive(clap::Args, Debug)]
pub(super) struct LessonOptions {
    /// Lessons (`.md`), folders with a file for each language, or folders of such; `-` reads standard input
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// Print only what is wrong
    #[arg(long, short)]
    quiet: bool,
    /// Look in so many random runs for a shorter way through each puzzle
    #[arg(long, value_name = "RUNS", default_value_t = 0)]
    search: usize,
    /// Write the scenes of a question to `story.txt`, beside its text. Later runs fail if they differ
    #[arg(long)]
    story: bool,
}

pub(super) const HELP: &str = "\
Plays each lesson from its start to its end. Whoever follows it has to come through: every task is
open at first and done by the story below it, and whatever the words speak of is there.

Each answer of a decision is played without the rule that it names. The first difference has to
be what the member does.

The story of a puzzle is also tried at 60 moments. If it needs luck, a note says so.

A folder holds a lesson: en.md, pt.md and so on, which may differ in their words only.
docs/lessons.md says how lessons are written.

Exit status:
  0  nothing is wrong; there may be notes
  1  something is; it is printed with its line
  2  a lesson or the command line cannot be read";

const FINE: u8 = 0;
const FLAWED: u8 = 1;
pub(super) fn run(
    options: &LessonOptions,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> Status {
    let mut worst = FINE;
    for path in &options.files {
        let folders = match lessons_in(path) {
            Ok(folders) => folders,
            Err(message) => {
                writeln!(err, "{message}")?;
                worst = UNREADABLE;
                continue;
            }
        };
        for files in folders {
            let status = languages(&files, options, input, out, err)?;
            worst = worst.max(status);
        }
    }
    Ok(worst)
}

/// The files of each lesson at a path: a single file, a folder with a file for each language, or a folder of such
/// folders.
fn lessons_in(path: &Path) -> Result<Vec<Vec<PathBuf>>, String> {
    if !path.is_dir() {
        return Ok(vec![vec![path.to_owned()]]);
    }
    let list = |folder: &Path| -> Result<Vec<PathBuf>, String> {
        let entries = std::fs::read_dir(folder);
        let paths = entries.and_then(|all| all.map(|entry| Ok(entry?.path())).collect());
        let unreadable = |error| format!("{} cannot be read: {error}", folder.display());
        let mut paths: Vec<PathBuf> = paths.map_err(unreadable)?;
        paths.sort();
        Ok(paths)
    };
    let (folders, files): (Vec<_>, Vec<_>) =
        list(path)?.into_iter().partition(|path| path.is_dir());
    let mut lessons = vec![files];
    for folder in folders {
        lessons.push(list(&folder)?);
    }
    for files in &mut lessons {
        files.retain(|path| path.extension().is_some_and(|ending| ending == "md"));
    }
    lessons.retain(|files| !files.is_empty());
    if lessons.is_empty() {
        let path = path.display();
        return Err(format!("{path} has no lessons: their names end in .md"));
    }
    Ok(lessons)
}

/// Checks a lesson in all its languages.
fn languages(
    files: &[PathBuf],
    options: &LessonOptions,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> io::Result<u8> {
    let mut worst = FINE;
    let mut first: Option<(Lesson, String)> = None;
    for path in files {
        let name = name_of(path);
        let text = read_text(path, input, MAX_LESSON_BYTES);
        let read = text.and_then(|text| {
            let (text, lesson) = pasted::read(&text, Lesson::parse);
            let lesson = lesson.map_err(|errors| errors.render(&name))?;
            Ok((lesson, text.into_owned()))
        });
        let (mut lesson, text) = match read {
            Ok(read) => read,
            Err(message) => {
                writeln!(err, "{message}")?;
                worst = UNREADABLE;
                continue;
            }
        };
        // What fails by today's rules may be a lesson of an earlier release.
        let mut flaws = Vec::new();
        if lessons::play_text(&mut lesson, &text).is_ok()
            && let older @ 0..EDITION = lesson.script.start.options.edition
            && lesson.script.older_editions(&text).next().is_some()
        {
            flaws.push(Flaw {
                line: lesson.script.start.line,
                message: edition_advice(older),
            });
        }
        flaws.extend(lessons::check_file(&lesson, &text));
        flaws.extend(lost_links(&lesson, path));
        match &first {
            // In another language it is the same puzzle.
            None => {
                flaws.extend(shorter_ways(&lesson, &text, options.search));
                flaws.extend(question::check(&lesson, path, options.story));
                for Flaw { line, message } in lessons::notes(&lesson, &text) {
                    writeln!(err, "{name}:{line}: note: {message}")?;
                }
            }
            Some((first, first_text)) => {
                flaws.extend(lessons::compare(&lesson, first));
                flaws.extend(lessons::compare_puzzles(&text, first_text));
                flaws.extend(lessons::compare_explanations(&text, first_text));
                flaws.extend(lessons::compare_decisions(&text, first_text));
            }
        }
        for Flaw { line, message } in &flaws {
            writeln!(err, "{name}:{line}: {message}")?;
        }
        if !flaws.is_empty() {
            worst = worst.max(FLAWED);
        } else if !options.quiet {
            let steps = match lesson.steps.len() {
                1 => "one step".to_owned(),
                steps => format!("{steps} steps"),
            };
            writeln!(out, "{name}: {}, {steps}, no mistakes", lesson.title)?;
        }
        first.get_or_insert((lesson, text));
    }
    Ok(worst)
}

/// Finds puzzles that can be solved with fewer moves than their story has.
fn shorter_ways(lesson: &Lesson, text: &str, runs: usize) -> Vec<Flaw> {
    let puzzles = lessons::puzzles(text).into_iter().enumerate();
    let puzzles = puzzles.filter(|(_, is_puzzle)| *is_puzzle && runs > 0);
    let flaw = |(step, _)| {
        let moves = lessons::shorter(lesson, step, runs).ok()?.moves?;
        Some(Flaw {
            line: lesson.steps[step].line,
            message: format!(
                "this puzzle takes {} moves, and not as many as its story: {moves:?}",
                moves.len()
            ),
        })
    };
    puzzles.filter_map(flaw).collect()
}

/// Finds links to lessons that do not exist.
fn lost_links(lesson: &Lesson, path: &Path) -> Vec<Flaw> {
    let course = path.parent().and_then(Path::parent);
    let lost = lesson.linked().into_iter().filter(|(_, name)| {
        let folder = course.map(|course| course.join(name));
        !folder.is_some_and(|folder| folder.is_dir())
    });
    let flaw = |(line, name)| Flaw {
        line,
        message: format!("there is no lesson `{name}` beside this one"),
    };
    lost.map(flaw).collect()
}
