//! View models for lessons and FAQ pages: the text of a step, the lesson timeline, the key table, the FAQ animations,
//! and lints for FAQ entries and glossary terms. `quorum::view` re-exports this crate as `lesson`.
//!
//! This crate is internal. Items that have been in a release keep working, but newer ones may change at any time.

mod animation;
mod deprecated;
mod faq;
mod key_table;
mod page;
mod rule_impact;
mod terms;
mod timeline;
mod url;

pub use animation::{SCENE_HEADER, animation_rows};
pub use deprecated::*;
pub use faq::lint_faq;
pub use key_table::{KeyTable, MentionedRows, mentioned_rows, newest_revision, stored_keys};
pub use page::{LessonPage, PageText, page, step_script, visible_script};
pub use rule_impact::{ClientExchange, RuleImpact, rule_impact};
pub use terms::{TermIntroduction, introduced_terms, introductions, premature_terms};
pub use timeline::{LeaderBar, LeaderChange, LessonTimeline, leader_changes, timeline};
pub use url::{faq_url, glossary_url, linked_lesson_name, page_url, source_urls};
