//! The parts of the page that several routes share. They compose the views of tools, and only read the `Page`.

pub mod cards;
pub mod figures;
mod handout_panel;
mod image_figure;
pub(super) mod image_frame;
pub mod loading;
pub mod logs;
pub mod panels;
pub mod printout;
pub mod root;
pub mod sharing;
pub mod stage_area;
pub mod title;
