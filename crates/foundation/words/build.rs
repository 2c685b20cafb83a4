//! Generates a sorted table of the catalogue's keys, with their indexes and English messages. Keys are looked up at
//! compile time in every crate, and parsing the catalogue there would make a rebuild take a minute and a half.
//! Also writes each translation in the order of those indexes.

#[path = "src/ordering.rs"]
mod ordering;

use std::path::Path;
use std::{env, fs, io};

fn entries(file: &str) -> impl Iterator<Item = (&str, &str)> {
    let lines = file.lines().filter(|line| !line.starts_with('#'));
    lines.filter_map(|line| line.split_once(" = "))
}

/// Reads a language's UI strings, followed by its glossary.
fn read_catalogue(file_name: &str) -> io::Result<String> {
    let mut catalogue = String::new();
    for file in [
        format!("src/{file_name}"),
        format!("src/glossary/{file_name}"),
    ] {
        println!("cargo::rerun-if-changed={file}");
        catalogue += &fs::read_to_string(file)?;
    }
    Ok(catalogue)
}

/// Writes the catalogue of each language that has a glossary to `out`, in the order of `keys`.
fn write_translations(keys: &[&str], out: &Path) -> io::Result<()> {
    println!("cargo::rerun-if-changed=src/glossary");
    for file in fs::read_dir("src/glossary")? {
        let file_name = file?.file_name().to_string_lossy().into_owned();
        if file_name.ends_with(".txt") && !file_name.starts_with('.') {
            let catalogue = read_catalogue(&file_name)?;
            fs::write(
                out.join(file_name),
                ordering::order_by_keys(keys, entries(&catalogue)),
            )?;
        }
    }
    Ok(())
}

fn main() -> io::Result<()> {
    let english = read_catalogue("en.txt")?;
    let names: Vec<&str> = entries(&english).map(|(key, _)| key).collect();
    let table = entries(&english).zip(0..);
    let mut table: Vec<(&str, (u16, &str))> = table
        .map(|((key, text), index)| (key, (index, text)))
        .collect();
    // Sort for binary search.
    table.sort_by_key(|(key, _)| *key);
    let out = env::var_os("OUT_DIR").expect("cargo should set OUT_DIR");
    write_translations(&names, Path::new(&out))?;
    fs::write(Path::new(&out).join("keys.rs"), format!("&{table:?}"))
}
