//! The poster: a static SVG preview of an embedded cluster, which displays without the Wasm module.

use crate::frame::{Frame, MemberView, RoleView};
use crate::sequence::term_colour;
use crate::stage::geometry::{LabelPlace, StageLayout, format_coord, svg_translate};
use crate::stage::partition_lines::polyline;
use quorum_cluster::World;
use quorum_raft::{NodeId, Term};

/// The width and height of the poster.
const SIZE_PX: (f64, f64) = (800.0, 500.0);

/// Encodes the members' roles as one letter each, such as `fLx` for follower, leader, crashed. The result is the value
/// of the `poster` URL parameter, which makes an embedded cluster show a preview image.
pub fn roles_url_value(members: &[MemberView]) -> String {
    let letters = members.iter().map(|member| role_letter(member.role));
    letters.collect()
}

/// Encodes the links that are cut in either direction, to follow [`roles_url_value`]. For example, `-12-13` isolates
/// the first of three members. Empty for more than nine members, which the preview image doesn't draw.
pub fn cut_links_url_value(members: &[MemberView], world: &World) -> String {
    let mut value = String::new();
    for (i, from) in members.iter().enumerate().filter(|_| members.len() <= 9) {
        for (j, to) in members.iter().enumerate().skip(i + 1) {
            if !world.connected(from.id, to.id) || !world.connected(to.id, from.id) {
                value += &format!("-{}{}", i + 1, j + 1);
            }
        }
    }
    value
}

fn role_letter(role: RoleView) -> char {
    match role {
        RoleView::Leader => 'L',
        RoleView::Follower => 'f',
        RoleView::Candidate | RoleView::PreCandidate => 'c',
        RoleView::Crashed => 'x',
    }
}

/// Renders the cluster as a standalone SVG image with a play button in the centre.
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
    fn poster_shows_roles_and_no_link_across_a_partition() {
        let (mut session, leader) = three_members();
        let others: Vec<NodeId> = (1..=3).map(NodeId).filter(|id| *id != leader).collect();
        session.act(Action::Crash { member: others[0] }).unwrap();
        let connected = frame(&session);
        let mut expected = ['f'; 3];
        expected[leader.0 as usize - 1] = 'L';
        expected[others[0].0 as usize - 1] = 'x';
        let expected: String = expected.iter().collect();
        assert_eq!(roles_url_value(&connected.members), expected);
        let groups = vec![vec![leader], others];
        session.act(Action::Partition { groups }).unwrap();
        let svg = poster_svg(&frame(&session));
        let links = svg.split("<path d=\"").nth(1).unwrap().matches('L').count();
        assert_eq!((links, svg.matches("<circle").count()), (1, 4));
        assert!(svg.len() < 3_000, "{} bytes", svg.len());
    }
}
