//! The open lesson, as the panels need it that share it.

use super::own::OWN;
use super::{Open, State};
use crate::lessons::SharedLesson;
use crate::view::embed::ShareableLesson;
use crate::words::tr;

impl State {
    pub fn given(&self) -> Option<ShareableLesson> {
        let open = self.open.as_ref();
        let is_own = open.map_or(self.writes, |open| open.name == OWN);
        if is_own && self.trouble.is_some() {
            // The text has errors, so the open lesson is an earlier version of it.
            return Some(ShareableLesson {
                name: Err(tr!("lesson.unfinished").to_owned()),
                title: tr!("lesson.own").to_owned(),
                step: 1,
                files: self.own_handout().files().collect(),
            });
        }
        let open = open?;
        let handout = self.handout_of(open);
        Some(ShareableLesson {
            name: Ok(handout
                .as_ref()
                .map_or_else(|| open.name.clone(), SharedLesson::to_link)),
            title: open.guide.lesson().title.clone(),
            // Authors may be at any step, but their readers begin with the first.
            step: if self.writes {
                1
            } else {
                open.guide.step_index() + 1
            },
            files: { handout.unwrap_or_else(|| SharedLesson::new(&open.text)) }
                .files()
                .collect(),
        })
    }

    /// The full text of a lesson that is on no server: one's own, or one that came in a link.
    pub(super) fn handout_of(&self, open: &Open) -> Option<SharedLesson> {
        match &open.address[..] {
            "" => Some(self.own_handout()),
            address => SharedLesson::from_link(address)?.ok(),
        }
    }

    /// One's own lesson, in all its languages.
    fn own_handout(&self) -> SharedLesson {
        let texts = self.translations.iter();
        match self.translations.len() {
            0 => SharedLesson::new(self.own.as_deref().unwrap_or_default()),
            _ => SharedLesson::translated(texts.map(|(code, text)| (&code[..], &text[..]))),
        }
    }
}
