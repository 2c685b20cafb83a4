//! The file utilities `mkdir`, `cp`, `mv` and `rm`, for simulated data directories, snapshots and text files.

use crate::env::Env;
use crate::output::{Output, Stream};
use crate::paths::{absolute, is_within, split_parent};
use quorum_cluster::{DataChange, DataCopy};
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

/// Runs a file utility. Returns its output, its exit status, and the data directory changes for the caller to apply.
/// Fails only on an unsupported option.
pub(super) fn run(
    program: &str,
    spec: &OptionSpec,
    args: &[String],
    env: &mut Env,
) -> Result<(Output, u8, Vec<DataChange>), String> {
    let options = spec.parse(program, args)?;
    let names = &options.operands[..];
    let mut tool = FileUtility {
        program,
        parsed: &options,
        env,
        out: Output::default(),
        data_dir_changes: Vec::new(),
    };
    match (program, names) {
        ("mkdir", [_, ..]) => names.iter().for_each(|name| tool.make_directory(name)),
        ("rm", [_, ..]) => names.iter().for_each(|name| tool.remove(name)),
        ("cp" | "mv", [_, _, .., to]) if !tool.env.is_directory(to) => {
            tool.print_error(&format!("target '{to}': {NO_SUCH_FILE}"));
        }
        ("cp" | "mv", [from @ .., to]) if !from.is_empty() => {
            from.iter().for_each(|from| tool.copy_or_move(from, to));
        }
        ("cp" | "mv", _) => tool.out.eprintln(&format!("usage: {program} FROM TO")),
        _ => tool.out.eprintln(&format!("usage: {program} NAME …")),
    }
    let code = u8::from(!tool.out.stream_text(Stream::Err).is_empty());
    Ok((tool.out, code, tool.data_dir_changes))
}

/// One invocation of `mkdir`, `cp`, `mv` or `rm`.
struct FileUtility<'a> {
    program: &'a str,
    parsed: &'a ParsedArgs<'a>,
    env: &'a mut Env,
    out: Output,
    /// The changes to members' data directories, for the caller to apply.
    data_dir_changes: Vec<DataChange>,
}

impl FileUtility<'_> {
    fn print_error(&mut self, why: &str) {
        self.out.eprintln(&format!("{}: {why}", self.program));
    }

    fn is_recursive(&self) -> bool {
        "rRa".chars().any(|letter| self.parsed.has(letter))
    }

    fn make_directory(&mut self, name: &str) {
        let parents = self.parsed.has('p');
        let why = match self.env.unwritable_reason(name.trim_end_matches('/')) {
            _ if parents && self.env.is_directory(name) => return,
            _ if self.env.path_exists(name) => "File exists",
            Some(why) if !parents || why != NO_SUCH_FILE => why,
            _ => return self.env.make_directory(name),
        };
        self.print_error(&format!("cannot create directory '{name}': {why}"));
    }

    fn remove(&mut self, name: &str) {
        let why = if self.env.path_exists(name) {
            if absolute(name) == "/" {
                "it is the root directory"
            } else if self.env.is_directory(name) && !self.is_recursive() {
                "Is a directory"
            } else {
                let path = absolute(name);
                let emptied = path.strip_suffix("/member");
                let emptied = emptied.filter(|data| self.env.is_data_dir_locked(data).is_some());
                let data = self.env.data_dirs_within(emptied.unwrap_or(&path));
                self.env.remove_path(name);
                let is_kept = data.is_empty() && self.env.path_exists(name);
                self.data_dir_changes
                    .extend(data.into_iter().map(DataChange::Remove));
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
        self.print_error(&format!("cannot remove '{name}': {why}"));
    }

    /// Copies or moves `from` to `to`, or into `to` if that is a directory.
    fn copy_or_move(&mut self, from: &str, to: &str) {
        let (mut source, mut target) = (absolute(from), absolute(to));
        // A source such as `old/.` means the contents of `old`.
        if self.env.is_directory(to) && !from.ends_with("/.") {
            target = absolute(&format!("{target}/{}", split_parent(&source).1));
        }
        // A data directory contains only `member`, so copying that copies the data directory.
        if let Some(data) = source.strip_suffix("/member")
            && let Some(copy) = target.strip_suffix("/member")
            && self.env.is_data_dir_locked(data).is_some()
        {
            (source, target) = (data.to_owned(), copy.to_owned());
        }
        let is_directory = self.env.is_directory(&source);
        let obstacle = if to.ends_with('/') && !is_directory && !self.env.is_directory(to) {
            Some("Not a directory")
        } else {
            self.env.unwritable_reason(&target)
        };
        let why = if !self.env.path_exists(&source) {
            format!("cannot stat '{from}': {NO_SUCH_FILE}")
        } else if is_directory && self.program == "cp" && !self.is_recursive() {
            format!("-r not specified; omitting directory '{from}'")
        } else if is_within(&target, &source) {
            format!("cannot copy or move '{from}' into itself")
        } else if let Some(why) = obstacle.filter(|_| !self.env.is_directory(&target)) {
            match (self.program, is_directory) {
                ("mv", _) => format!("cannot move '{from}' to '{to}': {why}"),
                (_, true) => format!("cannot create directory '{to}': {why}"),
                (_, false) => format!("cannot create regular file '{to}': {why}"),
            }
        } else if self.try_copy(&source, &target) {
            return;
        } else {
            format!(
                "this console copies only text files, snapshots and whole data directories, not '{from}'"
            )
        };
        self.print_error(&why);
    }

    /// Copies `source` to `target`, then removes `source` for `mv`. Returns `false` if there was nothing to copy.
    fn try_copy(&mut self, source: &str, target: &str) -> bool {
        let data = self.env.data_dirs_within(source);
        let copied = self.env.copy_path(source, target) || !data.is_empty();
        let moves = self.program == "mv";
        for from in data {
            let suffix = absolute(&from)[source.len()..].to_owned();
            let to = self.env.data_dir_name(&(target.to_owned() + &suffix));
            let copy = DataCopy {
                from: from.clone(),
                to,
            };
            self.data_dir_changes.push(DataChange::Copy(copy));
            self.data_dir_changes
                .extend(moves.then_some(DataChange::Remove(from)));
        }
        if copied && moves {
            self.env.remove_path(source);
        }
        copied
    }
}
