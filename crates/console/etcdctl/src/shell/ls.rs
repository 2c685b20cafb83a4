//! The `ls` utility. It prints one name per line, as the real one does into a pipe.

use super::date::date;
use super::metadata::{Content, DB_SUFFIX, FileInfo, Metadata};
use crate::env::Env;
use crate::output::Output;
use quorum_base::SharedSort;
use quorum_shell::options::{OptionSpec, ParsedArgs, flags_only};
use std::cmp::Reverse;

const OPTIONS: OptionSpec = flags_only(
    "1aAdhlrRt",
    &[
        ("all", 'a'),
        ("almost-all", 'A'),
        ("directory", 'd'),
        ("human-readable", 'h'),
        ("reverse", 'r'),
        ("recursive", 'R'),
    ],
);

/// The block size of ext4, which is also the size of a small directory there.
const BLOCK_BYTES: u64 = 4096;
/// The size of the SHA-256 checksum that `snapshot save` appends.
const CHECKSUM_BYTES: u64 = 32;

/// Runs `ls` and returns its exit status. Fails only on an unsupported option.
pub(super) fn run(
    args: &[String],
    env: &Env,
    metadata: &Metadata,
    out: &mut Output,
) -> Result<u8, String> {
    let options = OPTIONS.parse("ls", args)?;
    let names = match &options.operands[..] {
        [] => &["."],
        names => names,
    };
    let ls = Ls {
        options: &options,
        env,
        metadata,
    };
    let (mut operands, mut code) = (Vec::new(), 0);
    for name in names {
        match ls.entry(name, name) {
            Some(entry) => operands.push(entry),
            None => {
                out.eprintln(&format!(
                    "ls: cannot access '{name}': No such file or directory"
                ));
                code = 2;
            }
        }
    }
    let is_opened = |entry: &Entry| entry.info.content == Content::Directory && !options.has('d');
    let (directories, files): (Vec<_>, Vec<_>) =
        ls.sorted(operands).into_iter().partition(is_opened);
    ls.print(&files, out);
    let mut is_first = files.is_empty();
    // A stack of the directories still to list.
    let mut pending: Vec<String> = directories
        .iter()
        .rev()
        .map(|entry| entry.name.to_owned())
        .collect();
    while let Some(directory) = pending.pop() {
        if names.len() > 1 || options.has('R') {
            let gap = if is_first { "" } else { "\n" };
            out.println(&format!("{gap}{directory}:"));
        }
        is_first = false;
        let entries = ls.list_directory(&directory, out);
        let below = entries
            .iter()
            .rev()
            .filter(|entry| options.has('R') && is_opened(entry));
        let below = below.filter(|entry| ![".", ".."].contains(&entry.name));
        pending.extend(
            below.map(|entry| format!("{}/{}", directory.trim_end_matches('/'), entry.name)),
        );
    }
    Ok(code)
}

/// One invocation of `ls`.
struct Ls<'a> {
    options: &'a ParsedArgs<'a>,
    env: &'a Env,
    metadata: &'a Metadata,
}

struct Entry<'a> {
    /// The name to print.
    name: &'a str,
    /// The absolute path.
    path: String,
    info: &'a FileInfo,
}

impl<'a> Ls<'a> {
    fn entry(&self, name: &'a str, path: &str) -> Option<Entry<'a>> {
        let path = self.env.resolve(path);
        let info = self.metadata.files.get(&path)?;
        Some(Entry { name, path, info })
    }

    fn sorted(&self, mut entries: Vec<Entry<'a>>) -> Vec<Entry<'a>> {
        let by_time = self.options.has('t');
        entries.shared_sort_by_key(|entry| {
            (by_time.then_some(Reverse(entry.info.modified)), entry.name)
        });
        if self.options.has('r') {
            entries.reverse();
        }
        entries
    }

    /// Prints the entries of `directory`, and returns them in that order.
    fn list_directory(&self, directory: &str, out: &mut Output) -> Vec<Entry<'a>> {
        let path = self.env.resolve(directory);
        let dots = [".", ".."].into_iter().filter(|_| self.options.has('a'));
        let shows_hidden = self.options.has('a') || self.options.has('A');
        let names = self.metadata.entries(&path).map(|(name, _)| name);
        let names = dots.chain(names.filter(|name| shows_hidden || !name.starts_with('.')));
        let entries = names.filter_map(|name| self.entry(name, &format!("{path}/{name}")));
        let entries = self.sorted(entries.collect());
        if self.options.has('l') {
            let sizes = entries.iter().filter_map(|entry| self.size(entry));
            let total: u64 = sizes.map(|size| size.next_multiple_of(BLOCK_BYTES)).sum();
            out.println(&format!("total {}", self.format_size(total, 1024)));
        }
        self.print(&entries, out);
        entries
    }

    fn print(&self, entries: &[Entry], out: &mut Output) {
        if !self.options.has('l') {
            return entries.iter().for_each(|entry| out.println(entry.name));
        }
        let rows: Vec<[String; 4]> = entries
            .iter()
            .map(|entry| self.aligned_columns(entry))
            .collect();
        let width = |column: usize| rows.iter().map(|row| row[column].len()).max().unwrap_or(0);
        let [w0, w1, w2, w3] = [0, 1, 2, 3].map(width);
        for (entry, [links, user, group, size]) in entries.iter().zip(&rows) {
            let time = date(&["+%b %e %R".to_owned()], entry.info.modified.time, None);
            let (mode, time, name) = (mode(entry), time.unwrap_or_default(), entry.name);
            out.println(&format!(
                "{mode} {links:>w0$} {user:w1$} {group:w2$} {size:>w3$} {time} {name}"
            ));
        }
    }

    /// Returns the link count, user, group and size.
    fn aligned_columns(&self, entry: &Entry) -> [String; 4] {
        let inside = self.metadata.entries(&entry.path);
        let subdirectories = inside.filter(|(_, info)| info.content == Content::Directory);
        let links = if mode(entry).starts_with('d') {
            2 + subdirectories.count()
        } else {
            1
        };
        let size = self
            .size(entry)
            .map_or("?".to_owned(), |size| self.format_size(size, 1));
        [
            links.to_string(),
            entry.info.user.clone(),
            entry.info.group.clone(),
            size,
        ]
    }

    /// Returns the size in bytes, or `None` for a file whose contents aren't simulated, such as a certificate.
    fn size(&self, entry: &Entry) -> Option<u64> {
        match &entry.info.content {
            _ if mode(entry).starts_with('d') => Some(BLOCK_BYTES),
            Content::Text(text) => Some(text.len() as u64),
            _ => {
                let file = self.env.snapshot_file(&entry.path)?;
                Some(file.size + if file.has_checksum { CHECKSUM_BYTES } else { 0 })
            }
        }
    }

    /// Formats a size in multiples of `unit` bytes, or with `-h` like `4.0K` or `21M`, rounding up.
    fn format_size(&self, bytes: u64, unit: u64) -> String {
        if !self.options.has('h') || bytes < 1024 {
            return (bytes / unit).to_string();
        }
        let (mut unit, mut suffix) = (1024, 'K');
        for larger in ['M', 'G'] {
            if bytes.div_ceil(unit) >= 1024 {
                (unit, suffix) = (unit * 1024, larger);
            }
        }
        match (bytes * 10).div_ceil(unit) {
            tenths @ ..100 => format!("{}.{}{suffix}", tenths / 10, tenths % 10),
            _ => format!("{}{suffix}", bytes.div_ceil(unit)),
        }
    }
}

/// Returns the usual type and permissions of a file. etcd and kubeadm make data, keys and manifests private.
fn mode(entry: &Entry) -> &'static str {
    let ends_with = |ends: &[&str]| ends.iter().any(|end| entry.path.ends_with(end));
    match entry.info.content {
        // The file system has `wal` as a single entry, because the log files in it aren't simulated.
        Content::Directory | Content::Other
            if ends_with(&["/member", "/member/snap", "/member/wal"]) =>
        {
            "drwx------"
        }
        Content::Directory if ["/tmp", "/var/tmp"].contains(&&entry.path[..]) => "drwxrwxrwt",
        Content::Directory => "drwxr-xr-x",
        Content::Snapshot(_) => "-rw-------",
        _ if ends_with(&[DB_SUFFIX, ".key", "/manifests/etcd.yaml"]) => "-rw-------",
        _ => "-rw-r--r--",
    }
}
