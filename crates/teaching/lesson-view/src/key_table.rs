//! What the members have stored, side by side.

use super::{LessonPage, PageText};
use quorum_cluster::World;
use quorum_kv::Revision;
use quorum_lessons::{Highlight, Link, UiPart};
use quorum_raft::{NodeId, Term};
use quorum_view::inspector::keys::{clipped, escape_bytes};
use quorum_view::internal::term_of;
use quorum_words::tr;
use std::collections::BTreeMap;

/// How many keys are shown.
const MAX_KEYS: usize = 12;
/// How many characters of a key or a value are shown.
const MAX_CELL_CHARS: usize = 60;

/// The keys of all members.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct StoredKeys {
    /// The members with their terms, and the revisions of their stores; `None` for one that does not run.
    pub members: Vec<(NodeId, Term, Option<u64>)>,
    /// Each key, and its value at each member.
    pub keys: Vec<(String, Vec<Option<String>>)>,
    /// How many keys there are beside those.
    pub more: usize,
}

pub fn stored_keys(world: &World) -> StoredKeys {
    let members = || world.visible_members();
    let count = members().count();
    let mut keys = BTreeMap::new();
    for (index, member) in members().enumerate() {
        let stores = member.server().into_iter().map(|server| server.store());
        for pair in stores.flat_map(|store| store.iter()) {
            let values = keys.entry(&pair.key).or_insert_with(|| vec![None; count]);
            values[index] = Some(clipped(&escape_bytes(&pair.value), MAX_CELL_CHARS));
        }
    }
    StoredKeys {
        members: members()
            .map(|member| {
                let revision = member.server().map(|server| server.store().revision().0);
                (member.id(), term_of(world, member.id()), revision)
            })
            .collect(),
        more: keys.len().saturating_sub(MAX_KEYS),
        keys: keys
            .into_iter()
            .take(MAX_KEYS)
            .map(|(key, values)| (clipped(&escape_bytes(key), MAX_CELL_CHARS), values))
            .collect(),
    }
}

/// The newest revision that any member has.
pub fn newest_revision(world: &World) -> Revision {
    let servers = world.members().filter_map(|member| member.server());
    let revisions = servers.map(|server| server.store().revision());
    revisions.max().unwrap_or_default()
}

/// The rows of the table that the words of a lesson speak of.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct MentionedRows {
    /// Keys, as the table shows them.
    pub keys: Vec<String>,
    /// Whether they speak of the revision.
    pub revision: bool,
}

/// Finds the rows that the words of a lesson speak of: those that they name, or else the keys that were written after the
/// revision `since`, or else all keys.
pub fn mentioned_rows(page: &LessonPage, world: &World, since: Revision) -> MentionedRows {
    let question = page.question.iter().map(|(words, _)| words);
    let reply = page.reply.iter().map(|(words, _)| words);
    let texts = [&page.text].into_iter().chain(question).chain(reply);
    let lit = texts.chain(&page.hints).filter(|words| words.lit);
    let words: Vec<String> = lit.flat_map(key_link_texts).collect();
    if words.is_empty() {
        return MentionedRows::default();
    }
    let table = stored_keys(world).keys.into_iter().map(|(key, _)| key);
    let all: Vec<String> = table.collect();
    // ASCII case only: the Unicode case tables would add 4 kB to every lesson.
    let is_named = |row: &str| words.iter().any(|words| words.contains(row));
    let revision = is_named(&tr!("lesson.revision").to_ascii_lowercase());
    let named: Vec<String> = { all.iter() }
        .filter(|key| is_named(&key.to_ascii_lowercase()))
        .cloned()
        .collect();
    if revision || !named.is_empty() {
        return MentionedRows {
            keys: named,
            revision,
        };
    }
    let servers = world.visible_members().filter_map(|member| member.server());
    let pairs = servers.flat_map(|server| server.store().iter());
    let written = pairs.filter(|pair| pair.mod_revision > since);
    let written: Vec<String> = written
        .map(|pair| clipped(&escape_bytes(&pair.key), MAX_CELL_CHARS))
        .collect();
    let keys = if all.iter().any(|key| written.contains(key)) {
        all.into_iter()
            .filter(|key| written.contains(key))
            .collect()
    } else {
        all
    };
    MentionedRows { keys, revision }
}

/// The linked words of a text that refer to the keys.
fn key_link_texts(prose: &PageText) -> Vec<String> {
    let links = prose.text.spans().filter(|span| match span.link {
        Some(Link::Mark(index)) => prose.halos.get(index) == Some(&Highlight::Part(UiPart::Keys)),
        _ => false,
    });
    links.map(|span| span.text.to_ascii_lowercase()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page;
    use quorum_cluster::{Action, ClientId, WorldOptions};
    use quorum_kv::Request;
    use quorum_lessons::{Guide, Lesson, play};
    use quorum_timeline::Session;

    /// The rows that these words speak of, after a story that writes two keys before the step and one of them in it.
    fn mentioned_by(prose: &str) -> (Vec<String>, bool) {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 member seed 7\nwait until leader\n\
             put name joe via infra1\nput colour red via infra1\nwait until value colour = red at all\n```\n## One\n{prose}\n"
        );
        let (mut session, played) = play(&Lesson::parse(&text).unwrap()).unwrap();
        let since = newest_revision(session.world());
        let guide = Guide::new(Lesson::parse(&text).unwrap(), played, &mut session);
        let page = page(&guide, &session);
        let request = Request::put("colour".to_owned(), "blue".to_owned());
        let (client, member) = (ClientId(0), NodeId(1));
        session
            .act(Action::Request {
                client,
                member,
                request,
            })
            .unwrap();
        session.advance(500_000);
        let found = mentioned_rows(&page, session.world(), since);
        (found.keys, found.revision)
    }

    #[test]
    fn text_mentions_named_keys_or_else_changed_keys() {
        let rows = |keys: &[&str], revision| {
            let keys: Vec<String> = keys.iter().map(|key| (*key).to_owned()).collect();
            (keys, revision)
        };
        assert_eq!(
            mentioned_by("Look at [the keys](#keys)."),
            rows(&["colour"], false)
        );
        assert_eq!(
            mentioned_by("Look at [`name`](#keys)."),
            rows(&["name"], false)
        );
        assert_eq!(
            mentioned_by("Look at [the revision](#keys)."),
            rows(&[], true)
        );
        assert_eq!(mentioned_by("Nobody speaks of the keys."), rows(&[], false));
    }

    #[test]
    fn isolated_member_has_stale_value() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(1_000_000);
        let put = |value: &str, session: &mut Session| {
            let request = Request::put("name".to_owned(), value.to_owned());
            let member = session.world().leader().unwrap().id();
            session
                .act(Action::Request {
                    client: ClientId(0),
                    member,
                    request,
                })
                .unwrap();
            session.advance(500_000);
            member
        };
        let leader = put("joe", &mut session);
        let away = NodeId(1 + leader.0 % 3);
        session
            .act(Action::Partition {
                groups: vec![vec![away]],
            })
            .unwrap();
        put("ann", &mut session);
        let stored = stored_keys(session.world());
        let (key, values) = &stored.keys[0];
        assert_eq!(
            (key.as_str(), stored.keys.len(), stored.more),
            ("name", 1, 0)
        );
        for ((member, _, revision), value) in stored.members.iter().zip(values) {
            let expected = if *member == away {
                ("joe", 2)
            } else {
                ("ann", 3)
            };
            assert_eq!(
                (value.as_deref(), *revision),
                (Some(expected.0), Some(expected.1))
            );
        }
    }
}
