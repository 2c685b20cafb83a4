//! The key table shown in lessons, which compares the key-value stores of all members side by side.

use super::{LessonPage, Passage};
use quorum_cluster::{Member, World};
use quorum_kv::{Revision, Store};
use quorum_lessons::{Highlight, Link, UiPart};
use quorum_raft::{NodeId, Term};
use quorum_view::inspector::keys::{clipped, escape_bytes};
use quorum_view::members::term_of;
use quorum_words::tr;
use std::borrow::Cow;
use std::collections::BTreeMap;

const MAX_KEYS: usize = 12;
/// The length at which a key or value is truncated in the key table.
const MAX_CELL_CHARS: usize = 60;

/// The view model of the key table, with a column for each member and a row for each key.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct KeyTable {
    /// Each member's ID, term and store revision. The revision is `None` if the member is not running.
    pub members: Vec<(NodeId, Term, Option<u64>)>,
    /// Each key with its value on each member, in the order of `members`. A crashed member has the values on its disk.
    pub keys: Vec<(String, Vec<Option<String>>)>,
    /// The number of keys that were left out because the table is full.
    pub omitted_keys: usize,
}

pub fn build_key_table(world: &World) -> KeyTable {
    let members = || world.visible_members();
    let count = members().count();
    let mut keys = BTreeMap::new();
    for (index, member) in members().enumerate() {
        for pair in store_of(world, member).iter() {
            let values = keys
                .entry(pair.key.clone())
                .or_insert_with(|| vec![None; count]);
            values[index] = Some(cell_text(&pair.value));
        }
    }
    let omitted_keys = keys.len().saturating_sub(MAX_KEYS);
    let rows = keys.into_iter().take(MAX_KEYS);
    KeyTable {
        members: members()
            .map(|member| {
                let revision = member.server().map(|server| server.store().revision().0);
                (member.id(), term_of(world, member.id()), revision)
            })
            .collect(),
        omitted_keys,
        keys: rows
            .map(|(key, values)| (cell_text(&key), values))
            .collect(),
    }
}

/// Returns the store of a running member, or else the one on its disk.
pub fn store_of<'a>(world: &World, member: &'a Member) -> Cow<'a, Store> {
    match member.server() {
        Some(server) => Cow::Borrowed(server.store()),
        None => Cow::Owned(member.clone_data_directory().store(world.options())),
    }
}

fn cell_text(bytes: &[u8]) -> String {
    clipped(&escape_bytes(bytes), MAX_CELL_CHARS)
}

/// Returns the highest store revision of any running member.
pub fn newest_revision(world: &World) -> Revision {
    let servers = world.members().filter_map(|member| member.server());
    let revisions = servers.map(|server| server.store().revision());
    revisions.max().unwrap_or_default()
}

/// The rows of the key table that a lesson's text refers to, and that are therefore highlighted.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct MentionedRows {
    /// The keys of the mentioned rows, escaped and truncated as in the key table.
    pub keys: Vec<String>,
    /// Whether the lesson text mentions the revision row.
    pub has_revision: bool,
}

/// Returns the key table's rows to highlight when the lesson text links to the table. A link such as `[name](#keys)`
/// selects the rows that its label mentions. If no label mentions a row, selects the keys written after revision
/// `since`, or all keys if there was no such write.
pub fn mentioned_rows(page: &LessonPage, world: &World, since: Revision) -> MentionedRows {
    let question = page.question.iter().map(|(text, _)| text);
    let reply = page.feedback.iter().map(|(text, _)| text);
    let texts = [&page.text].into_iter().chain(question).chain(reply);
    let highlighted = texts.chain(&page.hints).filter(|text| text.is_highlighted);
    let links: Vec<String> = highlighted.flat_map(key_link_texts).collect();
    if links.is_empty() {
        return MentionedRows::default();
    }
    let table = build_key_table(world).keys.into_iter().map(|(key, _)| key);
    let mut keys: Vec<String> = table.collect();
    // ASCII case only: the Unicode case tables would add 4 kB to every lesson.
    let is_named = |row: &str| links.iter().any(|link| link.contains(row));
    let has_revision = is_named(&tr!("lesson.revision").to_ascii_lowercase());
    let is_key_named = |key: &String| is_named(&key.to_ascii_lowercase());
    if has_revision || keys.iter().any(is_key_named) {
        keys.retain(is_key_named);
        return MentionedRows { keys, has_revision };
    }
    let servers = world.visible_members().filter_map(|member| member.server());
    let pairs = servers.flat_map(|server| server.store().iter());
    let written = pairs.filter(|pair| pair.mod_revision > since);
    let written: Vec<String> = written.map(|pair| cell_text(&pair.key)).collect();
    if keys.iter().any(|key| written.contains(key)) {
        keys.retain(|key| written.contains(key));
    }
    MentionedRows { keys, has_revision }
}

/// Returns the lowercased text of each link in `prose` that highlights the key table.
fn key_link_texts(prose: &Passage) -> Vec<String> {
    let links = prose.text.spans().filter(|span| match span.link {
        Some(Link::Highlight(index)) => {
            prose.highlights.get(index) == Some(&Highlight::Part(UiPart::Keys))
        }
        _ => false,
    });
    links.map(|span| span.text.to_ascii_lowercase()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::step_page;
    use quorum_cluster::{Action, ClientId, WorldOptions};
    use quorum_kv::Request;
    use quorum_lessons::{Guide, Lesson, play};
    use quorum_timeline::Session;

    fn put(session: &mut Session, member: NodeId, key: &str, value: &str) {
        let action = Action::Request {
            client: ClientId(0),
            member,
            request: Request::put(key.to_owned(), value.to_owned()),
        };
        session.act(action).unwrap();
        session.advance(500_000);
    }

    /// Returns the rows that `prose` mentions, if `name` and `colour` are set before the step and `colour` again in it.
    fn mentioned_by(prose: &str) -> (Vec<String>, bool) {
        let text = format!(
            "---\ntitle: T\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 1 member seed 7\nwait until leader\n\
             put name joe via infra1\nput colour red via infra1\nwait until value colour = red at all\n```\n## One\n{prose}\n"
        );
        let (mut session, played) = play(&Lesson::parse(&text).unwrap()).unwrap();
        let since = newest_revision(session.world());
        let guide = Guide::new(Lesson::parse(&text).unwrap(), played, &mut session);
        let page = step_page(&guide, &session);
        put(&mut session, NodeId(1), "colour", "blue");
        let found = mentioned_rows(&page, session.world(), since);
        (found.keys, found.has_revision)
    }

    #[test]
    fn text_mentions_named_keys_or_else_changed_keys() {
        let rows = |keys: &[&str], revision| {
            let keys: Vec<String> = keys.iter().map(|key| (*key).to_owned()).collect();
            (keys, revision)
        };
        let changed = mentioned_by("Look at [the keys](#keys).");
        assert_eq!(changed, rows(&["colour"], false));
        let named = mentioned_by("Look at [`name`](#keys).");
        assert_eq!(named, rows(&["name"], false));
        let revision = mentioned_by("Look at [the revision](#keys).");
        assert_eq!(revision, rows(&[], true));
        assert_eq!(mentioned_by("Nobody speaks of the keys."), rows(&[], false));
    }

    #[test]
    fn isolated_member_has_stale_value() {
        let mut session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        session.advance(1_000_000);
        let put_name = |value: &str, session: &mut Session| {
            let leader = session.world().leader().unwrap().id();
            put(session, leader, "name", value);
            leader
        };
        let leader = put_name("joe", &mut session);
        let away = NodeId(1 + leader.0 % 3);
        let groups = vec![vec![away]];
        session.act(Action::Partition { groups }).unwrap();
        put_name("ann", &mut session);
        let stored = build_key_table(session.world());
        let (key, values) = &stored.keys[0];
        assert_eq!(
            (&key[..], stored.keys.len(), stored.omitted_keys),
            ("name", 1, 0)
        );
        for ((member, _, revision), value) in stored.members.iter().zip(values) {
            let is_stale = *member == away;
            let (name, number) = if is_stale { ("joe", 2) } else { ("ann", 3) };
            assert_eq!((value.as_deref(), *revision), (Some(name), Some(number)));
        }
    }
}
