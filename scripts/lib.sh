# Shared by all scripts: paths, messages and the check of the prerequisites.
#
# The scripts behind `make run` and `make test` must work with macOS's bash 3.2 and BSD tools (tests/tooling checks that).
#
# QUORUM_TOOLS  folder for the installed tools (default: .tools in the repository). Several checkouts can share one.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
export QUORUM_TOOLS=${QUORUM_TOOLS:-$root/.tools}
export PATH="$QUORUM_TOOLS/bin:$QUORUM_TOOLS/node/node_modules/.bin:$PATH"
# Announces a step. Within a stage of scripts/stages.mjs, this becomes its progress text.
step() {
    printf '==> %s\n' "$*"
}

# fail WHAT WHAT_TO_DO: ends the script.
fail() {
    printf '\nFailed: %s\nWhat to do: %s\n' "$1" "$2" >&2
    exit 1
}

# with_timeout SECONDS COMMAND…: a replacement for GNU timeout.
with_timeout() {
    node -e '
        const [seconds, program, ...args] = process.argv.slice(1);
        process.exit(require("node:child_process").spawnSync(program, args, { stdio: "inherit", timeout: seconds * 1000 }).status ?? 1);
    ' "$@"
}

# exists GLOB: checks whether a glob has matched a file.
exists() {
    [[ -e $1 ]]
}

# Prints the folder for the parts of Rust that rustup could not install. They only work with one compiler.
fallback_sysroot() {
    echo "$QUORUM_TOOLS/$(rustc --version | tr -d '()' | tr -c 'A-Za-z0-9.\n' -)"
}

# has_wasm_target SYSROOT: checks for Rust's standard library for WebAssembly.
has_wasm_target() {
    exists "$1"/lib/rustlib/wasm32-unknown-unknown/lib/libtest-*.rlib
}

# has_rust_src SYSROOT: checks for the source of Rust's standard library.
has_rust_src() {
    [[ -e $1/lib/rustlib/src/rust/library/Cargo.lock && -e $1/lib/rustlib/src/rust/library/std/Cargo.toml ]]
}

# is_at_least VERSION MINIMUM: compares the major and minor numbers.
is_at_least() {
    local major minor least_major least_minor rest
    IFS=. read -r major minor rest <<< "$1"
    IFS=. read -r least_major least_minor rest <<< "$2"
    ((major > least_major || (major == least_major && minor >= least_minor)))
}

# The prerequisites. scripts/install installs everything else.
tested_rust=$(sed -n 's/^rust-version = "\(.*\)"$/\1/p' "$root/Cargo.toml")
command -v cargo > /dev/null || fail "Rust is not installed, or cargo is not on PATH." "Install Rust $tested_rust or newer with rustup (https://rustup.rs)."
rust_version=$(rustc --version 2> /dev/null | cut -d ' ' -f 2) || fail "rustc does not start." "Run 'rustup default stable'."
is_at_least "$rust_version" "$tested_rust" || fail "Rust $rust_version is older than $tested_rust." "Run 'rustup update stable && rustup default stable'."
least_node=$(sed -n 's/.*"node": ">=\([0-9]*\)".*/\1/p' "$root/package.json")
node_version=$(node --version 2> /dev/null | tr -d v) || fail "Node is not installed." "Install Node $least_node or newer, with npm."
is_at_least "$node_version" "$least_node.0" || fail "Node $node_version is older than $least_node." "Install Node $least_node or newer, with npm."
command -v npm > /dev/null || fail "npm is not installed." "Install it: some systems package it apart from Node."
# On macOS, cc exists without the developer tools, but fails.
cc --version > /dev/null 2>&1 || fail "Rust needs a C compiler to link, and there is no working cc on PATH." \
    "Run 'xcode-select --install' on macOS, 'sudo apt install build-essential' on Debian and Ubuntu, or 'sudo dnf install gcc' on Fedora."
