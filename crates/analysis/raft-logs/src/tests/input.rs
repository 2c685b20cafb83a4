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
        ("1.5 2", "“1.5” is not a term"),
        ("1:1 2:1", "“2:1” is not a term"),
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
        ("(1,1) (2,1)\n(1,1)", "ambiguous"),
        ("(1) 1 2\n(2) 1", "ambiguous"),
        ("index 1 2 3\n1 1 2", "header row"),
        ("Log index: 1 2 3\n1 1 2", "header row"),
        ("member,1,2\na,1,1", "header row"),
        (
            "\t1\t2\nS1\t1\t1\nS2\t1",
            "Line 1: This looks like a header row",
        ),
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
    assert!(warning("1 2 3\n1 1 2\n1").contains("header row"));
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
        "1", "2 ", "12", " ", ",", "\n", "\n", "/", "[", "]", "(", ")", "S1", "S2:", "é", ":", "-",
        "\t", ".", "0", "a ", "_",
    ];
    let (mut rng, mut accepted) = (rng(1), 0);
    for _ in 0..50_000 {
        let text: String = (0..rng.random_range(1..9))
            .map(|_| pieces[rng.random_range(0..pieces.len())])
            .collect();
        if let Ok(input) = LogInput::parse(&text) {
            for formatted in [input.to_text(), input.to_url_value().replace('+', " ")] {
                assert_eq!(
                    LogInput::parse(&formatted).map(|it| it.logs),
                    Ok(input.logs.clone()),
                    "{text:?} as {formatted:?}"
                );
            }
            accepted += 1;
        }
    }
    assert!(accepted > 2_000, "{accepted}");
}
