//! The actions of a run, as a shell script.

use super::faults::{Faults, seconds};
use super::files::{by_name, units};
use super::{Form, Server, comment, quoted, sets_up, value_of};
use crate::inspector::keys::clipped;
use crate::member_names::Names;
use quorum_cluster::{
    Action, Call, ClientSubcommand, Program, TraceEvent, TraceEventKind, World, member_id,
    strip_tls_prefix,
};
use quorum_kv::Request;
use quorum_sim::SimTime;
use quorum_timeline::RecordedAction;
use quorum_words::tr;
use std::fmt::Write;

/// Longer comments are cut off, in characters.
const LONGEST_COMMENT: usize = 160;

/// The script. Each action is a comment with its time, followed by the commands that do the same, if there are any.
pub(super) fn script(
    servers: &[Server],
    form: Form,
    actions: &[RecordedAction],
    world: &World,
) -> String {
    let mut faults = Faults::new(servers, form);
    let mut body = String::new();
    let mut before = SimTime::ZERO;
    // Members that were set up with other flags at the start of the run are started with these flags by the files.
    let launches = |done: &RecordedAction| matches!(done.action, Action::Launch { .. });
    let is_set_up = (actions.iter()).any(|done| sets_up(done) && launches(done));
    let actions = actions.iter().filter(|done| !(is_set_up && sets_up(done)));
    let actions: Vec<&RecordedAction> = actions.collect();
    for (done, fault) in actions.iter().zip(faults.lines(&actions)) {
        let gap = done.time.since(before);
        before = done.time;
        let words = comment(&words(done));
        let _ = match words.is_empty() {
            true => writeln!(body, "\n# {}", done.time),
            false => writeln!(body, "\n# {}: {words}", done.time),
        };
        // Nobody notices a shorter pause.
        if gap >= 10_000 {
            let _ = writeln!(body, "sleep {}", seconds(gap));
        }
        // Etcd changes its members only if all have been connected for a while, and the commands that follow rely on
        // it.
        let changes = changes_members(&done.action);
        let lines = match client_command(&done.action, world, servers) {
            Some(Some(line)) => {
                let line = match form {
                    Form::Compose => by_name(&line, servers),
                    _ => line,
                };
                Some(match changes {
                    true => format!("{PATIENTLY} {line}\n"),
                    false => line + " &\n",
                })
            }
            Some(None) => None,
            None => fault,
        };
        match lines {
            Some(lines) => body.push_str(&lines),
            None => {
                let _ = writeln!(body, "# {}", comment(tr!("real.no-way")));
            }
        }
    }
    let until = tr!("real.script", time = before);
    let start = match form {
        Form::Procfile => tr!("real.start-procfile"),
        Form::Systemd => &tr!("real.start-units", units = units(servers)),
        Form::Compose => tr!("real.start-compose"),
    };
    let mut text = format!("#!/bin/sh\n# {}\n# {}\n", comment(&until), comment(start));
    if body.is_empty() {
        let _ = writeln!(text, "\n# {}", comment(tr!("real.nothing")));
        return text;
    }
    let _ = writeln!(text, "# {}", comment(tr!("real.behind")));
    text.push_str(&faults.helpers());
    if body.contains(&format!("\n{PATIENTLY} ")) {
        let _ = writeln!(
            text,
            "{PATIENTLY}() {{ for _ in 1 2 3 4 5 6 7 8 9 10; do \"$@\" && return; sleep 1; done; }}"
        );
    }
    text.push_str(&id_of(&body, servers));
    text.push_str(&body);
    text.push_str("\nwait\n");
    text
}

/// The shell function that repeats a command until it succeeds.
const PATIENTLY: &str = "patiently";

/// Whether a client adds, removes or promotes a member.
fn changes_members(action: &Action) -> bool {
    let Action::Run { program, .. } = action else {
        return false;
    };
    match &program.job {
        ClientSubcommand::MemberAdd(_) => true,
        ClientSubcommand::Call(call) | ClientSubcommand::Patient(call) => call.changes_members(),
        _ => false,
    }
}

fn words(done: &RecordedAction) -> String {
    let event = TraceEvent {
        step: done.step,
        time: done.time,
        fact: TraceEventKind::Acted(Box::new(done.action.clone())),
    };
    // Later comments, too, have the names with which the members were started.
    let text = Names::default().fact_words(&event).unwrap_or_default();
    clipped(&text, LONGEST_COMMENT)
}

/// What a client does, as a command. `None` if the action is not that of a client; `Some(None)` if no command does the
/// same.
fn client_command(action: &Action, world: &World, servers: &[Server]) -> Option<Option<String>> {
    match action {
        Action::Request {
            member, request, ..
        } => {
            let address = world.member(*member)?.client_url();
            let timeout = world.options().client_timeout_us / 1_000;
            let words = request_words(request);
            Some(words.map(|words| {
                let endpoint = quoted(address);
                let trusts = if is_secured(servers) { UNVERIFIED } else { "" };
                format!(
                    "etcdctl{trusts} --endpoints {endpoint} --command-timeout {timeout}ms {words}"
                )
            }))
        }
        Action::Run { program, typed, .. } => Some(typed_command(program, typed, servers)),
        Action::Feed { .. }
        | Action::Interrupt { .. }
        | Action::SetLoad { .. }
        | Action::OpenShop { .. }
        | Action::RestartWorker { .. } => Some(None),
        _ => None,
    }
}

/// Makes `etcdctl` accept the certificates that members create for themselves.
const UNVERIFIED: &str = " --insecure-skip-tls-verify --insecure-transport=false";

fn is_secured(servers: &[Server]) -> bool {
    servers.iter().any(|server| server.is_secured)
}

/// A request as the words of an `etcdctl` command; `None` if there is no simple command for it.
fn request_words(request: &Request) -> Option<String> {
    let (name, mut words, flags) = match request {
        Request::Put(put) if put.lease.0 == 0 => ("put", vec![&put.key, &put.value], ""),
        Request::Range(range) if range.revision == 0 => {
            let local = if range.serializable {
                " --consistency=s"
            } else {
                ""
            };
            ("get", vec![&range.key, &range.range_end], local)
        }
        Request::DeleteRange(delete) => ("del", vec![&delete.key, &delete.range_end], ""),
        _ => return None,
    };
    if name != "put" && words[1].is_empty() {
        words.pop();
    }
    let mut text = format!("{name}{flags} --");
    for word in words {
        let word = std::str::from_utf8(word).ok()?;
        if word.contains('\0') {
            return None;
        }
        text.push(' ');
        text.push_str(&quoted(word));
    }
    Some(text)
}

/// A command that somebody typed in the page. The result always runs `etcdctl` with quoted words, on quoted input, and
/// nothing else.
fn typed_command(program: &Program, typed: &str, servers: &[Server]) -> Option<String> {
    let (line, input) = typed.split_once('\n').unwrap_or((typed, ""));
    let (line, end) = match line.split_once("<<") {
        Some((line, end)) if !input.is_empty() => (line, end.trim().trim_matches(['\'', '"'])),
        _ => (line, ""),
    };
    // The variables of the page's own shell do not exist there.
    if line.contains(['$', '`']) || line.contains("<<") {
        return None;
    }
    let mut words = shlex::split(line)?;
    let settings = words.iter().take_while(|word| word.starts_with("ETCDCTL_"));
    let settings = settings.count();
    if matches!(
        words.get(settings).map(String::as_str),
        Some("kubeadm" | "kubectl")
    ) && !words.iter().any(|word| word == "etcdctl")
    {
        return None;
    }
    match words.iter().position(|word| word == "etcdctl") {
        // The words before it, such as `sudo`, only say where it runs.
        Some(place) => drop(words.drain(settings..place)),
        None => words.insert(settings, "etcdctl".to_owned()),
    }
    let has = |names: &[&str]| {
        let mut all = words.iter();
        all.any(|word| names.iter().any(|name| word.starts_with(name)))
    };
    let mut more = Vec::new();
    if !has(&["--endpoint", "--peers", "-C", "ETCDCTL_ENDPOINT"]) {
        let endpoints: Vec<&str> = program
            .endpoints
            .iter()
            .map(|url| strip_tls_prefix(url))
            .collect();
        more.extend(["--endpoints".to_owned(), endpoints.join(",")]);
    }
    // In a script of the page only the new member is named. These flags belong to `member add`, so they come last.
    let mut last = Vec::new();
    if let ClientSubcommand::MemberAdd(new) | ClientSubcommand::Call(Call::MemberAdd(new)) =
        &program.job
        && !has(&["--peer-urls"])
    {
        last.extend(["--peer-urls".to_owned(), new.peer_urls.join(",")]);
        last.extend(new.learner.then(|| "--learner".to_owned()));
    }
    if is_secured(servers) {
        without_certificates(&mut words);
        more.extend(UNVERIFIED.split_whitespace().map(str::to_owned));
    }
    words.splice(settings + 1..settings + 1, more);
    words.extend(last);
    let mut text = String::new();
    if !input.is_empty() {
        text.push_str("printf '%s\\n'");
        let lines = input
            .lines()
            .take_while(|line| end.is_empty() || *line != end);
        lines.for_each(|line| text.extend([" ", &quoted(line)]));
        text.push_str(" |");
    }
    if settings > 0 {
        text.push_str(if text.is_empty() { "env" } else { " env" });
    }
    for word in &words {
        let named = servers
            .iter()
            .find(|server| *word == format!("{:x}", member_id(server.id)));
        if !text.is_empty() {
            text.push(' ');
        }
        match named {
            // The members have other ids there, so they are looked up by name.
            Some(server) => text.push_str(&format!("\"$({ID_OF} {})\"", server.process())),
            None => text.push_str(&quoted(word)),
        }
    }
    (!text.contains(char::is_control)).then_some(text)
}

/// Removes the flags with certificate files, which only exist in the simulation.
fn without_certificates(words: &mut Vec<String>) {
    let mut is_value = false;
    words.retain(|word| {
        let name = word.split('=').next().unwrap_or_default();
        let goes = is_value || ["--cacert", "--cert", "--key"].contains(&name);
        is_value = goes && !is_value && !word.contains('=');
        !goes
    });
}

/// The shell function that finds the id of a member by its name.
const ID_OF: &str = "id_of";

/// The definition of this function, if the script uses it.
fn id_of(body: &str, servers: &[Server]) -> String {
    if !body.contains("$(id_of ") {
        return String::new();
    }
    let first = servers.iter().filter(|server| !server.is_late);
    let urls = first.filter_map(|server| value_of(&server.flags, "--advertise-client-urls"));
    let urls: Vec<&str> = urls.collect();
    let trusts = if is_secured(servers) { UNVERIFIED } else { "" };
    format!(
        "{ID_OF}() {{ etcdctl{trusts} --endpoints {} member list | sed -n \"s/^\\([0-9a-f]*\\), [a-z]*, $1, .*/\\1/p\"; }}\n",
        quoted(&urls.join(","))
    )
}
