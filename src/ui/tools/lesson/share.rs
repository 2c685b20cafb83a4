//! The open lesson, as the panels need it that share it.

use super::editor::DRAFT_NAME;
use super::{OpenLesson, State};
use crate::lessons::SharedLesson;
use crate::view::embed::ShareableLesson;
use crate::words::tr;

impl State {
    pub fn shareable_lesson(&self) -> Option<ShareableLesson> {
        let open = self.open.as_ref();
        let is_draft = open.map_or(self.is_editing, |open| open.name == DRAFT_NAME);
        if is_draft && self.error.is_some() {
            // The text has errors, so the open lesson is an earlier version of it.
            return Some(ShareableLesson {
                name: Err(tr!("lesson.unfinished").to_owned()),
                title: tr!("lesson.own").to_owned(),
                step: 1,
                files: self.draft_handout().files().collect(),
            });
        }
        let open = open?;
        let handout = self.handout_for(open);
        Some(ShareableLesson {
            name: Ok(handout
                .as_ref()
                .map_or_else(|| open.name.clone(), SharedLesson::to_link)),
            title: open.guide.lesson().title.clone(),
            // Authors may be at any step, but their readers begin with the first.
            step: if self.is_editing {
                1
            } else {
                open.guide.step_index() + 1
            },
            files: { handout.unwrap_or_else(|| SharedLesson::new(&open.source)) }
                .files()
                .collect(),
        })
    }

    /// The full text of a lesson that is on no server: one's own, or one that came in a link.
    pub(super) fn handout_for(&self, open: &OpenLesson) -> Option<SharedLesson> {
        match &open.locator[..] {
            "" => Some(self.draft_handout()),
            address => SharedLesson::from_link(address)?.ok(),
        }
    }

    /// One's own lesson, in all its languages.
    fn draft_handout(&self) -> SharedLesson {
        let texts = self.translations.iter();
        match self.translations.len() {
            0 => SharedLesson::new(self.draft.as_deref().unwrap_or_default()),
            _ => SharedLesson::translated(texts.map(|(code, text)| (&code[..], &text[..]))),
        }
    }
}
