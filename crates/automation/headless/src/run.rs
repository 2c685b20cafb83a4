//! `quorum-headless run`: plays a script and prints what happens.

use super::{Level, Status, name_of, read_text};
use quorum_raft::{NodeId, Term};
use quorum_script::{MAX_SCRIPT_BYTES, Progress, Runner, Script, Verdict, edition_advice};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_view::Names;
use serde_json::{Value, json};
use std::io::{self, Read, Write};
use std::path::PathBuf;

#[derive(clap::Args, Debug)]
pub(super) struct RunOptions {
    /// Script file, or `-` for standard input
    script: PathBuf,
    /// Override the script's seed
    #[arg(long, value_name = "NUMBER")]
    seed: Option<u64>,
    /// How much of the trace to print
    #[arg(long, value_name = "LEVEL", value_enum, default_value_t = Level::Story)]
    trace: Level,
    /// Print only the result; same as `--trace none`
    #[arg(long, short, conflicts_with = "trace")]
    quiet: bool,
    /// Print every trace event as JSON, one object per line
    #[arg(long)]
    json: bool,
}

const PASSED: u8 = 0;
const FAILED: u8 = 1;

pub(super) fn run(
    options: &RunOptions,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> Status {
    let name = name_of(&options.script);
    let text = read_text(&options.script, input, MAX_SCRIPT_BYTES)?;
    let mut script = Script::parse(&text).map_err(|errors| errors.render(&name))?;
    let older = script.fall_back_to_passing_edition(&text);
    let session = script.session(options.seed);
    let mut session = session.map_err(|error| format!("{name}: {error}"))?;
    if let Some(edition) = older {
        let line = script.start.line;
        writeln!(err, "{name}:{line}: {}", edition_advice(edition))?;
    }
    let mut teller = Teller {
        out,
        level: if options.quiet {
            Level::None
        } else {
            options.trace
        },
        json: options.json,
        told: 0,
    };
    let verdict = teller.play(script, &mut session)?;
    teller.end(&session, &verdict)?;
    teller.out.flush()?;
    match verdict {
        Verdict::Passed => Ok(PASSED),
        Verdict::Failed(failure) => {
            writeln!(err, "{name}: {failure}")?;
            Ok(FAILED)
        }
    }
}

/// Prints what happens while a script is played.
struct Teller<'a, W> {
    out: &'a mut W,
    level: Level,
    json: bool,
    /// How many facts of the trace have been printed.
    told: usize,
}

impl<W: Write> Teller<'_, W> {
    fn play(&mut self, script: Script, session: &mut Session) -> io::Result<Verdict> {
        let (members, seed) = (session.options().members, session.seed());
        let begin = json!({ "members": members, "seed": seed });
        self.line(begin, format!("{members} members, seed {seed}"))?;
        self.news(session)?;
        let mut runner = Runner::new(script);
        loop {
            match runner.next(session, SimTime(u64::MAX)) {
                Progress::Began { line } => {
                    let text = runner.statement().map_or("", |statement| &statement.text);
                    let statement = json!({ "line": line, "statement": text });
                    self.line(statement, format!("line {line:<6} {text}"))?;
                }
                Progress::Moved | Progress::Paused => self.news(session)?,
                Progress::Finished(verdict) => return Ok(verdict),
            }
        }
    }

    /// Prints a line, as JSON or as text.
    fn line(&mut self, value: Value, text: String) -> io::Result<()> {
        match (self.level, self.json) {
            (Level::None, _) => Ok(()),
            (_, true) => writeln!(self.out, "{value}"),
            (_, false) => writeln!(self.out, "{text}"),
        }
    }

    /// Prints the facts that are new.
    fn news(&mut self, session: &Session) -> io::Result<()> {
        let term_of = |id: NodeId| -> Term {
            let member = session.world().member(id);
            member.map_or(Term(0), |member| match member.server() {
                Some(server) => server.node().term(),
                None => member.persistent_state().hard_state.term,
            })
        };
        let names = Names::from_world(session.world());
        for event in session.trace().iter_from(self.told) {
            let described = names.describe(event, &term_of);
            let is_major = described.as_ref().is_some_and(|described| described.major);
            let level = if is_major { Level::Story } else { Level::All };
            if self.json && self.level > Level::None {
                let value = json!({
                    "time_us": event.time.0,
                    "step": event.step,
                    "text": described.map(|described| names.plain_text(&described.sentence)),
                    "major": is_major,
                    "fact": event.fact,
                });
                writeln!(self.out, "{value}")?;
            } else if let Some(described) = described.filter(|_| !self.json && level <= self.level)
            {
                let time = event.time.to_string();
                writeln!(
                    self.out,
                    "{time:>11}   {}",
                    names.plain_text(&described.sentence)
                )?;
            }
        }
        self.told = session.trace().len();
        Ok(())
    }

    fn end(&mut self, session: &Session, verdict: &Verdict) -> io::Result<()> {
        let (steps, time) = (session.steps(), session.now());
        let hash = format!("{:016x}", session.trace_hash());
        let (word, failed_line) = match verdict {
            Verdict::Passed => ("passed", None),
            Verdict::Failed(failure) => ("failed", Some(failure.line)),
        };
        if self.json {
            let value = json!({
                "passed": failed_line.is_none(),
                "failed_line": failed_line,
                "steps": steps,
                "time_us": time.0,
                "trace_hash": hash,
            });
            return writeln!(self.out, "{value}");
        }
        writeln!(self.out, "{word} after {time} and {steps} steps")?;
        writeln!(self.out, "trace hash {hash}")
    }
}
