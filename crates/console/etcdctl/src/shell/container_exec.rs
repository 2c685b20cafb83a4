//! `docker exec`, `crictl exec` and `kubectl exec`, which run a command in the container of an etcd member.

use super::containers::{self, CRICTL_FILTERS, container_id, find_member, full_container_id};
use super::parse_assignment;
use crate::env::{CONTAINER_ENV_VAR, Env};
use crate::go::quote;
use crate::kubectl::api_server;
use crate::output::Output;
use quorum_cluster::Member;
use quorum_shell::options::{OptionSpec, ParsedArgs};

/// The programs in etcd's image, all in `/usr/local/bin`.
const IMAGE_PROGRAMS: [&str; 3] = ["etcd", "etcdctl", "etcdutl"];

const DOCKER_OPTIONS: OptionSpec = OptionSpec {
    flags: "itT",
    flags_with_value: "eu",
    long: &[
        ("interactive", 'i'),
        ("tty", 't'),
        ("no-TTY", 'T'),
        ("env", 'e'),
        ("user", 'u'),
    ],
};

const CRICTL_OPTIONS: OptionSpec = OptionSpec {
    flags: "itsqe",
    flags_with_value: "NLS",
    long: &[
        ("interactive", 'i'),
        ("tty", 't'),
        ("sync", 's'),
        ("quiet", 'q'),
        ("ignore-errors", 'e'),
        ("name", 'N'),
        ("label", 'L'),
        ("state", 'S'),
    ],
};

/// The options of `docker exec` that `crictl exec` lacks.
const DOCKER_ONLY_LETTERS: [char; 4] = ['u', 'w', 'd', 'T'];
const DOCKER_ONLY_NAMES: [&str; 5] = ["env", "user", "workdir", "detach", "no-TTY"];

/// The options of `kubectl exec`. Only `-i` has an effect.
const KUBECTL_OPTIONS: OptionSpec = OptionSpec {
    flags: "itq",
    flags_with_value: "ncKC",
    long: &[
        ("stdin", 'i'),
        ("tty", 't'),
        ("quiet", 'q'),
        ("namespace", 'n'),
        ("container", 'c'),
        ("kubeconfig", 'K'),
        ("context", 'C'),
    ],
};

/// A command that is ready to run in a container.
pub(super) struct ContainerCommand {
    /// The command, preceded by its environment as `NAME=value` words.
    pub words: Vec<String>,
    /// Whether the command gets the shell's standard input (`-i`).
    pub has_stdin: bool,
    /// The line that `crictl exec` prints first if a filter has selected the container.
    pub heading: Option<String>,
}

/// The reason why a command doesn't run in a container.
pub(super) enum ExecError {
    /// The console doesn't support the arguments, with the error message.
    Unsupported(String),
    /// The real program fails too, with this output and exit status.
    Failed(Output, u8),
}

impl From<String> for ExecError {
    fn from(message: String) -> Self {
        ExecError::Unsupported(message)
    }
}

fn fail<T>(code: u8, message: &str, hint: &str) -> Result<T, ExecError> {
    let mut out = Output::default();
    out.eprintln(message);
    if !hint.is_empty() {
        out.hint(hint);
    }
    Err(ExecError::Failed(out, code))
}

/// Parses the arguments after `docker exec` or its equivalents. `is_compose` is set for `docker compose exec`.
/// `host_var` looks up the value for `-e NAME`.
pub(super) fn docker(
    engine: &str,
    is_compose: bool,
    args: &[String],
    env: &Env,
    host_var: impl Fn(&str) -> Option<String>,
) -> Result<ContainerCommand, ExecError> {
    let (options, rest) = split_options(&DOCKER_OPTIONS, args);
    let options = DOCKER_OPTIONS.parse(&format!("{engine} exec"), options)?;
    if options.has('T') && !is_compose {
        return Err(format!("{engine} exec: only `docker compose exec` has the option -T").into());
    }
    let (container, command) = split_container(engine, "etcd", rest)?;
    let command = match command {
        // Only nerdctl skips a `--` after the container.
        [dashes, command @ ..] if dashes == "--" && engine == "nerdctl" => command,
        command => command,
    };
    let member = find_member(container, env).map_err(|message| format!("{engine}: {message}"))?;
    if let Some(member) = member.filter(|member| member.server().is_none()) {
        return fail(
            1,
            &format!("{engine}: {}'s container is not running", member.name()),
            "",
        );
    }
    let mut variables = Vec::new();
    for variable in options.values('e') {
        variables.extend(match variable.split_once('=') {
            Some(_) if parse_assignment(variable).is_none() => {
                return Err(format!("{engine} exec: -e takes NAME=VALUE, not {variable}").into());
            }
            Some(_) => Some(variable.to_owned()),
            None => host_var(variable).map(|value| format!("{variable}={value}")),
        });
    }
    let compose = if is_compose && engine != "docker-compose" {
        " compose"
    } else {
        ""
    };
    if let Some((error, hint)) =
        check_program(command, &format!("{engine}{compose} exec {container}"), env)
    {
        return fail(super::EXIT_NOT_FOUND, &error, &hint);
    }
    let words = [&variables, command].concat();
    Ok(in_container(
        member,
        words,
        is_compose || options.has('i'),
        env,
    ))
}

/// Parses the arguments after `crictl exec`. The container is an ID, unless a filter such as `--name` selects it.
pub(super) fn crictl(args: &[String], env: &Env) -> Result<ContainerCommand, ExecError> {
    const USAGE: &str = "crictl exec $(crictl ps --name etcd -q) etcdctl …";
    let (options, rest) = split_options(&CRICTL_OPTIONS, args);
    let docker_only = options
        .iter()
        .find_map(|option| match option.strip_prefix("--") {
            Some(long) => long
                .split('=')
                .next()
                .filter(|name| DOCKER_ONLY_NAMES.contains(name)),
            None => option
                .strip_prefix('-')
                .filter(|letters| letters.contains(DOCKER_ONLY_LETTERS)),
        });
    if let Some(name) = docker_only {
        let hint = format!("only docker exec has that option. Leave it out: {USAGE}");
        return fail(
            1,
            &format!("FATA[0000] flag provided but not defined: -{name}"),
            &hint,
        );
    }
    let options = CRICTL_OPTIONS.parse("crictl exec", options)?;
    if options.has('e') {
        return Err(format!(
            "crictl exec: -e means --ignore-errors, which this console does not support. crictl cannot set variables, so use etcdctl's flags: {USAGE}"
        ).into());
    }
    let is_filtered = CRICTL_FILTERS
        .iter()
        .any(|(letter, _)| options.has(*letter));
    let (member, id, command) = if is_filtered && !rest.is_empty() {
        let member = find_filtered(&options, env)?;
        (member, full_container_id(member), rest)
    } else {
        let (id, command) = split_container("crictl", "$(crictl ps --name etcd -q)", rest)?;
        let has_id = |member: &&Member| full_container_id(member).starts_with(id);
        let Some(member) = env.members().find(has_id) else {
            let message = format!(
                "rpc error: code = NotFound desc = failed to find container {} in store: not found",
                quote(id.as_bytes())
            );
            return fail(
                1,
                &crictl_error(id, &message),
                &format!("crictl exec takes a container ID: {USAGE}"),
            );
        };
        (member, id.to_owned(), command)
    };
    if member.server().is_none() {
        let message = "rpc error: code = Unknown desc = container is in CONTAINER_EXITED state";
        return fail(1, &crictl_error(&id, message), &member_down_hint(member));
    }
    if let Some((error, hint)) = check_program(
        command,
        &format!("crictl exec {}", container_id(member)),
        env,
    ) {
        return fail(
            1,
            &crictl_error(&id, &containerd_error(member, &error)),
            &hint,
        );
    }
    Ok(ContainerCommand {
        heading: (is_filtered && !options.has('q')).then(|| format!("{id}:")),
        ..in_container(Some(member), command.to_vec(), options.has('i'), env)
    })
}

fn find_filtered<'a>(options: &ParsedArgs<'_>, env: &'a Env) -> Result<&'a Member, ExecError> {
    match containers::filter_containers("crictl exec", options, env)? {
        Some(member) => Ok(member),
        None => fail(
            1,
            "ERRO[0000] No containers found per filter flags",
            "`crictl ps -a` lists the containers, including stopped ones.",
        ),
    }
}

fn crictl_error(id: &str, message: &str) -> String {
    format!("FATA[0000] execing command in container {id}: {message}")
}

/// Parses the arguments of a `kubectl` command that has the subcommand `exec`.
pub(super) fn kubectl(args: &[String], env: &Env) -> Result<ContainerCommand, ExecError> {
    const EXAMPLE: &str = "as in kubectl exec etcd-controlplane -- etcdctl …";
    let dashes = args
        .iter()
        .position(|word| word == "--")
        .filter(|at| at + 1 < args.len());
    let dashes =
        dashes.ok_or_else(|| format!("kubectl exec: put the command after --, {EXAMPLE}"))?;
    let options = KUBECTL_OPTIONS.parse("kubectl exec", &args[..dashes])?;
    let ["exec", pod] = options.operands[..] else {
        return Err(format!("kubectl exec: specify one Pod, {EXAMPLE}").into());
    };
    if let Err(error) = api_server::connect(env) {
        return fail(1, &error, "");
    }
    // A static Pod is named after its node, and so is the member.
    let node = pod.trim_start_matches("pod/").strip_prefix("etcd-");
    let named = env
        .members()
        .find(|member| Some(&member.name()[..]) == node);
    let Some(member) = named.or_else(|| env.member_on_machine(env.current_machine())) else {
        return fail(
            1,
            &format!(
                "Error from server (NotFound): pods {} not found",
                quote(pod.as_bytes())
            ),
            "",
        );
    };
    if member.server().is_none() {
        let error = "error: Internal error occurred: unable to upgrade connection: container not found (\"etcd\")";
        return fail(1, error, &member_down_hint(member));
    }
    let command = &args[dashes + 1..];
    if let Some((error, hint)) = check_program(
        command,
        &format!("kubectl -n kube-system exec {pod} --"),
        env,
    ) {
        return fail(
            1,
            &format!("error: {}", containerd_error(member, &error)),
            &hint,
        );
    }
    Ok(in_container(
        Some(member),
        command.to_vec(),
        options.has('i'),
        env,
    ))
}

/// Splits `args` before the first operand. Any later options belong to the command in the container.
fn split_options<'a>(spec: &OptionSpec, args: &'a [String]) -> (&'a [String], &'a [String]) {
    let mut end = 0;
    while let Some(option) = args.get(end).and_then(|word| word.strip_prefix('-')) {
        let has_value = |letter: char| spec.flags_with_value.contains(letter);
        let value_follows = match option.strip_prefix('-') {
            Some(long) => spec
                .long
                .iter()
                .any(|(name, letter)| *name == long && has_value(*letter)),
            None => option
                .find(has_value)
                .is_some_and(|at| at + 1 == option.len()),
        };
        end += if value_follows { 2 } else { 1 };
    }
    args.split_at(end.min(args.len()))
}

/// Splits `args` into the container and the command. `example` is a container for the error message.
fn split_container<'a>(
    engine: &str,
    example: &str,
    args: &'a [String],
) -> Result<(&'a str, &'a [String]), String> {
    // If a `$(…)` that should name the container expands to nothing, the command name takes its position.
    let is_container = |word: &str| !["", "etcdctl", "etcdutl", "sh", "bash"].contains(&word);
    match args {
        [container, command @ ..] if is_container(container) && !command.is_empty() => {
            Ok((container, command))
        }
        _ => Err(format!(
            "{engine} exec: specify a container and a command, as in {engine} exec {example} etcdctl member list; `{engine} ps` lists running containers"
        )),
    }
}

fn in_container(
    member: Option<&Member>,
    mut words: Vec<String>,
    has_stdin: bool,
    env: &Env,
) -> ContainerCommand {
    if let Some(member) = member.filter(|member| member.machine() != env.current_machine()) {
        words.insert(0, format!("{CONTAINER_ENV_VAR}={}", member.name()));
    }
    ContainerCommand {
        words,
        has_stdin,
        heading: None,
    }
}

/// Returns runc's error and a hint if the image lacks the program that `command` names. `prefix` is the start of the
/// command line that the hint suggests.
fn check_program(command: &[String], prefix: &str, env: &Env) -> Option<(String, String)> {
    let program = command.first()?;
    let advice = if program == "--" {
        "only kubectl exec takes -- before the command".to_owned()
    } else if parse_assignment(program).is_some() {
        format!("no shell reads this command, so {program} is taken as the name of a program")
    } else {
        let name = program.strip_prefix("/usr/local/bin/").unwrap_or(program);
        if env.release().image_has_shell || IMAGE_PROGRAMS.contains(&name) {
            return None;
        }
        let version = env.etcd_version().minor();
        format!("the etcd {version} image contains only etcd, etcdctl and etcdutl, and no shell")
    };
    let message = if program.contains('/') {
        format!("stat {program}: no such file or directory")
    } else {
        "executable file not found in $PATH".to_owned()
    };
    let program = quote(program.as_bytes());
    Some((
        format!(
            "OCI runtime exec failed: exec failed: unable to start container process: exec: {program}: {message}"
        ),
        format!("{advice}. Run etcdctl directly: {prefix} etcdctl …"),
    ))
}

/// Wraps runc's `error` as containerd reports it to `kubectl` and `crictl`.
fn containerd_error(member: &Member, error: &str) -> String {
    // The real ID of an exec is random.
    let exec_id: String = full_container_id(member).chars().rev().collect();
    format!(
        "Internal error occurred: error executing command in container: failed to exec in container: failed to start exec \"{exec_id}\": {error}"
    )
}

fn member_down_hint(member: &Member) -> String {
    let name = member.name();
    format!(
        "etcd is not running on {name}, so nothing can run in its container. Run etcdctl or etcdutl on the node instead."
    )
}
