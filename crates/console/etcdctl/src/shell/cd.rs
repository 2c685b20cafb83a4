//! The built-in `cd`.

use crate::env::Env;
use crate::output::Output;
use quorum_shell::options::{OptionSpec, flags_only};

/// The options of `cd` and `pwd`. They have no effect, because there are no symbolic links.
pub(super) const OPTIONS: OptionSpec = flags_only("LP", &[]);

/// Runs `cd [DIRECTORY | -]` and returns its exit status. Fails only on an unsupported option.
pub(super) fn run(args: &[String], env: &mut Env, out: &mut Output) -> Result<u8, String> {
    let operands = OPTIONS.parse("cd", args)?.operands;
    let target = match find_target(&operands, env) {
        Ok(target) => target,
        Err(error) => {
            out.eprintln(&format!("cd: {error}"));
            return Ok(1);
        }
    };
    if operands == ["-"] {
        out.println(&target);
    }
    let previous = env.working_directory().to_owned();
    env.assign("OLDPWD", &previous);
    env.variables.remove("PWD");
    env.directory = Some(target);
    Ok(0)
}

fn find_target(operands: &[&str], env: &Env) -> Result<String, String> {
    let variable = |name: &str| env.shell_var(name).ok_or(format!("{name} not set"));
    let path = match operands {
        [] => variable("HOME")?,
        ["-"] => variable("OLDPWD")?,
        [path] => (*path).to_owned(),
        _ => return Err("too many arguments".to_owned()),
    };
    let target = env.resolve(&path);
    match env.lookup(&target) {
        Some(true) => Ok(target),
        Some(false) => Err(format!("{path}: Not a directory")),
        None => Err(format!("{path}: No such file or directory")),
    }
}
