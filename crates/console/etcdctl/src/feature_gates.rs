//! etcd's `--feature-gates` flag. No feature affects the simulation, but etcd's checks decide whether a member starts.

use crate::go;
use crate::version::Release;
use std::collections::BTreeMap;

/// The features that have been set, by name.
#[derive(Default)]
pub(crate) struct FeatureGates(BTreeMap<&'static str, bool>);

impl FeatureGates {
    /// Applies one value of `--feature-gates`, such as `InitialCorruptCheck=true,AllBeta=false`.
    pub(crate) fn set(&mut self, release: &Release, list: &str) -> Result<(), String> {
        for pair in list.split(',').filter(|pair| !pair.is_empty()) {
            let Some((name, value)) = pair.split_once('=') else {
                return Err(format!("missing bool value for {}", pair.trim()));
            };
            let (name, value) = (name.trim(), value.trim());
            let is_enabled = go::parse_bool(value)
                .map_err(|message| format!("invalid value of {name}={value}, err: {message}"))?;
            let mut is_known = false;
            for gate in release.feature_gates {
                if gate.name == name {
                    self.0.insert(gate.name, is_enabled);
                } else if gate.group == name {
                    self.0.entry(gate.name).or_insert(is_enabled);
                } else {
                    continue;
                }
                is_known = true;
            }
            if !is_known {
                return Err(format!("unrecognized feature gate: {name}"));
            }
        }
        Ok(())
    }

    /// Applies the older flags that set features, and checks the result. `flag_value` looks up a given flag.
    pub(crate) fn validate<'a>(
        mut self,
        release: &Release,
        flag_value: impl Fn(&str) -> Option<&'a str>,
    ) -> Result<(), String> {
        for gate in release.feature_gates {
            let Some((flag, value)) = gate.flag.and_then(|flag| Some((flag, flag_value(flag)?)))
            else {
                continue;
            };
            let (name, value) = (gate.name, go::parse_bool(value).unwrap_or_default());
            if let Some(gated) = self.0.insert(name, value) {
                return Err(format!(
                    "cannot specify both flags: --{flag}={value} and --feature-gates={name}={gated} at the same time, please just use --feature-gates={name}={gated}"
                ));
            }
        }
        let is_enabled = |name| self.0.get(name) == Some(&true);
        if is_enabled("LeaseCheckpointPersist") && !is_enabled("LeaseCheckpoint") {
            let message = "enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint";
            return Err(message.to_owned());
        }
        Ok(())
    }
}
