use super::*;
use quorum_cluster::Action;
use quorum_lessons::{Guide, Homework, Lesson, SharedLesson, Submission, play};
use quorum_raft::NodeId;
use quorum_timeline::{Recording, Saved};

const LESSON: &str = "---\ntitle: Crashes\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 5 members seed 7\nwait until leader\n```\n\
    ## One\n```do\ngoal 1 are crashed\n```\n```quorum\ncrash infra1\n```\n## Read\nWords.\n\
    ## Three\n```do\ngoal 3 are crashed\n```\n```quorum\ncrash infra2 infra3\n```\n```explain\nWhy does it **stop**?\n```\n";
const WHY: &str = "Two of five, \"the rest\", are no majority.\nSo nothing commits.";

/// The run of somebody who waits so long in a step, and then crashes these members.
fn run(step: usize, wait_us: u64, crashes: &[u64]) -> Recording {
    let lesson = Lesson::parse(LESSON).unwrap();
    let (mut session, played) = play(&lesson).unwrap();
    let mut guide = Guide::new(lesson, played, &mut session);
    guide.open_step(step, &mut session);
    session.advance(wait_us);
    for member in crashes.iter().copied().map(NodeId) {
        session.act(Action::Crash { member }).unwrap();
    }
    session.recording()
}

/// Everything that the lesson asks for. Another time to wait makes other runs.
fn homework(by: &str, wait_us: u64, why: &str) -> Homework {
    let code = |step, crashes| {
        (
            step,
            Saved::from(run(step, wait_us, crashes)).to_base64url(),
        )
    };
    Homework {
        lesson: "crashes".to_owned(),
        by: by.to_owned(),
        runs: [code(0, &[2][..]), code(2, &[4, 5][..])].into(),
        explanations: [(Some(2), why.to_owned())].into(),
    }
}

fn link(homework: &Homework) -> String {
    format!(
        "https://quorum.example/?proofs{}",
        homework.to_link().unwrap()
    )
}

/// A class whose server has only the lesson `crashes`.
fn class(text: &str) -> Class {
    let mut class = Class::default();
    for name in class.paste(text) {
        match &name[..] {
            "crashes" => assert!(class.take(&name, LESSON)),
            _ => class.miss(&name),
        }
    }
    judge(&mut class);
    class
}

fn judge(class: &mut Class) {
    while class.has_work() {
        class.judge();
    }
}

fn table(text: &str) -> Table {
    tables(&class(text)).remove(0)
}

fn standings(table: &Table) -> Vec<String> {
    let rows = table.rows.iter();
    rows.map(|row| format!("{}: {}", row.name, row.standing))
        .collect()
}

#[test]
fn a_homework_comes_out_of_its_link_as_it_went_in() {
    let mut sent = homework("João & Zoë #2", 1_000, WHY);
    sent.explanations.insert(None, "r1=e2=&p=".to_owned());
    assert_eq!(Homework::from_link(&link(&sent)), Ok(sent));
}

#[test]
fn the_table_says_what_each_student_lacks() {
    let mut halfway = homework("Eva", 2_000, " \n");
    halfway.runs.remove(&2);
    let mut short = homework("Leo", 3_000, "No idea.");
    short
        .runs
        .insert(2, Saved::from(run(2, 0, &[4])).to_base64url());
    let all = [homework("Ana", 1_000, WHY), halfway, short];
    let table = table(
        &all.map(|it| format!("Hello, here it is: {}.\n", link(&it)))
            .concat(),
    );
    let expected = [
        "Ana: Finished.",
        "Eva: Missing: the task in step 3, the explanation in step 3.",
        "Leo: Missing: the task in step 3.",
    ];
    assert_eq!(standings(&table), expected);
    assert_eq!((table.finished(), table.done(0), table.done(1)), (1, 3, 1));
    let verdicts: Vec<&str> = table
        .rows
        .iter()
        .map(|row| row.cells[1].verdict())
        .collect();
    assert_eq!(verdicts, ["goal met", "not done", "goal not met"]);
    assert_eq!(table.rows[0].cells[1].explanation, WHY);
    assert!(
        table
            .rows
            .iter()
            .flat_map(|row| &row.cells)
            .all(|cell| cell.remarks.is_empty())
    );
}

#[test]
fn a_run_is_shown_from_just_before_the_first_action() {
    let table = table(&link(&homework("Ana", 5_000_000, WHY)));
    let Some((_, Verdict::Judged(_, began))) = table.rows[0].cells[1].run else {
        panic!("{table:?}");
    };
    let acted = run(2, 5_000_000, &[4]).end.time;
    assert!(
        (1..100_000).contains(&(acted.0 - began.0)),
        "{began:?} {acted:?}"
    );
}

#[test]
fn whoever_hands_in_the_link_of_another_has_a_row_and_both_are_named() {
    let ana = link(&homework("Ana", 1_000, WHY));
    let eva = link(&homework("Eva", 2_000, "No majority."));
    let leo = link(&homework("Leo", 3_000, "No majority."));
    let table = table(&format!(
        "Cai Lin\t{ana}\nAna Souza\t{ana}\nEva\t{eva}\nLeo\t{leo}\n"
    ));
    let [cai, ana, eva, _] = &table.rows[..] else {
        panic!("{table:?}");
    };
    assert_eq!(cai.remarks, ["Submitted under the name “Ana”."]);
    assert_eq!(
        cai.cells[1].remarks,
        ["Same run as Ana Souza.", "Same explanation as Ana Souza."]
    );
    assert_eq!(
        (&ana.cells[0].remarks[..], ana.remarks.len()),
        (&["Same run as Cai Lin.".to_owned()][..], 0)
    );
    assert!(
        eva.cells[1].remarks.is_empty(),
        "two words are the same by chance"
    );
}

#[test]
fn a_remark_names_three_and_counts_the_rest() {
    let links = ["A", "B", "C", "D", "E", "F"].map(|by| link(&homework(by, 0, "")));
    assert_eq!(
        table(&links.join("\n")).rows[1].cells[0].remarks,
        ["Same run as A, C, D and 2 more."]
    );
}

#[test]
fn a_link_that_has_lost_its_lesson_is_judged_when_another_brings_it() {
    let handout = SharedLesson::new(LESSON);
    let [ana, eva] = [("Ana", 0), ("Eva", 1_000)].map(|(by, wait_us)| {
        link(&Homework {
            lesson: handout.name(),
            ..homework(by, wait_us, WHY)
        })
    });
    let mut class = class(&ana);
    assert!(class.lacks());
    class.paste(&format!(
        "{ana} {eva}{}",
        handout.to_link().replace('#', "&")
    ));
    judge(&mut class);
    assert_eq!(
        standings(&tables(&class)[0]),
        ["Ana: Finished.", "Eva: Finished."]
    );
}

#[test]
fn the_exports_of_forms_are_read() {
    let (ana, eva) = (
        link(&homework("ana", 1_000, WHY)),
        link(&homework("", 2_000, WHY)),
    );
    let exports = [
        format!(
            "\u{feff}\"Timestamp\",\"Username\",\"Name the member that leads\",\"Your name\",\"Proof\"\r\n\
             \"2026/12/22 10:01:07 AM GMT-3\",\"a@example.org\",\"infra2,\nI think\",\"Ana Souza\",\"{ana}\"\r\n\
             \"2026/12/22 10:03:00 AM GMT-3\",\"e@example.org\",\"\",\"Eva Lima\",\"Here it is: {eva}\"\r\n\
             \"2026/12/22 10:04:00 AM GMT-3\",\"f@example.org\",\"I was ill\",\"Fin Ito\",\"\"\r\n"
        ),
        format!(
            "Nome;Sobrenome;Student ID;Resposta\nAna;Souza;17;{ana}\nEva;Lima;18;{eva}\nFin;Ito;19;-\n"
        ),
        format!(
            "2026-12-22 10:01\tinfra2\tAna Souza\t{ana}\n2026-12-22 10:03\tinfra1\tEva Lima\t{eva}\n2026-12-22 10:04\t\tFin Ito\t\n"
        ),
        format!(
            "When\tWho\tWhat\n22.12.2026\tAna Souza\t{ana}\n22.12.2026\tEva Lima\t{eva}\n\t\t\n23.12.2026\tFin Ito\tI was ill\n"
        ),
        format!(
            "Course name,To,Name,Your name,Proof\nRaft,t@example.org,Ana Souza,ana,{ana}\nRaft,t@example.org,,Eva Lima,{eva}\nRaft,t@example.org,Fin Ito,,\n"
        ),
        format!("Ana Souza\t{ana}\t\"So it goes\nEva Lima\t{eva}\t\nFin Ito\t\t\n"),
        format!(
            "sep=;\nHomework 3\n\nName;Proof\nAna Souza;Mine: {ana}\nEva Lima;Mine: {eva}\nFin Ito;\n"
        ),
        format!("Homework 3\t\nName\tProof\nAna Souza\t{ana}\nEva Lima\t{eva}\nFin Ito\t\n"),
    ];
    for export in &exports {
        let expected = [
            "Ana Souza: Finished.",
            "Eva Lima: Finished.",
            "Fin Ito: No submission.",
        ];
        assert_eq!(standings(&table(export)), expected, "{export}");
    }
    let ana = &table(&exports[0]).rows[0];
    assert_eq!(
        ana.details,
        ["a@example.org", "2026/12/22 10:01:07 AM GMT-3"]
    );
    assert_eq!(ana.other, ["Name the member that leads: infra2,\nI think"]);
}

#[test]
fn a_first_student_without_a_link_is_no_heading_and_a_message_is_no_table() {
    let ana = link(&homework("Ana", 1_000, WHY));
    assert_eq!(
        standings(&table(&format!("Fin\t\nAna\t{ana}"))),
        ["Fin: No submission.", "Ana: Finished."]
    );
    for message in [
        format!("Hello, teacher\nBest, {ana} and thanks"),
        format!("Dear\tteacher\n\t{ana}\n\"Ana"),
    ] {
        assert_eq!(standings(&table(&message)), ["Ana: Finished."], "{message}");
    }
    assert_eq!(tables(&class("Hello,\nI was ill. #sorry\n")), []);
}

#[test]
fn links_are_found_after_mail_programs_have_changed_them() {
    let handout = SharedLesson::new(LESSON);
    let mut sent = homework("Ana Souza", 1_000, WHY);
    sent.lesson = handout.name();
    let link = link(&sent) + &handout.to_link().replace('#', "&");
    let lines: Vec<&str> = link
        .as_bytes()
        .chunks(72)
        .map(|line| str::from_utf8(line).unwrap())
        .collect();
    let inside = percent_encoding::utf8_percent_encode(&link, percent_encoding::NON_ALPHANUMERIC);
    for text in [
        format!("({link})"),
        format!("[{link}]({link})"),
        format!("<a href=\"{}\">mine</a>", link.replace('&', "&amp;")),
        format!("> {}\n> Thanks", lines.join("\n> ")),
        format!("https://scanner.example/?url={inside}&data=05"),
    ] {
        let table = table(&text);
        assert_eq!(standings(&table), ["Ana Souza: Finished."], "{text}");
        assert_eq!(table.title, format!("Crashes ({})", handout.name()));
        assert_eq!(table.rows[0].remarks, [""; 0]);
    }
}

#[test]
fn a_link_that_has_lost_its_end_keeps_its_name() {
    let link = link(&homework("Ana", 1_000, WHY));
    let table = table(&link[..link.len() - 9]);
    assert_eq!(standings(&table), ["Ana: This submission can't be graded."]);
    assert!(table.rows[0].remarks[0].contains("corrupt"), "{table:?}");
}

#[test]
fn the_links_of_an_earlier_release_and_later_attempts_come_into_one_row() {
    let single = |step, crashes| {
        Submission::new("crashes", step, "Ana", &run(step, 0, crashes))
            .to_link()
            .unwrap()
    };
    let mut words = homework("ana", 0, WHY);
    words.runs.clear();
    let table = table(
        &[
            single(0, &[1][..]),
            single(2, &[4, 5]),
            single(2, &[4]),
            link(&words),
        ]
        .join("\n"),
    );
    assert_eq!(standings(&table), ["ana: Finished."]);
    assert_eq!(
        table.rows[0].remarks,
        ["There are 4 submissions under this name. The best run for each task counts."]
    );
}

#[test]
fn no_explanation_is_lost_when_a_name_comes_again() {
    let all =
        ["Because.", "Because. Really.", "No idea."].map(|why| link(&homework("Ana", 0, why)));
    let row = &table(&all.join("\n")).rows[0];
    assert_eq!(row.cells[1].explanation, "No idea.");
    assert_eq!(row.other, ["In an earlier submission: Because. Really."]);
}

#[test]
fn two_students_with_one_name_are_told_apart_by_their_addresses() {
    let ana = link(&homework("Ana", 1_000, WHY));
    let table = table(&format!(
        "Ana\ta@example.org\t{ana}\nAna\tb@example.org\t\n"
    ));
    assert_eq!(standings(&table), ["Ana: Finished.", "Ana: No submission."]);
}

#[test]
fn an_easier_lesson_passes_for_no_other() {
    let easier = SharedLesson::new(&LESSON.replace("goal 3 are", "goal 2 are"));
    let with = |by: &str, name: &str| {
        let mut sent = homework(by, 0, WHY);
        sent.runs
            .insert(2, Saved::from(run(2, 0, &[4])).to_base64url());
        name.clone_into(&mut sent.lesson);
        link(&sent) + &easier.to_link().replace('#', "&")
    };
    let honest = link(&homework("Ana", 1_000, WHY));
    let tables = tables(&class(
        &[with("Cai", &easier.name()), with("Leo", "crashes"), honest].join("\n"),
    ));
    let expected = [
        "Cai: This submission is for another lesson.",
        "Leo: Missing: the task in step 3.",
        "Ana: Finished.",
    ];
    assert_eq!(standings(&tables[0]), expected);
    assert_eq!(standings(&tables[1]), ["Cai: Finished."]);
    assert_eq!(
        tables[0].rows[0].cells[0].verdict(),
        "",
        "nothing tells whether Cai has done it"
    );
    assert_eq!(tables[1].absent, ["Leo", "Ana"]);
}

#[test]
fn a_lesson_that_only_the_teacher_has_is_opened_from_its_file() {
    let mut sent = homework("Ana", 1_000, WHY);
    sent.lesson = "mine.md".to_owned();
    let mut class = class(&link(&sent));
    assert!(class.open("no lesson").is_err());
    class.open(&LESSON.replace("seed 7", "seed 8")).unwrap();
    judge(&mut class);
    assert!(class.lacks(), "that is another lesson");
    class.open(LESSON).unwrap();
    judge(&mut class);
    assert_eq!(
        (standings(&tables(&class)[0]), class.lacks()),
        (vec!["Ana: Finished.".to_owned()], false)
    );
}

#[test]
fn the_copied_table_has_the_whole_explanations_and_no_formula() {
    let long = "word ".repeat(100);
    let mut eva = homework("Eva", 2_000, "\"No\" majority");
    eva.explanations.insert(None, "It was fun.".to_owned());
    let text = [
        link(&homework("=1+1", 1_000, &format!("-{long}\n\tend"))),
        link(&eva),
    ]
    .join(" ");
    let long = long.trim_end();
    let expected = format!(
        "Name\tResult\t1. One\tActions\t3. Three\tActions\tWhy does it stop?\tNotes\tOther text\n\
         '=1+1\tFinished.\tgoal met\t1\tgoal met\t2\t\"'-{long}\nend\"\t\t\n\
         Eva\tFinished.\tgoal met\t1\tgoal met\t2\t\"\"\"No\"\" majority\"\t\tIt was fun.\n"
    );
    assert_eq!(sheet(&table(&text)), expected);
}
