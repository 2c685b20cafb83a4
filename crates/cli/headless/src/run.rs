//! `quorum-headless run`: runs a `.quorum` script and prints its trace and result.

use super::step_down::StepDowns;
use super::{ExitResult, TraceLevel, display_name, read_text};
use quorum_cluster::TraceEventKind;
use quorum_history::count_of;
use quorum_script::{
    MAX_SCRIPT_BYTES, Progress, Runner, Script, Statement, Verdict, edition_advice,
};
use quorum_sim::SimTime;
use quorum_timeline::Session;
use quorum_view::Names;
use serde_json::{Value, json};
use std::collections::BTreeSet;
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
    #[arg(long, value_name = "LEVEL", value_enum, default_value_t = TraceLevel::Story)]
    trace: TraceLevel,
    /// Print only the result; same as `--trace none`
    #[arg(long, short, conflicts_with = "trace")]
    quiet: bool,
    /// Print every trace event as JSON, one object per line
    #[arg(long)]
    json: bool,
    /// Never fall back to an older edition of the simulated behaviour
    #[arg(long)]
    strict: bool,
}

const EXIT_PASSED: u8 = 0;
const EXIT_FAILED: u8 = 1;

pub(super) fn run(
    options: &RunOptions,
    input: &mut impl Read,
    out: &mut impl Write,
    err: &mut impl Write,
) -> ExitResult {
    let name = display_name(&options.script);
    let text = read_text(&options.script, input, MAX_SCRIPT_BYTES)?;
    let mut script = Script::parse(&text).map_err(|errors| errors.render(&name))?;
    let older = if options.strict {
        None
    } else {
        script.fall_back_to_passing_edition(&text)
    };
    let session = script.session(options.seed);
    let mut session = session.map_err(|error| format!("{name}: {error}"))?;
    let start_line = script.start.line;
    let advice = |edition| format!("{name}:{start_line}: {}", edition_advice(edition));
    if let Some(edition) = older {
        writeln!(err, "{}", advice(edition))?;
    }
    if let Some(note) = script.statements.iter().find_map(Statement::logs_note) {
        writeln!(err, "{name}:{start_line}: note: {note}")?;
    }
    let mut printer = TracePrinter {
        out,
        level: if options.quiet {
            TraceLevel::None
        } else {
            options.trace
        },
        is_json: options.json,
        printed_events: 0,
        printed_violations: BTreeSet::new(),
        step_downs: StepDowns::default(),
    };
    let verdict = printer.run_script(script.clone(), &mut session)?;
    printer.print_result(&session, &verdict, older)?;
    printer.out.flush()?;
    match verdict {
        Verdict::Passed => Ok(EXIT_PASSED),
        Verdict::Failed(failure) => {
            writeln!(err, "{name}: {failure}")?;
            // The advice must hold for the run that failed, whose seed may not be the script's.
            script.start.seed = session.seed();
            if options.strict
                && let Some(edition) = script.fall_back_to_passing_edition(&text)
            {
                writeln!(err, "{}", advice(edition))?;
            }
            Ok(EXIT_FAILED)
        }
    }
}

/// Prints a script's statements and trace events as the script runs.
struct TracePrinter<'a, W> {
    out: &'a mut W,
    level: TraceLevel,
    is_json: bool,
    /// Number of trace events already printed or filtered out.
    printed_events: usize,
    /// The descriptions of the violations so far. The trace repeats a violation whenever it is checked again.
    printed_violations: BTreeSet<String>,
    step_downs: StepDowns,
}

impl<W: Write> TracePrinter<'_, W> {
    fn run_script(&mut self, script: Script, session: &mut Session) -> io::Result<Verdict> {
        let (members, seed) = (session.options().members, session.seed());
        let header = json!({ "members": members, "seed": seed });
        self.print_line(
            header,
            format!("{}, seed {seed}", count_of(members, "member")),
        )?;
        self.print_new_events(session)?;
        let mut runner = Runner::new(script);
        loop {
            match runner.next(session, SimTime(u64::MAX)) {
                Progress::Began { line } => {
                    let text = runner.statement().map_or("", |statement| &statement.text);
                    let statement = json!({ "line": line, "statement": text });
                    self.print_line(statement, format!("line {line:<6} {text}"))?;
                }
                Progress::Moved | Progress::Paused => self.print_new_events(session)?,
                Progress::Finished(verdict) => return Ok(verdict),
            }
        }
    }

    /// Prints `value` in JSON mode and `text` otherwise. Prints nothing at `TraceLevel::None`.
    fn print_line(&mut self, value: Value, text: String) -> io::Result<()> {
        match (self.level, self.is_json) {
            (TraceLevel::None, _) => Ok(()),
            (_, true) => writeln!(self.out, "{value}"),
            (_, false) => writeln!(self.out, "{text}"),
        }
    }

    /// Prints the trace events added since the last call.
    fn print_new_events(&mut self, session: &Session) -> io::Result<()> {
        let names = Names::from_world(session.world());
        for event in session.trace().iter_from(self.printed_events) {
            let step_down = self.step_downs.observe(&event.fact, &names);
            let described = step_down.or_else(|| names.describe_with_cause(session, event));
            let is_major = described.as_ref().is_some_and(|described| described.major);
            let is_shown =
                self.level == TraceLevel::All || is_major && self.level == TraceLevel::Story;
            if self.is_json && self.level > TraceLevel::None {
                let value = json!({
                    "time_us": event.time.0,
                    "step": event.step,
                    "text": described.map(|described| names.plain_text(&described.spans)),
                    "major": is_major,
                    "fact": event.fact,
                });
                writeln!(self.out, "{value}")?;
            } else if let Some(described) = described.filter(|_| !self.is_json && is_shown) {
                let time = event.time.to_string();
                let text = names.plain_text(&described.spans);
                let is_violation = matches!(event.fact, TraceEventKind::Violated(_));
                if !is_violation || self.printed_violations.insert(text.clone()) {
                    writeln!(self.out, "{time:>11}   {text}")?;
                }
            }
        }
        self.printed_events = session.trace().len();
        Ok(())
    }

    /// Prints the verdict and the trace hash. `older_edition` is the edition that the script fell back to, if any.
    fn print_result(
        &mut self,
        session: &Session,
        verdict: &Verdict,
        older_edition: Option<u64>,
    ) -> io::Result<()> {
        let (steps, time) = (session.steps(), session.now());
        let hash = format!("{:016x}", session.trace_hash());
        let (word, failed_line) = match verdict {
            Verdict::Passed => ("passed", None),
            Verdict::Failed(failure) => ("failed", Some(failure.line)),
        };
        if self.is_json {
            let value = json!({
                "passed": failed_line.is_none(),
                "failed_line": failed_line,
                "steps": steps,
                "time_us": time.0,
                "trace_hash": hash,
            });
            return writeln!(self.out, "{value}");
        }
        write!(
            self.out,
            "{word} after {time} and {}",
            count_of(steps, "step")
        )?;
        if let Some(edition) = older_edition {
            write!(self.out, " in the older edition {edition}")?;
        }
        writeln!(self.out)?;
        writeln!(self.out, "trace hash {hash}")
    }
}
