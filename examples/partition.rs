//! Partitions a five-member cluster and checks that only the majority side commits a write.
//! Run it with `cargo run --example partition`.

use quorum::cluster::{Action, ClientId, Outcome, WorldOptions};
use quorum::{kv::Request, raft::NodeId, timeline::Session};

const SECOND_US: u64 = 1_000_000;

fn main() -> Result<(), Box<dyn std::error::Error>> {
    let seed = 7;
    let mut session = Session::new(WorldOptions::with_members(5), seed)?;
    session.advance(SECOND_US);

    // Split the members three to two, and give the majority time to elect a leader.
    let (majority, minority) = ([1, 2, 3].map(NodeId), [4, 5].map(NodeId));
    let groups = vec![majority.to_vec(), minority.to_vec()];
    session.act(Action::Partition { groups })?;
    session.advance(5 * SECOND_US);

    for (member, value) in [(majority[0], "majority"), (minority[0], "minority")] {
        session.act(Action::Request {
            client: ClientId(0),
            member,
            request: Request::put("winner", value),
        })?;
        session.advance(10 * SECOND_US);
        let write = session.operations().last().ok_or("no operation")?;
        let committed = matches!(write.returned, Some((_, Outcome::Answered(_))));
        println!("write on the {value} side: committed = {committed}");
        assert_eq!(committed, majority.contains(&member));
    }

    // After the partition heals, the minority catches up. No safety property was violated.
    session.act(Action::Heal)?;
    session.advance(5 * SECOND_US);
    assert!(session.world().is_converged());
    assert!(!session.checker().is_violated());
    println!("converged; trace hash {:016x}", session.trace_hash());
    Ok(())
}
