//! Assembles the sequence diagram of a simulation run, and the text that gives its facts to a screen reader.

use super::annotations::{self, annotations};
use super::lanes::{self, OVERSCAN_PX};
use super::plot::Plot;
use super::{Diagram, DiagramOptions, messages};
use crate::model::member_names::Names;
use quorum_base::SharedSort;
use quorum_sim::SimTime;
use quorum_timeline::Session;

/// The use of a [`Figure`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FigureKind {
    /// A chart that may scroll. It has heartbeats only if the time range has no other message.
    Chart,
    /// A chart with all messages.
    WithHeartbeats,
    /// Like `Chart`, but no shape extends past the right edge, since an exported image doesn't clip.
    StaticImage,
}

/// A sequence diagram with its text alternative.
#[derive(Clone, PartialEq, Debug)]
pub struct Figure {
    pub diagram: Diagram,
    /// A line for each message, request and annotation of the diagram, in time order.
    pub transcript: Vec<String>,
}

impl Figure {
    pub fn new(session: &Session, options: &DiagramOptions, kind: FigureKind) -> Figure {
        let plot = Plot::new(options.window, options.size);
        let mut diagram = Diagram {
            playhead: plot.x(session.now()),
            axis: plot.axis(),
            ..Diagram::default()
        };
        let overscan = if kind == FigureKind::StaticImage {
            0.0
        } else {
            OVERSCAN_PX
        };
        let mut lines: Vec<(SimTime, String)> = Vec::new();
        lanes::draw(&mut diagram, session, options, &plot, overscan, &mut lines);
        let (notes, names) = (
            annotations(session, &plot),
            Names::from_world(session.world()),
        );
        annotations::draw(&mut diagram, &notes, &plot);
        annotations::draw_partition_sides(&mut diagram, session, &plot);
        lines.extend(notes.into_iter().map(|note| match note.member {
            Some(member) => (
                note.time,
                format!("{}: {}", names.member(member), note.text),
            ),
            None => (note.time, note.text),
        }));
        let shows_heartbeats = kind == FigureKind::WithHeartbeats;
        messages::draw(
            &mut diagram,
            session,
            options,
            &plot,
            shows_heartbeats,
            &mut lines,
        );
        diagram.sort_by_layer();
        lines.shared_sort_by_key(|(time, _)| *time);
        let transcript = lines.into_iter().map(|(_, line)| line).collect();
        Figure {
            diagram,
            transcript,
        }
    }
}
