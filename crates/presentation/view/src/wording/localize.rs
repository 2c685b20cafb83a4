//! Translates what the engine says into the language of the page.

use super::names::known;
use crate::member_names::Names;
use quorum_base::{Localize, Phrase, Value};
use quorum_raft::NodeId;
use quorum_words::{slug, translation};

/// A value with a sentence in the language of the page, such as an error.
pub trait Wording {
    /// The sentence in that language. If it names members, ask [`Names::localize`] for it.
    fn wording(&self) -> String;
}

impl<T: Localize + ?Sized> Wording for T {
    fn wording(&self) -> String {
        known().localize(self)
    }
}

impl Names {
    /// The sentence for a value, such as an error, in the language of the page.
    pub fn localize(&self, value: &(impl Localize + ?Sized)) -> String {
        let mut phrase = value.phrase();
        substitute_member_names(&mut phrase, self);
        phrase.render(&translated_template)
    }
}

/// Replaces the usual names of members, which the engine gives them by their numbers, by those that they have.
fn substitute_member_names(phrase: &mut Phrase, names: &Names) {
    let number = |word: &str| Some(NodeId(word.strip_prefix("infra")?.parse().ok()?));
    for (_, value) in &mut phrase.values {
        match value {
            Value::Phrase(inner) => substitute_member_names(inner, names),
            Value::Word(word) => {
                let ids: Option<Vec<NodeId>> = word.split(", ").map(number).collect();
                if let Some(ids) = ids {
                    *word = names.members(&ids);
                }
            }
        }
    }
}

fn translated_template(phrase: &Phrase) -> &'static str {
    let Phrase { key, english, .. } = phrase;
    if !key.is_empty() {
        return translation(key, english);
    }
    // Properties have their names under a key of their own.
    let suffix = slug(english);
    let property = translation(&format!("property.{suffix}"), english);
    translation(&format!("text.{suffix}"), property)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::{ActionError, ClientId, Evidence, Observation, Property, Violation};
    use quorum_kv::KvError;
    use quorum_raft::{ConfChangeRefusal, DropReason, Term};
    use quorum_sim::SimTime;
    use quorum_timeline::OpenError;
    use quorum_words::{Language, set_language};

    /// The sentence by `Display`, in English and in Portuguese.
    fn renderings(value: &(impl Localize + ToString)) -> [String; 3] {
        let english = value.wording();
        set_language(Language::Portuguese);
        let portuguese = value.wording();
        set_language(Language::English);
        [value.to_string(), english, portuguese]
    }

    #[test]
    fn nested_phrases_are_translated() {
        let refused = ActionError::NotStopped(ClientId(1));
        let english = "client B is not paused".to_owned();
        let portuguese = "cliente B não está pausado".to_owned();
        assert_eq!(renderings(&refused), [english.clone(), english, portuguese]);

        let dropped = ConfChangeRefusal::Dropped(DropReason::NoLeader);
        let [display, english, portuguese] = renderings(&dropped);
        assert_eq!(
            display,
            "the change was dropped: it doesn't know of a leader"
        );
        assert_eq!(display, english);
        assert!(portuguese.ends_with("não conhece líder"), "{portuguese}");

        let [_, _, portuguese] = renderings(&OpenError::Value("a command cannot be decoded"));
        assert!(!portuguese.contains("command cannot"), "{portuguese}");
    }

    #[test]
    fn etcd_errors_are_not_translated() {
        let text = "etcdserver: key is not provided".to_owned();
        let refused = ActionError::Request(KvError::EmptyKey);
        assert_eq!(renderings(&refused), [text.clone(), text.clone(), text]);
    }

    #[test]
    fn violation_text_names_both_observations() {
        let evidence = |member, step| Evidence {
            step,
            time: SimTime(12_000),
            claim: Observation::Leads {
                member: NodeId(member),
                term: Term(2),
            },
        };
        let violation = Violation {
            property: Property::ElectionSafety,
            earlier: evidence(1, 7),
            later: evidence(2, 8),
        };
        assert_eq!(
            violation.wording(),
            "Election Safety is violated: infra1 is the leader of term 2, but infra2 is the leader of term 2"
        );
    }
}
