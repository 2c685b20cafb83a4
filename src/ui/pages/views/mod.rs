//! The parts of the page that several routes share. They compose the views of tools, and only read the `Page`.

pub(crate) mod cards;
pub(crate) mod figures;
mod handout_panel;
mod image_figure;
pub(super) mod image_frame;
pub(crate) mod loading;
pub(crate) mod logs;
pub(crate) mod panels;
pub(crate) mod printout;
pub(crate) mod root;
pub(crate) mod sharing;
pub(crate) mod stage_area;
pub(crate) mod title;
