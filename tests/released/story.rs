//! An FAQ page, with the `story.txt` that commit 31b5ffaa wrote for it.

use quorum_lesson_view::animation_rows;
use quorum_lessons::Lesson;

#[test]
fn story_file_is_still_up_to_date() {
    let page = Lesson::parse(include_str!("stored/faq-31b5ffaa.md")).unwrap();
    let expected = include_str!("stored/story-31b5ffaa.txt");
    assert_eq!(animation_rows(&page).unwrap(), expected);
}
