//! How somebody looks at a scene. A run and an incident have a viewpoint each, so a look at the one changes nothing in the
//! other.

use crate::raft::NodeId;
use crate::timeline::Position;
use crate::ui::layout::Layout;
use crate::ui::pace::Shared;
use crate::ui::run::{Playback, Run, Selection, Tool as _, Tracked, ViewId};
use crate::ui::tools::{Tools, sequence, timeline};
use crate::view::incident::IncidentPlayback;
use crate::view::inspector::why::Topic;
use std::mem::swap;

/// What belongs to the scene that is not shown.
pub struct Viewpoint {
    /// The incident, if it is one.
    pub incident: Option<Box<dyn IncidentPlayback>>,
    pub playback: Playback,
    stops_at: Option<Position>,
    member: NodeId,
    selection: Shared<Selection>,
    question: Option<Topic>,
    notice: Option<(ViewId, String)>,
    status: Option<String>,
    /// Whether the action bar is open.
    bar: bool,
    /// The view of the stage.
    stage: ViewId,
    timeline: Tracked<timeline::State>,
    sequence: Tracked<sequence::State>,
}

impl Default for Viewpoint {
    fn default() -> Viewpoint {
        Viewpoint {
            incident: None,
            playback: Playback::default(),
            stops_at: None,
            member: NodeId(1),
            selection: Shared::default(),
            question: None,
            notice: None,
            status: None,
            bar: false,
            stage: ViewId::Stage,
            timeline: Tracked::default(),
            sequence: Tracked::default(),
        }
    }
}

impl Viewpoint {
    /// Exchanges this viewpoint with that of the page.
    pub fn swap(&mut self, run: &mut Run, layout: &mut Layout, tools: &mut Tools) {
        run.playback.held = false;
        tools.timeline.lens.let_go();
        tools.sequence.pane.let_go();
        swap(&mut self.incident, &mut run.incident);
        swap(&mut self.playback, &mut run.playback);
        swap(&mut self.stops_at, &mut run.stops_at);
        swap(&mut self.member, &mut run.member);
        swap(&mut self.selection, &mut run.selection);
        swap(&mut self.question, &mut run.question);
        swap(&mut self.notice, &mut run.notice);
        swap(&mut self.status, &mut run.status);
        swap(&mut self.bar, &mut tools.stage.bar);
        swap(&mut self.stage, &mut layout.stage);
        swap(&mut self.timeline, &mut tools.timeline);
        swap(&mut self.sequence, &mut tools.sequence);
    }

    /// Forgets all texts, since the page has another language.
    pub fn forget_words(&mut self) {
        (self.notice, self.status) = (None, None);
        self.timeline.forget_words();
        self.sequence.forget_words();
    }
}
