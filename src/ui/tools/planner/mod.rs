//! The quorum planner panel: fault tolerance, network partitions and availability for a chosen cluster size.

mod zones;

use crate::ui::components::{button, on_click, on_input, segment_button};
use crate::ui::player::{Effect, Player, Tool};
use quorum_cluster::EtcdVersion;
use quorum_raft::quorum::majority;
use quorum_timeline::Session;
use quorum_words::{Key, key, tr};
use quorum_workbench::planner::{
    DEFAULT_RATE_INDEX, Downtime, FAILURE_RATES_PER_10K, MAX_CLUSTER_SIZE, MAX_ZONES, NetworkSplit,
    availability_percent, fault_tolerance, isolated_zone_cluster_with_version, nines,
    partitioned_cluster_with_version, splits, yearly_downtime,
};
use quorum_workbench::topology::Zone;
use yew::prelude::*;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Message {
    SetMembers(usize),
    /// Selects the member failure probability, by index into [`FAILURE_RATES_PER_10K`].
    SetFailureRate(usize),
    /// Starts a simulation of a cluster that is partitioned into sides of these sizes.
    SimulateSplit(Vec<usize>),
    /// Sets the number of availability zones that the members are spread over.
    SetZones(usize),
    /// Starts a simulation of the planned cluster with this availability zone isolated.
    SimulateZoneLoss(Zone),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct State {
    member_count: usize,
    /// The selected member failure probability, as an index into [`FAILURE_RATES_PER_10K`].
    failure_rate_index: usize,
    /// The number of availability zones that the members are spread over.
    zone_count: usize,
}

impl Default for State {
    fn default() -> State {
        State {
            member_count: 5,
            failure_rate_index: DEFAULT_RATE_INDEX,
            zone_count: MAX_ZONES,
        }
    }
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, player: &mut Player) {
        match message {
            Message::SetMembers(members) => self.member_count = members.clamp(1, MAX_CLUSTER_SIZE),
            Message::SetFailureRate(index) => {
                self.failure_rate_index = index.min(FAILURE_RATES_PER_10K.len() - 1)
            }
            Message::SimulateSplit(sides) => {
                let status = match sides[..] {
                    [all] => tr!("planner.started", n = all),
                    _ => tr!("planner.tried", shape = format_side_sizes(&sides, " | ")),
                };
                let session = partitioned_cluster_with_version(&sides, EtcdVersion::LATEST);
                open_session(session.ok(), status, player);
            }
            Message::SetZones(zones) => self.zone_count = zones.clamp(1, MAX_ZONES),
            Message::SimulateZoneLoss(zone) => {
                let status = tr!("planner.lost", zone = zone.letter());
                let session = isolated_zone_cluster_with_version(
                    self.member_count,
                    self.zone_count,
                    zone,
                    EtcdVersion::LATEST,
                );
                open_session(session, status, player);
            }
        }
    }

    fn view(&self, _: &Player) -> Html {
        let (plan, members) = (*self, self.member_count);
        let (quorum, may_fail) = (majority(members), fault_tolerance(members));
        let start = tr!("planner.start", n = members);
        html! {
            <div class="sect planner" data-testid="planner">
                {view_number_picker("planner-members", key!("planner.members"), MAX_CLUSTER_SIZE, members, Message::SetMembers)}
                <div class="planner-sum" role="status">
                    <p><b data-testid="planner-quorum">{quorum}</b>
                        {tr!("planner.quorum", n = members)}</p>
                    <p><b data-testid="planner-tolerated">{may_fail}</b>{tr!("planner.tolerated")}</p>
                </div>
                <p data-testid="planner-why">{explain_cluster_size(plan)}</p>
                {button("btn primary", start, Message::SimulateSplit(vec![members]))}
                {zones::view(members, plan.zone_count)}
                {view_splits(members, 2, tr!("planner.two"))}
                {view_splits(members, 3, tr!("planner.three"))}
                {view_availability(plan)}
            </div>
        }
    }
}

/// Replaces the current run with `session` and shows `status` in the status line. Does nothing for `None`.
fn open_session(session: Option<Session>, status: String, player: &mut Player) {
    if let Some(session) = session {
        player.status = Some(status);
        player.emit(Effect::ReplaceSession(Box::new(session), true));
    }
}

/// Joins the sizes of a partition's sides with `separator`, as in `3 | 2`.
fn format_side_sizes(sides: &[usize], separator: &str) -> String {
    let sizes: Vec<String> = sides.iter().map(usize::to_string).collect();
    sizes.join(separator)
}

/// Renders a labelled row of buttons for choosing a number from 1 to `max`.
fn view_number_picker(
    id: &'static str,
    name: Key,
    max: usize,
    chosen: usize,
    message: fn(usize) -> Message,
) -> Html {
    let segment =
        |number: usize| segment_button(number.to_string(), number == chosen, message(number));
    let numbers = (1..=max).map(segment);
    html! {
        <div class="field">
            <span {id}>{tr(name)}</span>
            <div class="segments" role="group" aria-labelledby={id}>{for numbers}</div>
        </div>
    }
}

/// Returns a paragraph explaining that an even cluster size tolerates no more failures than the odd size below it. The
/// example is the chosen size, paired with the next size up if it is odd, or the next size down if it is even.
fn explain_cluster_size(plan: State) -> String {
    let members = plan.member_count;
    let half = members / 2;
    let percent =
        |members| availability_percent(members, FAILURE_RATES_PER_10K[plan.failure_rate_index]);
    match members {
        1 => tr!("planner.one").to_owned(),
        _ if members % 2 == 1 => tr!(
            "planner.odd",
            more = (members + 1),
            quorum = majority(members + 1),
            tolerated = fault_tolerance(members)
        ),
        _ => tr!(
            "planner.even",
            n = members,
            quorum = majority(members),
            fewer = (members - 1),
            tolerated = fault_tolerance(members),
            percent = percent(members),
            before = percent(members - 1),
            half = half
        ),
    }
}

/// Renders a table of the ways to partition the cluster into `sides` sides.
fn view_splits(members: usize, sides: usize, title: &'static str) -> Html {
    let rows = splits(members, sides);
    if rows.is_empty() {
        return Html::default();
    }
    let rows = rows.into_iter().map(|NetworkSplit { sides, ways, spare }| {
        let (shape, short) = (format_side_sizes(&sides, " | "), format_side_sizes(&sides, "-"));
        let outcome = match spare {
            None => tr!("planner.none").to_owned(),
            Some(0) => tr!("planner.just", n = sides[0]),
            Some(spare) => tr!("planner.spare", n = sides[0], spare = spare),
        };
        let name = tr!("planner.try-shape", shape = shape);
        html! {
            <tr data-shape={short} data-stands={spare.is_some().to_string()}>
                <th scope="row">{shape}</th>
                <td>{outcome}</td>
                <td class="num">{ways}</td>
                <td><button type="button" class="btn" aria-label={name}
                    onclick={on_click(Message::SimulateSplit(sides))}>{tr!("planner.try")}</button></td>
            </tr>
        }
    });
    html! {
        <table class="cuts">
            <caption>{title}</caption>
            <thead><tr>
                <th scope="col">{tr!("planner.cut")}</th>
                <th scope="col">{tr!("planner.goes-on")}</th>
                <th scope="col" class="num">{tr!("planner.ways")}</th>
                <th scope="col"><span class="visually-hidden">{tr!("planner.try")}</span></th>
            </tr></thead>
            <tbody>{for rows}</tbody>
        </table>
    }
}

/// Formats a probability given in ten-thousandths as a percentage, without the `%` sign.
fn format_percent(chance: u32) -> String {
    match chance % 100 {
        0 => (chance / 100).to_string(),
        rest if rest % 10 == 0 => format!("{}.{}", chance / 100, rest / 10),
        rest => format!("{}.{rest:02}", chance / 100),
    }
}

fn view_availability(plan: State) -> Html {
    let chance = FAILURE_RATES_PER_10K[plan.failure_rate_index];
    let text = format_percent(chance);
    let choose = on_input(|index| Message::SetFailureRate(index.parse().unwrap_or_default()));
    let value_text = tr!("planner.chance-said", percent = text);
    let rows = (1..=MAX_CLUSTER_SIZE).map(|members| {
        let down = match yearly_downtime(members, chance) {
            Downtime::Days(n) => tr!("planner.days", n = n),
            Downtime::Hours(n) => tr!("planner.hours", n = n),
            Downtime::Minutes(n) => tr!("planner.minutes", n = n),
            Downtime::Seconds(0) => tr!("planner.moment").to_owned(),
            Downtime::Seconds(n) => tr!("planner.seconds", n = n),
        };
        let nines = nines(members, chance) / 100;
        let available = if nines > 7 {
            tr!("planner.nines", n = nines)
        } else {
            availability_percent(members, chance) + " %"
        };
        html! {
            <tr aria-current={(members == plan.member_count).then_some("true")}>
                <th scope="row" class="num">{members}</th>
                <td class="num">{majority(members)}</td>
                <td class="num">{fault_tolerance(members)}</td>
                <td class="num" data-available={members.to_string()}>{available}</td>
                <td class="num">{down}</td>
            </tr>
        }
    });
    html! {
        <>
            <h2>{tr!("planner.availability")}</h2>
            <div class="field">
                <label for="planner-chance">{tr!("planner.chance")}</label>
                <output for="planner-chance" class="mono">{text}{" %"}</output>
                <input id="planner-chance" type="range" min="0" max={(FAILURE_RATES_PER_10K.len() - 1).to_string()}
                    value={plan.failure_rate_index.to_string()} oninput={choose} aria-valuetext={value_text} />
            </div>
            {view_nines_chart(plan.member_count, chance)}
            <table class="availability" id="planner-table">
                <caption class="visually-hidden">{tr!("planner.availability")}</caption>
                <thead><tr>
                    <th scope="col" class="num">{tr!("planner.members")}</th>
                    <th scope="col" class="num">{tr!("planner.col-quorum")}</th>
                    <th scope="col" class="num">{tr!("planner.col-fail")}</th>
                    <th scope="col" class="num">{tr!("planner.col-available")}</th>
                    <th scope="col" class="num">{tr!("planner.col-down")}</th>
                </tr></thead>
                <tbody>{for rows}</tbody>
            </table>
            <p class="faint">{tr!("planner.independent")}</p>
        </>
    }
}

/// Renders a bar chart of availability by cluster size, on a logarithmic "number of nines" axis.
fn view_nines_chart(chosen: usize, chance: u32) -> Html {
    /// The width of the chart and the height of its plot area.
    const SIZE_PX: (u32, u32) = (332, 120);
    /// The left and bottom margins for the axis labels.
    const MARGIN_PX: (u32, u32) = (58, 16);
    let all: Vec<u32> = (1..=MAX_CLUSTER_SIZE)
        .map(|members| nines(members, chance))
        .collect();
    let max = all.iter().max().copied().unwrap_or_default();
    let lines = max.div_ceil(100).max(1);
    let grid_step = lines.div_ceil(6);
    let top = lines.div_ceil(grid_step) * grid_step * 100;
    let height = |nines: u32| nines * SIZE_PX.1 / top;
    let grid = (0..=top / 100).step_by(grid_step as usize).map(|nines| {
        let y = 8 + SIZE_PX.1 - height(nines * 100);
        let text = match nines {
            0 => "0 %".to_owned(),
            1 => "90 %".to_owned(),
            2 => "99 %".to_owned(),
            more if more <= 5 => format!("99.{} %", "9".repeat(more as usize - 2)),
            more => tr!("planner.nines", n = more),
        };
        html! {
            <>
                <path d={format!("M{} {y}H{}", MARGIN_PX.0, SIZE_PX.0)} />
                <text x={(MARGIN_PX.0 - 6).to_string()} y={(y + 4).to_string()} text-anchor="end">{text}</text>
            </>
        }
    });
    let step = (SIZE_PX.0 - MARGIN_PX.0) / MAX_CLUSTER_SIZE as u32;
    let bars = all.iter().enumerate().map(|(index, nines)| {
        let members = index + 1;
        let (x, bar_height) = (MARGIN_PX.0 + index as u32 * step + 5, height(*nines).max(1));
        let kind = match members % 2 {
            _ if members == chosen => "bar chosen",
            0 => "bar even",
            _ => "bar",
        };
        html! {
            <>
                <rect class={kind} x={x.to_string()} y={(8 + SIZE_PX.1 - bar_height).to_string()}
                    width={(step - 10).to_string()} height={bar_height.to_string()} />
                <text x={(x + step / 2 - 5).to_string()} y={(8 + SIZE_PX.1 + MARGIN_PX.1 - 2).to_string()}
                    text-anchor="middle">{members}</text>
            </>
        }
    });
    html! {
        <svg class="plot" viewBox={format!("0 0 {} {}", SIZE_PX.0, 8 + SIZE_PX.1 + MARGIN_PX.1)} role="img"
            aria-label={tr!("planner.plot", percent = format_percent(chance))} aria-describedby="planner-table">
            {for grid}{for bars}
        </svg>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorum_cluster::WorldOptions;

    #[test]
    fn simulating_a_split_opens_a_run_and_keeps_the_form() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let (mut state, mut player) = (State::default(), Player::new(session));
        state.update(Message::SetMembers(6), &mut player);
        state.update(Message::SimulateSplit(vec![3, 3]), &mut player);
        let [Effect::ReplaceSession(session, true)] = &player.take_effects()[..] else {
            panic!("expected a new run that plays");
        };
        assert_eq!(session.options().members, 6);
        assert!(session.is_live());
        assert!(player.status.as_ref().unwrap().contains("3 | 3"));
        assert_eq!(state.member_count, 6);
        state.update(Message::SimulateSplit(vec![]), &mut player);
        assert!(player.take_effects().is_empty());
        state.update(Message::SetMembers(99), &mut player);
        state.update(Message::SetFailureRate(99), &mut player);
        assert_eq!(state.member_count, MAX_CLUSTER_SIZE);
        assert_eq!(state.failure_rate_index, FAILURE_RATES_PER_10K.len() - 1);
    }

    #[test]
    fn simulating_zone_loss_opens_a_run_and_keeps_the_form() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let (mut state, mut player) = (State::default(), Player::new(session));
        state.update(Message::SimulateZoneLoss(Zone::B), &mut player);
        let [Effect::ReplaceSession(session, true)] = &player.take_effects()[..] else {
            panic!("expected a new run that plays");
        };
        assert_eq!(session.options().members, 5);
        assert!(player.status.is_some());
        state.update(Message::SetZones(99), &mut player);
        assert_eq!(state.zone_count, MAX_ZONES);
        state.update(Message::SetZones(1), &mut player);
        state.update(Message::SimulateZoneLoss(Zone::A), &mut player);
        assert!(player.take_effects().is_empty());
    }
}
