//! Saves an incident as text, in a file or in a link. The text has the findings and the lines that show them, but not
//! the rest of the logs.

use super::Incident;
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

/// The first line of a saved file.
const FILE_HEADER: &str = "quorum incident 1\n";
/// The most characters of a link: chat and mail programs cut off longer ones.
pub const MAX_LINK_CHARS: usize = 16_000;
/// The most that a link is decompressed to, in bytes.
const MAX_DECOMPRESSED_BYTES: usize = 32 << 20;

impl Incident {
    pub fn to_file(&self) -> String {
        let text = serde_json::to_string(self).unwrap_or_default();
        format!("{FILE_HEADER}{text}\n")
    }

    /// Whether a file begins like one that [`Incident::to_file`] has written.
    pub fn has_file_header(text: &[u8]) -> bool {
        text.starts_with(FILE_HEADER.as_bytes())
    }

    /// Returns `None` if the file is damaged.
    pub fn from_file(text: &str) -> Option<Incident> {
        let incident: Incident = serde_json::from_str(text.strip_prefix(FILE_HEADER)?).ok()?;
        incident.is_valid().then_some(incident)
    }

    /// The text for a link; `None` if it is longer than [`MAX_LINK_CHARS`].
    pub fn to_link(&self) -> Option<String> {
        // Votes take much room, so a link has only the first ones and no pre-votes. A file has all.
        let mut short = self.clone();
        short.votes.retain(|vote| !vote.pre);
        short.votes.truncate(100);
        let text = serde_json::to_vec(&short).ok()?;
        let link = Base64UrlUnpadded::encode_string(&compress_to_vec(&text, 9));
        (link.len() <= MAX_LINK_CHARS).then_some(link)
    }

    /// Returns `None` if the link is damaged.
    pub fn from_link(link: &str) -> Option<Incident> {
        let packed = Base64UrlUnpadded::decode_vec(link).ok()?;
        let text = decompress_to_vec_with_limit(&packed, MAX_DECOMPRESSED_BYTES).ok()?;
        let incident: Incident = serde_json::from_slice(&text).ok()?;
        incident.is_valid().then_some(incident)
    }

    /// Whether all members that it refers to exist, and all times are plausible: a text from outside may contain
    /// anything.
    fn is_valid(&self) -> bool {
        // Times within some two thousand years of 1970 can be added without overflow.
        const MAX_TIMESTAMP_US: i64 = 1 << 56;
        let mut members: Vec<usize> = Vec::new();
        let mut times = vec![self.span.0, self.span.1, self.election.0];
        for finding in &self.findings {
            members.extend(&finding.members);
            members.extend(finding.what.other_members());
            members.extend(finding.change.iter().map(|change| change.before));
            members.extend(finding.change.iter().filter_map(|change| change.next));
            times.extend([finding.from, finding.from_latest]);
            times.extend(finding.until.into_iter().chain(finding.until_earliest));
            times.extend(finding.change.iter().flat_map(|c| [c.at, c.without]));
        }
        for reign in &self.reigns {
            members.push(reign.leader);
            times.push(reign.from);
        }
        for vote in &self.votes {
            members.extend([vote.from, vote.to]);
            times.push(vote.sent);
            times.extend(vote.arrived);
        }
        times.extend(self.lanes.iter().flatten().map(|state| state.from));
        self.lanes.len() == self.members.len()
            && self.span.0 <= self.span.1
            && members.iter().all(|member| *member < self.members.len())
            && times
                .iter()
                .all(|at| (-MAX_TIMESTAMP_US..MAX_TIMESTAMP_US).contains(at))
    }
}
