//! Members by name or by description.

use super::super::error::{ScriptError, nearest};
use super::super::members::{Group, Members, MembersItem, Quantifier, Target, Who};
use super::cursor::{Cursor, Parsed, next_word, plain_number};
use super::{Context, shop};
use quorum_raft::{NodeId, Term};

/// The groups, each with the word that stands for one of its members before a colon.
const GROUPS: [(&str, &str, Group); 7] = [
    ("all", "member", Group::All),
    ("running", "running", Group::Running),
    ("crashed", "crashed", Group::Crashed),
    ("followers", "follower", Group::Followers),
    ("candidates", "candidate", Group::Candidates),
    ("majority", "majority", Group::Majority),
    ("minority", "minority", Group::Minority),
];

/// Words that end a list of members. Neither they nor the words of [`GROUPS`] can be names.
const RESERVED: [&str; 37] = [
    "leader", "of", "term", "except", "any", "none", "others", "at", "and", "not", "no", "is",
    "are", "lead", "leads", "follow", "follows", "reach", "reaches", "within", "until", "via",
    "as", "be", "local", "has", "value", "entry", "log", "logs", "stores", "equal", "answer",
    "client", "safe", "or", "for",
];

/// Whether a word has a meaning of its own among members and conditions.
pub(super) fn is_reserved(word: &str) -> bool {
    let group = |(many, one, _): &(&str, &str, Group)| word == *many || word == *one;
    RESERVED.contains(&word) || GROUPS.iter().any(group)
}

/// `leader [of term NUMBER]`, `infra2`, `follower:1`, or a name
pub(super) fn target(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Target> {
    let word = match next_word(cursor) {
        Some(word) if could_be_target(word) => word,
        _ => {
            cursor.could_be("a member");
            cursor.could_be("`leader`");
            let error = cursor.unexpected();
            let mut groups = GROUPS.iter();
            return Err(
                match groups.find(|(many, ..)| cursor.peek_word() == Some(many)) {
                    Some((many, one, _)) => error.with_help(format!(
                        "this needs a single member; for the first of `{many}`, write `{one}:1`"
                    )),
                    None => error,
                },
            );
        }
    };
    if word == "leader" {
        cursor.advance();
        if cursor.peek_word() == Some("of") && cursor.peek_second_word() == Some("term") {
            cursor.advance();
            cursor.advance();
            let term = cursor.number("the term", 1, u64::MAX)?;
            return Ok(Target::LeaderOf(Term(term)));
        }
        return Ok(Target::Leader);
    }
    let read = named(cursor, word, known)?;
    cursor.advance();
    Ok(read)
}

fn could_be_target(word: &str) -> bool {
    word == "leader" || !is_reserved(word)
}

/// Any target but `leader`.
fn named(cursor: &Cursor<'_>, word: &str, known: &Context) -> Parsed<Target> {
    let members = known.members;
    if known.names.contains(word) {
        return Ok(Target::Name(word.to_owned()));
    }
    if let Some(number) = word.strip_prefix("infra").and_then(plain_number) {
        if (1..=members).contains(&number) {
            return Ok(Target::Member(NodeId(number)));
        }
        let last = match members {
            1 => "its only member is infra1".to_owned(),
            n => format!("it has infra1 to infra{n}"),
        };
        return Err(cursor.error_here(format!("this cluster has no {word}; {last}")));
    }
    if let Some((group, place)) = word.split_once(':') {
        let found = GROUPS.iter().find(|(_, one, _)| *one == group);
        return match (found, plain_number(place)) {
            (Some((.., group)), Some(place @ 1..)) if place <= members => Ok(Target::Nth(
                *group,
                usize::try_from(place).unwrap_or(usize::MAX),
            )),
            (Some(_), _) => Err(cursor.error_here(format!(
                "`{group}:` must be followed by a number from 1 to {members}"
            ))),
            (None, _) => Err(unknown(cursor, word, known)),
        };
    }
    Err(unknown(cursor, word, known))
}

fn unknown(cursor: &Cursor<'_>, word: &str, known: &Context) -> ScriptError {
    if let Some(error) = shop::no_member(cursor, word, known) {
        return error;
    }
    let numbered = (1..=known.members).map(|n| format!("infra{n}"));
    let described = GROUPS.iter().map(|(_, one, _)| format!("{one}:1"));
    let words = RESERVED.iter().map(|word| (*word).to_owned());
    let groups = GROUPS.iter().map(|(many, ..)| (*many).to_owned());
    let all: Vec<String> = numbered
        .chain(known.names.iter().cloned())
        .chain(described)
        .chain(words)
        .chain(groups)
        .collect();
    let near = nearest(word, all.iter().map(String::as_str));
    let help = match near {
        Some(near) => format!("did you mean `{near}`?"),
        None => format!(
            "use infra1 to infra{}, leader, follower:1, or a name defined with `let`",
            known.members
        ),
    };
    let error = cursor.error_here(format!("unknown member or name `{word}`"));
    error.with_help(help)
}

/// `MEMBER { MEMBER } [except MEMBER { MEMBER }]`, where a member can be a whole group
pub(super) fn members(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Members> {
    let items = items(cursor, known)?;
    Ok(Members {
        items,
        except: except(cursor, known)?,
    })
}

fn except(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Vec<MembersItem>> {
    let except = cursor.after("except", |cursor| items(cursor, known))?;
    Ok(except.unwrap_or_default())
}

fn items(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Vec<MembersItem>> {
    let mut items = vec![item(cursor, known)?];
    while let Some(word) = next_word(cursor) {
        if !could_be_target(word) && group(word).is_none() {
            break;
        }
        items.push(item(cursor, known)?);
    }
    Ok(items)
}

fn item(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<MembersItem> {
    if let Some(group) = next_word(cursor).and_then(group) {
        cursor.advance();
        return Ok(MembersItem::Group(group));
    }
    Ok(MembersItem::One(target(cursor, known)?))
}

fn group(word: &str) -> Option<Group> {
    let found = GROUPS.iter().find(|(many, ..)| *many == word)?;
    Some(found.2)
}

/// Whether a word can begin what [`who`] reads.
pub(super) fn begins_who(word: &str) -> bool {
    matches!(word, "any" | "none") || could_be_target(word) || group(word).is_some()
}

/// `MEMBERS`, `any [of MEMBERS]`, `none [of MEMBERS]`, `2 [of MEMBERS]`
pub(super) fn who(cursor: &mut Cursor<'_>, known: &Context) -> Parsed<Who> {
    let quantifiers = [("any", Quantifier::Any), ("none", Quantifier::None)];
    let quantifier = match cursor.peek_word().and_then(plain_number) {
        Some(_) => {
            let least = cursor.number("the number of members", 1, known.members)?;
            Some(Quantifier::AtLeast(
                usize::try_from(least).unwrap_or(usize::MAX),
            ))
        }
        None => cursor.one_of(&quantifiers),
    };
    let Some(quantifier) = quantifier else {
        return Ok(Who {
            quantifier: Quantifier::All,
            members: members(cursor, known)?,
        });
    };
    let members = match cursor.after("of", |cursor| members(cursor, known))? {
        Some(members) => members,
        None => Members {
            except: except(cursor, known)?,
            ..Members::all()
        },
    };
    Ok(Who {
        quantifier,
        members,
    })
}
