//! Writes the JavaScript that calls a program of WebAssembly: `quorum-bindgen PROGRAM.wasm FOLDER [--split]`.
//!
//! This is the library behind the command `wasm-bindgen`, without its server for tests, which takes longer to compile than
//! everything else that `make run` installs.
//!
//! `--split` first cuts a program with the feature `split` into chunks. The folder then also has their files
//! and `chunks.txt`: a line for each chunk, with its name and the files that it needs.

use std::fs;
use std::path::{Path, PathBuf};
use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::{Options, transform};

/// Writes the chunks into the folder. Returns the file with the first one, which has all that wasm-bindgen needs.
fn split(program: &Path, folder: &Path) -> anyhow::Result<PathBuf> {
    let first = folder.join(program.file_name().unwrap_or_default());
    let script = format!("./{}.js", first.file_stem().unwrap_or_default().display());
    let whole = fs::read(program)?;
    let mut options = Options::new(&whole);
    options.output_dir = folder;
    options.main_out_path = &first;
    options.main_module = &script;
    let chunks = transform(options).map_err(|error| anyhow::anyhow!("{error:?}"))?;
    let lines = chunks.prefetch_map.iter();
    let mut lines: Vec<String> = lines
        .map(|(name, files)| format!("{name} {}", files.join(" ")))
        .collect();
    lines.sort();
    fs::write(folder.join("chunks.txt"), lines.join("\n"))?;
    Ok(first)
}

fn main() -> anyhow::Result<()> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let (program, folder) = match &arguments[..] {
        [program, folder] => (PathBuf::from(program), folder),
        [program, folder, flag] if flag == "--split" => {
            (split(program.as_ref(), folder.as_ref())?, folder)
        }
        _ => anyhow::bail!("usage: quorum-bindgen PROGRAM.wasm FOLDER [--split]"),
    };
    Bindgen::new()
        .web(true)?
        .typescript(false)
        .keep_lld_exports(true)
        .input_path(program)
        .generate(folder)
}
