//! The regions and zones of the members, on the page of the network: each can be cut off as a whole, and a table says
//! how long requests take from each region.

use crate::cluster::Action;
use crate::ui::elements::{button, click};
use crate::ui::run::{Run, ViewId};
use crate::view::Names;
use crate::view::topology::{
    FailureDomain, LatencyRange, LatencyTable, Region, RegionLatency, WritePhase, Zone,
    are_region_delays_reset, estimate_latencies, failure_domains, last_write_latency_us,
    restore_delay_actions, write_actions,
};
use crate::words::{key, tr, tr_with};
use yew::prelude::*;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Message {
    /// Cuts off a region or a zone, or mends it if it is cut off already.
    Switch(Region, Option<Zone>),
    /// Shows what the time of a write from this region is made of.
    From(Region),
    /// Sends a write from this region.
    Write(Region),
    /// Restores the distances between the regions, after the links were reset.
    PutBack,
}

#[derive(Default)]
pub struct State {
    from: Option<Region>,
}

impl State {
    pub fn update(&mut self, message: Message, run: &mut Run) {
        let actions = match message {
            Message::Switch(region, zone) => switch(region, zone, run).into_iter().collect(),
            Message::From(region) => {
                self.from = Some(region);
                Vec::new()
            }
            Message::Write(region) => {
                self.from = Some(region);
                let found = estimate_latencies(run.session.world());
                let cost =
                    found.and_then(|found| found.rows.into_iter().find(|row| row.region == region));
                cost.map_or_else(Vec::new, |cost| {
                    // The next requests of the form go to the same member.
                    run.talk_to(cost.through);
                    write_actions(&run.session, &cost)
                })
            }
            Message::PutBack => restore_delay_actions(&run.session),
        };
        for action in actions {
            if !run.try_action(action, ViewId::Selected) {
                break;
            }
        }
    }

    /// Renders nothing if the members have no regions.
    pub fn view(&self, run: &Run) -> Html {
        let world = run.session.world();
        let (areas, costs) = (failure_domains(world), estimate_latencies(world));
        if areas.is_empty() && costs.is_none() {
            return Html::default();
        }
        html! {
            <>
                if !areas.is_empty() {
                    <div class="sect places" data-testid="places">
                        <h2>{tr!("places.title")}</h2>
                        <ul class="plain">{for areas.iter().map(|one| area(one, &run.side_frame.names))}</ul>
                        if are_region_delays_reset(world) {
                            <p>{tr!("places.reset")}</p>
                            {button("btn", tr!("places.put-back"), Message::PutBack)}
                        }
                    </div>
                }
                {self.prices(costs, &areas, run)}
            </>
        }
    }

    /// How long requests take from each region, with details of one: by default the region with members from which a
    /// write takes longest.
    fn prices(&self, costs: Option<LatencyTable>, areas: &[FailureDomain], run: &Run) -> Html {
        let rows = costs.as_ref().map_or(&[][..], |costs| &costs.rows);
        let is_staffed = |row: &&RegionLatency| areas.iter().any(|area| area.region == row.region);
        let chosen = rows.iter().find(|row| Some(row.region) == self.from);
        let farthest = || {
            rows.iter()
                .filter(is_staffed)
                .max_by_key(|row| row.write.least_us)
        };
        let (Some(costs), Some(chosen)) = (&costs, chosen.or_else(farthest).or(rows.first()))
        else {
            return html! {
                <div class="sect prices"><h2>{tr!("places.costs")}</h2><p class="faint">{tr!("places.no-leader")}</p></div>
            };
        };
        let rows = costs.rows.iter().map(|cost| {
            let name = tr(cost.region.name());
            let is_chosen = cost.region == chosen.region;
            html! {
                <tr data-from={cost.region.slug()} aria-current={is_chosen.then_some("true")}>
                    <th scope="row"><button type="button" class="btn ghost" aria-pressed={is_chosen.to_string()}
                        onclick={click(Message::From(cost.region))}>{name}</button></th>
                    <td data-kind="write">{range(cost.write)}</td>
                    <td>{range(cost.read)}</td>
                    <td>{range(cost.local)}</td>
                </tr>
            }
        });
        let leader = tr!(
            "places.leader",
            leader = run.side_frame.names.member(costs.leader),
            place = tr(costs.at.region.name())
        );
        html! {
            <div class="sect prices" data-testid="costs">
                <h2>{tr!("places.costs")}</h2>
                <p>{leader}</p>
                {parts(chosen, last_write_latency_us(&run.session, chosen), &run.side_frame.names)}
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

fn switch(region: Region, zone: Option<Zone>, run: &Run) -> Option<Action> {
    let areas = failure_domains(run.session.world());
    let area = areas
        .into_iter()
        .find(|area| (area.region, area.zone) == (region, zone))?;
    Some(match area.is_cut {
        true => area.reconnect_action(&run.session),
        false => area.isolate_action(&run.session),
    })
}

/// A region or a zone, with what its loss would mean.
fn area(area: &FailureDomain, names: &Names) -> Html {
    let name = area_name(area.region, area.zone);
    let without = match area.has_quorum_outside() {
        true => key!("places.go-on"),
        false => key!("places.stop"),
    };
    let without = tr_with(without, &[("left", &area.left), ("voters", &area.voters)]);
    let (text, title) = match area.is_cut {
        true => (key!("places.mend"), key!("places.mend-name")),
        false => (key!("places.cut"), key!("places.cut-name")),
    };
    let message = Message::Switch(area.region, area.zone);
    html! {
        <li data-area={name.clone()} data-cut={area.is_cut.to_string()} data-zone={area.zone.is_some().to_string()}
            data-stands={area.has_quorum_outside().to_string()}>
            <span><b>{name.clone()}</b>{" "}{names.members(&area.members)}<br />
                <span class="faint">{without}</span></span>
            <button type="button" class="btn" aria-label={tr_with(title, &[("place", &name)])}
                onclick={click(message)}>{tr(text)}</button>
        </li>
    }
}

/// What the time of a write from one region is made of.
fn parts(cost: &RegionLatency, measured: Option<u64>, names: &Names) -> Html {
    let place = tr(cost.region.name());
    let member = names.member(cost.through);
    let legs = cost.legs.iter().map(|(leg, time)| {
        let key = match leg {
            WritePhase::Client => key!("places.leg-client"),
            WritePhase::Forwarded => key!("places.leg-forwarded"),
            WritePhase::Majority => key!("places.leg-majority"),
        };
        html! { <><dt>{tr_with(key, &[("member", &member)])}</dt><dd>{range(*time)}</dd></> }
    });
    let measured = measured.map(|us| {
        html! { <><dt>{tr!("places.measured")}</dt><dd data-testid="measured">{ms(us)}</dd></> }
    });
    html! {
        <div class="legs" role="group" aria-label={tr!("places.write-from", place = place)}>
            <dl>
                <dt><b>{tr!("places.write-from", place = place)}</b></dt>
                <dd><b data-testid="cost">{range(cost.write)}</b></dd>
                {for legs}
                {measured}
            </dl>
            {button("btn primary", tr!("places.do-write", place = place), Message::Write(cost.region))}
        </div>
    }
}

/// `Frankfurt`, or `Frankfurt a`.
fn area_name(region: Region, zone: Option<Zone>) -> String {
    let name = tr(region.name());
    match zone {
        Some(zone) => format!("{name} {}", zone.letter()),
        None => name.to_owned(),
    }
}

/// Milliseconds, rounded: `12`, `2.5`.
fn ms(us: u64) -> String {
    match us {
        ..10_000 if us % 1_000 >= 50 => format!("{}.{}", us / 1_000, us % 1_000 / 100),
        _ => ((us + 500) / 1_000).to_string(),
    }
}

/// `104–106`, or one number where both are the same.
fn range(range: LatencyRange) -> String {
    let (least, most) = (ms(range.least_us), ms(range.most_us));
    match least == most {
        true => least,
        false => format!("{least}–{most}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;
    use crate::timeline::Session;
    use crate::view::topology::{Arrangement, Placement};

    /// Five members in three zones, with a leader.
    fn zones() -> Run {
        let mut session = Session::new(WorldOptions::default(), 7).unwrap();
        let plan = Placement::from_arrangement(Arrangement::ThreeZones, 5);
        plan.set_up(&mut session).unwrap();
        session.advance(2_000_000);
        let mut run = Run::new(session);
        run.playback.playing = false;
        run
    }

    #[test]
    fn a_zone_is_cut_off_and_mended_by_the_same_button_and_each_is_undone_at_once() {
        let (mut state, mut run) = (State::default(), zones());
        let cut = |run: &Run| {
            let areas = failure_domains(run.session.world());
            areas
                .iter()
                .filter(|area| area.is_cut)
                .map(|area| area.zone)
                .collect::<Vec<_>>()
        };
        let zone = Message::Switch(Region::Frankfurt, Some(Zone::B));
        state.update(zone, &mut run);
        assert_eq!(cut(&run), [Some(Zone::B)]);
        state.update(zone, &mut run);
        assert!(cut(&run).is_empty());
        assert!(run.session.undo());
        assert_eq!(cut(&run), [Some(Zone::B)]);
        assert!(run.session.undo());
        assert!(cut(&run).is_empty());
    }

    #[test]
    fn a_write_from_a_place_is_sent_and_the_form_goes_on_from_there() {
        let (mut state, mut run) = (State::default(), zones());
        state.update(Message::Write(Region::Tokyo), &mut run);
        assert_eq!(run.notice, None);
        let operations = run.session.operations();
        let asked = operations.get(operations.len() - 1).unwrap();
        assert_eq!(asked.member, run.through);
        assert!(asked.call.is_write());
        assert_eq!(state.from, Some(Region::Tokyo));
    }

    #[test]
    fn times_are_as_short_as_they_can_be_read() {
        let between = |least_us, most_us| range(LatencyRange { least_us, most_us });
        assert_eq!(between(104_000, 106_000), "104–106");
        assert_eq!(between(237_400, 237_400), "237");
        assert_eq!(between(2_000, 2_500), "2–2.5");
    }
}
