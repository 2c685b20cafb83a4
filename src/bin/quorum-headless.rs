//! The `quorum-headless` CLI: see [`quorum_headless`].

/// The simulation makes many small, short-lived allocations. glibc's allocator spends a fifth of the run time on them
/// and mimalloc half as much, so chaos tests get through more seeds.
#[cfg(not(target_arch = "wasm32"))]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

#[cfg(not(target_arch = "wasm32"))]
fn main() -> std::process::ExitCode {
    quorum_headless::main()
}

/// A stub: there is no CLI in a browser, but `cargo test` builds this binary for Wasm too.
#[cfg(target_arch = "wasm32")]
fn main() {}
