//! Tab completion for the last word of a command line.

use super::containers::{CONTAINER_CLIS, args_after_exec};
use super::utilities::COMMAND_NAMES;
use crate::cobra::find_command;
use crate::command::{all_flags, subcommands};
use crate::version::Release;
use crate::{etcdutl, kubectl, v3};
use quorum_base::SharedSort;
use quorum_shell::filter::FILTER_NAMES;

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Completion {
    /// The byte offset in the line at which the word being completed starts.
    pub start: usize,
    /// The completion candidates, sorted.
    pub candidates: Vec<String>,
}

impl Completion {
    pub fn common_prefix(&self) -> &str {
        let Some((first, others)) = self.candidates.split_first() else {
            return "";
        };
        let shared = |word: &String| -> usize {
            let pairs = first.chars().zip(word.chars());
            let same = pairs.take_while(|(a, b)| a == b);
            same.map(|(c, _)| c.len_utf8()).sum()
        };
        let end = others.iter().map(shared).min();
        &first[..end.unwrap_or(first.len())]
    }
}

pub(super) fn complete(release: &Release, line: &str, keys: &[String]) -> Completion {
    let last = line.rsplit(char::is_whitespace).next().unwrap_or_default();
    let start = line.len() - last.len();
    let mut before: Vec<String> = line[..start]
        .split_whitespace()
        .map(str::to_owned)
        .collect();
    before.drain(..super::count_assignments(&before));
    let is_engine =
        |words: &[String]| matches!(words, [name, ..] if CONTAINER_CLIS.contains(&&name[..]));
    if is_engine(&before)
        && args_after_exec(&before[1..]).is_some()
        && let Some(inner) = before.iter().position(|word| is_etcd_tool(word))
    {
        before.drain(..inner);
    }
    let mut candidates: Vec<String> = Vec::new();
    if before.last().is_some_and(|word| word == "|") {
        let readers = FILTER_NAMES.iter().chain(&["etcdctl", "tee", "xargs"]);
        candidates.extend(readers.map(|name| (*name).to_owned()));
    } else if is_engine(&before) {
        let next: &[&str] = match args_after_exec(&before[1..]) {
            None if before.len() == 1 => &["exec", "ps"],
            None => &[],
            Some(rest) if rest.iter().all(|word| word.starts_with('-')) => &["etcd"],
            Some(_) => &["etcdctl", "etcdutl"],
        };
        candidates.extend(next.iter().map(|name| (*name).to_owned()));
    } else if before.is_empty() {
        candidates.extend(COMMAND_NAMES.iter().map(|name| (*name).to_owned()));
    } else if is_etcd_tool(&before[0]) {
        let is_etcdctl = before[0] == "etcdctl";
        let root = if is_etcdctl {
            &v3::ROOT
        } else {
            &etcdutl::ROOT
        };
        let (path, _) = find_command(release, root, &before[1..]);
        let commands = subcommands(release, &path);
        if last.starts_with('-') {
            let flags = all_flags(release, &path).into_iter();
            candidates.extend(flags.map(|flag| format!("--{}", flag.name)));
        } else if !commands.is_empty() {
            candidates.extend(commands.iter().map(|command| command.name().to_owned()));
        } else if is_etcdctl {
            candidates.extend_from_slice(keys);
        }
    } else if before[0] == "kubectl" {
        candidates.extend(kubectl::completions(&before[1..], keys));
    }
    candidates.retain(|word| word.starts_with(last));
    candidates.shared_sort();
    candidates.dedup();
    Completion { start, candidates }
}

fn is_etcd_tool(word: &str) -> bool {
    word == "etcdctl" || word == "etcdutl"
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::EtcdVersion;

    #[test]
    fn completions_follow_the_version() {
        for (line, old, new) in [
            ("etcdctl snapshot ", "restore save status", "save"),
            ("etcdctl d", "defrag del", "defrag del downgrade"),
            ("etcdctl defrag --da", "--data-dir", ""),
            ("etcdctl get --min-m", "", "--min-mod-rev"),
            ("etcdutl h", "help", "hashkv help"),
            (
                "crictl exec etcd etcdutl snapshot s",
                "save status",
                "status",
            ),
        ] {
            let words = |version| {
                complete(Release::of(version), line, &[])
                    .candidates
                    .join(" ")
            };
            assert_eq!(words(EtcdVersion::V3_5), old, "{line}");
            assert_eq!(words(EtcdVersion::V3_6), new, "{line}");
        }
    }

    #[test]
    fn commands_flags_and_keys_are_completed() {
        let complete = |line, keys| complete(Default::default(), line, keys);
        let keys = ["foo", "foobar", "x", "/registry/pods/default/shop-7"].map(str::to_owned);
        for (line, from, words) in [
            ("etcdc", 0, &["etcdctl"][..]),
            ("etcdctl e", 8, &["elect", "endpoint"]),
            ("ETCDCTL_API=3 etcdctl lease k", 28, &["keep-alive"]),
            ("etcdctl get --pre", 12, &["--prefix"]),
            ("etcdctl --endpoints=x mem li", 26, &["list"]),
            ("etcdctl get fo", 12, &["foo", "foobar"]),
            ("etcdctl get foo --consistency s fooba", 32, &["foobar"]),
            ("echo f", 5, &[]),
            ("da", 0, &["date"]),
            ("etcdctl get a | pa", 16, &["paste"]),
            ("docker e", 7, &["exec"]),
            ("crictl exec -it e", 16, &["etcd"]),
            ("docker exec etcd etcdc", 17, &["etcdctl"]),
            ("docker exec etcd etcdctl mem", 25, &["member"]),
            ("kubectl g", 8, &["get"]),
            ("kubectl get p", 12, &["pods"]),
            ("kubectl delete pod s", 19, &["shop-7"]),
        ] {
            let found = complete(line, &keys[..]);
            assert_eq!(found.start, from, "{line}");
            assert_eq!(found.candidates, words, "{line}");
        }
        assert_eq!(complete("etcdctl get f", &keys).common_prefix(), "foo");
        assert_eq!(complete("etcdctl e", &keys).common_prefix(), "e");
        assert_eq!(complete("etcdctl zzz", &[]).common_prefix(), "");
    }
}
