//! Deprecated aliases of released names. The project itself uses none of them.

quorum_base::deprecated_aliases! {
    "ClientExchange" => pub type Exchange = crate::ClientExchange;
    "KeyTable" => pub type StoredKeys = crate::KeyTable;
    "LeaderBar" => pub type Bar = crate::LeaderBar;
    "LeaderChange" => pub type Reign = crate::LeaderChange;
    "LessonTimeline" => pub type LessonLine = crate::LessonTimeline;
    "MentionedRows" => pub type Spoken = crate::MentionedRows;
    "Passage" => pub type Words = crate::Passage;
    "RuleImpact" => pub type Harm = crate::RuleImpact;
    "SCENE_HEADER" => pub const STORY_BEGINS: &str = crate::SCENE_HEADER;
    "animation_rows" => pub fn story(lesson: &quorum_lessons::Lesson) -> Result<String, quorum_script::Failure> { crate::animation_rows(lesson) }
    "build_key_table" => pub fn stored(world: &quorum_cluster::World) -> crate::KeyTable { crate::build_key_table(world) }
    "faq_url" => pub fn questions() -> String { crate::faq_url() }
    "leader_changes" => pub fn reigns(session: &quorum_timeline::Session) -> Vec<crate::LeaderChange> { crate::leader_changes(session) }
    "linked_lesson_name" => pub fn beside(current: &str, other: &str) -> String { crate::linked_lesson_name(current, other) }
    "mentioned_rows" => pub fn spoken(page: &crate::LessonPage, world: &quorum_cluster::World, since: quorum_kv::Revision) -> crate::MentionedRows { crate::mentioned_rows(page, world, since) }
    "page_url" => pub fn page_of(name: &str) -> Option<String> { crate::page_url(name) }
    "rule_impact" => pub fn harm(guide: &quorum_lessons::Guide, session: &quorum_timeline::Session) -> Option<crate::RuleImpact> { crate::rule_impact(guide, session) }
    "source_urls" => pub fn addresses(name: &str) -> [String; 2] { crate::source_urls(name) }
    "step_page" => pub fn page(guide: &quorum_lessons::Guide, session: &quorum_timeline::Session) -> crate::LessonPage { crate::step_page(guide, session) }
    "step_script" => pub fn script(text: &str, lesson: &quorum_lessons::Lesson, step: usize) -> String { crate::step_script(text, lesson, step) }
    "timeline" => pub fn line(played: &quorum_lessons::PlayedLesson, changes: &[crate::LeaderChange], seen: quorum_timeline::Position, arg3: (usize, quorum_timeline::Position)) -> crate::LessonTimeline { crate::timeline(played, changes, seen, arg3) }
}
