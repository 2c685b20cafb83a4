//! The exported files that start a real etcd cluster: a Procfile, systemd units or a Docker Compose file.

use super::{File, MemberSpec, flag_value, format_flag, sanitize_comment, shell_quote};
use quorum_cluster::EtcdVersion;
use quorum_words::tr;
use std::fmt::Write;

const ETCD_IMAGE: &str = "gcr.io/etcd-development/etcd";

/// Renders a Procfile for goreman, with one line per member.
pub(super) fn procfile(servers: &[MemberSpec]) -> File {
    let mut text = format!("# {}\n", sanitize_comment(tr!("real.start-procfile")));
    for server in servers {
        // Comment out the line of a member that is added later, so that goreman does not start it.
        if server.is_added_later {
            let _ = write!(text, "# {}\n# ", sanitize_comment(tr!("real.late")));
        }
        let _ = writeln!(text, "{}: {}", server.name, command_line(&server.flags));
    }
    File {
        name: "Procfile".to_owned(),
        text,
    }
}

/// Returns the shell-quoted `etcd` command line with the given flags.
pub(crate) fn command_line(flags: &[(&'static str, String)]) -> String {
    let mut text = "etcd".to_owned();
    for (flag, value) in flags {
        let _ = write!(text, " {}", format_flag(flag, &shell_quote(value)));
    }
    text
}

/// Returns the space-separated systemd unit names of the initial members, excluding members added later.
pub(super) fn initial_unit_names(servers: &[MemberSpec]) -> String {
    let first = servers.iter().filter(|server| !server.is_added_later);
    let names: Vec<String> = first
        .map(|server| format!("quorum-{}", server.name))
        .collect();
    names.join(" ")
}

/// Renders the systemd unit file of `server`.
pub(super) fn systemd_unit(
    server: &MemberSpec,
    servers: &[MemberSpec],
    version: EtcdVersion,
) -> File {
    let file = format!("quorum-{}.service", server.name);
    let units = initial_unit_names(servers);
    let instructions = tr!("real.start-unit", file = file, units = units);
    let mut text = format!("# {}\n", sanitize_comment(&instructions));
    if server.is_added_later {
        let _ = writeln!(text, "# {}", sanitize_comment(tr!("real.late")));
    }
    let _ = write!(
        text,
        "[Unit]
Description=etcd member {name}
Documentation=https://etcd.io/docs/v{version}/
After=network-online.target
Wants=network-online.target

[Service]
Type=notify
DynamicUser=yes
StateDirectory=quorum-{name}
ExecStart=/usr/local/bin/etcd",
        name = server.name
    );
    let data = ("--data-dir", format!("/var/lib/quorum-{}", server.name));
    for (flag, value) in server.flags.iter().chain([&data]) {
        let _ = write!(text, " \\\n  {}", format_flag(flag, &systemd_quote(value)));
    }
    let _ = write!(
        text,
        "
# {}
Restart=no
LimitNOFILE=40000

[Install]
WantedBy=multi-user.target
",
        sanitize_comment(tr!("real.restart"))
    );
    File { name: file, text }
}

/// Quotes an `ExecStart` argument. Doubles `%` and `$`, which systemd would otherwise expand.
fn systemd_quote(word: &str) -> String {
    let word = word.replace('%', "%%").replace('$', "$$");
    let plain = |c: char| c.is_ascii_alphanumeric() || "-_./:=,%$@+".contains(c);
    if !word.is_empty() && word.chars().all(plain) {
        word
    } else {
        format!("\"{}\"", word.replace('\\', "\\\\").replace('"', "\\\""))
    }
}

/// Returns the IP address of a member's container in the Docker Compose network.
pub(super) fn container_ip(server: &MemberSpec) -> String {
    format!("172.30.0.{}", 10 + server.id.0 % 240)
}

/// Renders a Docker Compose file. Each member gets a container with its own IP address. The client ports are published
/// on localhost, so clients use the same endpoints as with a Procfile or systemd.
pub(super) fn compose_file(servers: &[MemberSpec], version: EtcdVersion) -> File {
    let instructions = sanitize_comment(tr!("real.start-compose"));
    let mut text = format!("# {instructions}\nname: quorum\nservices:\n");
    for server in servers {
        let _ = write!(
            text,
            "  {}:\n    image: {ETCD_IMAGE}:v{}\n    # {}\n    restart: \"no\"\n",
            server.name,
            version.release(),
            sanitize_comment(tr!("real.restart"))
        );
        if server.is_added_later {
            let note = sanitize_comment(tr!("real.late"));
            let _ = write!(text, "    # {note}\n    profiles: [late]\n");
        }
        text.push_str("    command:\n      - etcd\n");
        let mut ports = Vec::new();
        for (flag, value) in &server.flags {
            let value = container_flag_value(flag, value, servers);
            if *flag == "--listen-client-urls" {
                ports.extend(value.split(',').filter_map(parse_port));
            }
            let _ = writeln!(text, "      - {}", yaml_quote(&format!("{flag}={value}")));
        }
        text.push_str("      - --data-dir=/etcd-data\n    ports:\n");
        for port in ports {
            let _ = writeln!(text, "      - \"127.0.0.1:{port}:{port}\"");
        }
        let _ = write!(
            text,
            "    networks:\n      members:\n        ipv4_address: {}\n",
            container_ip(server)
        );
    }
    text.push_str(
        "networks:\n  members:\n    ipam:\n      config:\n        - subnet: 172.30.0.0/24\n",
    );
    File {
        name: "compose.yaml".to_owned(),
        text,
    }
}

/// Quotes a YAML string for a Docker Compose file. Doubles `$`, which Compose would otherwise interpolate.
fn yaml_quote(text: &str) -> String {
    let mut quoted = "\"".to_owned();
    for c in text.chars() {
        match c {
            '"' | '\\' => quoted.extend(['\\', c]),
            '$' => quoted.push_str("$$"),
            c => quoted.push(c),
        }
    }
    quoted.push('"');
    quoted
}

fn parse_port(url: &str) -> Option<u16> {
    url.rsplit_once(':')?.1.parse().ok()
}

/// Adapts a flag's value to a container: the member listens on all interfaces, and peers address it by host name.
fn container_flag_value(flag: &str, value: &str, servers: &[MemberSpec]) -> String {
    match flag {
        "--listen-client-urls" | "--listen-peer-urls" => {
            value.replace("//127.0.0.1:", "//0.0.0.0:")
        }
        "--initial-advertise-peer-urls" | "--initial-cluster" => {
            use_container_hostnames(value, servers)
        }
        _ => value.to_owned(),
    }
}

/// Replaces the localhost peer addresses in `text` with the host names of the members' containers.
pub(super) fn use_container_hostnames(text: &str, servers: &[MemberSpec]) -> String {
    let mut text = text.to_owned();
    for server in servers {
        let urls = flag_value(&server.flags, "--listen-peer-urls");
        for url in urls.iter().flat_map(|urls| urls.split(',')) {
            if let Some(port) = parse_port(url) {
                let host = format!("//{}:{port}", server.name);
                text = text.replace(&format!("//127.0.0.1:{port}"), &host);
            }
        }
    }
    text
}
