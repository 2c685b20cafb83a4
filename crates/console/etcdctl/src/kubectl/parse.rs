//! Parses the arguments of `kubectl`.

use quorum_cluster::kubernetes::{Kubectl, MAX_PODS, Resource};

/// The hint appended to errors about `kubectl` features that aren't simulated.
const SUPPORTED_COMMANDS_HINT: &str = "supported commands: get pods, get nodes, get deployments (each with -o wide), scale deployment shop --replicas=N, delete pod NAME";

/// A parsed `kubectl` command and its output options.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct KubectlArgs {
    pub command: Kubectl,
    /// The name of the object that `get` should show, or `None` for all objects.
    pub object_name: Option<String>,
    /// Whether `-o wide` is given.
    pub wide: bool,
    /// Whether the command deletes a Pod whose worker node is down. [`KubectlArgs::parse`] leaves it `false`.
    pub is_node_down: bool,
}

/// Parses the arguments of a `kubectl` command.
///
/// # Errors
/// Returns a message for the user if the arguments are invalid or not supported.
pub fn parse_kubectl_command(args: &[String]) -> Result<Kubectl, String> {
    KubectlArgs::parse(args).map(|parsed| parsed.command)
}

fn unsupported_error(feature: &str) -> String {
    format!("Quorum does not simulate {feature}; {SUPPORTED_COMMANDS_HINT}")
}

impl KubectlArgs {
    pub(crate) fn parse(args: &[String]) -> Result<KubectlArgs, String> {
        let (mut words, mut wide, mut replicas) = (Vec::new(), false, None);
        let mut args = args.iter().map(String::as_str);
        while let Some(arg) = args.next() {
            if !arg.starts_with('-') {
                // `deployment/shop` is equivalent to `deployment shop`.
                words.extend(arg.splitn(2, '/'));
                continue;
            }
            let (flag, inline) = match arg.split_once('=') {
                Some((flag, value)) => (flag, Some(value)),
                None if arg == "-owide" => ("-o", Some("wide")),
                None => (arg, None),
            };
            let mut value = || {
                let value = inline.or_else(|| args.next());
                value.ok_or_else(|| format!("flag needs an argument: {flag}"))
            };
            match flag {
                "-o" | "--output" => match value()? {
                    "wide" => wide = true,
                    format => return Err(unsupported_error(&format!("the format {format}"))),
                },
                "-n" | "--namespace" => match value()? {
                    "default" => {}
                    name => return Err(unsupported_error(&format!("the namespace {name}"))),
                },
                "--replicas" => replicas = Some(value()?),
                _ => return Err(unsupported_error(&format!("the flag {flag}"))),
            }
        }
        let mut name = None;
        let resource = words.get(1).and_then(|word| parse_resource(word));
        let command = match (&words[..], resource) {
            (["get", _, named @ ..], Some(resource)) if named.len() < 2 => {
                name = named.first().map(|name| (*name).to_owned());
                Kubectl::Get(resource)
            }
            (["scale", _, "shop"], Some(Resource::Deployments)) => parse_scale(replicas.take())?,
            (["scale", _, other], Some(Resource::Deployments)) => {
                return Err(format!("the only Deployment is shop, not {other}"));
            }
            (["delete", _, pod], Some(Resource::Pods)) => Kubectl::DeletePod((*pod).to_owned()),
            _ => return Err(unsupported_error(&format!("`kubectl {}`", words.join(" ")))),
        };
        match replicas {
            Some(_) => Err("unknown flag: --replicas".to_owned()),
            None => Ok(KubectlArgs {
                command,
                object_name: name,
                wide,
                is_node_down: false,
            }),
        }
    }
}

fn parse_resource(word: &str) -> Option<Resource> {
    Some(match word {
        "pods" | "pod" | "po" => Resource::Pods,
        "nodes" | "node" | "no" => Resource::Nodes,
        "deployments" | "deployment" | "deploy" => Resource::Deployments,
        _ => return None,
    })
}

fn parse_scale(replicas: Option<&str>) -> Result<Kubectl, String> {
    let replicas = replicas.ok_or(r#"required flag(s) "replicas" not set"#)?;
    let pods = replicas.parse().ok().filter(|pods| *pods <= MAX_PODS);
    let invalid = || format!("--replicas must be 0 to {MAX_PODS} in this demo, not {replicas}");
    pods.map(Kubectl::Scale).ok_or_else(invalid)
}
