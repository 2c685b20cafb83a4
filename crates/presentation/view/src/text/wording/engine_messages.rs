//! Translates the engine's messages, such as errors and safety violations, into the current UI language.

use crate::model::member_names::Names;
use quorum_base::{Localize, Phrase, Value};
use quorum_raft::NodeId;
use quorum_words::{slug, tr_source};

/// A value that can be described in the current UI language, such as an engine error.
pub trait ToLocalizedString {
    /// Returns the localized description. Use [`Names::localize`] instead if the text may mention members.
    fn localize(&self) -> String;
}

impl<T: Localize + ?Sized> ToLocalizedString for T {
    fn localize(&self) -> String {
        self.phrase().render(&translated_template)
    }
}

impl Names {
    /// Describes a value, such as an engine error, in the current UI language, using the member names in `self`.
    pub fn localize(&self, value: &(impl Localize + ?Sized)) -> String {
        let mut phrase = value.phrase();
        substitute_member_names(&mut phrase, self);
        phrase.render(&translated_template)
    }
}

/// Replaces the default member names that the engine uses (`infra1`, …) with the actual names.
fn substitute_member_names(phrase: &mut Phrase, names: &Names) {
    let number = |word: &str| Some(NodeId(word.strip_prefix("infra")?.parse().ok()?));
    for (_, value) in &mut phrase.values {
        match value {
            Value::Phrase(inner) => substitute_member_names(inner, names),
            Value::Word(word) => {
                let ids: Option<Vec<NodeId>> = word.split(", ").map(number).collect();
                if let Some(ids) = ids {
                    *word = names.comma_separated(&ids);
                }
            }
        }
    }
}

fn translated_template(phrase: &Phrase) -> &'static str {
    let Phrase { key, english, .. } = phrase;
    if !key.is_empty() {
        return tr_source(key, english);
    }
    // A phrase without a key is looked up by its English text, under `text.` or else under `property.`.
    let suffix = slug(english);
    let property = tr_source(&format!("property.{suffix}"), english);
    tr_source(&format!("text.{suffix}"), property)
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

    /// Returns the `Display` output of `value`, its English description and its Portuguese description.
    fn renderings(value: &(impl Localize + ToString)) -> [String; 3] {
        let english = value.localize();
        set_language(Language::Portuguese);
        let portuguese = value.localize();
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
            violation.localize(),
            "Election Safety is violated: infra1 is the leader of term 2, but infra2 is the leader of term 2"
        );
    }
}
