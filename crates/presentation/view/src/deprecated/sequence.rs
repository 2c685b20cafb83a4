//! Deprecated items of [`crate::sequence`].

use crate::diagrams::sequence::{Diagram, DiagramOptions, GUTTER_WIDTH, HitTarget, TimeWindow};

quorum_base::deprecated_aliases! {
    "Diagram" => pub type Picture = Diagram;
    "DiagramOptions" => pub type Wanted = DiagramOptions;
    "GUTTER_WIDTH" => pub const GUTTER: f64 = GUTTER_WIDTH;
    "Geometry" => pub use crate::diagrams::sequence::Geometry as Form;
    "HitTarget" => pub type Spot = HitTarget;
    "Selectable" => pub use crate::diagrams::sequence::Selectable as Thing;
    "ShapeStyle" => pub use crate::diagrams::sequence::ShapeStyle as Look;
    "TimeWindow" => pub type View = TimeWindow;
}
