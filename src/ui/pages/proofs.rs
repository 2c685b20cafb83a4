//! The page on which a teacher checks proofs. It has no run.

use super::{Kind, Page, Place, chunks};
use crate::ui::layout::plain_bar;
use crate::ui::run::{Chunk, ViewId};
use crate::ui::tools::proofs;
use crate::words::{Key, key};
use yew::prelude::*;

pub struct Proofs;

impl Proofs {
    pub(super) fn view(page: &Page) -> Html {
        html! { <>{plain_bar(page.dark)}{proofs::view(&page.tools.proofs)}</> }
    }
}

impl Kind for Proofs {
    fn name(&self) -> &'static str {
        "proofs"
    }

    fn classes(&self, _: &Page) -> Classes {
        Classes::new()
    }

    fn draw(&self, page: &Page) -> Html {
        chunks::workbench::draw_proofs(page)
    }

    fn needs(&self) -> &'static [Chunk] {
        &[Chunk::Workbench]
    }

    fn place(&self, _: &Page, _: ViewId) -> Place {
        Place::Nowhere
    }

    fn has_run(&self) -> bool {
        false
    }

    fn title(&self) -> Option<Key> {
        Some(key!("proofs.title"))
    }
}
