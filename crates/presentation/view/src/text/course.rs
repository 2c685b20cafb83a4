//! The lessons that answers and experiments link to.

use quorum_words::{Key, key, tr};

/// A lesson of the course.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LessonLink {
    /// The value for `?lesson=`.
    pub name: &'static str,
    /// The text of the link, which has the lesson's title.
    pub title: &'static str,
}

/// A lesson's folder, and the message with its title.
pub(crate) type CourseLesson = (&'static str, Key);

pub(crate) const ONE_MEMBER: CourseLesson = ("one-member", key!("answer.lesson.one-member"));
pub(crate) const CHOOSING_A_LEADER: CourseLesson =
    ("choosing-a-leader", key!("answer.lesson.choosing-a-leader"));
pub(crate) const ANY_MEMBER: CourseLesson = ("any-member", key!("answer.lesson.any-member"));
pub(crate) const MAJORITY_COMMIT: CourseLesson =
    ("majority-commit", key!("answer.lesson.majority-commit"));
pub(crate) const WHEN_CERTAIN: CourseLesson = ("when-certain", key!("answer.lesson.when-certain"));
pub(crate) const CATCHING_UP: CourseLesson = ("catching-up", key!("answer.lesson.catching-up"));
pub(crate) const YOU_ARE_INFRA3: CourseLesson =
    ("you-are-infra3", key!("answer.lesson.you-are-infra3"));
pub(crate) const LEADER_CRASHES: CourseLesson =
    ("leader-crashes", key!("answer.lesson.leader-crashes"));
pub(crate) const HOW_MANY_MAY_FAIL: CourseLesson =
    ("how-many-may-fail", key!("answer.lesson.how-many-may-fail"));
pub(crate) const SPLIT_NETWORK: CourseLesson =
    ("split-network", key!("answer.lesson.split-network"));
pub(crate) const OLD_READS: CourseLesson = ("old-reads", key!("answer.lesson.old-reads"));
pub(crate) const TWO_CANDIDATES: CourseLesson =
    ("two-candidates", key!("answer.lesson.two-candidates"));
pub(crate) const DIFFERENT_LOGS: CourseLesson =
    ("different-logs", key!("answer.lesson.different-logs"));
pub(crate) const STORED_IS_NOT_COMMITTED: CourseLesson = (
    "stored-is-not-committed",
    key!("answer.lesson.stored-is-not-committed"),
);
pub(crate) const SNAPSHOTS: CourseLesson = ("snapshots", key!("answer.lesson.snapshots"));
pub(crate) const CHANGING_MEMBERS: CourseLesson =
    ("changing-members", key!("answer.lesson.changing-members"));
pub(crate) const PRE_VOTE: CourseLesson = ("pre-vote", key!("answer.lesson.pre-vote"));
pub(crate) const MAJORITY_LOST: CourseLesson =
    ("majority-lost", key!("answer.lesson.majority-lost"));
pub(crate) const SLOW_DISKS: CourseLesson = ("slow-disks", key!("answer.lesson.slow-disks"));
pub(crate) const TWO_WRITERS: CourseLesson = ("two-writers", key!("answer.lesson.two-writers"));

pub(crate) fn lesson_link((name, title): CourseLesson) -> LessonLink {
    LessonLink {
        name,
        title: tr(title),
    }
}
