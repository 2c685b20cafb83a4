use super::*;

#[test]
fn common_notations_give_the_same_logs() {
    for text in [
        "1 1 2\n1 3\n-",
        "1,1,2/1,3/-",
        "S1,1.0,1.0,2.0\nS2,1.0,3.0,\nS3,,,",
        "\u{feff}1, 1, 2\r\n\r\n1, 3\r\n-\r\n",
        "1;1;2\r1;3;\r-;;\r;;",
        "S1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t",
        "Server 1\t1\t1\t2\nServer 2\t1\t3\nServer 3",
        "S1: [1, 1, 2]\nS2: [1, 3]\nS3: []",
        "S1[1 1 2]\nS2[1 3]\nS3[]",
        "S3:\nS1 = 1 1 2\nServer 2: 1 3",
        "leader 1 1 2\n(a) 1 3\n(b) (empty)",
        "(a)1 1 2\nb)1 3\nc. -",
        "1. 1 1 2\n2) 1 3\n3: –",
        "[1 1 2] [1 3] []",
        "[[1,1,2],[1,3],[]]",
        "[\n [1, 1, 2],\n [1, 3],\n []\n]",
        "[1][1][2]\n[1][3]\n[]",
        "| a | 1 | 1 | 2 |\n|---|---|---|---|\n| b | 1 | 3 | |\n| c | - | - | - |",
        "\"alice\",\"1\",\"1\",\"2\"\nbob,1,3,\ncarol,-,,",
        "```\n# Question 3\n1\u{a0}1 2 # the leader\n1 3\n∅\n```",
    ] {
        let input = LogInput::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(
            (input.logs.rows, input.warning),
            (vec![vec![1, 1, 2], vec![1, 3], vec![]], None),
            "{text}"
        );
    }
}

#[test]
fn printed_questions_give_their_logs_and_say_how_they_were_read() {
    for (text, notes) in [
        ("- S1: 1 1 2\n- S2: 1 3\n- S3: -", ""),
        ("- 1 1 2\n- 1 3\n- -", ""),
        (
            "S1 1 1 2 commit=1\nS2 1 3\nS3",
            "Ignored as remarks: “commit=1”.",
        ),
        ("* **S1**: `1 1 2`\n* **S2:** `1 3`\n* **S3**: empty", ""),
        ("1. S1: 1 1 2\n2. S2: 1 3\n3. S3:", ""),
        ("> 1 1 2\n> 1 3\n> -", ""),
        (
            "   1 2 3\nS1: 1 1 2\nS2: 1 3\nS3:",
            "“1 2 3” is read as a header row.",
        ),
        (
            "\n,1,2,3\nS1,1,1,2\nS2,1,3,\nS3,,,",
            "“1,2,3” is read as a header row.",
        ),
        (
            "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\nS3",
            "“1 2 3” is read as a header row.",
        ),
        (
            "Server;1;2;3\nS1;1;1;2\nS2;1;3;\nS3;;;",
            "“Server;1;2;3” is read as a header row.",
        ),
        (
            "server 1 2 3\nS1 1 1 2\nS2 1 3\nS3",
            "“server 1 2 3” is read as a header row.",
        ),
        (
            "server,log\nS1,1 1 2\nS2,1 3\nS3,",
            "“server,log” is read as a header row.",
        ),
        (
            "Log index: 1 2 3 4\n1 1 2\n1 3\n-",
            "“Log index: 1 2 3 4” is read as a header row.",
        ),
        (
            "1 1 2\n1 3\n-\níndice 1 2 3",
            "“índice 1 2 3” is read as a header row.",
        ),
        (
            "POSIÇÃO 1 2 3\nS1 1 1 2\nS2 1 3\nS3",
            "“POSIÇÃO 1 2 3” is read as a header row.",
        ),
        (
            "1 2 3 <- log entry #\n1 1 2\n1 3\n-",
            "“1 2 3” is read as a header row.",
        ),
        (
            "index: 0 1 2 3\n0 1 1 2\n0 1 3\n0",
            "“index: 0 1 2 3” is read as a header row.",
        ),
        (
            "|1|2|3|\n|---|---|---|\n|1|1|2|\n|1|3||\n|-|||",
            "“1|2|3” is read as a header row.",
        ),
        (
            "|host|1|2|3|\n|-|-|-|-|\n|S1|1|1|2|\n|S2|1|3||\n|S3||||",
            "“host|1|2|3” is read as a header row.",
        ),
        (
            "| | idx 1 | idx2 | Index 3 |\n|:-:|:-:|:-:|:-:|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 3 | |\n| S3 | | | |",
            "“idx 1 | idx2 | Index 3” is read as a header row.",
        ),
        (
            "| Who | Terms |\n| --- | --- |\n| S1 | 1, 1, 2 |\n| S2 | 1, 3 |\n| S3 | |",
            "“Who | Terms” is read as a header row.",
        ),
        (
            "┌──┬─┐\n│a│1│1│2│\n├──┼─┤\n│b│1│3│\n├──┼─┤\n│c│ │\n└──┴─┘",
            "",
        ),
        (
            "1.1 1.2 2.1\n1.1 3.1\n-",
            "“3.1” is read as an entry from term 3, and so on.",
        ),
        (
            "S1: 1 1 2 <- leader, 2/3 votes\nS2: 1 3 crashed\nS3: - (new)",
            "Ignored as remarks: “leader, 2”, “crashed”, “new”.",
        ),
        (
            "S1 1 1 2 (commit=1)\nS2 1 3 // note: old\nS3",
            "Ignored as remarks: “commit=1”, “note: old”.",
        ),
        (
            "1 1 2 (leader) / 1 3 ← old / -",
            "Ignored as remarks: “leader”, “old”.",
        ),
        (
            "S1,1,1,2,leader\nS2,1,3,,voted for S1\nS3,,,,",
            "Ignored as remarks: “leader”, “voted for S1”.",
        ),
        (
            "S1: [1, 1, 2] (leader)\nS2: [1, 3]\nS3: []",
            "Ignored as remarks: “leader”.",
        ),
    ] {
        let input = LogInput::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
        assert_eq!(
            (
                input.logs.rows,
                input.warning,
                input.notes.join(" ").as_str()
            ),
            (vec![vec![1, 1, 2], vec![1, 3], vec![]], None, notes),
            "{text}"
        );
    }
}

#[test]
fn rows_that_count_up_stay_logs_in_links_and_under_a_members_name() {
    for text in [
        "1,2,3/1,2/1",
        "1,2,3/a:1,2/b:1",
        "1,2,3/S1:1,2/S2:1",
        "log: 1 2 3\n1 2\n1",
        "server:1,2,3/a:1,2/b:1",
        "Server 1 term 3:1,2,3/a:1,2/b:1",
        "Server 1: 1 2 3\nServer 2: 1 2\nServer 3: 1",
        "follower: 1 2 3\nleader: 1 2\nx: 1",
        "node: 1 2 3\nnode: 1 2\nnode: 1",
        "| S1 | 1 | 2 | 3 |\n|---|---|---|---|\n| S2 | 1 | 2 | |\n| S3 | 1 | | |",
        "alice|1|2|3\n-----\nbob|1|2\n-----\ncarol|1",
        "1 2 3 <- has entry 3\n1 2\n1",
    ] {
        assert_eq!(parse(text).rows, [&[1, 2, 3][..], &[1, 2], &[1]], "{text}");
    }
    assert_eq!(parse("2,3/F1:2/F2:2").rows.len(), 3);
    assert_eq!(parse("peer: 1\nleader: 1").rows.len(), 2);
    assert_eq!(parse("7,8,9/S1:2/S2:2").rows, [[2; 7]; 2]);
}

#[test]
fn members_keep_their_names_in_links() {
    for (text, names, link) in [
        ("S0: 1\nS1: 1\nS2: 1", "S0,S1,S2", "S0:1/S1:1/S2:1"),
        ("0: 1\n1: 1", "S0,S1", "0:1/1:1"),
        (
            "| Server 0 | 1 |\n| old leader | 1 |\n| leader term 8 | 1 |",
            "Server 0,old leader,leader term 8",
            "Server+0:1/old+leader:1/leader+term+8:1",
        ),
        (
            "S1 (leader) 1 2\nS2 (old),1\nS3 (empty)",
            "S1 leader,S2 old,S3",
            "S1+leader:1,2/S2+old:1/-",
        ),
        ("leader 1\t2\nS2 1,2", "leader,S2", "leader:1,2/1,2"),
        ("1. 1\n2. 1", "S1,S2", "1/1"),
        ("S1: 1\n(a) 1\nb) 1\nC: 1", "S1,(a),(b),C", "1/a:1/b:1/C:1"),
        (
            "Server 2: 1 2\nServer 1: 1",
            "Server 1,Server 2",
            "Server+1:1/Server+2:1,2",
        ),
        (
            "leader: 1\nfollower: 1\nfollower: 1",
            "leader,follower 1,follower 2",
            "leader:1/follower:1/follower:1",
        ),
        ("1 1\nS1: 1", "S2,S1", "1,1/S1:1"),
        ("  7 8\nS1: 2\nS2: -", "S1,S2", "index:7/S1:2/S2:-"),
    ] {
        let input = LogInput::parse(text).unwrap();
        assert_eq!(
            (
                input.notation.names().join(",").as_str(),
                input.to_url_value().as_str()
            ),
            (names, link)
        );
    }
}

#[test]
fn bad_or_ambiguous_input_says_what_to_change() {
    for (text, expected) in [
        (" \n", "Type one log"),
        (
            "1 1\n\n1123",
            "Line 3: “1123” is above the highest term, 99. If it stands for several entries",
        ),
        ("1 100", "“100” is above"),
        ("0 1", "Terms start at 1"),
        ("1 -2", "“-2” is not a term"),
        ("1.5.1 2", "“1.5.1” is not a term"),
        ("1.1 1.2 / 1.1 1.3", "At index 2, S1 has 1.2 and S2 has 1.3"),
        ("1-1 2-1", "“1-1” is not a term"),
        ("Server 1 1 2", "end a label with a colon"),
        ("Figure 7\n1 1", "Line 1: "),
        ("Question 3:\n1 1\n1", "Line 1: "),
        ("Logs:\nS1: 1", "Line 1: A log has no terms"),
        ("1/1/", "extra /"),
        ("1,,2", "gap"),
        ("S1,,2", "gap"),
        ("alice\t\t2", "gap"),
        ("1,2\n,2", "gap"),
        ("S1,1,#REF!", "“#REF!” is not a term"),
        ("1 - 2", "gap"),
        ("1 2; 1 2; 1", "ambiguous"),
        ("1,2;1", "ambiguous"),
        ("[1] [1] [2]", "ambiguous"),
        ("(1,1,5) (2,1,6)\n(1,1,5)", "ambiguous"),
        ("(1) 1 2\n(2) 1", "ambiguous"),
        (
            "index 1 2 4\n1 1 2",
            "Line 1: The indexes of a header row must count up",
        ),
        ("index,S1,S2,S3\n1,1,1,1", "must count up"),
        (
            "index: 7 8\nS1: 1 1 2",
            "Line 2: This log has 3 entries, but the header row has only 2",
        ),
        ("server,term,1,2\nS1,3,1", "“term” is not a term"),
        ("index: 0 1\nS1: 0 1\nS2: 1", "Line 2: Terms start at 1"),
        ("index: 7 8", "Type one log"),
        ("| S1 | | 2 |\n| S2 | 1 | 2 |", "gap"),
        ("|S1||2|\n|S2|1|2|", "gap"),
        ("- 1 2\n1 2", "gap"),
        ("1 two", "“two” is not a term"),
        ("S1: 1 x 2", "“x” is not a term"),
        ("alice: 1 1 bob: 1 2", "“bob:” is not a term"),
        ("S1: crashed", "“crashed” is not a term"),
        (&"1\n".repeat(10), "at most 9 members"),
        (&"1 ".repeat(31), "31 entries"),
        (&"1 ".repeat(20_000), "too long"),
    ] {
        let error = LogInput::parse(text).expect_err(text);
        assert!(error.contains(expected), "{text}: {error}");
    }
    assert_eq!(
        parse(&("99 ".repeat(30) + "\n").repeat(9)).rows,
        [[99; 30]; 9]
    );
}

#[test]
fn valid_input_with_a_second_reading_has_a_warning() {
    let warning = |text| LogInput::parse(text).unwrap().warning.unwrap_or_default();
    for (text, row, rows) in [
        ("1 2 3\n1 1 2\n1", "1 2 3", 3),
        ("7 8 9\n2\n2 2 3", "7 8 9", 3),
        ("7 8 9\nS1: 2\n2 2 3", "7 8 9", 3),
        ("7 8\nS1: 2 2 3", "7 8", 2),
        ("alice: 1 2 3\nbob: 1", "alice: 1 2 3", 2),
        ("7\nS1: 2", "7", 2),
        ("S1: 1 1\nS2: 1\n1 2", "1 2", 3),
        ("1 2 3 / S1: 1 2", "1 2 3", 2),
    ] {
        let expected = format!("“{row}” is read as a log. If it is a header row");
        assert!(warning(text).starts_with(&expected), "{text}");
        assert_eq!(parse(text).rows.len(), rows, "{text}");
    }
    assert!(warning("11\n12\n1").contains("“11” is read as one entry"));
    for text in ["S1: 1 2 3\nS2: 1", "1 2 3 / 1", "11 12\n11"] {
        assert_eq!(warning(text), "", "{text}");
    }
}

#[test]
fn labels_are_kept_unless_they_repeat_the_number() {
    let input = LogInput::parse("S1: 1\n(a) 1 2\nold <b>&: -").unwrap();
    assert_eq!(input.to_url_value(), "1/a:1,2/old+b:-");
}

#[test]
fn any_accepted_text_survives_formatting() {
    let pieces = [
        "1",
        "2 ",
        "12",
        " ",
        ",",
        "\n",
        "\n",
        "/",
        "[",
        "]",
        "(",
        ")",
        "S1",
        "S2:",
        "é",
        ":",
        "-",
        "\t",
        ".",
        "0",
        "a ",
        "_",
        "1 2 3",
        "7 8\n",
        "index ",
        "server",
        "|",
        "\n|---|\n",
        "- ",
        "<- x",
        "leader",
        "S1: 1\n",
        "b:",
    ];
    let (mut rng, mut accepted) = (rng(1), 0);
    for _ in 0..200_000 {
        let text: String = (0..rng.random_range(1..9))
            .map(|_| pieces[rng.random_range(0..pieces.len())])
            .collect();
        if let Ok(input) = LogInput::parse(&text) {
            for formatted in [input.to_text(), input.to_url_value().replace('+', " ")] {
                assert_eq!(
                    LogInput::parse(&formatted).as_ref().map(meaning),
                    Ok(meaning(&input)),
                    "{text:?} as {formatted:?}"
                );
            }
            accepted += 1;
        }
    }
    assert!(accepted > 2_000, "{accepted}");
}
