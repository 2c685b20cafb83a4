//! Reads the recorded incidents as people have them: one member's log, two of three, only the running container, the last
//! lines, only warnings, or a night that is not over. Whoever knows less may say less, and less exactly, but nothing
//! false. And what the lines do show still has to be told.

mod support;

use quorum_incident::{Finding, Incident, What, stamp};
use stamp::{SECOND, Timestamp};
use support::{Deed, truth};

/// A time in which something was done to a member, or to all if it is `None`.
struct Stretch {
    member: Option<usize>,
    from: Timestamp,
    to: Option<Timestamp>,
}

/// What was done, as stretches of time. Members are numbered from 0, as their names are from 1.
#[derive(Default)]
struct Truth {
    began: Timestamp,
    down: Vec<Stretch>,
    paused: Vec<Stretch>,
    slow: Vec<Stretch>,
    /// Each with the links that were cut.
    cuts: Vec<(Stretch, Vec<(usize, usize)>)>,
    moved: Vec<Timestamp>,
    full: Option<Timestamp>,
    added: Vec<usize>,
    removed: Vec<usize>,
}

/// How far a time can be off: nobody logs a thing at once.
const SLACK: i64 = 5 * SECOND / 2;

impl Truth {
    fn new(deeds: &[Deed]) -> Truth {
        let mut truth = Truth {
            began: deeds[0].at,
            ..Truth::default()
        };
        for deed in deeds {
            let begin = |member: Option<usize>| Stretch {
                member,
                from: deed.at,
                to: None,
            };
            let end = |stretches: &mut Vec<Stretch>| {
                let open = |stretch: &&mut Stretch| {
                    stretch.to.is_none() && stretch.member == Some(deed.member())
                };
                stretches.iter_mut().find(open).unwrap().to = Some(deed.at);
            };
            match &deed.did[..] {
                "killed" | "stopped" => truth.down.push(begin(Some(deed.member()))),
                "restarted" => end(&mut truth.down),
                "paused" => truth.paused.push(begin(Some(deed.member()))),
                "resumed" => end(&mut truth.paused),
                "slow disk" => truth.slow.push(begin(Some(deed.member()))),
                "disk as before" => end(&mut truth.slow),
                "cut" => truth.cuts.push((begin(None), deed.links())),
                "mended" => truth.cuts.last_mut().unwrap().0.to = Some(deed.at),
                "full" => truth.full = Some(deed.at),
                "moved the lead" => truth.moved.push(deed.at),
                "added" => truth.added.push(deed.member()),
                "removed" => truth.removed.push(deed.member()),
                _ => {}
            }
        }
        truth
    }

    fn was(&self, stretches: &[Stretch], member: usize, from: Timestamp, to: Timestamp) -> bool {
        stretches
            .iter()
            .any(|stretch| stretch.member == Some(member) && stretch.meets(from, to, SLACK))
    }

    fn is_cut(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let mut cuts = self.cuts.iter();
        cuts.any(|(stretch, links)| {
            let has = |(one, other): &(usize, usize)| [*one, *other].contains(&member);
            stretch.meets(from, to, SLACK) && links.iter().any(has)
        })
    }

    fn is_in_trouble(&self, member: usize, from: Timestamp, to: Timestamp) -> bool {
        let lists = [&self.down, &self.paused, &self.slow];
        lists.iter().any(|list| self.was(list, member, from, to))
            || self.is_cut(member, from, to)
            || self.added.contains(&member)
            || self.removed.contains(&member)
    }

    /// Whether some members reached each other at this moment and were a majority of all.
    fn had_majority(&self, members: usize, at: Timestamp) -> bool {
        let is = |list: &[Stretch], member| {
            let mut list = list.iter().filter(|stretch| stretch.member == Some(member));
            list.any(|stretch| stretch.meets(at, at, 0))
        };
        let runs = |member: usize| !is(&self.down, member) && !is(&self.paused, member);
        let now = self
            .cuts
            .iter()
            .filter(|(stretch, _)| stretch.meets(at, at, 0));
        let lost: Vec<(usize, usize)> = now.flat_map(|(_, links)| links.clone()).collect();
        (0..1_u32 << members).any(|group| {
            let mut inside = (0..members).filter(|member| group & 1 << member != 0);
            let reaches = |(one, other)| one == other || !lost.contains(&(one, other));
            let all: Vec<usize> = inside.by_ref().collect();
            let mut pairs = all
                .iter()
                .flat_map(|one| all.iter().map(move |other| (*one, *other)));
            all.len() > members / 2 && all.iter().all(|member| runs(*member)) && pairs.all(reaches)
        })
    }
}

impl Stretch {
    fn meets(&self, from: Timestamp, to: Timestamp, slack: i64) -> bool {
        self.from - slack <= to && from <= self.to.unwrap_or(Timestamp::MAX - slack) + slack
    }
}

/// Whether the finding says nothing that did not happen. `members`: for each member of the incident its number in the truth.
/// `elections`: when leaders were elected, by the complete logs. `last`: when the lines end.
fn is_true(
    finding: &Finding,
    truth: &Truth,
    members: &[usize],
    elections: &[Timestamp],
    voters: usize,
    last: Timestamp,
) -> bool {
    let (at, until) = (finding.from, finding.until.unwrap_or(finding.from));
    let of: Vec<usize> = finding
        .members
        .iter()
        .map(|place| members[*place])
        .collect();
    let all = |list: &[Stretch], until| of.iter().all(|one| truth.was(list, *one, at, until));
    let is_told = match finding.what {
        // Before the first moment that is known, the members start.
        _ if at < truth.began - SECOND => return true,
        What::Killed | What::Failed { .. } | What::Stopped { .. } | What::Gone(_) => {
            let came_back = truth.down.iter().any(|stretch| {
                let back = stretch.to.filter(|to| last - to > 4 * SECOND);
                stretch.member.is_some_and(|member| of.contains(&member))
                    && back.is_some()
                    && stretch.meets(at, at, SLACK)
            });
            all(&truth.down, finding.from_latest) && (finding.until.is_some() || !came_back)
        }
        What::Paused => all(&truth.paused, until),
        What::CutOff { ref others, .. } => truth.cuts.iter().any(|(stretch, links)| {
            let is_cut = |one: usize, other: usize| {
                links.contains(&(one, other)) || links.contains(&(other, one))
            };
            let is_apart = |one: &usize| others.iter().all(|other| is_cut(*one, members[*other]));
            stretch.meets(at, until.max(finding.from_latest), SLACK) && of.iter().all(is_apart)
        }),
        What::LostContact | What::Unreachable { .. } => {
            of.iter().any(|one| truth.is_in_trouble(*one, at, until))
        }
        What::SlowDisk { .. } => all(&truth.slow, until),
        What::NoMajority => {
            let stop = finding.until.unwrap_or(last).min(last);
            let shares = [3, 5, 7].map(|tenths| at + (stop - at) * tenths / 10);
            !shares
                .iter()
                .any(|moment| truth.had_majority(voters, *moment))
        }
        What::NoSpace => truth.full.is_some_and(|full| at >= full - SLACK),
        What::Corrupt | What::Certificate { .. } | What::Foreign | What::ClockWrong { .. } => false,
        What::Added => of.iter().all(|one| truth.added.contains(one)),
        What::Removed => of.iter().all(|one| truth.removed.contains(one)),
        What::Moved { .. } => {
            let mut moved = truth.moved.iter();
            moved.any(|moved| (moved - at).abs() < SLACK)
                || of.iter().all(|one| truth.was(&truth.down, *one, at, at))
        }
        _ => true,
    };
    let change = finding.change.filter(|change| {
        change.next.is_some()
            && change.without >= 0
            && !change.in_order
            && finding.what != What::Began
    });
    is_told
        && change.is_none_or(|change| {
            let elected = finding.from_latest + change.without;
            elections
                .iter()
                .any(|one| (one - elected).abs() < 3 * SECOND / 2)
        })
}

/// The lines of some members, by name.
type Logs = Vec<(String, Vec<String>)>;

fn time(line: &str) -> Option<Timestamp> {
    let rest = line
        .split_once("\"ts\":\"")
        .map_or(line.trim_start_matches("WARNING: "), |(_, rest)| rest);
    stamp::full(rest).map(|(stamp, _)| stamp.at)
}

/// What somebody might have of these logs, with a name for it.
fn readings(logs: &Logs, deeds: &[Deed]) -> Vec<(String, Logs)> {
    let count = logs.len();
    let groups = (1..1_u32 << count).filter(|group| {
        let size = group.count_ones() as usize;
        size == 1 || size == count || size == 2 && count == 3
    });
    let mut all = Vec::new();
    for group in groups {
        let some = logs.iter().enumerate();
        let some: Logs = some
            .filter(|(place, _)| group & 1 << place != 0)
            .map(|(_, log)| log.clone())
            .collect();
        let names: Vec<&str> = some.iter().map(|(name, _)| &name[..]).collect();
        let names = names.join("+");
        let mut add = |what: String, keep: &dyn Fn(&[String]) -> Vec<String>| {
            let kept: Logs = some
                .iter()
                .map(|(name, lines)| (name.clone(), keep(lines)))
                .filter(|(_, lines)| !lines.is_empty())
                .collect();
            if !kept.is_empty() {
                all.push((format!("{names}{what}"), kept));
            }
        };
        add(String::new(), &|lines| lines.to_vec());
        for last in [24, 60] {
            add(format!(", last {last} lines"), &|lines| {
                lines[lines.len().saturating_sub(last)..].to_vec()
            });
        }
        add(", warnings only".to_owned(), &|lines| {
            let warnings = lines
                .iter()
                .filter(|line| !line.contains("\"level\":\"info\""));
            warnings.cloned().collect()
        });
        add(", running process only".to_owned(), &|lines| {
            let start = lines
                .iter()
                .rposition(|line| line.contains("\"msg\":\"Running: \""));
            lines[start.unwrap_or(0)..].to_vec()
        });
        for deed in &deeds[1..deeds.len() - 1] {
            add(format!(", 6 s after “{}”", deed.did), &|lines| {
                let is_early = |line: &&String| time(line).unwrap_or(0) <= deed.at + 6 * SECOND;
                lines.iter().filter(is_early).cloned().collect()
            });
        }
    }
    all
}

fn read(logs: &Logs) -> Incident {
    let files: Vec<(String, String)> = logs
        .iter()
        .map(|(name, lines)| (name.clone(), lines.join("\n") + "\n"))
        .collect();
    support::read(&files, 1 << 16)
}

/// The members with a line that misses or loses another one, or a leader, in this time: writer, and whom it misses.
fn missed(logs: &Logs, ids: &[(String, usize)], from: Timestamp, to: Timestamp) -> Vec<usize> {
    let mut missed = Vec::new();
    for line in logs.iter().flat_map(|(_, lines)| lines) {
        let is_trouble = [
            "peer became inactive",
            "lost TCP streaming",
            "failed to reach",
        ]
        .iter()
        .any(|words| line.contains(words));
        if is_trouble && time(line).is_some_and(|at| (from..to).contains(&at)) {
            let peer = ids.iter().find(|(id, _)| {
                line.contains(&format!("peer-id\":\"{id}"))
                    || line.contains(&format!("remote-member-id\":\"{id}"))
            });
            missed.extend(peer.map(|(_, number)| *number));
        }
    }
    missed
}

#[test]
fn with_fewer_lines_nothing_false_is_said_and_what_they_show_is() {
    let (mut wrong, mut count) = (Vec::new(), 0);
    for name in support::names() {
        let deeds = truth(&name);
        let truth = Truth::new(&deeds);
        let logs: Logs = support::texts(&name)
            .into_iter()
            .map(|(name, text)| {
                (
                    name.replace(".log", ""),
                    text.lines().map(str::to_owned).collect(),
                )
            })
            .collect();
        let complete = read(&logs);
        let elections: Vec<Timestamp> = complete.reigns.iter().map(|reign| reign.from).collect();
        let number = |name: &str| name.trim_start_matches("infra").parse::<usize>().unwrap() - 1;
        let ids: Vec<(String, usize)> = complete
            .members
            .iter()
            .map(|member| (member.id.clone(), number(&member.name)))
            .collect();
        let voters = ids.len() - truth.added.len();
        let outages = support::outages(&deeds, &elections);
        for (label, lines) in readings(&logs, &deeds) {
            let incident = read(&lines);
            let told = quorum_incident::sentences::findings(&incident);
            let members: Vec<usize> = incident
                .members
                .iter()
                .map(|member| {
                    // Without any id the file tells whose lines they are.
                    let known = ids.iter().find(|(id, _)| *id == member.id);
                    known.map_or_else(|| number(&member.name), |known| known.1)
                })
                .collect();
            count += 1;
            let mut blame = |what: String| wrong.push(format!("{name} ({label}): {what}"));
            for member in &incident.members {
                if member.clock_ahead_us.abs() > SECOND.max(2 * member.clock_unsure_us) {
                    blame(format!("the clock of {} was right", member.name));
                }
            }
            let all: Vec<&str> = lines
                .iter()
                .flat_map(|(_, lines)| lines)
                .map(String::as_str)
                .collect();
            support::denials(&incident, &all)
                .into_iter()
                .for_each(&mut blame);
            support::wrong_outages(&incident, &outages)
                .into_iter()
                .for_each(&mut blame);
            let last = incident.span.1;
            for (finding, told) in incident.findings.iter().zip(&told) {
                if !is_true(finding, &truth, &members, &elections, voters, last) {
                    blame(format!("false: {}: {}", finding.what.name(), told.whole()));
                }
            }
            let stretches = [&truth.down, &truth.paused].into_iter().flatten();
            for stretch in stretches {
                let member = stretch.member.unwrap();
                let to = stretch.to.unwrap_or(last).min(last - 4 * SECOND);
                if !missed(&lines, &ids, stretch.from, to).contains(&member) {
                    continue;
                }
                let is_told = incident.findings.iter().any(|finding| {
                    let of = finding
                        .members
                        .iter()
                        .chain(finding.change.iter().map(|change| &change.before));
                    { of }.any(|place| members[*place] == member)
                        && stretch.meets(finding.from, finding.until.unwrap_or(last), SLACK)
                        && finding.what != What::Began
                });
                if !is_told {
                    blame(format!(
                        "it does not tell what happened to infra{}",
                        member + 1
                    ));
                }
            }
        }
    }
    assert!(count > 500, "{count}");
    assert!(
        wrong.is_empty(),
        "{} of {count} readings:\n{}",
        wrong.len(),
        wrong.join("\n")
    );
}
