//! Tests of the shell, including golden files that are checked against real bash.

use super::super::output::Stream;
use super::*;

#[test]
fn trailing_backslash_continues_line() {
    let mut shell = Shell::new();
    assert!(matches!(shell.enter("echo one \\"), LineResult::Incomplete));
    assert_eq!(shell.prompt(), "> ");
    let LineResult::Done(out, 0) = shell.enter("  two") else {
        panic!("the second line should complete the command");
    };
    assert_eq!(out.stream_text(Stream::Stdout), "one two\n");
    assert_eq!(shell.history(), ["echo one   two"]);
}

/// Runs command lines that need no cluster. Returns their stdout, their stderr and the last exit status.
pub(super) fn run(shell: &mut Shell, text: &str) -> (String, String, u8) {
    let (mut out, mut err) = (String::new(), String::new());
    for line in text.split('\n') {
        let mut result = Some(shell.enter(line));
        while let Some(next) = result {
            if let LineResult::Done(printed, _) = next {
                out += &printed.stream_text(Stream::Stdout);
                err += &printed.stream_text(Stream::Stderr);
            }
            result = shell.advance();
        }
    }
    (out, err, shell.status())
}

#[cfg(not(target_arch = "wasm32"))]
mod bash_parity {
    use super::*;
    use std::fmt::Write;
    use std::path::{Path, PathBuf};
    use std::process::{Command, Stdio};

    /// Each golden file, with a shell command that succeeds if the tools used to record it are installed.
    const GOLDEN_FILES: [(&str, &str); 4] = [
        ("directories.txt", "true"),
        ("shell.txt", "test $(jq --version) = jq-1.6 && type hexdump"),
        ("jq.txt", "test $(jq --version) = jq-1.6"),
        ("runbooks.txt", "true"),
    ];

    /// A command that succeeds only with bash 5 and GNU tools. The output of macOS's bash 3.2 and BSD tools differs.
    const GNU_CHECK_COMMAND: &str =
        "((BASH_VERSINFO >= 5)) && date --version | grep GNU && sed --version | grep GNU";

    fn golden_path(table: &str) -> PathBuf {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/etcdctl");
        folder.join(table)
    }

    /// Parses a golden file into pairs of a command and its expected output.
    fn parse_golden(table: &str) -> Vec<(String, String)> {
        let mut entries: Vec<(String, String)> = Vec::new();
        for line in table.lines().filter(|line| !line.starts_with('#')) {
            let more = line.strip_prefix("> ").or((line == ">").then_some(""));
            match (line.strip_prefix("$ "), more, entries.last_mut()) {
                (Some(command), ..) => entries.push((command.to_owned(), String::new())),
                (_, Some(more), Some((command, _))) => *command += &format!("\n{more}"),
                (_, _, Some((_, printed))) => *printed += &format!("{line}\n"),
                _ => {}
            }
        }
        entries
    }

    fn format_result(mut out: String, code: &str) -> String {
        if !out.is_empty() && !out.ends_with('\n') {
            out += "\n[...]\n";
        }
        match code {
            "0" => out,
            code => out + &format!("[exit {code}]\n"),
        }
    }

    #[test]
    fn shell_output_matches_golden_files() {
        let mut report = String::new();
        for (table, _) in GOLDEN_FILES {
            let mut shell = Shell::new();
            let text = std::fs::read_to_string(golden_path(table)).unwrap();
            for (command, expected) in parse_golden(&text) {
                let (out, err, code) = run(&mut shell, &command);
                let found = format_result(out, &code.to_string());
                if found != expected {
                    report += &format!("$ {command}\nexpected:\n{expected}found:\n{found}{err}\n");
                }
            }
        }
        assert!(report.is_empty(), "{report}");
    }

    #[test]
    fn golden_files_match_bash() {
        for (table, tools) in GOLDEN_FILES {
            compare_with_bash(table, tools);
        }
    }

    /// Compares a golden file with real bash's output. `UPDATE_EXPECT=1` rewrites the file, filling in new `$ ` lines.
    fn compare_with_bash(table: &str, tools: &str) {
        let text = std::fs::read_to_string(golden_path(table)).unwrap();
        let entries = parse_golden(&text);
        let folder = std::env::temp_dir().join(format!("quorum-{table}-{}", std::process::id()));
        std::fs::create_dir_all(&folder).unwrap();
        let all = entries.iter();
        let script: String = all
            .map(|(command, _)| format!("{command}\nprintf '\\001%d\\001' $?\n"))
            .collect();
        let script = format!(
            "{{ {GNU_CHECK_COMMAND} && {tools}; }} > /dev/null || exit 77\nshopt -s expand_aliases\n{script}"
        );
        std::fs::write(folder.join(".script"), script).unwrap();
        let path = std::env::var_os("PATH").unwrap_or_default();
        let ran = Command::new("bash")
            .args(["--norc", ".script"])
            .current_dir(&folder)
            .env_clear()
            .envs([("PATH", path), ("LC_ALL", "C".into())])
            .stdin(Stdio::null())
            .stderr(Stdio::null())
            .output();
        std::fs::remove_dir_all(&folder).unwrap();
        let Some(ran) = ran.ok().filter(|ran| ran.status.code() != Some(77)) else {
            return eprintln!("{table}: this machine lacks the tools to compare with");
        };
        let stdout = String::from_utf8(ran.stdout).unwrap();
        let parts: Vec<&str> = stdout.split('\u{1}').collect();
        let pairs = parts.as_chunks().0.iter();
        let found = pairs.map(|&[output, status]| format_result(output.to_owned(), status));
        let found: Vec<String> = found.collect();
        assert_eq!(found.len(), entries.len(), "{stdout}");
        let header = text.lines().take_while(|line| line.starts_with('#'));
        let mut actual: String = header.map(|line| format!("{line}\n")).collect();
        for ((command, _), found) in entries.iter().zip(&found) {
            let _ = write!(actual, "$ {}\n{found}", command.replace('\n', "\n> "));
        }
        expect_test::expect_file![golden_path(table)].assert_eq(&actual);
    }
}

#[test]
fn unsupported_input_fails_with_error_message() {
    for (line, part) in [
        ("while true; do echo a; done", "not `while`"),
        ("if true; then echo a; fi", "not `if`"),
        ("{ echo a; }", "not `{`"),
        ("echo a; done", "unmatched `done`"),
        ("for i; do echo a; done", "for NAME in"),
        ("for i in 1; echo a; done", "`do`"),
        ("&& echo a", "before `&`"),
        ("echo a | | echo b", "before `|`"),
        ("echo a; ; echo b", "before `;`"),
        ("echo $((1 + 2))", "no arithmetic"),
        ("echo $1", "not support $1"),
        ("echo ${A:-b}", "${A:-b}"),
        ("echo $'a'", "not support $'"),
        ("echo a (b)", "quotes"),
        ("echo a 2> b.txt", "> FILE 2>&1"),
        ("echo a 2>&1 > b.txt", "before 2>&1"),
        ("cat < nothing.txt", "No such file"),
        ("echo a | less", "command not found"),
        ("echo a | grep", "PATTERN"),
        ("echo a | grep -z a", "-z"),
        ("echo a | grep '\\d'", "[0-9]"),
        ("echo a | grep a b.txt", "b.txt: No such file"),
        ("grep a b.txt c.txt", "cat b.txt c.txt | grep"),
        ("echo a | grep [", "grep: "),
        ("echo a | head -n x", "NUMBER"),
        ("echo a | tail -f", "-f"),
        ("echo a | cut -f", "-f"),
        ("echo a | awk '{x = 1}'", "prints fields"),
        ("echo a | awk '{print $1; x++}'", "prints fields"),
        ("echo a | sed 'y/a/b/'", "supports s, d and p"),
        ("echo a | sed 's/a/b/w out'", "supports s, d and p"),
        ("echo a | sed -i s/a/b/", "no input files"),
        ("echo a | sed 's//x/'", "empty regular expression"),
        ("echo a | sort -R", "-R"),
        ("echo a | tr", "usage"),
        ("echo a | tr a '\\303'", "up to \\177"),
        ("echo a | tr ab '[x*]'", "[x*]"),
        ("echo a | tr '[=a=]' b", "[=a=]"),
        ("echo é | tr é e", "only ASCII"),
        ("echo -e '\\xff'", "UTF-8"),
        ("printf '\\ud800'", "UTF-8"),
        ("alias -g a=b", "-g"),
        ("alias a=echo; a b", "from the line after its definition"),
        ("alias a=echo\nsudo a b", "first word"),
        ("alias a=echo\nsh -c 'a b'", "a: command not found"),
        (
            "alias a='b;b;b;b;b' b='c;c;c;c;c' c='d;d;d;d;d' d='e;e;e;e;e' e=:\na",
            "at most 500",
        ),
        ("if false; then\necho a\nfi", "not `if`"),
        ("for i in $((1)); do\necho a\ndone", "no arithmetic"),
        ("A=${B:-c} \\\necho a", "${B:-c}"),
        ("echo a | jq '.a | foo'", "foo"),
        ("echo a | jq --stream .", "--stream"),
        ("echo a | xargs -P 4 echo", "-P"),
        ("echo a | tee -x", "-x"),
        ("cat -n a.txt", "cat: this console does not support -n"),
        ("ls -S", "ls: this console does not support -S"),
        ("chown -h root .", "chown: this console does not support -h"),
        ("rm -rf /", "cannot remove '/'"),
        ("echo a > /no/b.txt", "/no/b.txt: No such file or directory"),
        ("echo a > /tmp", "/tmp: Is a directory"),
        ("for i in 1; do echo $i; done &", "background"),
        ("printf %x 5", "%x"),
        ("echo {1..9999999}", "at most"),
        (
            "emacs x",
            "emacs: command not found. Available commands: etcdctl, etcdutl",
        ),
        ("get k", "get: command not found. Did you mean: etcdctl get"),
    ] {
        let (out, err, code) = run(&mut Shell::new(), line);
        assert!(out.is_empty() && code != 0, "{line}: {code} {out}");
        assert!(err.contains(part), "{line}: {err}");
    }
}

#[test]
fn refused_sed_script_leaves_file_unchanged() {
    for (args, part) in [
        ("-i -e s/a/b/ -e y/a/b/", "supports s, d and p"),
        ("-i '/a/{n;d}'", "supports s, d and p"),
        ("-i 1~2d", "supports s, d and p"),
        ("-i 's/a/\\U&/'", "\\U"),
        ("-i 's/\\(a\\)\\1/b/'", "\\1"),
        ("-i 's/[[=a=]]/b/'", "[=a=]"),
        ("-i 's/a/b/;s//c/'", "empty regular expression"),
        ("-iz* s/a/b/", "suffix"),
        (
            "-i 's/a: /var/lib/'",
            "sed: -e expression #1, char 11: unknown option to `s'",
        ),
        (
            "-i -e p -e 's|a|b'",
            "sed: -e expression #2, char 5: unterminated `s' command",
        ),
        (
            "-i 's/a/\\1/'",
            "char 7: invalid reference \\1 on `s' command's RHS",
        ),
        ("-i '/a/{d'", "char 0: unmatched `{'"),
        ("-i 0d", "char 2: invalid usage of line address 0"),
        ("-i /a/k", "char 4: unknown command: `k'"),
        ("-z -i s/a/b/", "-z"),
    ] {
        let line = format!("echo a > f; sed {args} f || cat f; ls");
        let (out, err, _) = run(&mut Shell::new(), &line);
        assert!(out == "a\nf\n" && err.contains(part), "{args}: {out}{err}");
    }
}

/// Not in a golden file, because `sudo` isn't installed everywhere.
#[test]
fn xargs_runs_command_after_sudo() {
    let line = "echo a b | xargs -n1 sudo -u root echo got";
    let done = ("got a\ngot b\n".to_owned(), String::new(), 0);
    assert_eq!(run(&mut Shell::new(), line), done);
}

/// Not in a golden file, because the home directory differs between machines.
#[test]
fn working_directory_and_tilde_are_home() {
    let mut shell = Shell::new();
    let line = "echo a > ~/a.txt; A=~/a.txt; cat a.txt; echo ~ $A '~' b~ ~b; ls /root /root/*.txt";
    let printed = "a\n/root /root/a.txt ~ b~ ~b\n/root/a.txt\n\n/root:\na.txt\n";
    let expected = (printed.to_owned(), String::new(), 0);
    assert_eq!(run(&mut shell, line), expected);
}

#[test]
fn incomplete_command_waits_for_more_lines() {
    for (lines, expected) in [
        (&["echo 'a", "b'"][..], "a\nb\n"),
        (&["echo $(echo a", ")"], "a\n"),
        (&["true &&", "echo b"], "b\n"),
        (&["echo a |", "cat"], "a\n"),
        (&["for i in 1 2", "do echo $i", "done"], "1\n2\n"),
        (&["cat <<EOF", "a b", "EOF"], "a b\n"),
    ] {
        let mut shell = Shell::new();
        let (last, first) = lines.split_last().unwrap();
        for line in first {
            assert!(
                matches!(shell.enter(line), LineResult::Incomplete),
                "{line}"
            );
        }
        assert_eq!(run(&mut shell, last).0, expected);
        assert!(!shell.history()[0].is_empty());
    }
    let mut shell = Shell::new();
    run(&mut shell, "for i in 1 2\ndo\n  echo $i &&\n  echo b\ndone");
    let line = "for i in 1 2; do echo $i && echo b; done";
    assert_eq!(shell.history(), [line]);
    run(&mut shell, "echo 'a\nb'");
    assert_eq!(shell.history()[1], "echo 'a\nb'");
}

#[test]
fn history_entry_runs_like_the_lines_typed() {
    for (lines, entry) in [
        (
            "for i in 1; do\necho undo\necho do\n\ndone",
            "for i in 1; do echo undo; echo do; done",
        ),
        ("(A=1\necho $A |\ncat)", "(A=1; echo $A | cat)"),
        (
            "for i in 1; do # a\necho b\ndone",
            "for i in 1; do # a\necho b\ndone",
        ),
        ("echo 'a\\\nb' \\\nc", "echo 'a\\\nb' c"),
    ] {
        let mut shell = Shell::new();
        let result = run(&mut shell, lines);
        assert_eq!(shell.history(), [entry]);
        assert_eq!(run(&mut shell, entry), result);
    }
}

/// Not in a golden file, because the result depends on the locale.
#[test]
fn unicode_escapes_print_utf8() {
    let line = "echo -e '\\u00e9\\U1F600'; printf '\\u41\\303\\251'";
    assert_eq!(run(&mut Shell::new(), line).0, "é😀\nAé");
}

#[test]
fn job_commands_are_returned_to_caller() {
    let mut shell = Shell::new();
    let result = shell.enter("jobs");
    assert!(matches!(result, LineResult::Job(JobCommand::List)));
    // The output of `echo` is returned before the job command.
    let result = shell.enter("echo a; false || kill -9 %2");
    assert!(matches!(result, LineResult::Done(_, _)));
    let killed = JobCommand::Signal(2, JobSignal::Kill);
    assert!(matches!(shell.advance(), Some(LineResult::Job(job)) if job == killed));
    assert!(shell.advance().is_none());
}

#[test]
fn ctrl_c_in_subshell_restores_variables() {
    let mut shell = Shell::new();
    run(&mut shell, "A=1");
    let result = shell.enter("(A=2; sleep 5)");
    assert!(matches!(result, LineResult::Started(..)));
    shell.abort_line();
    assert_eq!(run(&mut shell, "echo $A").0, "1\n");
}

#[test]
fn command_text_has_variables_expanded() {
    let mut shell = Shell::new();
    run(&mut shell, "A=some");
    for (line, command) in [
        ("etcdctl get a | grep b", "etcdctl get a"),
        ("etcdctl get $A; true", "etcdctl get some"),
        ("etcdctl put a 'b c'", "etcdctl put a 'b c'"),
        (
            "etcdctl put a <<EOF\nb c\nEOF",
            "etcdctl put a <<EOF\nb c\nEOF",
        ),
    ] {
        let mut last = LineResult::Incomplete;
        for line in line.split('\n') {
            last = shell.enter(line);
        }
        assert!(matches!(last, LineResult::Started(..)), "{line}");
        assert_eq!(shell.command_text(), command);
        shell.abort_line();
    }
}

#[test]
fn reopened_shell_keeps_history_and_files_but_not_variables() {
    let mut shell = Shell::new();
    run(&mut shell, "export A=1\necho b > b.txt; alias cat=false");
    let mut shell = shell.into_new_terminal();
    let (printed, _, _) = run(&mut shell, "echo \"a$A\"; cat b.txt");
    assert_eq!(printed, "a\nb\n");
    assert_eq!(shell.history()[0], "export A=1");
}

#[test]
fn xargs_rejects_a_non_ascii_option() {
    let error = super::utilities::xargs_commands(&["-ü".to_owned()], "a").unwrap_err();
    assert_eq!(error, "xargs: this console does not support -ü");
}
