//! The `poster` URL parameter, from which an embedded cluster draws a preview image without the Wasm module.

use quorum_cluster::World;
use quorum_view::{MemberView, RoleView};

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::three_members;
    use quorum_cluster::Action;
    use quorum_raft::NodeId;
    use quorum_view::frame;

    #[test]
    fn poster_parameter_has_a_letter_per_role() {
        let (mut session, leader) = three_members();
        let member = NodeId(leader.0 % 3 + 1);
        session.act(Action::Crash { member }).unwrap();
        let mut expected = ['f'; 3];
        expected[leader.0 as usize - 1] = 'L';
        expected[member.0 as usize - 1] = 'x';
        let expected: String = expected.iter().collect();
        assert_eq!(roles_url_value(&frame(&session).members), expected);
    }
}
