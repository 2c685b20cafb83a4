//! `sed -i`, which edits text files in the simulated file system.

use crate::env::Env;
use crate::output::Output;
use quorum_shell::filter::InPlaceSed;

/// sed's exit status if an input file can't be opened.
const EXIT_BAD_INPUT: u8 = 2;
/// sed's exit status after an I/O error, which stops it at once.
const EXIT_IO_ERROR: u8 = 4;

/// Runs `sed -i` and returns its exit status. Fails, without changing any file, if the script is invalid or if this
/// console can't edit one of the files.
pub(super) fn run(args: &[String], env: &mut Env, out: &mut Output) -> Result<u8, String> {
    let mut sed = InPlaceSed::parse(args)?;
    let (files, suffix) = (sed.files.clone(), sed.backup_suffix);
    if files.is_empty() {
        out.eprintln("sed: no input files");
        return Ok(EXIT_IO_ERROR);
    }
    let is_regular = |file: &&&str| env.path_exists(file) && !env.is_directory(file);
    for file in files.iter().filter(is_regular) {
        let file_error = match env.read_file(file) {
            Some(_) => env.unwritable_reason(file),
            None => Some("this console edits only text files"),
        };
        if let Some(message) =
            file_error.or_else(|| env.unwritable_reason(&format!("{file}{suffix}")))
        {
            return Err(format!("sed: couldn't edit {file}: {message}"));
        }
    }
    let mut code = 0;
    for file in files {
        if env.is_directory(file) {
            out.eprintln(&format!("sed: couldn't edit {file}: not a regular file"));
            return Ok(EXIT_IO_ERROR);
        }
        let Some(text) = env.read_file(file) else {
            out.eprintln(&format!(
                "sed: can't read {file}: No such file or directory"
            ));
            code = EXIT_BAD_INPUT;
            continue;
        };
        let Some(edited) = sed.edit(&text) else { break };
        if !suffix.is_empty() {
            env.write_file(&format!("{file}{suffix}"), &text, false);
        }
        env.write_file(file, &edited, false);
    }
    Ok(code)
}
