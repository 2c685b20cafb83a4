//! Glob imports of the facade's modules. A module with an item named `quorum` would make the crate's name ambiguous.

/// Imports everything from each module, and then names the crate in an import, a type and an expression.
macro_rules! import_each {
    ($($module:ident)*) => {
        const MODULES: &[&str] = &[$(stringify!($module)),*];
        $(const _: () = {
            use quorum::$module::*;
            use quorum::raft::NodeId as Id;
            let _: quorum::raft::NodeId = Id(quorum::cluster::EDITION);
        };)*
    };
}

import_each! {
    base benchmark chaos check cluster etcdctl headless history incident kv lesson lessons load raft raft_logs script sim
    timeline view words
}

#[test]
fn every_module_of_the_facade_is_imported() {
    let facade = syn::parse_file(include_str!("../../src/lib.rs")).expect("valid Rust");
    let name = |item: &syn::Item| match item {
        syn::Item::Mod(module) => Some(module.ident.to_string()),
        syn::Item::Use(syn::ItemUse {
            tree: syn::UseTree::Rename(alias),
            ..
        }) => Some(alias.rename.to_string()),
        _ => None,
    };
    let mut missing: Vec<String> = facade.items.iter().filter_map(name).collect();
    missing.retain(|name| !MODULES.contains(&name.as_str()));
    assert_eq!(missing, ["ui"], "only `ui` needs a browser");
}

/// The imports of a program for the first release.
mod raft_by_glob {
    use quorum::cluster::*;
    use quorum::raft::*;

    #[test]
    fn raft_items_and_other_modules_are_reachable() {
        assert_eq!(ConfState::from_voters([NodeId(1)]).voters, [NodeId(1)]);
        assert_eq!(electorate::majority(4), 3);
        assert!(rules::Rules::all().all_on());
        assert_eq!(quorum::cluster::EDITION, EDITION);
    }
}

#[test]
fn quorum_module_of_raft_keeps_its_paths() {
    use quorum::raft::quorum::{Electorate, JointConfig, VoteResult, majority};
    let voters = [quorum::raft::NodeId(1)];
    let config: Electorate = JointConfig::new(&voters[..], &[], majority);
    assert_eq!(config.vote_result(|_| Some(true)), VoteResult::Won);
}

#[test]
fn quorum_module_of_raft_works_by_glob_and_by_name() {
    {
        use quorum::raft::quorum::*;
        assert_eq!(majority(5), 3);
    }
    {
        use quorum::raft::*;
        assert_eq!(quorum::majority(5), 3);
    }
}
