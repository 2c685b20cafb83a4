//! The `ls` utility.

use crate::env::Env;
use crate::output::Output;
use crate::paths::{absolute, split_parent};
use quorum_base::SharedSort;
use quorum_shell::options::flags_only;

/// Runs `ls` and returns its exit status. Fails only on an unsupported option.
pub(super) fn run(args: &[String], env: &Env, out: &mut Output) -> Result<u8, String> {
    let options = flags_only("1a", &[("all", 'a')]).parse("ls", args)?;
    let names = match &options.operands[..] {
        [] => &["."],
        names => names,
    };
    let tree = env.all_paths();
    let (mut files, mut directories, mut code) = (Vec::new(), Vec::new(), 0);
    for name in names {
        match tree.get(&absolute(name)) {
            Some(true) => directories.push(*name),
            Some(false) => files.push(*name),
            None => {
                out.eprintln(&format!(
                    "ls: cannot access '{name}': No such file or directory"
                ));
                code = 2;
            }
        }
    }
    files.shared_sort();
    directories.shared_sort();
    files.iter().for_each(|file| out.println(file));
    let all = options.has('a');
    for (index, directory) in directories.iter().enumerate() {
        if names.len() > 1 {
            let gap = if index + files.len() > 0 { "\n" } else { "" };
            out.println(&format!("{gap}{directory}:"));
        }
        let path = absolute(directory);
        let inside = tree.keys().map(|other| split_parent(other));
        let inside = inside.filter(|(parent, name)| *parent == path && !name.is_empty());
        let inside = inside.map(|(_, name)| name);
        let shown = [".", ".."].into_iter().chain(inside);
        let shown = shown.filter(|name| all || !name.starts_with('.'));
        shown.for_each(|name| out.println(name));
    }
    Ok(code)
}
