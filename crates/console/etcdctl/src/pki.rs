//! kubeadm's certificates and private keys, and the errors of Go's TLS library when a program loads the wrong ones.

/// The paths of kubeadm's certificates, without the `.crt` or `.key` extension. Those with `etcd` in the path are
/// signed by etcd's certificate authority (CA), and the others by the Kubernetes CA.
const PATH_STEMS: [&str; 7] = [
    "/etc/kubernetes/pki/etcd/ca",
    "/etc/kubernetes/pki/etcd/server",
    "/etc/kubernetes/pki/etcd/peer",
    "/etc/kubernetes/pki/etcd/healthcheck-client",
    "/etc/kubernetes/pki/apiserver-etcd-client",
    "/etc/kubernetes/pki/ca",
    "/etc/kubernetes/pki/apiserver-kubelet-client",
];

/// The contents of a certificate or key file, identified by the path at which kubeadm created it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Pem {
    stem: &'static str,
    is_key: bool,
}

impl Pem {
    /// Returns the certificates and keys of a control plane node.
    pub(crate) fn all() -> impl Iterator<Item = Pem> {
        PATH_STEMS
            .into_iter()
            .flat_map(|stem| [false, true].map(|is_key| Pem { stem, is_key }))
    }

    pub(crate) fn original_path(self) -> String {
        format!("{}.{}", self.stem, if self.is_key { "key" } else { "crt" })
    }

    pub(crate) fn is_signed_by_etcd_ca(self) -> bool {
        self.stem.contains("etcd")
    }

    /// Returns whether the certificate is valid for a server at the machine's addresses.
    pub(crate) fn is_server_certificate(self) -> bool {
        self.stem.ends_with("/server") || self.stem.ends_with("/peer")
    }
}

/// A function that reads a file. It returns `None` for a file without PEM data, and fails with Go's error message.
pub(crate) type ReadPem<'a> = &'a dyn Fn(&str) -> Result<Option<Pem>, String>;

/// Loads the certificate at the path `cert` and checks its `key`. Returns `None` if both paths are empty.
pub(crate) fn load_key_pair(cert: &str, key: &str, read: ReadPem) -> Result<Option<Pem>, String> {
    if cert.is_empty() != key.is_empty() {
        return Err(format!(
            "KeyFile and CertFile must both be present[key: {key}, cert: {cert}]"
        ));
    }
    if cert.is_empty() {
        return Ok(None);
    }
    let message = match (read(cert)?, read(key)?) {
        (None, _) => "failed to find any PEM data in certificate input",
        (Some(cert), _) if cert.is_key => {
            "failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched"
        }
        (_, None) => "failed to find any PEM data in key input",
        (_, Some(key)) if !key.is_key => {
            "found a certificate rather than a key in the PEM for the private key"
        }
        (Some(cert), Some(key)) if cert.stem == key.stem => return Ok(Some(cert)),
        _ => "private key does not match public key",
    };
    Err(format!("tls: {message}"))
}

/// Loads the CA file at `path`, which may be empty, and returns whether it is etcd's CA.
pub(crate) fn is_etcd_ca(path: &str, read: ReadPem) -> Result<bool, String> {
    if path.is_empty() {
        return Ok(false);
    }
    match read(path)? {
        Some(pem) if pem.is_key => Err("x509: malformed tbs certificate".to_owned()),
        pem => Ok(pem.is_some_and(|pem| pem.stem.ends_with("/etcd/ca"))),
    }
}
