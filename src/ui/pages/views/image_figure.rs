//! Draws the view that an image has instead of the ring, or beside it.

use crate::ui::player::Player;
use crate::ui::tools::image_export::FrameOptions;
use crate::ui::tools::{figures, log, sequence};
use quorum_script::BlockView;
use yew::prelude::*;

/// Renders the view of `options`, or the log that goes beside the ring.
pub(crate) fn view_figure(player: &Player, size: (f64, f64), options: FrameOptions) -> Html {
    match options.view {
        BlockView::States => figures::view_states_still(player, size),
        BlockView::Sequence => sequence::view_for_image(player, size, options.step, options.window),
        BlockView::Quorum => figures::view_quorum_still(player, size),
        view => {
            log::enlarged::view_for_image(player, size, options.motion, view == BlockView::Ring)
        }
    }
}
