//! The types and the state that jaq passes to native functions.

use super::limits::Limits;
use jaq_core::data::HasLut;
use jaq_core::{DataT, Lut};
use jaq_json::Val;
use std::cell::RefCell;
use std::collections::VecDeque;

/// The types that jaq works with.
pub(super) struct Jq;

impl DataT for Jq {
    type V<'a> = Val;
    type Data<'a> = Globals<'a>;
}

/// The state that native functions can use.
#[derive(Clone)]
pub(super) struct Globals<'a> {
    pub lut: &'a Lut<Jq>,
    pub limits: &'a Limits,
    pub inputs: &'a RefCell<VecDeque<Val>>,
}

impl<'a> HasLut<'a, Jq> for Globals<'a> {
    fn lut(&self) -> &'a Lut<Jq> {
        self.lut
    }
}
