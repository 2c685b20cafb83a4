//! The topology section of the inspector's network page: isolating a region or zone, and request latency by region.

use crate::ui::components::{button, on_click};
use crate::ui::player::{Player, ViewId};
use quorum_cluster::Action;
use quorum_view::Names;
use quorum_words::{key, tr, tr_with};
use quorum_workbench::topology::{
    ClientLatencies, FailureDomain, LatencyRange, LatencyTable, Region, WritePhase, Zone,
    are_region_delays_reset, estimate_latencies, failure_domains, last_write_latency_us,
    restore_delay_actions, write_from_region_actions,
};
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    /// Isolates a region or zone from the rest of the cluster, or reconnects it if it is already isolated.
    ToggleIsolation(Region, Option<Zone>),
    /// Selects the client region whose write latency is broken down by phase.
    SelectClientRegion(Region),
    /// Sends a write from a client in the given region.
    WriteFromRegion(Region),
    /// Restores the initial latencies between regions, after the user has cleared them by resetting the network.
    RestoreLatencies,
}

#[derive(Default)]
pub(crate) struct State {
    client_region: Option<Region>,
}

impl State {
    pub(crate) fn update(&mut self, message: Message, player: &mut Player) {
        let actions = match message {
            Message::ToggleIsolation(region, zone) => {
                let action = toggle_isolation_action(region, zone, player);
                action.into_iter().collect()
            }
            Message::SelectClientRegion(region) => {
                self.client_region = Some(region);
                Vec::new()
            }
            Message::WriteFromRegion(region) => {
                self.client_region = Some(region);
                let table = estimate_latencies(player.session.world());
                let row = table.and_then(|t| t.rows.into_iter().find(|row| row.region == region));
                row.map_or_else(Vec::new, |row| {
                    // Later requests from the write form use the same endpoint.
                    player.pin_endpoint(row.through);
                    write_from_region_actions(&player.session, &row)
                })
            }
            Message::RestoreLatencies => restore_delay_actions(&player.session),
        };
        for action in actions {
            if !player.try_action(action, ViewId::Selected) {
                break;
            }
        }
    }

    /// Renders the list of regions and zones and the latency table, or nothing if the members have no regions.
    pub(crate) fn view(&self, player: &Player) -> Html {
        let world = player.session.world();
        let (areas, table) = (failure_domains(world), estimate_latencies(world));
        if areas.is_empty() && table.is_none() {
            return Html::default();
        }
        html! {
            <>
                if !areas.is_empty() {
                    <div class="sect places" data-testid="places">
                        <h2>{tr!("places.title")}</h2>
                        <ul class="plain">{for areas.iter().map(|area| view_failure_domain(area, &player.side_panel_frame().names))}</ul>
                        if are_region_delays_reset(world) {
                            <p>{tr!("places.reset")}</p>
                            {button("btn", tr!("places.put-back"), Message::RestoreLatencies)}
                        }
                    </div>
                }
                {self.view_latencies(table, &areas, player)}
            </>
        }
    }

    /// Renders a table of request latencies by client region, and a breakdown of the selected region's write latency.
    /// By default, the slowest region that hosts a member is selected.
    fn view_latencies(
        &self,
        table: Option<LatencyTable>,
        areas: &[FailureDomain],
        player: &Player,
    ) -> Html {
        let rows = table.as_ref().map_or(&[][..], |table| &table.rows);
        let has_members =
            |row: &&ClientLatencies| areas.iter().any(|area| area.region == row.region);
        let origin = self.client_region;
        let selected = rows.iter().find(|row| Some(row.region) == origin);
        let with_members = rows.iter().filter(has_members);
        let slowest = || with_members.max_by_key(|row| row.write.least_us);
        let (Some(table), Some(selected)) = (&table, selected.or_else(slowest).or(rows.first()))
        else {
            return html! {
                <div class="sect prices"><h2>{tr!("places.costs")}</h2><p class="faint">{tr!("places.no-leader")}</p></div>
            };
        };
        let rows = rows.iter().map(|row| {
            let name = tr(row.region.name_key());
            let is_selected = row.region == selected.region;
            html! {
                <tr data-from={row.region.slug()} aria-current={is_selected.then_some("true")}>
                    <th scope="row"><button type="button" class="btn ghost" aria-pressed={is_selected.to_string()}
                        onclick={on_click(Message::SelectClientRegion(row.region))}>{name}</button></th>
                    <td data-kind="write">{format_latency_range(row.write)}</td>
                    <td>{format_latency_range(row.read)}</td>
                    <td>{format_latency_range(row.local)}</td>
                </tr>
            }
        });
        let names = &player.side_panel_frame().names;
        let (leader, region) = (names.member(table.leader), tr(table.at.region.name_key()));
        html! {
            <div class="sect prices" data-testid="costs">
                <h2>{tr!("places.costs")}</h2>
                <p>{tr!("places.leader", leader = leader, place = region)}</p>
                {view_write_breakdown(selected, last_write_latency_us(&player.session, selected), names)}
                <table>
                    <caption>{tr!("places.unit")}</caption>
                    <thead><tr>
                        <th scope="col">{tr!("places.from")}</th>
                        <th scope="col">{tr!("places.write")}</th>
                        <th scope="col">{tr!("places.read")}</th>
                        <th scope="col">{tr!("places.local")}</th>
                    </tr></thead>
                    <tbody>{for rows}</tbody>
                </table>
                <p class="faint">{tr!("places.assumed")}{" "}{tr!("places.source")}</p>
            </div>
        }
    }
}

fn toggle_isolation_action(region: Region, zone: Option<Zone>, player: &Player) -> Option<Action> {
    let mut areas = failure_domains(player.session.world()).into_iter();
    let area = areas.find(|area| (area.region, area.zone) == (region, zone))?;
    Some(if area.is_cut {
        area.reconnect_action(&player.session)
    } else {
        area.isolate_action(&player.session)
    })
}

/// Renders a region or zone: its members, whether the cluster keeps quorum without it, and a button to isolate it.
fn view_failure_domain(area: &FailureDomain, names: &Names) -> Html {
    let name = region_or_zone_name(area.region, area.zone);
    let without = if area.has_quorum_outside() {
        key!("places.go-on")
    } else {
        key!("places.stop")
    };
    let without = tr_with(without, &[("left", &area.left), ("voters", &area.voters)]);
    let (text, title) = if area.is_cut {
        (key!("places.mend"), key!("places.mend-name"))
    } else {
        (key!("places.cut"), key!("places.cut-name"))
    };
    let message = Message::ToggleIsolation(area.region, area.zone);
    html! {
        <li data-area={name.clone()} data-cut={area.is_cut.to_string()} data-zone={area.zone.is_some().to_string()}
            data-stands={area.has_quorum_outside().to_string()}>
            <span><b>{name.clone()}</b>{" "}{names.comma_separated(&area.members)}<br />
                <span class="faint">{without}</span></span>
            <button type="button" class="btn" aria-label={tr_with(title, &[("place", &name)])}
                onclick={on_click(message)}>{tr(text)}</button>
        </li>
    }
}

/// Renders the estimated latency of a write from one region, split into phases. `measured` is the latency of the last
/// actual write, in microseconds.
fn view_write_breakdown(row: &ClientLatencies, measured: Option<u64>, names: &Names) -> Html {
    let region = tr(row.region.name_key());
    let member = names.member(row.through);
    let legs = row.legs.iter().map(|(leg, time)| {
        let key = match leg {
            WritePhase::Client => key!("places.leg-client"),
            WritePhase::Forwarded => key!("places.leg-forwarded"),
            WritePhase::Majority => key!("places.leg-majority"),
        };
        html! { <><dt>{tr_with(key, &[("member", &member)])}</dt><dd>{format_latency_range(*time)}</dd></> }
    });
    let measured = measured.map(|us| {
        html! { <><dt>{tr!("places.measured")}</dt><dd data-testid="measured">{format_ms(us)}</dd></> }
    });
    html! {
        <div class="legs" role="group" aria-label={tr!("places.write-from", place = region)}>
            <dl>
                <dt><b>{tr!("places.write-from", place = region)}</b></dt>
                <dd><b data-testid="cost">{format_latency_range(row.write)}</b></dd>
                {for legs}
                {measured}
            </dl>
            {button("btn primary", tr!("places.do-write", place = region), Message::WriteFromRegion(row.region))}
        </div>
    }
}

/// Returns the name of a region (`Frankfurt`) or zone (`Frankfurt a`).
fn region_or_zone_name(region: Region, zone: Option<Zone>) -> String {
    let name = tr(region.name_key());
    match zone {
        Some(zone) => format!("{name} {}", zone.letter()),
        None => name.to_owned(),
    }
}

/// Formats microseconds as milliseconds, with at most one decimal below 10 ms: `12`, `2.5`.
fn format_ms(us: u64) -> String {
    match us {
        ..10_000 if us % 1_000 >= 50 => format!("{}.{}", us / 1_000, us % 1_000 / 100),
        _ => ((us + 500) / 1_000).to_string(),
    }
}

/// Formats a latency range in milliseconds, such as `104–106`, or as one number if both ends are equal.
fn format_latency_range(range: LatencyRange) -> String {
    let (min, max) = (format_ms(range.least_us), format_ms(range.most_us));
    if min == max {
        min
    } else {
        format!("{min}–{max}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::WorldOptions;
    use quorum_timeline::Session;
    use quorum_workbench::topology::{Arrangement, Placement};

    /// Returns a paused player with five members in three zones and an elected leader.
    fn three_zone_player() -> Player {
        let mut session = Session::new(WorldOptions::default(), 7).unwrap();
        let plan = Placement::from_arrangement(Arrangement::ThreeZones, 5);
        plan.apply_to_session(&mut session).unwrap();
        session.advance(2_000_000);
        let mut player = Player::new(session);
        player.playback.is_playing = false;
        player
    }

    #[test]
    fn toggle_isolates_and_heals_zone_in_one_undo_step_each() {
        let (mut state, mut player) = (State::default(), three_zone_player());
        let cut = |player: &Player| -> Vec<_> {
            let areas = failure_domains(player.session.world());
            let isolated = areas.iter().filter(|area| area.is_cut);
            isolated.map(|area| area.zone).collect()
        };
        let zone = Message::ToggleIsolation(Region::Frankfurt, Some(Zone::B));
        state.update(zone, &mut player);
        assert_eq!(cut(&player), [Some(Zone::B)]);
        state.update(zone, &mut player);
        assert!(cut(&player).is_empty());
        assert!(player.session.undo());
        assert_eq!(cut(&player), [Some(Zone::B)]);
        assert!(player.session.undo());
        assert!(cut(&player).is_empty());
    }

    #[test]
    fn write_from_region_is_sent_and_sets_form_endpoint() {
        let (mut state, mut player) = (State::default(), three_zone_player());
        state.update(Message::WriteFromRegion(Region::Tokyo), &mut player);
        assert_eq!(player.error, None);
        let operations = player.session.operations();
        let operation = operations.get(operations.len() - 1).unwrap();
        assert_eq!(operation.member, player.endpoint());
        assert!(operation.call.is_write());
        assert_eq!(state.client_region, Some(Region::Tokyo));
    }

    #[test]
    fn latency_ranges_are_formatted_compactly() {
        let between = |least_us, most_us| format_latency_range(LatencyRange { least_us, most_us });
        assert_eq!(between(104_000, 106_000), "104–106");
        assert_eq!(between(237_400, 237_400), "237");
        assert_eq!(between(2_000, 2_500), "2–2.5");
    }
}
