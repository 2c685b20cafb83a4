//! The shell's command list and help text, and the utilities `echo`, `printf`, `seq`, `sleep` and `xargs`.

use super::escapes::{Dialect, into_text, unescape};
use crate::output::{Output, Stream};
use quorum_shell::filter::FILTER_NAMES;
use std::collections::VecDeque;

/// The command names offered by tab completion and listed in the "command not found" message.
pub(super) const COMMAND_NAMES: [&str; 38] = [
    "etcdctl",
    "etcdutl",
    "etcd",
    "kubectl",
    "docker",
    "crictl",
    "cd",
    "pwd",
    "ls",
    "mkdir",
    "cp",
    "mv",
    "rm",
    "chown",
    "cat",
    "tee",
    "sed",
    "vi",
    "nano",
    "systemctl",
    "xargs",
    "echo",
    "printf",
    "seq",
    "sleep",
    "date",
    "export",
    "unset",
    "env",
    "alias",
    "unalias",
    "jobs",
    "fg",
    "bg",
    "kill",
    "history",
    "clear",
    "help",
];

pub(super) const HELP: &str = "\
etcdctl              the etcd client; `etcdctl help` lists its commands
etcdctl help get     help for a command; same as `etcdctl get --help`
etcd --name infra1 … start a member; select a member that is down to have its flags filled in
etcdutl              work on snapshots and on a stopped member's files
kubectl get pods     requires kubeadm or the Kubernetes demo; `kubectl help` lists the other commands
docker exec etcd …   run a command in a member's container (or `crictl exec`); `ps` lists containers
systemctl stop etcd  stop this machine's member; also start, restart
ls -l, cp, mv, rm    manage data directories (infra1.etcd), snapshots and text files; also mkdir, chown, cat, tee, > FILE
vi FILE, nano FILE   edit a text file, such as etcd.yaml; or sed -i 's|OLD|NEW|' FILE
… | grep, head, tail, wc, sort, uniq, cut, paste, awk, sed, tr, base64, hexdump, jq, xargs
a; b, a && b, a || b; $(a); for i in 1 2 3; do etcdctl put k$i x; done
a &, jobs, fg, bg, kill %1, Ctrl-Z: each background job is a separate client
export NAME=VALUE    set a variable for later commands
alias k=kubectl      define a short name for a command and its flags; `unalias k` removes it
ETCDCTL_API=2        use the old v2 API (etcd 3.5 only); real members serve it only with --enable-v2
NAME=VALUE etcdctl   set a variable for one command
etcdctl txn <<EOF    pass the lines up to EOF as standard input
date +%F-%H%M%S      print the simulated time, in UTC
cd, pwd, echo, printf, seq, sleep, env, unset, history, clear
Ctrl-C interrupts a command. Tab completes a word.";

/// Returns whether `name` is an executable on the simulated `PATH`, as opposed to a built-in or an unknown command.
pub(super) fn is_on_path(name: &str) -> bool {
    let is_builtin = [
        "cd", "export", "unset", "alias", "unalias", "jobs", "fg", "bg", "history", "help",
    ]
    .contains(&name);
    let others = ["true", "false", "kubeadm"];
    let shells = ["sh", "bash", "/bin/sh", "/bin/bash"];
    let mut known = (COMMAND_NAMES.iter().chain(&FILTER_NAMES)).chain(others.iter().chain(&shells));
    !is_builtin && known.any(|known| *known == name)
}

/// Runs `echo [-n] [-e | -E] TEXT …` as bash does, and returns its exit status.
pub(crate) fn echo(args: &[String], out: &mut Output) -> u8 {
    let is_option = |word: &&String| {
        let letters = word.strip_prefix('-').unwrap_or_default();
        !letters.is_empty() && letters.chars().all(|c| "neE".contains(c))
    };
    let options = args.iter().take_while(is_option).count();
    let (options, args) = args.split_at(options);
    let mut letters = options.iter().flat_map(|word| word.chars());
    let newline = !letters.clone().any(|c| c == 'n');
    // The last of `-e` and `-E` wins.
    let escapes = letters.rfind(|c| "eE".contains(*c)) == Some('e');
    let (text, mut bytes) = (args.join(" "), Vec::new());
    let is_complete = if escapes {
        unescape(&text, Dialect::Echo, &mut bytes)
    } else {
        bytes = text.into_bytes();
        true
    };
    bytes.extend((newline && is_complete).then_some(b'\n'));
    let text = into_text("echo", bytes);
    match &text {
        Ok(text) => out.print(Stream::Stdout, text),
        Err(error) => out.eprintln(error),
    }
    u8::from(text.is_err())
}

/// Returns the output of `printf FORMAT VALUE …`. Supports `%s`, `%d` and `%%`.
pub(super) fn printf(args: &[String]) -> Result<String, String> {
    let args = match args {
        [dashes, args @ ..] if dashes == "--" => args,
        [option, ..] if option.len() > 1 && option.starts_with('-') => {
            return Err(format!("printf: {option}: invalid option"));
        }
        args => args,
    };
    let [format, values @ ..] = args else {
        return Err("usage: printf FORMAT VALUES".to_owned());
    };
    let mut bytes = Vec::new();
    let mut values = values.iter().peekable();
    loop {
        let before = values.len();
        let mut rest = format.as_str();
        while let Some((text, conversion)) = rest.split_once('%') {
            unescape(text, Dialect::Printf, &mut bytes);
            match conversion.chars().next() {
                Some('s') => bytes.extend(values.next().map_or("", String::as_str).bytes()),
                Some('d') => {
                    let text = values.next().map_or("0", String::as_str);
                    let number = parse_c_integer(text);
                    let number = number.ok_or_else(|| format!("printf: {text}: invalid number"))?;
                    bytes.extend(number.to_string().bytes());
                }
                Some('%') => bytes.push(b'%'),
                Some(other) => {
                    return Err(format!(
                        "printf: this console supports %s and %d, not %{other}"
                    ));
                }
                None => return Err("printf: `%': missing format character".to_owned()),
            }
            rest = &conversion[1..];
        }
        unescape(rest, Dialect::Printf, &mut bytes);
        // The format is reused until all values are consumed.
        if values.peek().is_none() || values.len() == before {
            return into_text("printf", bytes);
        }
    }
}

/// Parses a decimal integer, or an octal one if it has a leading zero.
fn parse_c_integer(text: &str) -> Option<i64> {
    let is_octal = text.trim_start_matches(['-', '+']).starts_with('0');
    i64::from_str_radix(text, if is_octal { 8 } else { 10 }).ok()
}

/// Returns the integers that `seq [FIRST [STEP]] LAST` prints.
pub(super) fn seq(args: &[String]) -> Result<impl Iterator<Item = i64> + use<>, String> {
    let numbers = args.iter().map(|arg| arg.parse().ok());
    let numbers: Vec<i64> = numbers.collect::<Option<_>>().unwrap_or_default();
    let (first, step, last) = match numbers[..] {
        [last] => (1, 1, last),
        [first, last] => (first, 1, last),
        [first, step, last] if step != 0 => (first, step, last),
        _ => return Err("usage: seq [FIRST [STEP]] LAST".to_owned()),
    };
    let next = move |number: &i64| number.checked_add(step);
    let in_range = move |number: &i64| *number == last || (*number < last) == (step > 0);
    Ok(std::iter::successors(Some(first), next).take_while(in_range))
}

/// Parses the operand of `sleep`, such as `5`, `0.5` or `2m`, into microseconds.
pub(super) fn parse_sleep_us(args: &[String]) -> Result<u64, String> {
    let [time] = args else {
        return Err("usage: sleep SECONDS".to_owned());
    };
    let number = time.strip_suffix(['s', 'm', 'h']).unwrap_or(time);
    let factor = match &time[number.len()..] {
        "m" => 60_000_000.0,
        "h" => 3_600_000_000.0,
        _ => 1_000_000.0,
    };
    match number.parse::<f64>() {
        Ok(number) if (0.0..1e6).contains(&number) => Ok((number * factor) as u64),
        _ => Err(format!("sleep: invalid time interval '{time}'")),
    }
}

/// Returns the argv of each command that `xargs [-r] [-n NUMBER | -L LINES | -I TEXT] COMMAND` runs for `input`.
pub(super) fn xargs_commands(
    args: &[String],
    input: &str,
) -> Result<VecDeque<Vec<String>>, String> {
    let (mut limit, mut by_lines, mut marker, mut skip_empty) = (usize::MAX, false, None, false);
    let mut rest = args;
    while let [option, after @ ..] = rest
        && option.starts_with('-')
    {
        rest = after;
        let (name, attached) = option.split_at_checked(2).unwrap_or((option, ""));
        if matches!(&option[..], "-r" | "--no-run-if-empty") {
            skip_empty = true;
            continue;
        }
        let mut value = || match attached {
            "" => {
                let missing = || format!("xargs: {name} requires a value");
                let (value, after) = rest.split_first().ok_or_else(missing)?;
                rest = after;
                Ok::<&str, String>(value)
            }
            attached => Ok(attached),
        };
        match name {
            "-n" | "-L" => {
                let number = value()?.parse().ok().filter(|number| *number > 0);
                limit = number.ok_or_else(|| format!("xargs: {name} requires a number"))?;
                by_lines = name == "-L";
            }
            "-I" => marker = Some(value()?.to_owned()),
            _ => return Err(format!("xargs: this console does not support {option}")),
        }
    }
    let echo = ["echo".to_owned()];
    let command = if rest.is_empty() { &echo } else { rest };
    if let Some(marker) = marker {
        let lines = input.lines().map(str::trim_start);
        let build = |line: &str| {
            let words = command.iter().map(|word| word.replace(&marker, line));
            words.collect()
        };
        return Ok(lines.filter(|line| !line.is_empty()).map(build).collect());
    }
    let split = |text: &str| {
        let words = shlex::split(&text.replace('#', "\\#"));
        words.ok_or("xargs: unmatched quote; use -I {} to pass whole lines")
    };
    // The units that `limit` counts: words, or lines for `-L`. A line that ends in a blank continues on the next.
    let mut parts: Vec<Vec<String>> = Vec::new();
    if by_lines {
        let mut continues = false;
        for line in input.lines().filter(|line| !line.trim().is_empty()) {
            match parts.last_mut().filter(|_| continues) {
                Some(last) => last.extend(split(line)?),
                None => parts.push(split(line)?),
            }
            continues = line.ends_with([' ', '\t']);
        }
    } else {
        parts.extend(split(input)?.into_iter().map(|word| vec![word]));
    }
    let build = |parts: &[Vec<String>]| [command, &parts.concat()].concat();
    if !parts.is_empty() {
        Ok(parts.chunks(limit).map(build).collect())
    } else if skip_empty {
        Ok(VecDeque::new())
    } else {
        Ok([build(&[])].into())
    }
}
