//! Items that exist only because they were released. The project itself uses none of them.

quorum_base::deprecated_aliases! {
    "Anonymizer" => pub type Mask = crate::Anonymizer;
    "FindingKind" => pub use crate::FindingKind as What;
    "IncidentMember" => pub type Member = crate::IncidentMember;
    "LeaderChange" => pub type Change = crate::LeaderChange;
    "LineRef" => pub type Line = crate::LineRef;
    "LineSummary" => pub type Gist = crate::LineSummary;
    "MAX_FILES" => pub const MOST_FILES: usize = crate::MAX_FILES;
    "MAX_LINK_CHARS" => pub const LONGEST_LINK: usize = crate::MAX_LINK_CHARS;
    "MAX_TOTAL_BYTES" => pub const MOST_BYTES: u64 = crate::MAX_TOTAL_BYTES;
    "MemberState" => pub use crate::MemberState as Standing;
    "PeerError" => pub use crate::PeerError as Trouble;
    "ReadError" => pub use crate::ReadError as Refusal;
    "SnapshotCatchUp" => pub type CaughtUp = crate::SnapshotCatchUp;
    "StateInterval" => pub type Stretch = crate::StateInterval;
    "json_report" => pub fn report(incident: &crate::Incident) -> serde_json::Value { crate::json_report(incident) }
    "summarize_line" => pub fn gist(line: &str) -> Option<crate::LineSummary> { crate::summarize_line(line) }
}

impl crate::Finding {
    quorum_base::deprecated_aliases! {
        "Finding::severity_sort_key" => pub fn rank(&self) -> (std::cmp::Reverse<(u8, i64)>, quorum_base::calendar::Timestamp) { self.severity_sort_key() }
        "Finding::with_lines" => pub fn because<L: Into<crate::LineRef>>(self, lines: impl IntoIterator<Item = L>) -> crate::Finding { self.with_lines(lines) }
        "Finding::with_until" => pub fn until(self, until: impl Into<Option<quorum_base::calendar::Timestamp>>) -> crate::Finding { self.with_until(until) }
    }
}

impl crate::FindingKind {
    quorum_base::deprecated_aliases! {
        "FindingKind::is_member_outage" => pub fn takes_out(&self) -> bool { self.is_member_outage() }
        "FindingKind::other_members" => pub fn others(&self) -> Vec<usize> { self.other_members() }
        "FindingKind::quoted_texts_mut" => pub fn texts(&mut self) -> Vec<&mut String> { self.quoted_texts_mut() }
    }
}

impl crate::Incident {
    quorum_base::deprecated_aliases! {
        "Incident::file_name_of" => pub fn file(&self, line: crate::LineRef) -> &str { self.file_name_of(line) }
        "Incident::has_file_header" => pub fn is_file(text: &[u8]) -> bool { Self::has_file_header(text) }
        "Incident::has_no_etcd_logs" => pub fn is_empty(&self) -> bool { self.has_no_etcd_logs() }
        "Incident::quoted_line" => pub fn quote(&self, line: crate::LineRef) -> Option<&str> { self.quoted_line(line) }
        "Incident::unrecognized_groups" => pub fn unknown(&self) -> Vec<(crate::LineRef, u32)> { self.unrecognized_groups() }
    }
}

impl crate::LeaderChange {
    quorum_base::deprecated_aliases! {
        "LeaderChange::UNKNOWN_GAP" => pub const UNKNOWN: i64 = Self::UNKNOWN_GAP;
    }
}

impl crate::Outages {
    quorum_base::deprecated_aliases! {
        "Outages::max_downtime_us" => pub fn most(&self) -> Option<i64> { self.max_downtime_us() }
        "Outages::min_downtime_us" => pub fn least(&self) -> i64 { self.min_downtime_us() }
    }
}

impl crate::PeerError {
    quorum_base::deprecated_aliases! {
        "PeerError::classify" => pub fn of(error: &str) -> crate::PeerError { Self::classify(error) }
    }
}

impl crate::Reader {
    quorum_base::deprecated_aliases! {
        "Reader::begin_file" => pub fn begin(&mut self, name: &str) -> Result<(), crate::ReadError> { self.begin_file(name) }
        "Reader::end_file" => pub fn end(&mut self) -> Result<(), crate::ReadError> { self.end_file() }
        "Reader::keep_first_files" => pub fn keep_first(&mut self, files: usize) { self.keep_first_files(files) }
    }
}

impl crate::line_archive::LineArchive {
    quorum_base::deprecated_aliases! {
        "LineArchive::line_count" => pub fn lines(&self) -> u32 { self.line_count() }
        "LineArchive::read_lines" => pub fn read(&self, from: u32, count: u32) -> Vec<String> { self.read_lines(from, count) }
        "LineArchive::read_numbered" => pub fn pick(&self, numbers: impl IntoIterator<Item = u32>) -> Vec<(u32, String)> { self.read_numbered(numbers) }
    }
}

impl crate::sentences::FindingText {
    quorum_base::deprecated_aliases! {
        "FindingText::full_text" => pub fn whole(&self) -> String { self.full_text() }
    }
}

impl crate::Anonymizer {
    quorum_base::deprecated_aliases! {
        "Anonymizer::anonymize_line" => pub fn line(&self, line: &str) -> String { self.anonymize_line(line) }
    }
}

impl crate::LineSummary {
    quorum_base::deprecated_aliases! {
        "LineSummary::formatted_time" => pub fn time(&self) -> String { self.formatted_time() }
    }
}

/// Deprecated items of [`crate::sentences`].
pub(crate) mod sentences {
    use crate::Incident;
    use crate::sentences::{
        FindingGroup, FindingText, IncidentSummary, describe_findings, format_duration,
        group_findings, log_caveats, summarize,
    };

    /// Returns the summary for an incident without findings.
    #[deprecated(note = "now `sentences::summarize`")]
    pub fn quiet(incident: &Incident) -> String {
        let answer = summarize(incident);
        answer.quiet + &answer.unknown
    }

    quorum_base::deprecated_aliases! {
        "FindingGroup" => pub type Group = FindingGroup;
        "FindingText" => pub type Told = FindingText;
        "IncidentSummary" => pub type Answer = IncidentSummary;
        "describe_findings" => pub fn findings(incident: &crate::Incident) -> Vec<crate::sentences::FindingText> { describe_findings(incident) }
        "format_duration" => pub fn duration(us: i64) -> String { format_duration(us) }
        "group_findings" => pub fn groups(incident: &crate::Incident) -> Vec<crate::sentences::FindingGroup> { group_findings(incident) }
        "log_caveats" => pub fn remarks(incident: &crate::Incident) -> Vec<String> { log_caveats(incident) }
        "summarize" => pub fn answer(incident: &crate::Incident) -> crate::sentences::IncidentSummary { summarize(incident) }
    }
}

/// Deprecated items of [`crate::stamp`].
pub(crate) mod stamp {
    #[doc(hidden)]
    #[expect(deprecated, reason = "released names, for programs that use them")]
    pub use quorum_base::calendar::{Moment, day, time};

    use crate::stamp::{parse_any, parse_datetime, parse_duration, parse_epoch, parse_syslog};

    quorum_base::deprecated_aliases! {
        "parse_any" => pub fn any(text: &str) -> Option<crate::stamp::Stamp> { parse_any(text) }
        "parse_datetime" => pub fn full(text: &str) -> Option<(crate::stamp::Stamp, usize)> { parse_datetime(text) }
        "parse_duration" => pub fn duration(text: &str) -> Option<i64> { parse_duration(text) }
        "parse_epoch" => pub fn number(text: &str) -> Option<crate::stamp::Stamp> { parse_epoch(text) }
        "parse_syslog" => pub fn syslog(text: &str) -> Option<(crate::stamp::Stamp, usize)> { parse_syslog(text) }
    }
}
