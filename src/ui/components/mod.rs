//! Small reusable Yew components and view functions, shared by the tools (UI panels) and pages.

mod action_bar;
mod button;
pub(crate) mod chart;
mod code_spans;
mod copy_field;
mod dialog;
mod draft_bar;
mod entry_history;
mod field;
mod full_screen;
mod glossary_tooltip;
mod legend;
mod log_cell_text;
mod member;
mod member_select;
mod playback_bar;
mod pod;
mod receiver_checks;
mod server_render;
mod sheet;
mod shell_command;
mod source_editor;
mod spans;
mod svg_text;
mod term_color;
mod text_widgets;
mod timeline_viewport;
mod view_switch;
mod violation;
mod write_progress;

pub(crate) use action_bar::{
    command_button, direction_picker, is_action_bar_command, target_name, view_action_bar,
};
pub(crate) use button::{
    button, close_button, icon_button, on_activation_key, on_click, resume_button, segment_button,
    svg_icon_button, tab_button,
};
pub(crate) use code_spans::view_code_spans;
pub(crate) use copy_field::{AutoCopyField, copy_status_text};
pub(crate) use dialog::Dialog;
pub(crate) use draft_bar::{focus_after_draft_message, view_draft_bar, view_storage_warning};
pub(crate) use entry_history::entry_history_table;
pub(crate) use field::{
    dropdown, file_button, input_value, labeled_number_input, on_input, selected_index,
    validated_input,
};
pub(crate) use full_screen::full_screen_button;
pub(crate) use glossary_tooltip::inline_glossary_term;
pub(crate) use glossary_tooltip::{
    DefinitionTooltip, close_glossary_tooltip, glossary_term_button, with_glossary_tooltip,
};
pub(crate) use legend::{LegendButton, LegendSymbol, view_legend, view_symbols};
pub(crate) use log_cell_text::{
    cell_aria_label, cell_state_attribute, cell_text, entry_label, view_cell_content,
};
pub(crate) use member::{
    crash_cross, election_timer_arc, leader_crown, member_shape, member_view_button,
    role_attribute, view_centred_rect,
};
pub(crate) use member_select::{endpoint_select, member_select};
pub(crate) use playback_bar::PlaybackBar;
pub(crate) use pod::{customer_icon, pod_icon};
pub(crate) use receiver_checks::view_receiver_checks;
pub(crate) use server_render::render_to_string;
pub(crate) use sheet::sheet_header;
pub(crate) use shell_command::CopyableCommand;
pub(crate) use source_editor::source_editor;
pub(crate) use spans::{view_markup, view_spans};
pub(crate) use svg_text::view_text_lines;
pub(crate) use term_color::term_style;
pub(crate) use text_widgets::{autoscroll_list, error_alert, name_value_row};
pub(crate) use timeline_viewport::TimelineViewport;
pub(crate) use view_switch::ViewSwitch;
pub(crate) use violation::violation_item;
pub(crate) use write_progress::{attempt_label, quorum_dots, status_color_class};
