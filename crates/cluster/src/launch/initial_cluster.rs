//! `--initial-cluster`: the first members of a cluster. The checks are those of `etcd` and `snapshot restore`, in their
//! order and with their messages.

use super::check_url;
use quorum_base::{SharedSort, quote};

/// The members that the flag names.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct InitialCluster(Vec<(String, String)>);

impl InitialCluster {
    /// Parses `NAME=URL,NAME=URL`.
    ///
    /// # Errors
    /// The first invalid URL.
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

    /// The members: a name and a URL each, in the order of the flag.
    pub fn members(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, url)| (&name[..], &url[..]))
    }

    /// The URLs that the flag gives a member, sorted.
    pub fn urls_of(&self, name: &str) -> Vec<String> {
        let urls = self.members().filter(|(member, _)| *member == name);
        let mut urls: Vec<String> = urls.map(|(_, url)| url.to_owned()).collect();
        urls.shared_sort();
        urls
    }

    /// The number of different names.
    pub fn len(&self) -> usize {
        let mut names: Vec<&str> = self.members().map(|(name, _)| name).collect();
        names.shared_sort();
        names.dedup();
        names.len()
    }

    /// Returns whether the flag names no member.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Checks that a member is listed (`hasLocalMember`).
    ///
    /// # Errors
    /// etcd's message, if it is not.
    pub fn check_has_member(&self, name: &str) -> Result<(), String> {
        match self.members().any(|(member, _)| member == name) {
            true => Ok(()),
            false => Err(format!(
                "couldn't find local name {} in the initial cluster configuration",
                quote(name.as_bytes())
            )),
        }
    }

    /// Checks that a member is listed with the URLs that it advertises to the others (`advertiseMatchesCluster`).
    ///
    /// # Errors
    /// etcd's message, if it is not.
    pub fn check_advertised_urls(&self, name: &str, urls: &[String]) -> Result<(), String> {
        let listed = self.urls_of(name);
        let mut advertised = urls.to_vec();
        advertised.shared_sort();
        check_urls_equal(&advertised, &listed)
            .map_err(|reason| url_mismatch_message(name, &advertised, &listed, &reason))
    }

    /// Checks that no URL is listed twice (`checkDuplicateURL`).
    ///
    /// # Errors
    /// etcd's message, if one is.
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

/// Checks that the URLs are the same (`URLStringsEqual`). Host names are not resolved, since there is no DNS here.
///
/// # Errors
/// The difference.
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
