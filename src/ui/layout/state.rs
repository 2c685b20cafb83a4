//! The layout state: the open panels and their selected tabs. Uses no browser API.

use crate::ui::player::BlockMode;
use crate::ui::player::{PageArea, ViewId};

/// The layout state: the view (panel content) that each page area shows, and whether the area is open.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Layout {
    /// The views that an embedded app shows beside the stage (cluster diagram).
    pub embed_views: Vec<ViewId>,
    /// The view in the central area, such as the cluster diagram or the sequence diagram.
    pub stage_view: ViewId,
    /// The view that the scenario's step has last asked for.
    pub scripted_view: Option<ViewId>,
    /// Whether the URL has named a view when the scenario opened, so that its `view` lines don't apply.
    pub overrides_script: bool,
    pub dock_view: ViewId,
    /// Whether the panel with the Raft logs is open.
    pub log_open: bool,
    /// Whether the inspector (the details side panel) is open beside the cluster diagram. Applies only in wide windows.
    pub inspector_open: bool,
    /// The inspector's selected tab.
    pub inspector_tab: ViewId,
    /// The sidebar's selected tab.
    pub sidebar_tab: ViewId,
    pub sidebar_open: bool,
    /// Whether the window is wide enough to show the sidebar beside the cluster diagram.
    pub sidebar_fits: bool,
    /// Whether Escape leaves the sidebar open. It does in desktop-sized windows, unless the sidebar has the focus.
    pub sidebar_ignores_escape: bool,
    /// Whether only one panel fits at a time. If so, no panel opens automatically.
    pub is_phone: bool,
    /// Whether the window is as wide as the text column of a documentation site.
    pub is_text_column: bool,
    /// The place of the app, if it is a code block.
    pub block_mode: Option<BlockMode>,
    pub overlay: Option<ViewId>,
    /// The page area that is open as an overlay on top of the cluster diagram, if any. Applies only in small windows.
    pub sheet_area: Option<PageArea>,
}

impl Default for Layout {
    fn default() -> Layout {
        Layout {
            embed_views: Vec::new(),
            stage_view: ViewId::Stage,
            scripted_view: None,
            overrides_script: false,
            dock_view: ViewId::Write,
            log_open: true,
            inspector_open: false,
            inspector_tab: ViewId::Selected,
            sidebar_tab: ViewId::Scenarios,
            sidebar_open: false,
            sidebar_fits: false,
            sidebar_ignores_escape: false,
            is_phone: false,
            is_text_column: false,
            block_mode: None,
            overlay: None,
            sheet_area: None,
        }
    }
}

/// Comma-separated selectors of the elements to try focusing, or `None` to leave the focus alone.
type FocusSelectors = Option<&'static str>;

fn non_empty_selectors(selectors: &'static str) -> FocusSelectors {
    Some(selectors).filter(|selectors| !selectors.is_empty())
}

impl Layout {
    /// Returns whether the app is a code block with the look of a slide.
    pub(crate) fn is_slide(&self) -> bool {
        self.block_mode.is_some_and(|it| it != BlockMode::Inline)
    }

    /// Opens the UI panel `view`, and returns the selectors of the element to focus.
    pub(crate) fn open(&mut self, view: ViewId) -> FocusSelectors {
        match view.info().area {
            PageArea::Stage => {
                self.stage_view = view;
                // On a phone, the sidebar would leave no space for two stages.
                self.sidebar_open &= !(self.is_phone && view == ViewId::SideBySide);
            }
            PageArea::Log => {
                if self.stage_view == ViewId::Logs {
                    self.stage_view = ViewId::Stage;
                }
                self.log_open = true;
                self.sheet_area = Some(PageArea::Log);
            }
            PageArea::Dock => {
                self.dock_view = view;
                self.overlay = None;
                self.sheet_area = Some(PageArea::Dock);
            }
            PageArea::Inspector => {
                self.inspector_tab = view;
                self.inspector_open = true;
                self.sheet_area = Some(PageArea::Inspector);
            }
            PageArea::Sidebar => {
                self.sidebar_tab = view;
                self.sidebar_open = true;
                self.sheet_area = None;
            }
            PageArea::Overlay => self.overlay = Some(view),
        }
        non_empty_selectors(view.info().focus_selector)
    }

    /// Returns whether a view would be visible in a large window.
    pub(crate) fn is_open(&self, view: ViewId) -> bool {
        match view.info().area {
            PageArea::Stage => self.stage_view == view,
            PageArea::Log => self.log_open && self.stage_view != ViewId::Logs,
            PageArea::Dock => self.dock_view == view,
            PageArea::Inspector => self.inspector_tab == view && self.inspector_open,
            PageArea::Sidebar => self.sidebar_open && self.sidebar_tab == view,
            PageArea::Overlay => self.overlay == Some(view),
        }
    }

    /// Returns the UI panels that are in the DOM: the open ones, plus the selected tab of the inspector (the details
    /// side panel). That tab is always included, because in small windows it can be visible without `inspector_open`.
    pub(crate) fn mounted_views(&self) -> Vec<ViewId> {
        let all = ViewId::ALL.iter().copied();
        all.filter(|view| self.is_open(*view) || *view == self.inspector_tab)
            .collect()
    }

    /// Closes the UI panel `view`. Returns the selectors of the button that opens the panel, which should get the
    /// focus.
    pub(crate) fn close(&mut self, view: ViewId) -> FocusSelectors {
        match view.info().area {
            PageArea::Stage => self.stage_view = ViewId::Stage,
            PageArea::Sidebar => self.sidebar_open = false,
            PageArea::Overlay => self.overlay = None,
            area @ (PageArea::Log | PageArea::Dock | PageArea::Inspector) => {
                self.log_open &= area != PageArea::Log;
                self.inspector_open &= area != PageArea::Inspector;
                self.sheet_area.take_if(|sheet| *sheet == area);
            }
        }
        non_empty_selectors(view.info().opener_selector)
    }

    /// Returns the area to show when only one fits, as on a phone.
    pub(crate) fn active_phone_area(&self) -> PageArea {
        match self.sheet_area {
            Some(sheet) => sheet,
            None if self.sidebar_open => PageArea::Sidebar,
            None => PageArea::Log,
        }
    }

    /// Closes the open dialog, and any panel that covers the cluster diagram in a small window.
    pub(crate) fn close_overlays(&mut self) {
        (self.overlay, self.sheet_area) = (None, None);
    }

    /// Closes the overlays and the explanation of the previous run. `stage_view` is the view that the new run asks for.
    pub(crate) fn show_new_run(&mut self, stage_view: Option<ViewId>) {
        self.stage_view = stage_view.unwrap_or(self.stage_view);
        self.close(ViewId::Why);
        self.close_overlays();
    }

    /// Returns whether the *Share* dialog is open, on any of its tabs.
    pub(crate) fn is_sharing(&self) -> bool {
        self.overlay.is_some_and(ViewId::is_share_tab)
    }

    pub(crate) fn toggle_sheet(&mut self, area: PageArea) {
        self.log_open |= area == PageArea::Log;
        self.sheet_area = Some(area).filter(|area| self.sheet_area != Some(*area));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn toggle(layout: &mut Layout, view: ViewId) -> FocusSelectors {
        if layout.is_open(view) {
            layout.close(view)
        } else {
            layout.open(view)
        }
    }

    #[test]
    fn area_shows_one_view_at_a_time() {
        let mut layout = Layout::default();
        assert_eq!(layout.open(ViewId::Console), Some("#console-line"));
        assert!(layout.is_open(ViewId::Console) && !layout.is_open(ViewId::Write));
        layout.open(ViewId::Keys);
        assert_eq!(layout.sheet_area, Some(PageArea::Inspector));
        assert!(layout.is_open(ViewId::Console), "other areas are unchanged");
        toggle(&mut layout, ViewId::Sequence);
        assert_eq!(layout.stage_view, ViewId::Sequence);
        toggle(&mut layout, ViewId::Sequence);
        assert_eq!(layout.stage_view, ViewId::Stage);
    }

    #[test]
    fn log_starts_open_and_inspector_closed() {
        let mut layout = Layout::default();
        assert!(layout.log_open && !layout.inspector_open);
        layout.open(ViewId::Why);
        assert!(layout.log_open && layout.inspector_open);
        layout.close_overlays();
        assert!(layout.log_open && layout.inspector_open, "still docked");
        let focus = layout.close(ViewId::Selected);
        assert_eq!(focus, Some("#open-inspector, .say-why"));
        assert_eq!(toggle(&mut layout, ViewId::Log), Some("#open-log"));
        assert!(!layout.log_open && !layout.inspector_open);
    }

    #[test]
    fn the_focus_returns_to_the_button_that_opened_a_panel() {
        let mut layout = Layout::default();
        assert_eq!(toggle(&mut layout, ViewId::Settings), Some("#members"));
        assert_eq!(toggle(&mut layout, ViewId::Settings), Some("#new-cluster"));
        assert_eq!(layout.overlay, None);
    }

    #[test]
    fn a_sheet_is_closed_by_its_button_and_a_sidebar_closes_sheets() {
        let mut layout = Layout::default();
        layout.toggle_sheet(PageArea::Log);
        layout.toggle_sheet(PageArea::Dock);
        assert_eq!(layout.sheet_area, Some(PageArea::Dock));
        layout.open(ViewId::Planner);
        assert_eq!(layout.sheet_area, None);
        layout.toggle_sheet(PageArea::Dock);
        layout.toggle_sheet(PageArea::Dock);
        assert_eq!(layout.sheet_area, None);
        layout.open(ViewId::Log);
        layout.close(ViewId::Log);
        assert_eq!(layout.sheet_area, None, "closing a view closes its sheet");
    }
}
