//! Released items that Quorum no longer uses.

#[deprecated = "`jq` is always available"]
pub fn link_jq() {}
