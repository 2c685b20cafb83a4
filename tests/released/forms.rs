//! What the forms of the page show and do by their released names: `forms.txt` says it, written by the release itself.
//! Only wording may differ from it, and `reworded.txt` lists each such change.

use quorum::cluster::{Action, Address, ClientId, World, WorldOptions};
use quorum::raft::NodeId;
use quorum::sim::SimTime;
use quorum::timeline::Session;
use quorum::view::deeds::{Deed, KNOBS, Section, Target, Way, action, deeds, usual};
use quorum::view::frame;
use quorum::view::geometry::StageLayout;
use quorum::view::settings::{GROUPS, PRESETS, SETTINGS, Setting, preset, set, written};
use quorum::view::wall::{meets_wall, walled, walls};
use quorum::words::{Key, Language, other, say, speak, translate};
use std::fmt::Write;

/// Lines of text.
#[derive(Default)]
struct Paper(String);

impl Paper {
    fn line(&mut self, line: std::fmt::Arguments<'_>) {
        writeln!(self.0, "{line}").unwrap();
    }
}

macro_rules! line {
    ($paper:ident, $($what:tt)*) => { $paper.line(format_args!($($what)*)) };
}

const A: Address = Address::Member(NodeId(1));
const B: Address = Address::Member(NodeId(2));

fn world() -> World {
    let mut world = World::new(WorldOptions::with_members(3), 7).unwrap();
    world.advance_to(SimTime(400_000));
    world
}

fn the_numbers_of_deeds(paper: &mut Paper) {
    for (place, knob) in KNOBS.iter().enumerate() {
        let (unit, range) = (knob.unit, knob.least..=knob.most);
        line!(
            paper,
            "knob {place}: {}, {unit:?}, {} in {range:?}",
            say(knob.name),
            knob.usual
        );
    }
    for section in Section::FORM {
        line!(paper, "section {section:?}: {}", say(section.title()));
    }
}

/// What is offered, what it would do with several numbers, and what sets it back.
fn deeds_of(paper: &mut Paper, world: &World, target: Target, way: Way) {
    line!(paper, "{target:?}, {way:?}");
    for view in deeds(world, target, way) {
        let deed: Deed = view.deed;
        let (name, section, knobs) = (say(deed.name()), deed.section(), deed.knobs());
        line!(
            paper,
            "  {deed:?}: {name}, {section:?} {knobs:?}, ends {}, changed {}, refused {:?}",
            view.can_end,
            view.changed,
            view.refused
        );
        for values in [&[][..], &[11, 12, 13]] {
            let action = format!("{:?}", action(world, target, way, deed, values));
            // The type was called so.
            line!(
                paper,
                "    {values:?}: {}",
                action.replace("Workload {", "Load {")
            );
        }
        if let Some(values) = usual(world, target, way, deed) {
            line!(paper, "    back: {values:?}");
        }
    }
}

fn all_deeds(paper: &mut Paper) {
    let mut world = world();
    let flight = world.flights().next().map(|(id, _)| id).unwrap();
    let targets = [
        Target::Network,
        Target::Member(NodeId(1)),
        Target::Link(A, B),
        Target::Message(flight),
        Target::Client(ClientId(2)),
    ];
    for target in targets {
        deeds_of(paper, &world, target, Way::Both);
    }
    // All that can be, one after another, and what is to be done then.
    for target in targets {
        for view in deeds(&world, target, Way::There) {
            let values: Vec<i64> = view.deed.knobs().iter().map(|i| KNOBS[*i].usual).collect();
            let action: Action = action(&world, target, Way::There, view.deed, &values);
            let _ = world.act(action);
        }
    }
    for target in targets {
        deeds_of(paper, &world, target, Way::Back);
        deeds_of(paper, &world, target, Way::There);
    }
}

fn the_options_of_a_cluster(paper: &mut Paper) {
    for group in GROUPS {
        let (from, to) = group.settings;
        line!(paper, "{}", say(group.title));
        for (place, setting) in SETTINGS.iter().enumerate().take(to).skip(from) {
            let kind = match setting {
                Setting::Number(knob) => {
                    let range = knob.least..=knob.most;
                    format!("{:?}, {} in {range:?}", knob.unit, knob.usual)
                }
                Setting::Limit(_) => "limit".to_owned(),
                Setting::Switch(_) => "switch".to_owned(),
            };
            line!(paper, "  {place}: {}, {kind}", say(setting.name()));
            for text in ["soon", "-1", "", "on", "7", "99999999999999"] {
                let mut options = WorldOptions::default();
                let answer = set(&mut options, place, text);
                line!(
                    paper,
                    "    {text:?}: {answer:?}, {}",
                    written(&options)[place]
                );
            }
        }
    }
    for place in 0..=PRESETS.len() {
        let name = PRESETS.get(place).map(|name| say(*name));
        line!(paper, "{name:?}: {:?}", written(&preset(place)));
    }
}

fn the_walls_of_a_cut(paper: &mut Paper) {
    let ids: Vec<NodeId> = (1..=5).map(NodeId).collect();
    let layout = StageLayout::new(&ids, 800.0, 600.0);
    for groups in [[vec![1, 2, 3], vec![4, 5]], [vec![1, 3, 5], vec![2, 4]]] {
        let groups = groups.map(|group| group.into_iter().map(NodeId).collect::<Vec<_>>());
        let mut session = Session::new(WorldOptions::with_members(5), 7).unwrap();
        let cut = Action::Partition {
            groups: groups.to_vec(),
        };
        session.act(cut).unwrap();
        let frame = frame(&session);
        line!(paper, "{:?}", walled(&frame.groups, &frame.links));
        let walls = walls(&layout, &groups);
        for wall in &walls {
            line!(paper, "  {:?}: {}", wall.behind, wall.path());
        }
        for to in &layout.members[1..] {
            let way = meets_wall(&walls, layout.members[0].at, to.at);
            line!(paper, "  to {}: {way:.3?}", to.id.0);
        }
    }
}

/// What the program says in English, in the language that is spoken.
fn translations(paper: &mut Paper) {
    for text in [
        "infra2 is paused; resume it first",
        "there is no member infra9; this cluster has infra1 to infra3",
        "there is no client Q; clients are named A to Z",
        "the latency of the network can be an hour at most, not 7200000000 microseconds",
        "this recording has an impossible value: a share of messages",
        "the options of this recording are impossible: a cluster here has 1 to 25 members, not 0",
        "infra1 has commit index 5",
        "Log Matching is violated: infra1 in term 2 has an entry of term 1 at index 5 (step 7, 0.012 s), but nobody (step 8, 0.013 s)",
        "Linearizability",
        "etcdserver: no leader",
        "",
    ] {
        line!(paper, "{text}\n  {}", translate(text));
    }
    for key in [
        "rule.commit-own-term",
        "rule.pre-vote.without",
        "no.such.key",
    ] {
        line!(paper, "{key}: {}", other(key, "as it was"));
    }
    for key in ["write.title", "deed.crash", "deed.start-load", "left.title"] {
        line!(paper, "{key}: {}", say(Key::named(key)));
    }
}

/// Returns `forms.txt` with the replacements from `reworded.txt` applied.
fn expected() -> String {
    let mut forms = include_str!("forms.txt").to_owned();
    let table = include_str!("reworded.txt").lines();
    for row in table.filter(|row| !row.is_empty() && !row.starts_with('#')) {
        let row = row.replace("\\n", "\n");
        let (released, current) = row.split_once(" => ").expect("a row has two texts");
        assert!(forms.contains(released), "unused row: {row}");
        forms = forms.replace(released, current);
    }
    forms
}

#[test]
fn forms_are_as_they_were() {
    let mut paper = Paper::default();
    all_deeds(&mut paper);
    the_options_of_a_cluster(&mut paper);
    the_walls_of_a_cut(&mut paper);
    for language in [Language::English, Language::Portuguese] {
        speak(language);
        line!(paper, "\n{}\n", language.name());
        the_numbers_of_deeds(&mut paper);
        translations(&mut paper);
    }
    assert_eq!(paper.0, expected());
}
