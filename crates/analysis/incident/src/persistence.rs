//! Serializes an incident to a file or a shareable link. Both hold the findings and quoted lines, but not the logs.

use super::{Incident, quote_key, stamp::Timestamp};
use super::{finding::LineRef, observations::Observations, warnings::WarningGroup};
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;
use quorum_base::{BOM, SharedSort};

/// The first line of a saved file.
const FILE_HEADER: &str = "quorum incident 1\n";
/// The maximum length of a link. Chat and mail programs truncate longer ones.
pub const MAX_LINK_CHARS: usize = 16_000;
/// The number of distinct warnings that a link keeps at least. It omits further ones if it would be too long.
const MIN_LINK_WARNINGS: usize = 10;
/// The limit on a link's decompressed size.
const MAX_DECOMPRESSED_BYTES: usize = 32 << 20;

/// Returns the observations of a file or link that has none. They don't claim that a member has stopped serving.
pub(super) fn missing_observations() -> Observations {
    Observations {
        is_serving: true,
        ..Observations::default()
    }
}

impl Incident {
    pub fn to_file(&self) -> String {
        let text = serde_json::to_string(self).unwrap_or_default();
        format!("{FILE_HEADER}{text}\n")
    }

    /// Returns whether `text` starts with the header that [`Incident::to_file`] writes.
    pub fn has_file_header(text: &[u8]) -> bool {
        text.starts_with(FILE_HEADER.as_bytes())
    }

    /// Parses the output of [`Incident::to_file`]. Returns `None` if it is corrupt.
    pub fn from_file(text: &str) -> Option<Incident> {
        Incident::from_json(text.strip_prefix(FILE_HEADER)?.as_bytes())
    }

    /// Encodes the incident as compressed base64url for a link. Returns `None` if that exceeds [`MAX_LINK_CHARS`].
    pub fn to_link(&self) -> Option<String> {
        // To save space, a link has only the first 100 vote messages and no pre-votes. A file has all of them.
        let mut short = self.clone();
        short.votes.retain(|vote| !vote.is_pre_vote);
        short.votes.truncate(100);
        loop {
            let text = serde_json::to_vec(&short).ok()?;
            let link = Base64UrlUnpadded::encode_string(&compress_to_vec(&text, 9));
            let observations = &mut short.observations;
            if link.len() <= MAX_LINK_CHARS || observations.warnings.len() <= MIN_LINK_WARNINGS {
                return (link.len() <= MAX_LINK_CHARS).then_some(link);
            }
            observations.truncate(MIN_LINK_WARNINGS.max(observations.warnings.len() / 2));
            let lines = self.findings.iter().flat_map(|finding| &finding.lines);
            let kept = Vec::from_iter(
                observations
                    .cited_lines()
                    .chain(lines.copied())
                    .map(quote_key),
            );
            short.quotes.retain(|key, _| kept.contains(key));
        }
    }

    /// Decodes the output of [`Incident::to_link`]. Returns `None` if it is corrupt.
    pub fn from_link(link: &str) -> Option<Incident> {
        let packed = Base64UrlUnpadded::decode_vec(link).ok()?;
        let text = decompress_to_vec_with_limit(&packed, MAX_DECOMPRESSED_BYTES).ok()?;
        Incident::from_json(&text)
    }

    fn from_json(json: &[u8]) -> Option<Incident> {
        let mut incident: Incident = serde_json::from_slice(json).ok()?;
        incident.migrate();
        incident.is_valid().then_some(incident)
    }

    /// Moves the observations that earlier releases stored in `quotes` to their field.
    fn migrate(&mut self) {
        let json = self.quotes.remove("observations");
        if let Some(observations) = json.and_then(|json| serde_json::from_str(&json).ok()) {
            self.observations = observations;
        }
        // Those releases also quoted a file's first line with its byte-order mark.
        for line in self.quotes.values_mut().filter(|it| it.starts_with(BOM)) {
            line.drain(..BOM.len_utf8());
        }
        // The oldest form lists only unrecognized warnings: the key `0:17×5` is file 0, line 17, logged 5 times.
        let counted = self.quotes.extract_if(.., |key, _| key.contains('×'));
        let groups = counted.filter_map(|(key, _)| {
            let (line, count) = key.split_once('×')?;
            let (file, number) = line.split_once(':')?;
            let (file, number) = (file.parse().ok()?, number.parse().ok()?);
            Some(WarningGroup {
                line: LineRef { file, number },
                count: count.parse().ok()?,
                ..WarningGroup::default()
            })
        });
        let mut groups: Vec<WarningGroup> = groups.collect();
        groups.shared_sort_by_key(|group| group.line);
        self.observations.warnings.extend(groups);
    }

    /// Returns whether all member indices and timestamps are in range. Files and links are untrusted input.
    fn is_valid(&self) -> bool {
        // Timestamps within about 2,000 years of 1970 can be added without overflow.
        const VALID_TIMES: std::ops::Range<Timestamp> = -(1 << 56)..1 << 56;
        let mut members: Vec<usize> = Vec::new();
        let mut times = vec![self.span.0, self.span.1, self.election_timeout.0];
        for finding in &self.findings {
            members.extend(&finding.members);
            members.extend(finding.kind.other_members());
            members.extend(finding.leader_change.iter().map(|change| change.old_leader));
            members.extend(
                finding
                    .leader_change
                    .iter()
                    .filter_map(|change| change.new_leader),
            );
            times.extend([finding.from, finding.from_latest]);
            times.extend(finding.until.into_iter().chain(finding.until_earliest));
            times.extend(
                finding
                    .leader_change
                    .iter()
                    .flat_map(|c| [c.at, c.leaderless_us]),
            );
        }
        for leadership in &self.leaderships {
            members.push(leadership.leader);
            times.push(leadership.from);
        }
        for vote in &self.votes {
            members.extend([vote.from, vote.to]);
            times.push(vote.sent);
            times.extend(vote.arrived);
        }
        times.extend(
            self.state_timelines
                .iter()
                .flatten()
                .map(|state| state.from),
        );
        times.extend(self.observations.times());
        self.state_timelines.len() == self.members.len()
            && self.span.0 <= self.span.1
            && members.iter().all(|member| *member < self.members.len())
            && times.iter().all(|at| VALID_TIMES.contains(at))
    }
}
