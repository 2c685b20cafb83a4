//! Tests of the content of particular lesson steps, opened by their URLs.

use super::*;

fn open_step(lesson: &str, step: usize) -> dom::Dom {
    Tab::open(&format!("?lesson={lesson}&step={step}"))
        .page
        .dom()
}

#[test]
fn split_vote_shows_the_votes_of_each_candidate() {
    let dom = open_step("two-candidates", 3);
    assert_eq!(
        dom.texts(".states [data-role=candidate] ~ .chip-note"),
        ["2 of 5 votes · needs 3"; 2]
    );
    assert!(dom.has_text(".term-bar:last-child", "split vote 2–2, no leader"));

    let dom = Tab::open("?workbench=lesson&lesson=two-candidates&step=3")
        .page
        .dom();
    assert_eq!(
        dom.texts(".meter[data-shown=true] .meter-candidate"),
        ["infra1", "infra3"]
    );
    assert_eq!(
        dom.count(".meter[data-shown=true] .slot[data-filled=true]"),
        4
    );
}

#[test]
fn empty_console_of_a_kubeadm_node_names_the_tls_flags() {
    let hint = open_step("backup-and-restore", 6).text(".screen .faint");
    assert!(
        hint.starts_with("etcd 3.6 · etcdctl needs --cacert"),
        "{hint}"
    );
}
