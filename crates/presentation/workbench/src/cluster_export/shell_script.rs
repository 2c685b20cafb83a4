//! The exported shell script, which replays the actions of a simulation run against a real etcd cluster.

use super::faults::{FaultTranslator, format_seconds};
use super::files::{initial_unit_names, use_container_hostnames};
use super::{
    ExportTarget, MemberSpec, flag_value, is_setup_action, is_shell_safe, sanitize_comment,
    shell_quote,
};
use quorum_cluster::{
    Action, Call, ClientSubcommand, Program, TraceEvent, TraceEventKind, World, member_id,
    strip_tls_prefix,
};
use quorum_kv::Request;
use quorum_sim::SimTime;
use quorum_timeline::RecordedAction;
use quorum_view::Names;
use quorum_view::inspector::keys::clipped;
use quorum_words::tr;
use std::fmt::Write;

/// The length at which an action's description is truncated in a script comment.
const MAX_COMMENT_CHARS: usize = 160;

/// Renders the replay script. Each action becomes a comment with its time, followed by the equivalent commands, if any.
pub(super) fn render_script(
    servers: &[MemberSpec],
    target: ExportTarget,
    actions: &[RecordedAction],
    world: &World,
) -> String {
    let mut faults = FaultTranslator::new(servers, target);
    let mut body = String::new();
    let mut before = SimTime::ZERO;
    // If the run starts by relaunching members with other flags, the exported files already contain those flags.
    let launches = |recorded: &RecordedAction| matches!(recorded.action, Action::Launch { .. });
    let is_set_up =
        (actions.iter()).any(|recorded| is_setup_action(recorded) && launches(recorded));
    let mut actions: Vec<&RecordedAction> = actions.iter().collect();
    actions.retain(|recorded| !(is_set_up && is_setup_action(recorded)));
    for (recorded, fault) in actions.iter().zip(faults.translate(&actions)) {
        let gap = recorded.time.since(before);
        before = recorded.time;
        let text = sanitize_comment(&describe_action(recorded));
        let _ = if text.is_empty() {
            writeln!(body, "\n# {}", recorded.time)
        } else {
            writeln!(body, "\n# {}: {text}", recorded.time)
        };
        // A pause below 10 ms is not noticeable.
        if gap >= 10_000 {
            let _ = writeln!(body, "sleep {}", format_seconds(gap));
        }
        // Retry membership changes: etcd rejects them until all members have been connected for a while, and later
        // commands depend on them.
        let changes = changes_members(&recorded.action);
        let lines = match client_command(&recorded.action, world, servers) {
            Some(Some(line)) => {
                let line = match target {
                    ExportTarget::Compose => use_container_hostnames(&line, servers),
                    _ => line,
                };
                Some(if changes {
                    format!("{RETRY_FN_NAME} {line}\n")
                } else {
                    line + " &\n"
                })
            }
            Some(None) => None,
            None => fault,
        };
        match lines {
            Some(lines) => body.push_str(&lines),
            None => {
                let _ = writeln!(body, "# {}", sanitize_comment(tr!("real.no-way")));
            }
        }
    }
    let until = sanitize_comment(&tr!("real.script", time = before));
    let start = match target {
        ExportTarget::Procfile => tr!("real.start-procfile"),
        ExportTarget::Systemd => &tr!("real.start-units", units = initial_unit_names(servers)),
        ExportTarget::Compose => tr!("real.start-compose"),
    };
    let mut text = format!("#!/bin/sh\n# {until}\n# {}\n", sanitize_comment(start));
    if body.is_empty() {
        let _ = writeln!(text, "\n# {}", sanitize_comment(tr!("real.nothing")));
        return text;
    }
    let _ = writeln!(text, "# {}", sanitize_comment(tr!("real.behind")));
    text.push_str(&faults.helper_functions());
    if body.contains(&format!("\n{RETRY_FN_NAME} ")) {
        let _ = writeln!(
            text,
            "{RETRY_FN_NAME}() {{ for _ in 1 2 3 4 5 6 7 8 9 10; do \"$@\" && return; sleep 1; done; }}"
        );
    }
    text.push_str(&define_member_id_fn(&body, servers));
    text.push_str(&body);
    text.push_str("\nwait\n");
    text
}

/// The name of the shell function that retries a command until it succeeds, at most ten times.
const RETRY_FN_NAME: &str = "patiently";

/// Returns whether the action is a client command that adds, removes or promotes a member.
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

fn describe_action(recorded: &RecordedAction) -> String {
    let event = TraceEvent {
        step: recorded.step,
        time: recorded.time,
        fact: TraceEventKind::Acted(Box::new(recorded.action.clone())),
    };
    // Always use the members' default names, even for actions late in the run.
    let text = Names::default().event_text(&event).unwrap_or_default();
    clipped(&text, MAX_COMMENT_CHARS)
}

/// Translates a client's action into a shell command. Returns `None` if `action` isn't performed by a client, and
/// `Some(None)` for a client's action that has no shell equivalent.
fn client_command(
    action: &Action,
    world: &World,
    servers: &[MemberSpec],
) -> Option<Option<String>> {
    match action {
        Action::Request {
            member, request, ..
        } => {
            let address = world.member(*member)?.client_url();
            let timeout = world.options().client_timeout_us / 1_000;
            let args = etcdctl_args(request);
            Some(args.map(|args| {
                let (endpoint, tls_flags) = (shell_quote(address), insecure_flags(servers));
                format!(
                    "etcdctl{tls_flags} --endpoints {endpoint} --command-timeout {timeout}ms {args}"
                )
            }))
        }
        Action::Run { program, typed, .. } => Some(sanitize_typed_command(program, typed, servers)),
        Action::SaveSnapshot { member, path } => {
            // The directory exists only in the simulation, so the file is saved in the current one.
            let file = path.rsplit('/').next().filter(|file| is_shell_safe(file));
            let endpoint = shell_quote(world.member(*member)?.client_url());
            let tls_flags = insecure_flags(servers);
            Some(file.map(|file| {
                format!("etcdctl{tls_flags} --endpoints {endpoint} snapshot save {file}")
            }))
        }
        Action::Feed { .. }
        | Action::Interrupt { .. }
        | Action::SetLoad { .. }
        | Action::OpenShop { .. }
        | Action::RestartWorker { .. } => Some(None),
        _ => None,
    }
}

/// The flags that make `etcdctl` accept the members' self-signed certificates.
const SKIP_TLS_VERIFY_FLAGS: &str = " --insecure-skip-tls-verify --insecure-transport=false";

fn uses_tls(servers: &[MemberSpec]) -> bool {
    servers.iter().any(|server| server.uses_tls)
}

fn insecure_flags(servers: &[MemberSpec]) -> &'static str {
    if uses_tls(servers) {
        SKIP_TLS_VERIFY_FLAGS
    } else {
        ""
    }
}

/// Returns the shell-quoted `etcdctl` arguments for a request, or `None` if there is no simple command for it.
fn etcdctl_args(request: &Request) -> Option<String> {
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
        text.push_str(&shell_quote(word));
    }
    Some(text)
}

/// Rewrites a command that the user typed in the simulated console for use in a real shell. The result only ever runs
/// `etcdctl`, with quoted arguments and quoted input. Returns `None` if the command cannot be rewritten safely.
fn sanitize_typed_command(
    program: &Program,
    typed: &str,
    servers: &[MemberSpec],
) -> Option<String> {
    let (line, input) = typed.split_once('\n').unwrap_or((typed, ""));
    let (line, end) = match line.split_once("<<") {
        Some((line, end)) if !input.is_empty() => (line, end.trim().trim_matches(['\'', '"'])),
        _ => (line, ""),
    };
    // The simulated shell's variables do not exist in the real shell.
    if line.contains(['$', '`']) || line.contains("<<") {
        return None;
    }
    let mut words = shlex::split(line)?;
    let settings = words.iter().take_while(|word| word.starts_with("ETCDCTL_"));
    let settings = settings.count();
    let command = words.get(settings).map(String::as_str);
    let etcdctl_index = words.iter().position(|word| word == "etcdctl");
    if matches!(command, Some("kubeadm" | "kubectl")) && etcdctl_index.is_none() {
        return None;
    }
    match etcdctl_index {
        // Drop wrappers such as `sudo`, which only determine where `etcdctl` runs.
        Some(index) => drop(words.drain(settings..index)),
        None => words.insert(settings, "etcdctl".to_owned()),
    }
    let has = |names: &[&str]| {
        let mut all = words.iter();
        all.any(|word| names.iter().any(|name| word.starts_with(name)))
    };
    let mut more = Vec::new();
    if !has(&["--endpoint", "--peers", "-C", "ETCDCTL_ENDPOINT"]) {
        let urls = program.endpoints.iter();
        let endpoints: Vec<&str> = urls.map(|url| strip_tls_prefix(url)).collect();
        more.extend(["--endpoints".to_owned(), endpoints.join(",")]);
    }
    // A `.quorum` script only names the new member. These flags belong to `member add`, so they come last.
    let mut last = Vec::new();
    if let ClientSubcommand::MemberAdd(new) | ClientSubcommand::Call(Call::MemberAdd(new)) =
        &program.job
        && !has(&["--peer-urls"])
    {
        last.extend(["--peer-urls".to_owned(), new.peer_urls.join(",")]);
        last.extend(new.learner.then(|| "--learner".to_owned()));
    }
    if uses_tls(servers) {
        remove_certificate_flags(&mut words);
        more.extend(SKIP_TLS_VERIFY_FLAGS.split_whitespace().map(str::to_owned));
    }
    words.splice(settings + 1..settings + 1, more);
    words.extend(last);
    let mut text = String::new();
    if !input.is_empty() {
        text.push_str("printf '%s\\n'");
        let lines = input
            .lines()
            .take_while(|line| end.is_empty() || *line != end);
        lines.for_each(|line| text.extend([" ", &shell_quote(line)]));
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
            // Member IDs differ in the real cluster, so look them up by name.
            Some(server) => text.push_str(&format!(
                "\"$({MEMBER_ID_FN_NAME} {})\"",
                server.safe_name_flag()
            )),
            None => text.push_str(&shell_quote(word)),
        }
    }
    (!text.contains(char::is_control)).then_some(text)
}

/// Removes `--cacert`, `--cert` and `--key` with their values, because those files exist only in the simulation.
fn remove_certificate_flags(words: &mut Vec<String>) {
    let mut is_value = false;
    words.retain(|word| {
        let name = word.split('=').next().unwrap_or_default();
        let is_removed = is_value || ["--cacert", "--cert", "--key"].contains(&name);
        is_value = is_removed && !is_value && !word.contains('=');
        !is_removed
    });
}

/// The name of the shell function that looks up a member's ID by its name.
const MEMBER_ID_FN_NAME: &str = "id_of";

/// Returns the definition of the [`MEMBER_ID_FN_NAME`] shell function, or an empty string if `body` does not call it.
fn define_member_id_fn(body: &str, servers: &[MemberSpec]) -> String {
    if !body.contains("$(id_of ") {
        return String::new();
    }
    let first = servers.iter().filter(|server| !server.is_added_later);
    let urls = first.filter_map(|server| flag_value(&server.flags, "--advertise-client-urls"));
    let urls: Vec<&str> = urls.collect();
    let tls_flags = insecure_flags(servers);
    format!(
        "{MEMBER_ID_FN_NAME}() {{ etcdctl{tls_flags} --endpoints {} member list | sed -n \"s/^\\([0-9a-f]*\\), [a-z]*, $1, .*/\\1/p\"; }}\n",
        shell_quote(&urls.join(","))
    )
}
