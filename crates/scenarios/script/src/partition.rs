//! Network partitions, whose groups a script gives as member lists or as sizes.

use super::members::{Group, Members};
use super::resolver::{MemberResolver, ResolveError};
use quorum_cluster::Action;
use quorum_raft::NodeId;

/// Returns the action that partitions the network into `groups`. A `None` group stands for the keyword `others`, and
/// gets all members that no other group lists.
pub(super) fn partition_action(
    resolver: &MemberResolver<'_>,
    groups: &[Option<Members>],
) -> Result<Action, ResolveError> {
    let mut sides = Vec::new();
    for group in groups {
        sides.push(match group {
            Some(members) => resolver.resolve_members(members)?,
            None => Vec::new(),
        });
    }
    let named: Vec<NodeId> = sides.iter().flatten().copied().collect();
    if let Some(others) = groups.iter().position(Option::is_none) {
        sides[others] = resolver.resolve_group(Group::All)?;
        sides[others].retain(|id| !named.contains(id));
        if sides[others].is_empty() {
            return Err("`others` is empty: every member is already listed".to_owned());
        }
    }
    Ok(Action::Partition { groups: sides })
}

/// Returns the action that partitions the current members, in order of ID, into groups of the given sizes. A `None`
/// size stands for the keyword `others`.
pub(super) fn partition_by_size_action(
    resolver: &MemberResolver<'_>,
    sizes: &[Option<usize>],
) -> Result<Action, ResolveError> {
    let members = resolver.current_members();
    let others = size_of_others(sizes, members.len())
        .map_err(|error| format!("{}; {}", error.message, error.help))?;
    let mut members = members.into_iter();
    let groups = sizes
        .iter()
        .map(|size| members.by_ref().take(size.unwrap_or(others)).collect());
    Ok(Action::Partition {
        groups: groups.collect(),
    })
}

/// A mismatch between the sizes of a partition's groups and the size of the cluster.
pub(super) struct SizeError {
    pub(super) message: String,
    pub(super) help: String,
}

/// Checks that `sizes` add up to `members`, and returns the number of members that they leave for `others`.
pub(super) fn size_of_others(sizes: &[Option<usize>], members: usize) -> Result<usize, SizeError> {
    let total = sizes
        .iter()
        .flatten()
        .fold(0, |total: usize, size| total.saturating_add(*size));
    let has_others = sizes.contains(&None);
    if has_others && total < members || !has_others && total == members {
        return Ok(members - total);
    }
    let message = if has_others {
        format!(
            "the sizes add up to {total}, which leaves none of the {members} members for `others`"
        )
    } else {
        format!("the sizes add up to {total}, but the cluster has {members}")
    };
    let help = match members {
        0 | 1 => "a partition needs at least 2 members".to_owned(),
        _ => {
            let larger = (members / 2 + 1).min(members - 1);
            format!(
                "use sizes that add up to {members}, such as `partition {larger} | {}`",
                members - larger
            )
        }
    };
    Err(SizeError { message, help })
}
