//! The native tests of the root package. They share one binary, so that the library is linked only once.
//! `cargo test --test integration runs::scripts::` runs a single module.
//!
//! `history_cost.rs` has its own binary, because it replaces the allocator.
#![cfg(not(target_arch = "wasm32"))]

mod architecture;
mod docs;
mod facade;
mod faq;
mod lessons;
mod reference;
mod released;
mod runs;
mod words;

#[allow(dead_code, reason = "other crates and the Wasm tests use the rest")]
mod support {
    pub(crate) mod chaos_hashes;
    pub(crate) mod cli;
    pub(crate) mod crate_layers;
    pub(crate) mod files;
    pub(crate) mod imports;
    pub(crate) mod scripts;
    pub(crate) mod sessions;
    pub(crate) mod sources;
}

/// Cargo doesn't discover test files here, so an undeclared one would silently never run.
#[test]
fn every_test_file_is_a_module_or_a_test_target() {
    let declarations = [include_str!("main.rs"), include_str!("../Cargo.toml")].concat();
    for (path, _) in support::sources::rust_files("tests") {
        let name = path.iter().nth(1).unwrap().to_string_lossy();
        let module = format!("\nmod {}", name.trim_end_matches(".rs"));
        let mentions = [
            format!("{module};"),
            format!("{module} {{"),
            format!("\"tests/{name}\""),
        ];
        assert!(
            mentions
                .iter()
                .any(|mention| declarations.contains(mention)),
            "add {name} to tests/main.rs"
        );
    }
}
