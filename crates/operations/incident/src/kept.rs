//! Saves an incident as text, in a file or in a link. The text has the findings and the lines that show them, but not
//! the rest of the logs.

use super::Incident;
use base64ct::{Base64UrlUnpadded, Encoding};
use miniz_oxide::deflate::compress_to_vec;
use miniz_oxide::inflate::decompress_to_vec_with_limit;

/// The first line of a saved file.
const HEAD: &str = "quorum incident 1\n";
/// The most characters of a link: chat and mail programs cut off longer ones.
pub const LONGEST_LINK: usize = 16_000;
/// The most that a link is decompressed to, in bytes.
const LARGEST: usize = 32 << 20;

impl Incident {
    pub fn to_file(&self) -> String {
        let text = serde_json::to_string(self).unwrap_or_default();
        format!("{HEAD}{text}\n")
    }

    /// Whether a file begins like one that [`Incident::to_file`] has written.
    pub fn is_file(text: &[u8]) -> bool {
        text.starts_with(HEAD.as_bytes())
    }

    /// Returns `None` if the file is damaged.
    pub fn from_file(text: &str) -> Option<Incident> {
        let incident: Incident = serde_json::from_str(text.strip_prefix(HEAD)?).ok()?;
        incident.is_sound().then_some(incident)
    }

    /// The text for a link; `None` if it is longer than [`LONGEST_LINK`].
    pub fn to_link(&self) -> Option<String> {
        // Votes take much room, so a link has only the first ones and no pre-votes. A file has all.
        let mut short = self.clone();
        short.votes.retain(|vote| !vote.pre);
        short.votes.truncate(100);
        let text = serde_json::to_vec(&short).ok()?;
        let link = Base64UrlUnpadded::encode_string(&compress_to_vec(&text, 9));
        (link.len() <= LONGEST_LINK).then_some(link)
    }

    /// Returns `None` if the link is damaged.
    pub fn from_link(link: &str) -> Option<Incident> {
        let packed = Base64UrlUnpadded::decode_vec(link).ok()?;
        let text = decompress_to_vec_with_limit(&packed, LARGEST).ok()?;
        let incident: Incident = serde_json::from_slice(&text).ok()?;
        incident.is_sound().then_some(incident)
    }

    /// Whether all members that it refers to exist, and all times are plausible: a text from outside may contain
    /// anything.
    fn is_sound(&self) -> bool {
        // Times within some two thousand years of 1970 can be added without overflow.
        const FAR: i64 = 1 << 56;
        let mut members: Vec<usize> = Vec::new();
        let mut moments = vec![self.span.0, self.span.1, self.election.0];
        for finding in &self.findings {
            members.extend(&finding.members);
            members.extend(finding.what.others());
            members.extend(finding.change.iter().map(|change| change.before));
            members.extend(finding.change.iter().filter_map(|change| change.next));
            moments.extend([finding.from, finding.from_latest]);
            moments.extend(finding.until.into_iter().chain(finding.until_earliest));
            moments.extend(finding.change.iter().flat_map(|one| [one.at, one.without]));
        }
        for reign in &self.reigns {
            members.push(reign.leader);
            moments.push(reign.from);
        }
        for vote in &self.votes {
            members.extend([vote.from, vote.to]);
            moments.push(vote.sent);
            moments.extend(vote.arrived);
        }
        moments.extend(self.lanes.iter().flatten().map(|stretch| stretch.from));
        self.lanes.len() == self.members.len()
            && self.span.0 <= self.span.1
            && members.iter().all(|member| *member < self.members.len())
            && moments.iter().all(|at| (-FAR..FAR).contains(at))
    }
}
