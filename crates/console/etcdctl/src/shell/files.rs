//! The file utilities `mkdir`, `cp`, `mv` and `rm`, for simulated data directories, snapshots and text files.

use crate::env::{Env, member_directory};
use crate::kubelet;
use crate::manifests::ETCD_MANIFEST;
use crate::output::{Output, Stream};
use crate::paths::{is_within, split_parent};
use crate::service::ServiceStep;
use quorum_cluster::{Action, DataChange, DataCopy};
use quorum_shell::options::{OptionSpec, ParsedArgs, flags_only};

const CP_RM_LONG_OPTIONS: &[(&str, char)] = &[("recursive", 'r'), ("force", 'f')];

/// The name and supported options of each file utility.
pub(super) const FILE_UTILITIES: [(&str, OptionSpec); 4] = [
    ("mkdir", flags_only("p", &[("parents", 'p')])),
    ("cp", flags_only("rRafp", CP_RM_LONG_OPTIONS)),
    ("mv", flags_only("f", &[("force", 'f')])),
    ("rm", flags_only("rRf", CP_RM_LONG_OPTIONS)),
];

const NO_SUCH_FILE: &str = "No such file or directory";

/// The outcome of a file utility.
#[derive(Default)]
pub(super) struct FileResult {
    pub out: Output,
    pub code: u8,
    /// The changes to data directories that aren't in use.
    pub changes: Vec<DataChange>,
    /// The steps that change the data directory of a running static Pod.
    pub service_steps: Vec<ServiceStep>,
}

/// Runs a file utility. Fails only on an unsupported option.
pub(super) fn run(
    program: &str,
    spec: &OptionSpec,
    args: &[String],
    env: &mut Env,
) -> Result<FileResult, String> {
    let options = spec.parse(program, args)?;
    let names = &options.operands[..];
    let mut tool = FileUtility {
        program,
        parsed: &options,
        env,
        result: FileResult::default(),
    };
    match (program, names) {
        ("mkdir", [_, ..]) => names.iter().for_each(|name| tool.make_directory(name)),
        ("rm", [_, ..]) => names.iter().for_each(|name| tool.remove(name)),
        // An unset variable in quotes must not stand for the working directory.
        (_, _) if names.contains(&"") => tool.print_error(&format!("'': {NO_SUCH_FILE}")),
        ("cp" | "mv", [_, _, .., to]) if !tool.env.is_directory(to) => {
            tool.print_error(&format!("target '{to}': {NO_SUCH_FILE}"));
        }
        ("cp" | "mv", [from @ .., to]) if !from.is_empty() => {
            from.iter().for_each(|from| tool.copy_or_move(from, to));
        }
        ("cp" | "mv", _) => tool
            .result
            .out
            .eprintln(&format!("usage: {program} FROM TO")),
        _ => tool
            .result
            .out
            .eprintln(&format!("usage: {program} NAME …")),
    }
    tool.result.code = u8::from(!tool.result.out.stream_text(Stream::Stderr).is_empty());
    Ok(tool.result)
}

/// Returns whether the last component of `path` is `.` or `..`.
fn ends_in_dots(path: &str) -> bool {
    matches!(
        path.trim_end_matches('/').rsplit('/').next(),
        Some("." | "..")
    )
}

/// One invocation of `mkdir`, `cp`, `mv` or `rm`.
struct FileUtility<'a> {
    program: &'a str,
    parsed: &'a ParsedArgs<'a>,
    env: &'a mut Env,
    result: FileResult,
}

impl FileUtility<'_> {
    fn print_error(&mut self, reason: &str) {
        self.result
            .out
            .eprintln(&format!("{}: {reason}", self.program));
    }

    fn is_recursive(&self) -> bool {
        "rRa".chars().any(|letter| self.parsed.has(letter))
    }

    fn make_directory(&mut self, name: &str) {
        let parents = self.parsed.has('p');
        let reason = match self.env.unwritable_reason(name.trim_end_matches('/')) {
            _ if parents && self.env.is_directory(name) => return,
            _ if self.env.path_exists(name) => "File exists",
            Some(reason) if !parents || reason != NO_SUCH_FILE => reason,
            _ => return self.env.make_directory(name),
        };
        self.print_error(&format!("cannot create directory '{name}': {reason}"));
    }

    fn remove(&mut self, name: &str) {
        let reason = if self.env.path_exists(name) {
            if self.env.resolve(name) == "/" {
                "it is the root directory"
            } else if ends_in_dots(name) {
                "refusing to remove '.' or '..' directory"
            } else if self.env.is_directory(name) && !self.is_recursive() {
                "Is a directory"
            } else {
                let data = self.env.data_dirs_within(name);
                self.env.remove_path(name);
                let is_kept = data.is_empty() && self.env.path_exists(name);
                data.into_iter().for_each(|name| self.remove_data_dir(name));
                if !is_kept {
                    return;
                }
                "this console cannot remove system files or part of a member's data"
            }
        } else if self.parsed.has('f') {
            return;
        } else {
            NO_SUCH_FILE
        };
        self.print_error(&format!("cannot remove '{name}': {reason}"));
    }

    /// Copies or moves `from` to `to`, or into `to` if that is a directory.
    fn copy_or_move(&mut self, from: &str, to: &str) {
        let (source, mut target) = (self.env.resolve(from), self.env.resolve(to));
        // A source such as `old/.` means the contents of `old`.
        if self.env.is_directory(to) && !ends_in_dots(from) {
            target = self
                .env
                .resolve(&format!("{target}/{}", split_parent(&source).1));
        }
        let is_directory = self.env.is_directory(&source);
        let write_error = if to.ends_with('/') && !is_directory && !self.env.is_directory(to) {
            Some("Not a directory")
        } else if self.program == "mv" && ends_in_dots(from) {
            return self.print_error(&format!(
                "cannot move '{from}' to '{to}': Device or resource busy"
            ));
        } else if self
            .env
            .pem_file(&source)
            .is_some_and(|pem| Some(pem) == self.env.pem_file(&target))
        {
            None
        } else {
            self.env.unwritable_reason(&target)
        };
        let reason = if !self.env.path_exists(&source) {
            format!("cannot stat '{from}': {NO_SUCH_FILE}")
        } else if is_directory && self.program == "cp" && !self.is_recursive() {
            format!("-r not specified; omitting directory '{from}'")
        } else if is_within(&target, &source) {
            format!("cannot copy or move '{from}' into itself")
        } else if let Some(reason) = write_error.filter(|_| !self.env.is_directory(&target)) {
            match (self.program, is_directory) {
                ("mv", _) => format!("cannot move '{from}' to '{to}': {reason}"),
                (_, true) => format!("cannot create directory '{to}': {reason}"),
                (_, false) => format!("cannot create regular file '{to}': {reason}"),
            }
        } else if self.program == "mv"
            && is_directory
            && !self.env.data_dirs_within(&target).is_empty()
        {
            format!("cannot move '{from}' to '{target}': Directory not empty")
        } else if self
            .env
            .data_dirs_within(&target)
            .iter()
            .any(|name| self.is_used_by_static_pod(name))
        {
            format!(
                "this console cannot overwrite the files of a running etcd. Stop it first: move {ETCD_MANIFEST} away"
            )
        } else if self.try_copy(&source, &target) {
            return;
        } else {
            format!(
                "this console copies only text files, snapshots, certificates and whole data directories, and can't move or change kubeadm's certificates: '{from}'"
            )
        };
        self.print_error(&reason);
    }

    /// Copies `source` to `target`, then removes `source` for `mv`. Returns `false` if that isn't supported.
    fn try_copy(&mut self, source: &str, target: &str) -> bool {
        let moves = self.program == "mv";
        if moves
            && self
                .env
                .original_pems()
                .any(|(file, _)| is_within(&file, source))
        {
            return false;
        }
        let data = self.env.data_dirs_within(source);
        let copied = self.env.copy_path(source, target) || !data.is_empty();
        for from in data {
            let files = member_directory(&from);
            let below_source = &files[source.len()..];
            let to = self
                .env
                .data_dir_with_files_in(&format!("{target}{below_source}"));
            // A container's mount follows a renamed data directory, but not a renamed `member` inside it.
            if moves && !below_source.is_empty() && self.is_used_by_static_pod(&from) {
                let steps = kubelet::move_open_data_dir(self.env, to);
                self.result.service_steps.extend(steps);
                continue;
            }
            let copy = DataCopy {
                from: from.clone(),
                to,
            };
            self.result.changes.push(DataChange::Copy(copy));
            if moves {
                self.remove_data_dir(from);
            }
        }
        if copied && moves {
            self.env.remove_path(source);
            let current = self.env.working_directory();
            if is_within(current, source) {
                self.env.directory = Some(format!("{target}{}", &current[source.len()..]));
            }
        }
        copied
    }

    fn remove_data_dir(&mut self, name: String) {
        if !self.is_used_by_static_pod(&name) {
            return self.result.changes.push(DataChange::Remove(name));
        }
        let change = Box::new(DataChange::Remove(name));
        let steps = &mut self.result.service_steps;
        steps.extend(kubelet::exit_without_data(self.env));
        steps.push(ServiceStep::Act(Action::Data { change }));
    }

    /// Returns whether the kubelet's etcd is running on the data directory `name`. The simulation rejects changes to
    /// any other directory that is in use.
    fn is_used_by_static_pod(&self, name: &str) -> bool {
        let member = self.env.host_member();
        self.env.has_static_pod()
            && member.is_some_and(|member| member.server().is_some() && member.data_dir() == name)
    }
}
