//! The quorum planner: how many failures a cluster tolerates, which cuts leave a quorum, and how often there is one.

mod zones;

use crate::raft::quorum::majority;
use crate::timeline::Session;
use crate::ui::elements::{button, click, segment, typing};
use crate::ui::run::{Effect, Run, Tool};
use crate::view::planner::{
    DEFAULT_RATE_INDEX, Downtime, FAILURE_RATES_PER_10K, MAX_CLUSTER_SIZE, MAX_ZONES, Split,
    availability_percent, cluster_with_lost_zone, fault_tolerance, nines, split_cluster, splits,
    yearly_downtime,
};
use crate::view::topology::Zone;
use crate::words::{Key, key, tr};
use yew::prelude::*;

/// What a person can ask of the planner.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// Plan for this many members.
    Members(usize),
    /// Plan with the chance of failure at this place of [`FAILURE_RATES_PER_10K`].
    Chance(usize),
    /// Start a cluster that is split into sides of these sizes.
    Try(Vec<usize>),
    /// Spread the members over this many zones.
    Zones(usize),
    /// Start a cluster that is spread like this, and cut this zone off.
    Lose(Zone),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct State {
    members: usize,
    /// The index in [`FAILURE_RATES_PER_10K`] of the chance that a member fails.
    chance: usize,
    /// Over how many zones the members are spread.
    zones: usize,
}

impl Default for State {
    fn default() -> State {
        State {
            members: 5,
            chance: DEFAULT_RATE_INDEX,
            zones: MAX_ZONES,
        }
    }
}

impl Tool for State {
    type Message = Message;

    fn update(&mut self, message: Message, run: &mut Run) {
        match message {
            Message::Members(members) => self.members = members.clamp(1, MAX_CLUSTER_SIZE),
            Message::Chance(chance) => self.chance = chance.min(FAILURE_RATES_PER_10K.len() - 1),
            Message::Try(sides) => {
                let words = match sides[..] {
                    [all] => tr!("planner.started", n = all),
                    _ => tr!("planner.tried", shape = shape(&sides, " | ")),
                };
                watch(split_cluster(&sides).ok(), words, run);
            }
            Message::Zones(zones) => self.zones = zones.clamp(1, MAX_ZONES),
            Message::Lose(zone) => {
                let words = tr!("planner.lost", zone = zone.letter());
                watch(
                    cluster_with_lost_zone(self.members, self.zones, zone),
                    words,
                    run,
                );
            }
        }
    }

    fn view(&self, _: &Run) -> Html {
        let (plan, members) = (*self, self.members);
        let (quorum, may_fail) = (majority(members), fault_tolerance(members));
        let start = tr!("planner.start", n = members);
        html! {
            <div class="sect planner" data-testid="planner">
                {numbers("planner-members", key!("planner.members"), MAX_CLUSTER_SIZE, members, Message::Members)}
                <div class="planner-sum" role="status">
                    <p><b data-testid="planner-quorum">{quorum}</b>
                        {tr!("planner.quorum", n = members)}</p>
                    <p><b data-testid="planner-tolerated">{may_fail}</b>{tr!("planner.tolerated")}</p>
                </div>
                <p data-testid="planner-why">{why(plan)}</p>
                {button("btn primary", start, Message::Try(vec![members]))}
                {zones::view(members, plan.zones)}
                {cuts(members, 2, tr!("planner.two"))}
                {cuts(members, 3, tr!("planner.three"))}
                {availability(plan)}
            </div>
        }
    }
}

/// Shows this cluster, if it is possible, and says what it is.
fn watch(session: Option<Session>, words: String, run: &mut Run) {
    if let Some(session) = session {
        run.status = Some(words);
        run.ask(Effect::Adopt(Box::new(session), true));
    }
}

/// The sizes of the sides, joined by `between`.
fn shape(sides: &[usize], between: &str) -> String {
    let sizes: Vec<String> = sides.iter().map(usize::to_string).collect();
    sizes.join(between)
}

/// The choice of a number from 1 to `most`.
fn numbers(
    id: &'static str,
    name: Key,
    most: usize,
    chosen: usize,
    message: fn(usize) -> Message,
) -> Html {
    let segment = |number: usize| segment(number.to_string(), number == chosen, message(number));
    let numbers = (1..=most).map(segment);
    html! {
        <div class="field">
            <span {id}>{tr(name)}</span>
            <div class="segments" role="group" aria-labelledby={id}>{for numbers}</div>
        </div>
    }
}

/// Explains the chosen number of members: an even one tolerates no more failures than the odd one below it.
fn why(plan: State) -> String {
    let members = plan.members;
    let half = members / 2;
    let percent = |members| availability_percent(members, FAILURE_RATES_PER_10K[plan.chance]);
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

/// A table of the ways to cut the members into this many sides.
fn cuts(members: usize, sides: usize, title: &'static str) -> Html {
    let rows = splits(members, sides);
    if rows.is_empty() {
        return Html::default();
    }
    let rows = rows.into_iter().map(|Split { sides, ways, spare }| {
        let (shape, short) = (shape(&sides, " | "), shape(&sides, "-"));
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
                    onclick={click(Message::Try(sides))}>{tr!("planner.try")}</button></td>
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

/// A chance in ten-thousandths, in percent.
fn percent(chance: u32) -> String {
    match chance % 100 {
        0 => (chance / 100).to_string(),
        rest if rest % 10 == 0 => format!("{}.{}", chance / 100, rest / 10),
        rest => format!("{}.{rest:02}", chance / 100),
    }
}

fn availability(plan: State) -> Html {
    let chance = FAILURE_RATES_PER_10K[plan.chance];
    let text = percent(chance);
    let choose = typing(|place| Message::Chance(place.parse().unwrap_or_default()));
    let said = tr!("planner.chance-said", percent = text);
    let rows = (1..=MAX_CLUSTER_SIZE).map(|members| {
        let down = match yearly_downtime(members, chance) {
            Downtime::Days(n) => tr!("planner.days", n = n),
            Downtime::Hours(n) => tr!("planner.hours", n = n),
            Downtime::Minutes(n) => tr!("planner.minutes", n = n),
            Downtime::Seconds(0) => tr!("planner.moment").to_owned(),
            Downtime::Seconds(n) => tr!("planner.seconds", n = n),
        };
        let nines = nines(members, chance) / 100;
        let available = match nines > 7 {
            true => tr!("planner.nines", n = nines),
            false => availability_percent(members, chance) + " %",
        };
        html! {
            <tr aria-current={(members == plan.members).then_some("true")}>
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
                    value={plan.chance.to_string()} oninput={choose} aria-valuetext={said} />
            </div>
            {plot(plan.members, chance)}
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

/// The availability as bars, one nine more on each line.
fn plot(chosen: usize, chance: u32) -> Html {
    /// Width, height of the bars, and room at the left and below.
    const SIZE: (u32, u32) = (332, 120);
    const ROOM: (u32, u32) = (58, 16);
    let all: Vec<u32> = (1..=MAX_CLUSTER_SIZE)
        .map(|members| nines(members, chance))
        .collect();
    let most = all.iter().max().copied().unwrap_or_default();
    let lines = most.div_ceil(100).max(1);
    let each = lines.div_ceil(6);
    let top = lines.div_ceil(each) * each * 100;
    let height = |nines: u32| nines * SIZE.1 / top;
    let grid = (0..=top / 100).step_by(each as usize).map(|nines| {
        let y = 8 + SIZE.1 - height(nines * 100);
        let text = match nines {
            0 => "0 %".to_owned(),
            1 => "90 %".to_owned(),
            2 => "99 %".to_owned(),
            more if more <= 5 => format!("99.{} %", "9".repeat(more as usize - 2)),
            more => tr!("planner.nines", n = more),
        };
        html! {
            <>
                <path d={format!("M{} {y}H{}", ROOM.0, SIZE.0)} />
                <text x={(ROOM.0 - 6).to_string()} y={(y + 4).to_string()} text-anchor="end">{text}</text>
            </>
        }
    });
    let step = (SIZE.0 - ROOM.0) / MAX_CLUSTER_SIZE as u32;
    let bars = all.iter().enumerate().map(|(place, nines)| {
        let members = place + 1;
        let (x, tall) = (ROOM.0 + place as u32 * step + 5, height(*nines).max(1));
        let kind = match members % 2 {
            _ if members == chosen => "bar chosen",
            0 => "bar even",
            _ => "bar",
        };
        html! {
            <>
                <rect class={kind} x={x.to_string()} y={(8 + SIZE.1 - tall).to_string()}
                    width={(step - 10).to_string()} height={tall.to_string()} />
                <text x={(x + step / 2 - 5).to_string()} y={(8 + SIZE.1 + ROOM.1 - 2).to_string()}
                    text-anchor="middle">{members}</text>
            </>
        }
    });
    html! {
        <svg class="plot" viewBox={format!("0 0 {} {}", SIZE.0, 8 + SIZE.1 + ROOM.1)} role="img"
            aria-label={tr!("planner.plot", percent = percent(chance))} aria-describedby="planner-table">
            {for grid}{for bars}
        </svg>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::WorldOptions;

    #[test]
    fn a_split_is_tried_and_the_plan_stays() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let (mut state, mut run) = (State::default(), Run::new(session));
        state.update(Message::Members(6), &mut run);
        state.update(Message::Try(vec![3, 3]), &mut run);
        let [Effect::Adopt(session, true)] = &std::mem::take(&mut run.effects)[..] else {
            panic!("a run is to be watched");
        };
        assert_eq!(session.options().members, 6);
        assert!(session.is_live());
        assert!(run.status.as_ref().unwrap().contains("3 | 3"));
        assert_eq!(state.members, 6);
        state.update(Message::Try(vec![]), &mut run);
        assert!(run.effects.is_empty());
        state.update(Message::Members(99), &mut run);
        state.update(Message::Chance(99), &mut run);
        assert_eq!(
            (state.members, state.chance),
            (MAX_CLUSTER_SIZE, FAILURE_RATES_PER_10K.len() - 1)
        );
    }

    #[test]
    fn a_zone_is_lost_and_the_plan_stays() {
        let session = Session::new(WorldOptions::with_members(3), 7).unwrap();
        let (mut state, mut run) = (State::default(), Run::new(session));
        state.update(Message::Lose(Zone::B), &mut run);
        let [Effect::Adopt(session, true)] = &std::mem::take(&mut run.effects)[..] else {
            panic!("a run is to be watched");
        };
        assert_eq!(session.options().members, 5);
        assert!(run.status.is_some());
        state.update(Message::Zones(99), &mut run);
        assert_eq!(state.zones, MAX_ZONES);
        state.update(Message::Zones(1), &mut run);
        state.update(Message::Lose(Zone::A), &mut run);
        assert!(run.effects.is_empty());
    }
}
