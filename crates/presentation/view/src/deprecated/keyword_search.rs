//! Keyword search over the built-in scenarios. The app no longer uses it; it remains for API compatibility.

use crate::guided::scenarios::translate_comment;
use quorum_script::{SCENARIOS, Scenario, Theme};
use quorum_words::tr;

/// The scenarios of each theme that say all these words, or longer ones that begin with them. A theme without any is left
/// out.
#[deprecated(note = "use `listed_by_theme`")]
pub fn found(words: &str) -> Vec<(Theme, Vec<&'static Scenario>)> {
    let wanted = lowercase_words(words);
    let is_found = |scenario: &&Scenario| {
        searchable_texts(scenario).any(|passage| {
            let tokens = lowercase_words(&passage);
            let is_present = |word: &String| tokens.iter().any(|token| token.starts_with(word));
            wanted.iter().all(is_present)
        })
    };
    let themes = Theme::ALL.into_iter().map(|theme| {
        let of_theme = SCENARIOS.iter().filter(|scenario| scenario.theme == theme);
        (theme, of_theme.filter(is_found).collect())
    });
    themes
        .filter(|(_, found): &(_, Vec<_>)| !found.is_empty())
        .collect()
}

fn lowercase_words(text: &str) -> Vec<String> {
    let text = text.to_lowercase();
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty());
    words.map(str::to_owned).collect()
}

/// Returns the texts in which to search for a scenario. The first joins its name, title, description and synonyms. The
/// rest are the comments in its script, both translated and in English, since some users know only the English terms.
fn searchable_texts(scenario: &Scenario) -> impl Iterator<Item = String> {
    let [title, text, words] = [scenario.title, scenario.text, scenario.words].map(tr);
    let lines = scenario.script.lines().enumerate();
    let comments = lines.filter_map(|(index, line)| Some((index + 1, line.strip_prefix("# ")?)));
    let comments =
        comments.flat_map(|(line, english)| [translate_comment(scenario, line, english), english]);
    std::iter::once(format!("{} {title} {text} {words}", scenario.name))
        .chain(comments.map(str::to_owned))
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_words::{Language, set_language};

    fn finds(words: &str, name: &str) -> bool {
        let mut all = found(words).into_iter().flat_map(|(_, all)| all);
        all.any(|scenario| scenario.name == name)
    }

    #[test]
    fn search_matches_titles_descriptions_and_comments() {
        let count = |words: &str| found(words).iter().map(|(_, all)| all.len()).sum::<usize>();
        assert_eq!(count(" "), SCENARIOS.len());
        assert_eq!(found("").len(), Theme::ALL.len());
        let [(Theme::Operators, scenarios)] = &found("Certificates a year")[..] else {
            panic!("expected matches in the operators theme only");
        };
        assert_eq!(scenarios[0].name, "old-certificates");
        assert_eq!(count("certificates unicorn"), 0);
        assert!(finds("old value", "stale-read") && finds("stale reads?", "stale-read"));
        assert!(finds("discarding revisions", "disk-full"), "script comment");
        assert!(!finds("eader", "leader-crash"), "only prefixes match");
        set_language(Language::Portuguese);
        let in_portuguese =
            finds("valor antigo", "stale-read") && finds("stale read", "stale-read");
        set_language(Language::English);
        assert!(in_portuguese);
    }

    #[test]
    fn search_matches_standard_terms() {
        let in_both = [
            ("split brain", "five-three-two"),
            ("nospace", "disk-full"),
            ("x509", "old-certificates"),
            ("fsync", "slow-disk-leader"),
            ("stale read", "stale-read"),
        ];
        let english = [
            ("lost quorum", "two-disks-lost"),
            ("outdated read", "stale-read"),
            ("read after a cut", "stale-read"),
        ];
        let portuguese = [
            ("quórum perdido", "two-disks-lost"),
            ("leitura desatualizada", "stale-read"),
            ("leitura depois de um corte", "stale-read"),
        ];
        let mut missed = Vec::new();
        for (language, queries) in [
            (Language::Portuguese, portuguese),
            (Language::English, english),
        ] {
            set_language(language);
            let all = in_both.into_iter().chain(queries);
            missed.extend(all.filter(|(words, name)| !finds(words, name)));
        }
        assert!(missed.is_empty(), "{missed:?}");
    }
}
