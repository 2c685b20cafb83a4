//! Tests that a run keeps its console's files, and each branch its output.

use super::*;
use crate::ui::player::Chunk;
use crate::ui::storage::StorageArea;
use crate::ui::tools::{branches, recent_runs};
use quorum_timeline::BranchId;

impl Tab {
    fn run(&mut self, line: &str) {
        self.run_command(line);
        for _ in 0..4 {
            self.advance(100_000);
        }
        self.save_run();
    }

    fn output(&self) -> String {
        self.tools
            .console
            .screen
            .visible
            .iter()
            .map(|it| &it.text[..])
            .collect()
    }

    fn show_end_of(&mut self, branch: u32) {
        self.send(branches::Message::Switch(BranchId(branch)));
        self.player.session.go_live();
        self.refresh();
    }
}

fn tab_with_snapshot(url: &str) -> Tab {
    let mut tab = Tab::open(url);
    tab.advance(3_000_000);
    tab.run("etcdctl put a 1; etcdctl snapshot save b.db; mkdir d; echo note > d/n.txt");
    tab
}

fn assert_has_files(tab: &mut Tab) {
    tab.run("clear");
    tab.run("cat d/n.txt; etcdutl snapshot restore b.db --data-dir r1; ls");
    let output = tab.output();
    assert!(
        output.contains("note\n") && output.contains("r1\n") && !output.contains("exit"),
        "{output}"
    );
}

#[test]
fn files_history_and_output_survive_a_reload_and_a_new_tab() {
    for url in ["?workbench", "?lesson=leader-crashes&step=3"] {
        let mut tab = tab_with_snapshot(url);
        let output = tab.output();
        tab.reload();
        assert_eq!(tab.output(), output, "{url}");
        assert_has_files(&mut Tab::with_storage(url, tab.local.clone()));
        tab.send(tools::console::Message::RecallHistory(true));
        assert_contains(&tab.tools.console.input, "snapshot save");
        tab.tools.console.input.clear();
        assert_has_files(&mut tab);
    }
}

#[test]
fn recent_run_brings_its_files_and_a_new_run_gets_none_of_its_output() {
    let mut tab = tab_with_snapshot("?workbench");
    tab.new_cluster(3);
    tab.run("rm -r b.db d");
    tab.reload();
    assert!(!tab.output().contains("snapshot save"));
    let mut other = Tab::with_storage("", tab.local.clone());
    other.recent_labels();
    other.send(recent_runs::Message::Reopen(0));
    assert_has_files(&mut other);
}

#[test]
fn files_are_kept_while_the_consoles_chunk_is_not_loaded() {
    let mut tab = tab_with_snapshot("?workbench");
    let files = tab.local.get("quorum.files").unwrap();
    tab.save_before_leaving();
    Chunk::unload_all();
    futures::executor::block_on(Chunk::Workbench.load());
    let mut tab = Tab::with_storage("?workbench", tab.local.clone());
    tab.write("more");
    assert!(!Chunk::Console.is_loaded());
    assert_eq!(tab.local.get("quorum.files"), Some(files));
    futures::executor::block_on(Chunk::Console.load());
    assert_has_files(&mut tab);
}

#[test]
fn file_that_does_not_fit_in_storage_gives_a_notice() {
    let mut tab = Tab::open("?workbench");
    tab.local.is_full.set(true);
    tab.run("echo note > n.txt");
    assert_contains(&tab.text(".run-notice"), "storage is full");
}

#[test]
fn each_branch_has_its_own_output_and_jobs_also_after_a_reload() {
    let mut tab = Tab::open("?workbench");
    tab.advance(3_000_000);
    tab.run("etcdctl watch b &");
    let fork = tab.position();
    tab.run("etcdctl put b main");
    tab.run("etcdctl watch c &");
    let main = tab.output();
    tab.player.seek_position(fork);
    tab.refresh();
    tab.run("etcdctl put b other");
    let other = tab.output();
    assert!(
        other.contains("b\nother") && !other.contains("main"),
        "{other}"
    );
    for (branch, expected) in [(0, &main), (1, &other), (0, &main)] {
        tab.show_end_of(branch);
        assert_eq!(tab.output(), *expected);
    }
    tab.run("etcdctl put c seen");
    let main = tab.output();
    assert_contains(&main, "c\nseen");
    tab.reload();
    for (branch, expected) in [(1, &other), (0, &main)] {
        tab.show_end_of(branch);
        assert_eq!(tab.output(), *expected);
    }
}
