//! Parsing and validation of etcd's `--initial-cluster` flag. The checks match those of `etcd` and `snapshot restore`,
//! including their order and error messages.

use super::check_url;
use quorum_base::{SharedSort, quote};

/// A parsed `--initial-cluster` flag: the names and peer URLs of a cluster's initial members.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InitialCluster(Vec<(String, String)>);

impl InitialCluster {
    /// Parses a flag value of the form `NAME=URL,NAME=URL`.
    ///
    /// # Errors
    /// Returns etcd's error message for the first invalid URL.
    pub fn parse(flag: &str) -> Result<InitialCluster, String> {
        let parts = flag.split(',').filter(|part| !part.is_empty());
        let member = |part: &str| {
            let (name, url) = part.split_once('=').unwrap_or((part, ""));
            check_url(url.trim())?;
            Ok((name.to_owned(), url.trim().to_owned()))
        };
        Ok(InitialCluster(
            parts.map(member).collect::<Result<_, String>>()?,
        ))
    }

    /// Returns the `(name, peer URL)` pairs in the order in which the flag lists them.
    pub fn members(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, url)| (&name[..], &url[..]))
    }

    /// Returns the peer URLs of the member called `name`, sorted.
    pub fn urls_of(&self, name: &str) -> Vec<String> {
        let urls = self.members().filter(|(member, _)| *member == name);
        let mut urls: Vec<String> = urls.map(|(_, url)| url.to_owned()).collect();
        urls.shared_sort();
        urls
    }

    /// Returns the number of members. A name that is listed with several URLs counts once.
    pub fn len(&self) -> usize {
        let mut names: Vec<&str> = self.members().map(|(name, _)| name).collect();
        names.shared_sort();
        names.dedup();
        names.len()
    }

    /// Returns whether the flag lists no members.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Checks that the flag lists a member called `name` (etcd's `hasLocalMember`).
    ///
    /// # Errors
    /// Returns etcd's error message if the member is not listed.
    pub fn check_has_member(&self, name: &str) -> Result<(), String> {
        if self.members().any(|(member, _)| member == name) {
            Ok(())
        } else {
            Err(format!(
                "couldn't find local name {} in the initial cluster configuration",
                quote(name.as_bytes())
            ))
        }
    }

    /// Checks that the peer URLs listed for `name` equal the member's advertised `urls` (etcd's
    /// `advertiseMatchesCluster`).
    ///
    /// # Errors
    /// Returns etcd's error message if the URLs differ.
    pub fn check_advertised_urls(&self, name: &str, urls: &[String]) -> Result<(), String> {
        let listed = self.urls_of(name);
        let mut advertised = urls.to_vec();
        advertised.shared_sort();
        check_urls_equal(&advertised, &listed)
            .map_err(|reason| url_mismatch_message(name, &advertised, &listed, &reason))
    }

    /// Checks that no URL is listed twice (etcd's `checkDuplicateURL`).
    ///
    /// # Errors
    /// Returns etcd's error message if there is a duplicate URL.
    pub fn has_no_duplicates(&self) -> Result<(), String> {
        let mut urls: Vec<&str> = self.members().map(|(_, url)| url).collect();
        urls.shared_sort();
        if urls.windows(2).all(|pair| pair[0] != pair[1]) {
            return Ok(());
        }
        let members = self.members().map(|(name, url)| format!("{name}={url}"));
        let mut members: Vec<String> = members.collect();
        members.shared_sort();
        let members = members.join(",");
        Err(format!("initial cluster {members} has duplicate url"))
    }
}

/// Checks that two sorted URL lists are equal (etcd's `URLStringsEqual`). Host names are compared as text, since the
/// simulation has no DNS.
///
/// # Errors
/// Returns etcd's description of the first difference.
pub(crate) fn check_urls_equal(a: &[String], b: &[String]) -> Result<(), String> {
    if a.len() != b.len() {
        return Err(format!("len({}) != len({})", quote_urls(a), quote_urls(b)));
    }
    match a.iter().zip(b).find(|(a, b)| a != b) {
        None => Ok(()),
        Some((a, b)) => {
            let (a, b) = (quote(a.as_bytes()), quote(b.as_bytes()));
            Err(format!("resolved urls: {a} != {b}"))
        }
    }
}

fn quote_urls(urls: &[String]) -> String {
    let urls: Vec<String> = urls.iter().map(|url| quote(url.as_bytes())).collect();
    format!("[{}]", urls.join(" "))
}

fn url_mismatch_message(
    name: &str,
    advertised: &[String],
    listed: &[String],
    reason: &str,
) -> String {
    let named = |urls: &[String]| -> String {
        let urls: Vec<String> = urls.iter().map(|url| format!("{name}={url}")).collect();
        urls.join(",")
    };
    let missing = url_difference(listed, advertised);
    if !missing.is_empty() {
        return format!(
            "--initial-cluster has {} but missing from --initial-advertise-peer-urls={} ({reason})",
            named(&missing),
            advertised.join(",")
        );
    }
    format!(
        "--initial-advertise-peer-urls has {} but missing from --initial-cluster={}",
        url_difference(advertised, listed).join(","),
        named(advertised)
    )
}

fn url_difference(urls: &[String], excluded: &[String]) -> Vec<String> {
    let missing = urls.iter().filter(|url| !excluded.contains(url));
    missing.cloned().collect()
}
