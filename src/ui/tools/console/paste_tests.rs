//! Tests of pasting several lines into the console.

use super::Message;
use super::tests::Harness;

#[test]
fn several_lines_are_pasted_at_once() {
    let mut page = Harness::new();
    let text = "echo one \\\n  two\r\necho three\necho fo";
    page.send(Message::Paste(text.to_owned()));
    page.assert_output_ends_with("one two\ninfra1 $ echo three\nthree\n");
    assert_eq!(page.console.input, "echo fo");
}

#[test]
fn long_paste_behind_a_running_command_does_not_overflow_the_stack() {
    let mut page = Harness::new();
    page.send(Message::Paste(format!(
        "sleep 0.1\n{}echo end\n",
        "\n".repeat(20_000)
    )));
    page.play_secs(1);
    page.assert_output_ends_with("\nend\n");
}

#[test]
fn pasted_block_is_run_or_rejected_as_a_whole() {
    let mut page = Harness::new();
    page.send(Message::Paste("if false; then\necho > ran\n".to_owned()));
    page.assert_output_ends_with("then\ninfra1 > echo > ran\n");
    page.send(Message::Paste(
        "fi\ncat <<EOF\nit's a!b\nEOF\nls ran\n".to_owned(),
    ));
    page.assert_output_contains("not `if`");
    page.assert_output_contains("EOF\nit's a!b\n");
    page.assert_output_contains("No such file");
}

#[test]
fn long_pasted_transaction_is_parsed_only_when_a_section_ends() {
    let mut page = Harness::new();
    let compares = "version(\"k\") = \"0\"\n".repeat(500);
    page.send(Message::Paste(format!("etcdctl txn\n{compares}nonsense\n")));
    assert!(page.console.is_busy());
    page.run_line("");
    page.assert_output_contains("Error: malformed comparison");
}
