//! A lesson as it is drawn: its texts, its timeline, and what the members have stored.

mod address;
mod harm;
mod line;
mod page;
mod question;
mod stored;
mod story;
mod terms;

pub use address::{addresses, beside, glossary_url, page_of, questions};
pub use harm::{Exchange, Harm, harm};
pub use line::{Bar, LessonLine, Reign, line, reigns};
pub use page::{LessonPage, Words, page, script, visible_script};
pub use question::question_flaws;
pub use stored::{Spoken, StoredKeys, newest_revision, spoken, stored};
pub use story::{STORY_BEGINS, story};
pub use terms::{Introduction, introductions, key_terms, premature_terms};
