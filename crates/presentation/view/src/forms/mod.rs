//! The fields and the validation of the forms that inject faults and configure a cluster.

pub mod commands;
pub mod settings;
