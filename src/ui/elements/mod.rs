//! Small components that several tools use.

mod button;
mod cell;
pub mod chart;
mod command;
mod commands;
mod definition;
mod dialog;
mod field;
mod lens;
mod life;
mod link;
mod marks;
mod member;
mod pod;
mod promise;
mod server_render;
mod sheet;
mod spans;
mod term;
mod text;
mod through;
mod write_state;

pub use button::{
    BACK, FORWARD, button, click, close_button, icon_button, play_again, play_button, segment,
    shape_button, tab,
};
pub use cell::{cell_label, cell_state, cell_text};
pub use command::CommandText;
pub use commands::{command_bar, command_button, is_in_bar, target_name};
pub(crate) use definition::define_inline;
pub use definition::{DefinitionBox, close_definition, define, explained};
pub use dialog::{Dialog, DialogProps};
pub use field::{choose, chosen, field, file_button, number, typed, typing};
pub use lens::Lens;
pub use life::life_table;
pub use link::{LinkField, copied_words};
pub use marks::{Mark, legend, marks, marks_button};
pub use member::{be_button, crown, role_name, timer};
pub use pod::{customer, pod};
pub use promise::broken_promise;
pub(crate) use server_render::render;
pub use sheet::sheet_head;
pub use spans::sentence;
pub use term::term_style;
pub use text::{error, feed, pair};
pub use through::{choose_member, through};
pub(crate) use write_state::{quorum_dots, tone_name};
