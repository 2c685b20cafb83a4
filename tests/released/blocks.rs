//! Code blocks of commit 31b5ffaa, with the trace hashes that this release gave them.

use quorum_view::scenarios::ScriptLoader;

#[test]
fn code_blocks_play_the_same_runs() {
    let blocks = include_str!("stored/blocks-31b5ffaa.txt").split("=== ");
    let blocks: Vec<_> = blocks.filter_map(|it| it.split_once('\n')).collect();
    assert_eq!(blocks.len(), 19);
    let play = |script: &str| {
        let mut loader = ScriptLoader::new(script).unwrap();
        let mut session = loader.advance(&mut || false).unwrap().unwrap().session;
        let after_setup = session.trace_hash();
        session.go_live();
        format!("{after_setup:016x} {:016x}", session.trace_hash())
    };
    let (expected, actual): (Vec<_>, Vec<_>) = blocks.iter().map(|it| (it.0, play(it.1))).unzip();
    assert_eq!(actual, expected);
}
