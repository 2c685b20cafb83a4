//! Identifies the cluster's members (IDs, names and peer URLs) and collects the log records of each.

use super::attribution::{self, LogSegment};
use super::log_event::{InitialCluster, LogEvent, Record, TextsAndConfig};
use super::log_format::Level;
use super::raft_messages::parse_voters;
use super::reader::{File, LogStream, Reader};
use super::stamp::{self, SECOND, Timestamp};
use quorum_base::calendar::DAY;
use quorum_base::{CollectByInsert, SharedSort};
use serde::{Deserialize, Serialize};
use sha1::{Digest, Sha1};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct IncidentMember {
    /// The member ID in hexadecimal, as etcd logs it.
    pub id: String,
    /// The member name. If it isn't logged, the name of the container or log file, or the start of the ID.
    pub name: String,
    /// The member's peer URLs.
    #[serde(rename = "addresses")]
    pub peer_urls: Vec<String>,
    /// Whether the input includes this member's own log.
    pub has_log: bool,
    /// The estimated amount by which the member's clock was ahead, in microseconds, or 0 if no skew was detected.
    pub clock_ahead_us: i64,
    /// The margin of error of `clock_ahead_us` in either direction, in microseconds.
    #[serde(rename = "clock_unsure_us")]
    pub clock_margin_us: i64,
}

impl IncidentMember {
    /// Returns whether the ID comes from the logs. Placeholder IDs are small numbers, whereas real ones are hashes.
    pub(crate) fn has_real_id(&self) -> bool {
        self.id.len() > 8
    }
}

/// A member and its log records.
#[derive(Clone, Debug, Default)]
pub(crate) struct MemberLog {
    pub member: IncidentMember,
    pub id: u64,
    /// The records in chronological order. Times are on the member's own clock until `align_clocks` corrects them.
    pub records: Vec<Record>,
}

/// Computes the ID of a founding member as etcd does, from its peer URLs and the cluster token.
pub(crate) fn compute_member_id(urls: &[&str], token: &str) -> u64 {
    let mut urls = urls.to_vec();
    urls.shared_sort();
    let mut hash = Sha1::new();
    urls.iter().for_each(|url| hash.update(url));
    hash.update(token);
    let hash: [u8; 20] = hash.finalize().into();
    u64::from_be_bytes(std::array::from_fn(|i| hash[i]))
}

/// Returns the log of each member that the input mentions, sorted by member name.
pub(crate) fn collect_logs(reader: &Reader, streams: &[LogStream]) -> Vec<MemberLog> {
    let metadata = &reader.metadata;
    let mut parts: Vec<LogSegment> = Vec::new();
    for stream in streams {
        parts.extend(attribution::split_by_member(stream, metadata));
    }
    // Other programs use the same log formats.
    let is_etcd = |record: &Record| {
        record.event.is_recognized() && !matches!(record.event, LogEvent::FatalError(_))
    };
    parts.retain(|part| part.member_id != 0 || part.is_etcd || part.records.iter().any(is_etcd));
    let mut names = MemberDirectory::default();
    names.scan_records(&parts, metadata);
    // Order rotated log files by time, regardless of their names.
    parts.shared_sort_by_key(|part| part.records.first().map(|record| record.at));
    names.assign_segment_member_ids(&mut parts, metadata, &reader.files);
    let mut logs: BTreeMap<u64, MemberLog> = BTreeMap::new();
    for id in &names.known_ids {
        logs.entry(*id).or_default();
    }
    for part in parts {
        let log = logs.entry(part.member_id).or_default();
        log.member.has_log = true;
        log.merge_records(part.records);
    }
    let named = logs
        .into_iter()
        .map(|(id, log)| names.fill_identity(id, log));
    let mut sorted: Vec<MemberLog> = named.collect();
    sorted.shared_sort_by_key(|log| natural_sort_key(&log.member.name));
    merge_readded(sorted)
}

/// Merges logs with the same member name and peer URL. A member gets a new ID when it is re-added or its data is reset.
fn merge_readded(logs: Vec<MemberLog>) -> Vec<MemberLog> {
    let mut joined: Vec<MemberLog> = Vec::new();
    let mut ids: BTreeMap<u64, u64> = BTreeMap::new();
    for log in logs {
        let same = joined.iter_mut().find(|other| {
            let urls = (&other.member.peer_urls, &log.member.peer_urls);
            other.member.name == log.member.name && urls.0.iter().any(|url| urls.1.contains(url))
        });
        let Some(same) = same else {
            joined.push(log);
            continue;
        };
        // Keep the ID that has more log records.
        let (kept, dropped) = if log.records.len() > same.records.len() {
            (log.id, same.id)
        } else {
            (same.id, log.id)
        };
        (same.id, same.member.id) = (kept, format!("{kept:x}"));
        same.member.has_log |= log.member.has_log;
        same.merge_records(log.records);
        ids.insert(dropped, kept);
    }
    let records = joined.iter_mut().flat_map(|log| &mut log.records);
    for id in records.flat_map(|record| record.event.member_ids_mut()) {
        *id = ids.get(id).copied().unwrap_or(*id);
    }
    joined
}

/// Returns a key that sorts the numbers in names by value, so that `etcd-2` precedes `etcd-10`.
fn natural_sort_key(name: &str) -> Vec<(Vec<u8>, u64)> {
    let is_digit = u8::is_ascii_digit;
    let name = name.as_bytes();
    let runs = name.chunk_by(|last, next| is_digit(last) == is_digit(next));
    let number = |run| str::from_utf8(run).ok()?.parse().ok();
    let key = |run| number(run).map_or_else(|| (run.to_vec(), 0), |number| (Vec::new(), number));
    runs.map(key).collect()
}

/// Returns possible names for the member that wrote the lines in `part`, best first: the pod or host name, the file
/// name, then directory names. Directories matter because the kubelet writes to `NAMESPACE_POD_ID/etcd/0.log`.
fn name_candidates<'a>(files: &'a [File], part: &'a LogSegment) -> Vec<&'a str> {
    let file = part.records.first().map(|record| usize::from(record.file));
    let path = file.map_or("", |file| &files[file].name);
    let components = path.rsplit(['/', '\\']);
    let names = components.map(|name| match name.split('_').collect::<Vec<&str>>()[..] {
        [_, pod, id] if id.len() >= 32 => pod,
        _ => name.split('.').next().unwrap_or(name),
    });
    let mut names: Vec<&str> = part
        .source_name
        .as_deref()
        .into_iter()
        .chain(names)
        .collect();
    names.retain(|name| name.contains(char::is_alphabetic) && *name != "pasted");
    names.shared_sort_by_key(|name| *name == "etcd");
    names
}

/// Completes partial timestamps. Syslog omits the year, so it is inferred from other lines, or else chosen as the most
/// recent year that puts the line before `now`. Leading lines without a timestamp get the time of the next line.
pub(crate) fn fill_missing_times(streams: &mut [LogStream], now: Option<Timestamp>) {
    let has_year = |at: &Timestamp| stamp::year(*at) > stamp::PLACEHOLDER_YEAR;
    let records = streams.iter().flat_map(|stream| &stream.records);
    let known = records.map(|record| record.at).find(has_year);
    // Allow for the log being in another time zone.
    let latest = known.map(|at| at + 180 * DAY).or(now.map(|now| now + DAY));
    for stream in streams {
        if stream.is_reversed() {
            stream.records.reverse();
        }
        let mut next: Option<Timestamp> = None;
        for record in stream.records.iter_mut().rev() {
            // Lines may be slightly out of order.
            let limit = next.map(|next| next + 90 * DAY).or(latest);
            let offset = stream.zone_offset_us;
            record.at = match record.at {
                0 => next.unwrap_or(0),
                at if has_year(&at) => at,
                at => limit.map_or(at, |limit| stamp::infer_year(at, limit)) + offset,
            };
            next = Some(record.at).filter(|at| *at != 0);
        }
        // Keep a line with a whole-second timestamp, or none, from sorting before the more precise line that precedes it.
        for index in 1..stream.records.len() {
            let (before, record) = (stream.records[index - 1].at, &mut stream.records[index]);
            if record.at == before - before % SECOND || record.at == 0 {
                record.at = before;
            }
        }
    }
}

impl MemberLog {
    /// Returns whether the log includes info-level lines. If it has only warnings, a missing line proves nothing.
    pub(crate) fn has_info_lines(&self) -> bool {
        self.records
            .iter()
            .any(|line| line.level <= Level::Info && line.warning.is_none())
    }

    /// Returns the records with timestamps in `from..=to`.
    pub(crate) fn lines_between(&self, from: Timestamp, to: Timestamp) -> &[Record] {
        let first = self.records.partition_point(|record| record.at < from);
        let after = self.records.partition_point(|record| record.at <= to);
        &self.records[first..after.max(first)]
    }

    /// Adds `records` from another file, which may be out of order, and skips those that are already present.
    fn merge_records(&mut self, mut records: Vec<Record>) {
        let first = records.iter().map(|line| line.at).min().unwrap_or(0);
        let overlap = self.lines_between(first, Timestamp::MAX).iter();
        let known: BTreeSet<_> = overlap.map(|r| (r.at, r.text_hash)).collect_by_insert();
        records.retain(|line| !known.contains(&(line.at, line.text_hash)));
        self.records.extend(records);
        self.records.sort_by_key(|line| line.at);
        // A file without timestamps can't be placed among the others, and would look like an earlier process.
        if self.records.last().is_some_and(|line| line.at != 0) {
            self.records
                .retain(|line| line.at != 0 || matches!(line.event, LogEvent::FatalError(_)));
        }
    }
}

/// The member IDs, names and peer URLs that the logs mention.
#[derive(Debug, Default)]
struct MemberDirectory {
    known_ids: BTreeSet<u64>,
    names: BTreeMap<u64, String>,
    urls_by_id: BTreeMap<u64, Vec<String>>,
}

impl MemberDirectory {
    fn scan_records(&mut self, parts: &[LogSegment], metadata: &TextsAndConfig) {
        self.known_ids
            .extend(parts.iter().map(|part| part.member_id));
        self.known_ids.remove(&0);
        for mut record in parts.iter().flat_map(|part| &part.records).copied() {
            self.known_ids
                .extend(record.event.member_ids_mut().map(|id| *id));
            match record.event {
                LogEvent::NamePublished { id, name } => {
                    self.names.insert(id, metadata.texts.get(name).to_owned());
                }
                LogEvent::PeerUrls { id, urls, .. } => {
                    let urls = metadata.texts.get(urls).split(['[', ']', '"', ',', ' ']);
                    let urls = urls.filter(|url| !url.is_empty()).map(str::to_owned);
                    self.urls_by_id.insert(id, urls.collect());
                }
                LogEvent::Voters(list) => self
                    .known_ids
                    .extend(parse_voters(metadata.texts.get(list))),
                _ => {}
            }
        }
        let legacy = &metadata.legacy_initial_cluster;
        for cluster in metadata.initial_clusters.iter().chain([legacy]) {
            self.add_initial_cluster(cluster);
        }
    }

    /// Adds the names and URLs from an `--initial-cluster` setting, matching them to members by computed ID or by URL.
    fn add_initial_cluster(&mut self, cluster: &InitialCluster) {
        let mut members: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        for member in cluster.members.split(',') {
            if let Some((name, url)) = member.split_once('=') {
                members.entry(name).or_default().push(url);
            }
        }
        // `etcd-cluster` is etcd's default token.
        let tokens = [&cluster.token[..], "etcd-cluster"];
        for (name, urls) in members {
            let mut computed = tokens.iter().map(|token| compute_member_id(&urls, token));
            let known = computed.find(|id| self.known_ids.contains(id));
            let same = |(_, others): &(&u64, &Vec<String>)| {
                others.iter().any(|url| urls.contains(&&url[..]))
            };
            if let Some(id) = known.or_else(|| self.urls_by_id.iter().find(same).map(|(id, _)| *id))
            {
                self.names.entry(id).or_insert_with(|| name.to_owned());
                let owned = || urls.iter().map(|url| (*url).to_owned()).collect();
                self.urls_by_id.entry(id).or_insert_with(owned);
            }
        }
    }

    /// Sets the member ID of each log segment in `parts`. A segment whose lines state no ID gets the ID of the member
    /// with a matching name, or else a placeholder. Also gives each unnamed member a name: its `--name` setting, or
    /// else a pod, host or file name that no other member shares.
    fn assign_segment_member_ids(
        &mut self,
        parts: &mut [LogSegment],
        metadata: &TextsAndConfig,
        files: &[File],
    ) {
        let mut owners: BTreeMap<&str, BTreeSet<u64>> = BTreeMap::new();
        for part in parts.iter().filter(|part| part.member_id != 0) {
            for label in name_candidates(files, part) {
                owners.entry(label).or_default().insert(part.member_id);
            }
        }
        let is_own = |label: &&str| owners.get(label).is_none_or(|owners| owners.len() == 1);
        let (mut ids, mut fallback_names): (Vec<u64>, BTreeMap<u64, &str>) = Default::default();
        for (part, placeholder_id) in parts.iter().zip(1..) {
            let label = name_candidates(files, part).into_iter().find(is_own);
            let name = part.configured_name(metadata);
            let mut names = self.names.iter().map(|(id, name)| (*id, &name[..]));
            let named = names.find(|(_, known)| Some(*known) == name.or(label));
            let labelled = fallback_names
                .iter()
                .find(|(_, known)| Some(**known) == label);
            let owner = label.and_then(|label| owners.get(label)?.first());
            let labelled = owner.or(labelled.map(|(id, _)| id)).copied();
            let id = match part.member_id {
                0 => named
                    .map(|(id, _)| id)
                    .or(labelled)
                    .unwrap_or(placeholder_id),
                id => id,
            };
            if let Some(name) = name {
                self.names.entry(id).or_insert(name.to_owned());
            }
            let new_label = label.filter(|_| !fallback_names.contains_key(&id));
            fallback_names.extend(new_label.map(|label| (id, label)));
            ids.push(id);
        }
        for (id, label) in fallback_names {
            self.names.entry(id).or_insert(label.to_owned());
        }
        self.known_ids.extend(&ids);
        (parts.iter_mut().zip(ids)).for_each(|(part, id)| part.member_id = id);
    }

    fn fill_identity(&self, id: u64, mut log: MemberLog) -> MemberLog {
        let hex = format!("{id:x}");
        log.member.name = match self.names.get(&id).filter(|name| !name.is_empty()) {
            Some(name) => name.clone(),
            None if id == 1 => "unnamed".to_owned(),
            None if hex.len() < 8 => format!("unnamed {id}"),
            None => hex[..8].to_owned(),
        };
        log.id = id;
        log.member.id = hex;
        log.member.peer_urls = self.urls_by_id.get(&id).cloned().unwrap_or_default();
        log
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_are_computed_as_etcd_does() {
        let id = compute_member_id(&["http://10.0.0.8:2379"], "");
        assert_eq!(id, 14_544_069_596_553_697_298);
        let id = compute_member_id(&["http://10.0.0.2:2379", "http://10.0.0.1:2379"], "");
        assert_eq!(id, 16_552_244_735_972_308_939);
    }

    #[test]
    fn names_sort_naturally() {
        let mut names = ["etcd-10", "etcd-9", "b", "etcd-1", "a2"];
        names.sort_by_key(|name| natural_sort_key(name));
        assert_eq!(names, ["a2", "b", "etcd-1", "etcd-9", "etcd-10"]);
    }
}
