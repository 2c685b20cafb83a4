//! View models for lessons and FAQ pages: the text of a step, the lesson timeline, the key table, the FAQ animations,
//! a student's saved work, and lints for FAQ entries and glossary terms. `quorum::view` re-exports this crate as `lesson`.

mod animation;
mod faq_lints;
mod file_table;
mod key_table;
mod page;
mod quiz_score;
mod rewind;
mod rule_impact;
mod saved_work;
mod task_needs;
mod terms;
mod timeline;
mod url;
mod vocabulary;

pub use animation::story::{SCENE_HEADER, animation_rows};
pub use animation::{recorder::faq_scenes, scene::*};
pub use faq_lints::lint_faq;
pub use file_table::{FileRow, file_rows};
pub use key_table::store_of;
pub use key_table::{KeyTable, MentionedRows, build_key_table, mentioned_rows, newest_revision};
pub use page::{LessonPage, Passage, spoiler_free_script, step_page};
pub use quiz_score::{AnswerState, MissedQuestion, QuizScore, TaughtIn};
pub use rule_impact::{ClientExchange, RuleImpact, rule_impact};
pub use terms::{TermIntroduction, introduced_terms, introductions, premature_terms};
pub use timeline::{LeaderBar, LeaderChange, LessonTimeline, leader_changes, timeline};
pub use url::{faq_url, glossary_url, linked_lesson_name, page_url, source_urls};
pub use {
    rewind::{Rewind, StudentRun},
    saved_work::{ImportError, LessonProgress, LessonWork, WorkFile},
    task_needs::TaskNeeds,
    vocabulary::{FIRST_LESSONS, Vocabulary},
};
