//! The poster as an SVG file.

use crate::diagrams::sequence::term_colour;
use crate::diagrams::stage::geometry::{LabelPlace, StageLayout, format_coord, svg_translate};
use crate::diagrams::stage::partition_lines::polyline;
use crate::model::frame::{Frame, MemberView, RoleView};
use quorum_raft::{NodeId, Term};

/// The width and height of the poster.
const SIZE_PX: (f64, f64) = (800.0, 500.0);

/// Renders the cluster as a standalone SVG image with a play button in the centre.
#[deprecated = "save an image from the app's *Share* dialog, which shows the partition and the values"]
pub fn poster_svg(frame: &Frame) -> String {
    let ids: Vec<NodeId> = frame.members.iter().map(|member| member.id).collect();
    let layout = StageLayout::new(&ids, SIZE_PX.0, SIZE_PX.1);
    let side = |id: NodeId| frame.groups.iter().position(|group| group.contains(&id));
    let mut links = String::new();
    for (slot, from) in layout.members.iter().enumerate() {
        for to in &layout.members[slot + 1..] {
            if side(from.id) == side(to.id) {
                links += &polyline(&[from.at, to.at]);
            }
        }
    }
    let slots = layout.members.iter();
    let members = frame.members.iter().zip(slots);
    let members: String = members
        .map(|(member, slot)| {
            let name = match slot.label {
                LabelPlace::Hidden => String::new(),
                _ => format!(
                    "<text y=\"{}\">{}</text>",
                    format_coord(layout.radius + 22.0),
                    member.name
                ),
            };
            format!(
                "<g transform=\"{}\">{}{name}</g>",
                svg_translate(slot.at),
                member_svg(member, layout.radius)
            )
        })
        .collect();
    let (width, height) = SIZE_PX;
    let middle = svg_translate(layout.centre);
    format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 {width} {height}\" font-family=\"system-ui, sans-serif\" \
         font-size=\"13\" text-anchor=\"middle\">\
         <rect width=\"100%\" height=\"100%\" fill=\"#f4f3ef\"/><path d=\"{links}\" stroke=\"#c9c6bd\"/>{members}\
         <g transform=\"{middle}\"><circle r=\"30\" fill=\"#1c2128\"/><path d=\"M-9-13l22 13-22 13z\" fill=\"#fff\"/></g></svg>"
    )
}

fn member_svg(member: &MemberView, radius: f64) -> String {
    let hue = term_colour(match member.role {
        RoleView::Crashed => Some(Term(0)),
        _ => Some(member.term),
    });
    let (fill, ink) = match member.role {
        RoleView::Leader => (hue, "#fff"),
        RoleView::Crashed => ("#dcd9d1", "#1c2128"),
        _ => ("#fff", "#1c2128"),
    };
    let dashes = match member.role {
        RoleView::Candidate | RoleView::PreCandidate => " stroke-dasharray=\"9 5\"",
        _ => "",
    };
    let mark = match member.role {
        RoleView::Crashed => format!(
            "<path d=\"M-{0} -{0}L{0} {0}M{0} -{0}L-{0} {0}\" stroke=\"{hue}\"/>",
            format_coord(radius * 0.7)
        ),
        RoleView::Leader => format!(
            "<path d=\"M-11 0l4-11 7 7 7-7 4 11z\" transform=\"translate(0 {})\" fill=\"{hue}\"/>",
            format_coord(-radius - 6.0)
        ),
        _ => String::new(),
    };
    let (r, id) = (format_coord(radius), member.id);
    format!(
        "<circle r=\"{r}\" fill=\"{fill}\" stroke=\"{hue}\" stroke-width=\"2.5\"{dashes}/>{mark}\
         <text y=\"5\" fill=\"{ink}\" font-weight=\"650\">{id}</text>"
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::frame;
    use crate::test_support::three_members;
    use quorum_cluster::Action;

    #[test]
    fn poster_shows_no_link_across_a_partition() {
        let (mut session, leader) = three_members();
        let others: Vec<NodeId> = (1..=3).map(NodeId).filter(|id| *id != leader).collect();
        let groups = vec![vec![leader], others];
        session.act(Action::Partition { groups }).unwrap();
        let svg = poster_svg(&frame(&session));
        let links = svg.split("<path d=\"").nth(1).unwrap().matches('L').count();
        assert_eq!((links, svg.matches("<circle").count()), (1, 4));
        assert!(svg.len() < 3_000, "{} bytes", svg.len());
    }
}
