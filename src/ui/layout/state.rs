//! What is open. Uses no browser API.

use crate::ui::run::{Area, ViewId};

/// What is open: the view that each area shows, the panel, and the sheet.
#[derive(Clone, PartialEq, Debug)]
pub struct Layout {
    /// What an embedded page shows beside the stage.
    pub show: Vec<ViewId>,
    /// The view of the stage.
    pub stage: ViewId,
    pub dock: ViewId,
    /// Whether the logs are shown.
    pub log_stands: bool,
    /// Whether the inspector stands beside the stage, where there is room.
    pub inspector_stands: bool,
    /// The page of the inspector.
    pub inspector: ViewId,
    /// The page of the sidebar.
    pub sidebar: ViewId,
    pub sidebar_open: bool,
    /// Whether the sidebar has room beside the stage.
    pub sidebar_fits: bool,
    /// Whether Escape leaves the sidebar open: it stands beside the stage, and the focus is elsewhere.
    pub sidebar_stays: bool,
    /// Whether only one panel has room, as on a phone: then none opens by itself.
    pub sheets_cover: bool,
    pub panel: Option<ViewId>,
    /// The area that is open as a sheet, where there are sheets.
    pub sheet: Option<Area>,
}

impl Default for Layout {
    fn default() -> Layout {
        Layout {
            show: Vec::new(),
            stage: ViewId::Stage,
            dock: ViewId::Write,
            log_stands: true,
            inspector_stands: false,
            inspector: ViewId::Selected,
            sidebar: ViewId::Scenarios,
            sidebar_open: false,
            sidebar_fits: false,
            sidebar_stays: false,
            sheets_cover: false,
            panel: None,
            sheet: None,
        }
    }
}

/// Where the focus goes: the first of these elements that can have it.
type Focus = Option<&'static str>;

fn selector(text: &'static str) -> Focus {
    Some(text).filter(|text| !text.is_empty())
}

impl Layout {
    /// Opens a view, and returns where the focus goes.
    pub fn open(&mut self, view: ViewId) -> Focus {
        self.make_room(view.row().area);
        match view.row().area {
            Area::Stage => {
                self.stage = view;
                // On a phone, the sidebar would leave no room for two stages.
                self.sidebar_open &= !(self.sheets_cover && view == ViewId::Both);
            }
            Area::Log => {
                self.log_stands = true;
                self.sheet = Some(Area::Log);
            }
            Area::Dock => {
                self.dock = view;
                self.panel = None;
                self.sheet = Some(Area::Dock);
            }
            Area::Inspector => {
                self.inspector = view;
                self.inspector_stands = true;
                self.sheet = Some(Area::Inspector);
            }
            Area::Sidebar => {
                self.sidebar = view;
                self.sidebar_open = true;
                self.sheet = None;
            }
            Area::Panel => self.panel = Some(view),
        }
        selector(view.row().focus)
    }

    /// Whether a view is visible in a large window.
    pub fn is_open(&self, view: ViewId) -> bool {
        match view.row().area {
            Area::Stage => self.stage == view,
            Area::Log => self.log_stands,
            Area::Dock => self.dock == view,
            Area::Inspector => self.inspector == view && self.inspector_stands,
            Area::Sidebar => self.sidebar_open && self.sidebar == view,
            Area::Panel => self.panel == Some(view),
        }
    }

    /// The views that are on the page. The inspector may be visible as a drawer, whether it stands or not.
    pub fn views(&self) -> Vec<ViewId> {
        let all = ViewId::ALL.iter().copied();
        all.filter(|view| self.is_open(*view) || *view == self.inspector)
            .collect()
    }

    /// Closes a view, and returns where the focus goes.
    pub fn close(&mut self, view: ViewId) -> Focus {
        match view.row().area {
            Area::Stage => self.stage = ViewId::Stage,
            Area::Sidebar => self.sidebar_open = false,
            Area::Panel => self.panel = None,
            area @ (Area::Log | Area::Dock | Area::Inspector) => {
                self.log_stands &= area != Area::Log;
                self.inspector_stands &= area != Area::Inspector;
                self.sheet.take_if(|sheet| *sheet == area);
            }
        }
        selector(view.row().button)
    }

    /// Returns the panel that is shown where only one has room.
    pub fn single_panel(&self) -> Area {
        match self.sheet {
            _ if self.is_open(ViewId::Cut) => Area::Panel,
            Some(sheet) => sheet,
            None if self.sidebar_open => Area::Sidebar,
            None => Area::Log,
        }
    }

    /// Closes the panel and the sheet, which cover the page.
    pub fn close_over(&mut self) {
        (self.panel, self.sheet) = (None, None);
    }

    /// The strip has the room of the logs and of the form, too.
    fn make_room(&mut self, area: Area) {
        if self.stage == ViewId::Strip && matches!(area, Area::Log | Area::Dock) {
            self.stage = ViewId::Stage;
        }
    }

    pub fn toggle_sheet(&mut self, area: Area) {
        self.make_room(area);
        self.panel.take_if(|panel| *panel == ViewId::Cut);
        self.log_stands |= area == Area::Log;
        self.sheet = Some(area).filter(|area| self.sheet != Some(*area));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_strip_gives_way_to_what_it_hides() {
        let mut layout = Layout::default();
        layout.open(ViewId::Strip);
        layout.open(ViewId::Selected);
        assert_eq!(layout.stage, ViewId::Strip);
        layout.open(ViewId::Log);
        assert_eq!(layout.stage, ViewId::Stage);
        layout.open(ViewId::Strip);
        layout.toggle_sheet(Area::Dock);
        assert_eq!(layout.stage, ViewId::Stage);
    }

    fn toggle(layout: &mut Layout, view: ViewId) -> Focus {
        match layout.is_open(view) {
            true => layout.close(view),
            false => layout.open(view),
        }
    }

    #[test]
    fn an_area_shows_one_of_its_places() {
        let mut layout = Layout::default();
        assert_eq!(layout.open(ViewId::Console), Some("#console-line"));
        assert!(layout.is_open(ViewId::Console) && !layout.is_open(ViewId::Write));
        layout.open(ViewId::Keys);
        assert_eq!(layout.sheet, Some(Area::Inspector));
        assert!(
            layout.is_open(ViewId::Console),
            "another area is left alone"
        );
        toggle(&mut layout, ViewId::Sequence);
        assert_eq!(layout.stage, ViewId::Sequence);
        toggle(&mut layout, ViewId::Sequence);
        assert_eq!(layout.stage, ViewId::Stage);
    }

    #[test]
    fn the_logs_are_open_at_first_and_the_inspector_on_request() {
        let mut layout = Layout::default();
        assert!(layout.log_stands && !layout.inspector_stands);
        layout.open(ViewId::Why);
        assert!(layout.log_stands && layout.inspector_stands);
        layout.close_over();
        assert!(layout.log_stands && layout.inspector_stands, "they stay");
        assert_eq!(
            layout.close(ViewId::Selected),
            Some("#open-inspector, .say-why")
        );
        assert_eq!(toggle(&mut layout, ViewId::Log), Some("#open-log"));
        assert!(!layout.log_stands && !layout.inspector_stands);
    }

    #[test]
    fn the_focus_returns_to_the_button_that_opened_a_panel() {
        let mut layout = Layout::default();
        assert_eq!(toggle(&mut layout, ViewId::Settings), Some("#members"));
        assert_eq!(toggle(&mut layout, ViewId::Settings), Some("#new-cluster"));
        assert_eq!(layout.panel, None);
    }

    #[test]
    fn a_sheet_is_closed_by_its_button_and_a_sidebar_closes_sheets() {
        let mut layout = Layout::default();
        layout.toggle_sheet(Area::Log);
        layout.toggle_sheet(Area::Dock);
        assert_eq!(layout.sheet, Some(Area::Dock));
        layout.open(ViewId::Planner);
        assert_eq!(layout.sheet, None);
        layout.toggle_sheet(Area::Dock);
        layout.toggle_sheet(Area::Dock);
        assert_eq!(layout.sheet, None);
        layout.open(ViewId::Log);
        layout.close(ViewId::Log);
        assert_eq!(layout.sheet, None, "and with its view");
    }
}
