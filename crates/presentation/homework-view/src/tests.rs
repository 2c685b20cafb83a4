//! Tests of the grade book, from pasted text to grade table and TSV.

use super::*;
use quorum_cluster::Action;
use quorum_lessons::{Guide, Homework, Lesson, SharedLesson, Submission, play};
use quorum_raft::NodeId;
use quorum_timeline::{Recording, Saved};

const LESSON: &str = "---\ntitle: Crashes\nminutes: 1\nlearn: L.\n---\n```quorum\nstart 5 members seed 7\nwait until leader\n```\n\
    ## One\n```do\ngoal 1 are crashed\n```\n```quorum\ncrash infra1\n```\n## Read\nWords.\n\
    ## Three\n```do\ngoal 3 are crashed\n```\n```quorum\ncrash infra2 infra3\n```\n```explain\nWhy does it **stop**?\n```\n";
const EXPLANATION: &str = "Two of five, \"the rest\", are no majority.\nSo nothing commits.";

/// Records the run of a student who waits `wait_us` in lesson step `step` and then crashes the members in `crashes`.
fn record_run(step: usize, wait_us: u64, crashes: &[u64]) -> Recording {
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

fn encode_run(step: usize, wait_us: u64, crashes: &[u64]) -> String {
    Saved::from(record_run(step, wait_us, crashes)).to_base64url()
}

/// Returns a complete homework for `LESSON`. Different values of `wait_us` give different runs.
fn homework(by: &str, wait_us: u64, why: &str) -> Homework {
    let code = |step, crashes| (step, encode_run(step, wait_us, crashes));
    Homework {
        lesson: "crashes".to_owned(),
        by: by.to_owned(),
        runs: [code(0, &[2][..]), code(2, &[4, 5][..])].into(),
        explanations: [(Some(2), why.to_owned())].into(),
    }
}

fn link(homework: &Homework) -> String {
    let fragment = homework.to_link().unwrap();
    format!("https://quorum.example/?proofs{fragment}")
}

/// Grades the submissions in `text`, with a server that has only the lesson `crashes`.
fn gradebook(text: &str) -> Gradebook {
    let mut book = Gradebook::default();
    for name in book.set_input(text) {
        match &name[..] {
            "crashes" => assert!(book.add_loaded_lesson(&name, LESSON)),
            _ => book.mark_lesson_missing(&name),
        }
    }
    grade_all(&mut book);
    book
}

fn grade_all(book: &mut Gradebook) {
    while book.has_gradable_submissions() {
        book.grade_batch();
    }
}

fn table(text: &str) -> GradeTable {
    build_grade_tables(&gradebook(text)).remove(0)
}

fn results(table: &GradeTable) -> Vec<String> {
    let rows = table.rows.iter();
    rows.map(|row| format!("{}: {}", row.name, row.status))
        .collect()
}

#[test]
fn homework_round_trips_through_link() {
    let mut work = homework("João & Zoë #2", 1_000, EXPLANATION);
    work.explanations.insert(None, "r1=e2=&p=".to_owned());
    assert_eq!(Homework::from_link(&link(&work)), Ok(work));
}

#[test]
fn table_lists_missing_parts_per_student() {
    let mut halfway = homework("Eva", 2_000, " \n");
    halfway.runs.remove(&2);
    let mut short = homework("Leo", 3_000, "No idea.");
    short.runs.insert(2, encode_run(2, 0, &[4]));
    let all = [homework("Ana", 1_000, EXPLANATION), halfway, short];
    let emails = all.map(|work| format!("Hello, here it is: {}.\n", link(&work)));
    let table = table(&emails.concat());
    let expected = [
        "Ana: Finished.",
        "Eva: Missing: the task in step 3, the explanation in step 3.",
        "Leo: Missing: the task in step 3.",
    ];
    assert_eq!(results(&table), expected);
    assert_eq!(table.finished_student_count(), 1);
    assert_eq!(
        (
            table.column_completion_count(0),
            table.column_completion_count(1)
        ),
        (3, 1)
    );
    let rows = table.rows.iter();
    let labels: Vec<&str> = rows.map(|row| row.cells[1].grade_label()).collect();
    assert_eq!(labels, ["goal met", "not done", "goal not met"]);
    assert_eq!(table.rows[0].cells[1].explanation, EXPLANATION);
    let mut cells = table.rows.iter().flat_map(|row| &row.cells);
    assert!(cells.all(|cell| cell.remarks.is_empty()));
}

#[test]
fn a_run_is_shown_from_just_before_the_first_action() {
    let table = table(&link(&homework("Ana", 5_000_000, EXPLANATION)));
    let Some((_, TaskGrade::Graded(_, start))) = table.rows[0].cells[1].run else {
        panic!("{table:?}");
    };
    let acted = record_run(2, 5_000_000, &[4]).end.time;
    let lead_in_us = acted.0 - start.0;
    assert!((1..100_000).contains(&lead_in_us), "{start:?} {acted:?}");
}

#[test]
fn copied_link_is_flagged_for_both_students() {
    let ana = link(&homework("Ana", 1_000, EXPLANATION));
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
    assert_eq!(ana.cells[0].remarks, ["Same run as Cai Lin."]);
    assert!(ana.remarks.is_empty());
    assert!(eva.cells[1].remarks.is_empty(), "too short to be flagged");
}

#[test]
fn duplicate_remark_lists_three_names_and_counts_the_rest() {
    let links = ["A", "B", "C", "D", "E", "F"].map(|by| link(&homework(by, 0, "")));
    let row = &table(&links.join("\n")).rows[1];
    assert_eq!(row.cells[0].remarks, ["Same run as A, C, D and 2 more."]);
}

#[test]
fn link_without_lesson_is_graded_once_another_link_supplies_it() {
    let handout = SharedLesson::new(LESSON);
    let [ana, eva] = [("Ana", 0), ("Eva", 1_000)].map(|(by, wait_us)| {
        link(&Homework {
            lesson: handout.name(),
            ..homework(by, wait_us, EXPLANATION)
        })
    });
    let mut book = gradebook(&ana);
    assert!(book.needs_lesson());
    let embedded = handout.to_link().replace('#', "&");
    book.set_input(&format!("{ana} {eva}{embedded}"));
    grade_all(&mut book);
    let table = &build_grade_tables(&book)[0];
    assert_eq!(results(table), ["Ana: Finished.", "Eva: Finished."]);
}

#[test]
fn parses_csv_and_tsv_form_exports() {
    let ana = link(&homework("ana", 1_000, EXPLANATION));
    let eva = link(&homework("", 2_000, EXPLANATION));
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
        format!("Note,Name,Proof\n\"Two\tleaders\",Ana Souza,{ana}\n,Eva Lima,{eva}\n,Fin Ito,\n"),
        format!("Ana Souza;{ana};Two\tleaders\nEva Lima;{eva};\nFin Ito;;\n"),
        format!(
            "Name, in full\tName\tProof\nSouza, A\tAna Souza\t{ana}\nLima, E\tEva Lima\t{eva}\nIto, F\tFin Ito\t\n"
        ),
        format!("Homework 3\t\nName\tProof\nAna Souza\t{ana}\nEva Lima\t{eva}\nFin Ito\t\n"),
    ];
    for export in &exports {
        let expected = [
            "Ana Souza: Finished.",
            "Eva Lima: Finished.",
            "Fin Ito: No submission.",
        ];
        assert_eq!(results(&table(export)), expected, "{export}");
    }
    let ana = &table(&exports[0]).rows[0];
    assert_eq!(
        ana.details,
        ["a@example.org", "2026/12/22 10:01:07 AM GMT-3"]
    );
    assert_eq!(
        ana.other_text,
        ["Name the member that leads: infra2,\nI think"]
    );
}

#[test]
fn linkless_first_row_is_not_a_header_and_email_is_not_a_table() {
    let ana = link(&homework("Ana", 1_000, EXPLANATION));
    assert_eq!(
        results(&table(&format!("Fin\t\nAna\t{ana}"))),
        ["Fin: No submission.", "Ana: Finished."]
    );
    for message in [
        format!("Hello, teacher\nBest, {ana} and thanks"),
        format!("Dear\tteacher\n\t{ana}\n\"Ana"),
    ] {
        assert_eq!(results(&table(&message)), ["Ana: Finished."], "{message}");
    }
    assert_eq!(
        build_grade_tables(&gradebook("Hello,\nI was ill. #sorry\n")),
        []
    );
}

#[test]
fn links_are_found_after_mail_programs_have_changed_them() {
    let handout = SharedLesson::new(LESSON);
    let mut work = homework("Ana Souza", 1_000, EXPLANATION);
    work.lesson = handout.name();
    let link = link(&work) + &handout.to_link().replace('#', "&");
    let lines = link.as_bytes().chunks(72);
    let lines: Vec<&str> = lines.map(|line| str::from_utf8(line).unwrap()).collect();
    let inside = percent_encoding::utf8_percent_encode(&link, percent_encoding::NON_ALPHANUMERIC);
    for text in [
        format!("({link})"),
        format!("[{link}]({link})"),
        format!("<a href=\"{}\">mine</a>", link.replace('&', "&amp;")),
        format!("> {}\n> Thanks", lines.join("\n> ")),
        format!("https://scanner.example/?url={inside}&data=05"),
    ] {
        let table = table(&text);
        assert_eq!(results(&table), ["Ana Souza: Finished."], "{text}");
        assert_eq!(table.title, format!("Crashes ({})", handout.name()));
        assert_eq!(table.rows[0].remarks, [""; 0]);
    }
}

#[test]
fn truncated_link_keeps_student_name() {
    let link = link(&homework("Ana", 1_000, EXPLANATION));
    let table = table(&link[..link.len() - 9]);
    assert_eq!(results(&table), ["Ana: This submission can't be graded."]);
    assert!(table.rows[0].remarks[0].contains("corrupt"), "{table:?}");
}

#[test]
fn legacy_links_and_resubmissions_merge_into_one_row() {
    let single = |step, crashes| {
        let run = record_run(step, 0, crashes);
        Submission::new("crashes", step, "Ana", &run)
            .to_link()
            .unwrap()
    };
    let mut text_only = homework("ana", 0, EXPLANATION);
    text_only.runs.clear();
    let [first, best, worse] = [single(0, &[1][..]), single(2, &[4, 5]), single(2, &[4])];
    let table = table(&[first, best, worse, link(&text_only)].join("\n"));
    assert_eq!(results(&table), ["ana: Finished."]);
    assert_eq!(
        table.rows[0].remarks,
        ["There are 4 submissions under this name. The best run for each task counts."]
    );
}

#[test]
fn resubmission_keeps_earlier_explanation() {
    let all =
        ["Because.", "Because. Really.", "No idea."].map(|why| link(&homework("Ana", 0, why)));
    let row = &table(&all.join("\n")).rows[0];
    assert_eq!(row.cells[1].explanation, "No idea.");
    assert_eq!(
        row.other_text,
        ["In an earlier submission: Because. Really."]
    );
}

#[test]
fn students_with_same_name_are_distinguished_by_email() {
    let ana = link(&homework("Ana", 1_000, EXPLANATION));
    let table = table(&format!(
        "Ana\ta@example.org\t{ana}\nAna\tb@example.org\t\n"
    ));
    assert_eq!(results(&table), ["Ana: Finished.", "Ana: No submission."]);
}

#[test]
fn modified_lesson_cannot_impersonate_the_original() {
    let easier = SharedLesson::new(&LESSON.replace("goal 3 are", "goal 2 are"));
    let with = |by: &str, name: &str| {
        let mut work = homework(by, 0, EXPLANATION);
        work.runs.insert(2, encode_run(2, 0, &[4]));
        name.clone_into(&mut work.lesson);
        link(&work) + &easier.to_link().replace('#', "&")
    };
    let honest = link(&homework("Ana", 1_000, EXPLANATION));
    let links = [with("Cai", &easier.name()), with("Leo", "crashes"), honest];
    let tables = build_grade_tables(&gradebook(&links.join("\n")));
    let expected = [
        "Cai: This submission is for another lesson.",
        "Leo: Missing: the task in step 3.",
        "Ana: Finished.",
    ];
    assert_eq!(results(&tables[0]), expected);
    assert_eq!(results(&tables[1]), ["Cai: Finished."]);
    let label = tables[0].rows[0].cells[0].grade_label();
    assert_eq!(label, "", "Cai has no submission for this lesson");
    assert_eq!(tables[1].absent, ["Leo", "Ana"]);
}

#[test]
fn unpublished_lesson_is_graded_from_local_file() {
    let mut work = homework("Ana", 1_000, EXPLANATION);
    work.lesson = "mine.md".to_owned();
    let mut book = gradebook(&link(&work));
    assert!(book.add_local_lesson("no lesson").is_err());
    book.add_local_lesson(&LESSON.replace("seed 7", "seed 8"))
        .unwrap();
    grade_all(&mut book);
    assert!(book.needs_lesson(), "the file is a different lesson");
    book.add_local_lesson(LESSON).unwrap();
    grade_all(&mut book);
    assert_eq!(results(&build_grade_tables(&book)[0]), ["Ana: Finished."]);
    assert!(!book.needs_lesson());
}

#[test]
fn tsv_keeps_full_explanations_and_escapes_formulas() {
    let long = "word ".repeat(100);
    let mut eva = homework("Eva", 2_000, "\"No\" majority");
    eva.explanations.insert(None, "It was fun.".to_owned());
    let formula = homework("=1+1", 1_000, &format!("-{long}\n\tend"));
    let text = [link(&formula), link(&eva)].join(" ");
    let long = long.trim_end();
    let expected = format!(
        "Name\tResult\t1. One\tActions\t3. Three\tActions\tWhy does it stop?\tNotes\tOther text\n\
         '=1+1\tFinished.\tgoal met\t1\tgoal met\t2\t\"'-{long}\nend\"\t\t\n\
         Eva\tFinished.\tgoal met\t1\tgoal met\t2\t\"\"\"No\"\" majority\"\t\tIt was fun.\n"
    );
    assert_eq!(to_tsv(&table(&text)), expected);
}

/// Returns links of two submissions that each solve one of the two tasks.
fn one_task_each() -> [String; 2] {
    [0, 2].map(|step| {
        let mut work = homework("Ana Silva", 0, EXPLANATION);
        work.runs.remove(&step);
        link(&work)
    })
}

#[test]
fn students_with_different_ids_stay_apart() {
    let [first, second] = one_task_each();
    for heading in [
        "Student ID",
        "ID",
        "StudentID",
        "Student number",
        "ID number",
        "Matrícula",
        "RA",
        "Username",
    ] {
        let table = table(&format!(
            "{heading},Name,Link\n1001,Ana Silva,{first}\n2002,Ana Silva,{second}\n"
        ));
        let details: Vec<String> = table.rows.iter().map(|it| it.details.concat()).collect();
        assert_eq!(details, [1001, 2002].map(|id| format!("{heading} {id}")));
        assert_eq!(table.finished_student_count(), 0);
    }
    assert_eq!(
        table(&format!(
            "s1001\tAna Silva\t{first}\ns2002\tAna Silva\t{second}\n"
        ))
        .rows
        .len(),
        2
    );
    let dotted =
        format!("Matrícula;Nome;Link\n2021.1.0345;Ana;{first}\n2021.1.0346;Ana;{second}\n");
    assert_eq!(table(&dotted).rows.len(), 2);
}

#[test]
fn one_id_or_the_numbers_of_responses_keep_a_student_together() {
    let [first, second] = one_task_each();
    for [headings, a, b] in [
        ["Student ID", "01001", "1001"],
        ["Response ID", "1001", "2002"],
        ["Number of leaders", "1", "2"],
        ["ID,Start time", "1,2027-01-07 10:00", "2,2027-01-07 11:00"],
    ] {
        let text = format!("{headings},Name,Link\n{a},Ana Silva,{first}\n{b},Ana Silva,{second}\n");
        assert_eq!(
            results(&table(&text)),
            ["Ana Silva: Finished."],
            "{headings}"
        );
    }
}

#[test]
fn latest_explanation_counts_whatever_the_order_of_the_input() {
    let [old, new] = ["Withdrawn.", "Corrected."].map(|why| homework("Ana", 0, why));
    let timed = |work: &Homework, time| work.to_link_with_time(time).unwrap();
    let mut inputs = vec![[timed(&old, 100), timed(&new, 200)]];
    for [before, after] in [
        ["2027-01-07 10:00", "2027-01-08 09:00"],
        ["31/12/2026 9:00", "02/01/2027 8:00"],
        ["1/2/2027 11:00 AM", "1/2/2027 1:00 PM"],
        ["46394.4166666667", "46394.5"],
        ["46394,75", "46395,125"],
    ] {
        inputs.push([
            format!("{before}\tAna\t{}", link(&old)),
            format!("{after}\tAna\t{}", link(&new)),
        ]);
    }
    // The form's clock counts before the student's, which decides where the form's dates are ambiguous.
    inputs.push([
        format!("2027-01-07\tAna\t{}", timed(&old, 200)),
        format!("2027-01-08\tAna\t{}", timed(&new, 100)),
    ]);
    inputs.push([
        format!("01/02/2027\tAna\t{}", timed(&old, 100)),
        format!("02/01/2027\tAna\t{}", timed(&new, 200)),
    ]);
    for [a, b] in inputs {
        for text in [format!("{a}\n{b}"), format!("{b}\n{a}")] {
            let row = &table(&text).rows[0];
            assert_eq!(row.cells[1].explanation, "Corrected.", "{text}");
            assert_eq!(
                (&row.other_text[..], row.remarks.len()),
                (&["In an earlier submission: Withdrawn.".to_owned()][..], 1)
            );
        }
    }
    let ambiguous = format!(
        "01/02/2027\tAna\t{}\n02/01/2027\tAna\t{}",
        link(&old),
        link(&new)
    );
    assert!(table(&ambiguous).rows[0].remarks[1].contains("day/month or month/day"));
}

#[test]
fn each_submission_has_its_own_lesson_and_time() {
    let other = SharedLesson::new(&LESSON.replace("Crashes", "Other"));
    let for_other = |by: &str| {
        let work = Homework {
            lesson: other.name(),
            ..homework(by, 0, EXPLANATION)
        };
        link(&work) + &other.to_link().replace('#', "&")
    };
    let for_first = |by: &str| link(&homework(by, 0, EXPLANATION));
    let cut = for_other("Eve");
    let cut = &cut[..cut.find("&p=").unwrap() + 20];
    let rows = [
        ("01", "Ana", for_first("Ana")),
        ("02", "Bo", for_first("Bo")),
        ("03", "Ana", for_other("Ana")),
        ("04", "Eve", cut.to_owned()),
    ];
    let rows = rows.map(|(minute, name, link)| format!("2027-01-08 10:{minute},{name},{link}\n"));
    let tables = build_grade_tables(&gradebook(&format!(
        "Timestamp,Name,Link\n{}",
        rows.concat()
    )));
    let of = |title: &str| {
        tables
            .iter()
            .find(|it| it.title.starts_with(title))
            .unwrap()
    };
    assert_eq!(of("Crashes").rows[0].details, ["2027-01-08 10:01"]);
    assert_eq!(of("Other").rows[0].details, ["2027-01-08 10:03"]);
    let eve = |title| of(title).rows.iter().find(|it| it.name == "Eve");
    assert_eq!(
        eve("Other").unwrap().status,
        "This submission can't be graded."
    );
    assert!(
        eve("Crashes")
            .is_none_or(|it| it.remarks.is_empty() && it.status.contains("another lesson"))
    );
    assert_eq!(
        tables
            .iter()
            .map(GradeTable::student_count)
            .collect::<Vec<_>>(),
        [3, 3]
    );
}
