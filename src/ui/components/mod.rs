//! Small reusable Yew components and view functions, shared by the tools (UI panels) and pages.

mod action_bar;
mod button;
pub mod chart;
mod copy_field;
mod definition;
mod dialog;
mod entry_history;
mod field;
mod legend;
mod log_cell;
mod member;
mod member_select;
mod pod;
mod server_render;
mod sheet;
mod shell_command;
mod spans;
mod term_color;
mod text;
mod viewport;
mod violation;
mod write_state;

pub use action_bar::{command_button, is_in_action_bar, target_name, view_action_bar};
pub use button::{
    STEP_BACK_ICON, STEP_FORWARD_ICON, button, close_button, icon_button, on_click, play_button,
    resume_button, segment_button, svg_button, tab_button,
};
pub use copy_field::{CopyField, copy_status_text};
pub(crate) use definition::inline_term;
pub use definition::{DefinitionTooltip, close_definition, term_button, with_definition};
pub use dialog::{Dialog, DialogProps};
pub use entry_history::entry_history_table;
pub use field::{
    dropdown, file_button, input_value, labeled_number_input, on_input, selected_index,
    validated_input,
};
pub use legend::{LegendSymbol, legend_button, view_legend, view_symbols};
pub use log_cell::{cell_aria_label, cell_state_name, cell_text};
pub use member::{election_timer_arc, leader_crown, member_view_button, role_name};
pub use member_select::{endpoint_select, member_select};
pub use pod::{customer_icon, pod_icon};
pub(crate) use server_render::render_to_string;
pub use sheet::sheet_header;
pub use shell_command::CopyableCommand;
pub use spans::view_spans;
pub use term_color::term_style;
pub use text::{autoscroll_list, error_alert, name_value_row};
pub use viewport::Viewport;
pub use violation::violation_item;
pub(crate) use write_state::{quorum_dots, tone_name};
