//! The Keys tab: leases, and the store of a crashed member.

use super::shown::written;
use super::*;

#[test]
fn a_lease_shows_its_remaining_time_and_its_keys() {
    let (mut page, leader) = written(3);
    page.enter("etcdctl lease grant 100");
    page.advance(200_000);
    let granted = page.tools.console.screen.shown.last().unwrap().text.clone();
    let id = granted.split(' ').nth(1).unwrap();
    page.enter(&format!("etcdctl put lock joe --lease={id}"));
    page.advance(10_000_000);
    page.press(&[&leader.to_string()]);
    page.send(Navigation::Open(ViewId::Keys));
    let lease = page.text(&format!("[data-lease='{id}']"));
    assert!(lease.contains("90 s left (TTL 100 s)"), "{lease}");
    assert!(lease.ends_with("lock"), "{lease}");
}

#[test]
fn a_crashed_member_shows_its_disk_instead_of_its_store() {
    let (mut page, leader) = written(3);
    page.press(&[&leader.to_string()]);
    page.send(Navigation::Open(ViewId::Keys));
    assert!(page.drawn().has("#key-list [data-key=name]"));
    page.press(&["c"]);
    let tab = page.text(".inspector");
    let is_down = format!("infra{leader} is down, so its store can't be read");
    assert!(tab.contains(&is_down), "{tab}");

    page.send(Navigation::Open(ViewId::Selected));
    let drawn = page.drawn();
    assert!(
        drawn
            .text(".inspector")
            .contains("It will restart from this persisted state")
    );
    assert_eq!(drawn.text("[data-fact=revision]"), "2");
    assert_eq!(drawn.text(".keys [data-key=name] td"), "joe");
}
