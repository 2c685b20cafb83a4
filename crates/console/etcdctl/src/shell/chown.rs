//! The `chown` utility. Owners appear in `ls -l`, and have no other effect.

use super::metadata::{Metadata, ROOT};
use crate::env::Env;
use crate::output::Output;
use quorum_shell::options::flags_only;

/// The user and group that a packaged etcd runs as. They don't exist on a kubeadm node.
const ETCD: &str = "etcd";

/// Runs `chown [-R] USER[:GROUP] FILE …` and returns its exit status. Fails only on an unsupported option.
pub(super) fn run(
    args: &[String],
    env: &Env,
    metadata: &mut Metadata,
    out: &mut Output,
) -> Result<u8, String> {
    let options = flags_only("R", &[("recursive", 'R')]).parse("chown", args)?;
    let [owner, files @ ..] = &options.operands[..] else {
        out.eprintln("chown: missing operand");
        return Ok(1);
    };
    if files.is_empty() {
        out.eprintln(&format!("chown: missing operand after '{owner}'"));
        return Ok(1);
    }
    let (user, group) = match owner.split_once([':', '.']) {
        // `USER:` selects the user's login group.
        Some((user, "")) => (user, user),
        Some(both) => both,
        None => (*owner, ""),
    };
    for (kind, name) in [("user", user), ("group", group)] {
        let is_known = ["", ROOT].contains(&name) || name.parse::<u32>().is_ok();
        if is_known || name == ETCD && !env.is_control_plane() {
            continue;
        }
        out.eprintln(&format!("chown: invalid {kind}: '{owner}'"));
        out.hint(match (name, env.is_control_plane()) {
            (ETCD, _) => "a kubeadm node has no user or group etcd. etcd runs as root there, so skip this step.",
            (_, true) => "this machine has only the user and group root.",
            (_, false) => "this machine has only the users and groups root and etcd.",
        });
        return Ok(1);
    }
    let mut code = 0;
    for file in files {
        if !env.path_exists(file) {
            out.eprintln(&format!(
                "chown: cannot access '{file}': No such file or directory"
            ));
            code = 1;
        }
        for info in metadata.select_mut(&env.resolve(file), options.has('R')) {
            for (field, name) in [(&mut info.user, user), (&mut info.group, group)] {
                match name {
                    "" => {}
                    "0" => ROOT.clone_into(field),
                    name => name.clone_into(field),
                }
            }
        }
    }
    Ok(code)
}
