//! Tests of starting a new cluster from a settings preset or from the planner.

use super::*;
use crate::view::settings::Preset;

#[test]
fn every_preset_elects_a_leader_without_a_warning() {
    for preset in Preset::ALL {
        let mut page = new_page(5);
        page.send(toggle(ViewId::Settings));
        page.send(settings::Message::SetPreset(preset));
        assert!(!page.dom().has("[data-testid=warnings] li"), "{preset:?}");
        page.send(settings::Message::Start);
        page.advance(20_000_000);
        assert!(page.dom().member_roles().contains(&"leader"), "{preset:?}");
        page.send(toggle(ViewId::Settings));
        let selected = page.text("[aria-labelledby=preset] [aria-pressed=true]");
        assert_eq!(selected, crate::words::tr(preset.name()));
    }
}

#[test]
fn a_partition_from_the_planner_accepts_writes_only_with_a_majority() {
    for (sides, has_majority) in [
        (vec![3, 2], true),
        (vec![3, 3], false),
        (vec![3, 2, 2], false),
    ] {
        let mut page = new_page(3);
        page.send(toggle(ViewId::Planner));
        page.send(planner::Message::SimulateSplit(sides.clone()));
        page.advance(10_000_000);
        let dom = page.dom();
        assert!(dom.has("[data-testid=wall]") && dom.has("[data-testid=planner]"));
        let roles = dom.member_roles();
        assert_eq!(roles.len(), sides.iter().sum::<usize>());
        assert_eq!(roles.contains(&"leader"), has_majority, "{sides:?}");
        let writes = dom.header_stat("writes");
        assert_eq!(writes.starts_with("unavailable"), !has_majority);
    }
}
