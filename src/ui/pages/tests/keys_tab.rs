//! Tests of the inspector's Keys tab: leases, and the store of a crashed member.

use super::rendering::page_after_put;
use super::*;

#[test]
fn a_lease_shows_its_remaining_time_and_its_keys() {
    let (mut page, leader) = page_after_put(3);
    page.run_command("etcdctl lease grant 100");
    page.advance(200_000);
    let output = &page.tools.console.screen.visible;
    let granted = output.last().unwrap().text.clone();
    let id = granted.split(' ').nth(1).unwrap();
    page.run_command(&format!("etcdctl put lock joe --lease={id}"));
    page.advance(10_000_000);
    page.press_keys(&[&leader.to_string()]);
    page.send(Navigation::OpenView(ViewId::Keys));
    let lease = page.text(&format!("[data-lease='{id}']"));
    assert!(lease.contains("90 s left (TTL 100 s)"), "{lease}");
    assert!(lease.ends_with("lock"), "{lease}");
}

#[test]
fn a_crashed_member_shows_its_disk_instead_of_its_store() {
    let (mut page, leader) = page_after_put(3);
    page.press_keys(&[&leader.to_string()]);
    page.send(Navigation::OpenView(ViewId::Keys));
    assert!(page.dom().has("#key-list [data-key=name]"));
    page.press_keys(&["c"]);
    let tab = page.text(".inspector");
    let is_down = format!("infra{leader} is down, so its store can't be read");
    assert!(tab.contains(&is_down), "{tab}");

    page.send(Navigation::OpenView(ViewId::Selected));
    let dom = page.dom();
    let tab = dom.text(".inspector");
    assert_contains(&tab, "It will restart from this persisted state");
    assert_eq!(dom.text("[data-fact=revision]"), "2");
    assert_eq!(dom.text(".keys [data-key=name] td"), "joe");
}
