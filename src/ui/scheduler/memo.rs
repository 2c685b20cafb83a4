//! Pieces of the page that are drawn again only when their data has changed, like React's `memo`.
//!
//! A memo is plain data with a function that draws it.

use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{Key, VComp};

/// Something that can be drawn, and compared with what was drawn before.
pub trait Memo: PartialEq + 'static {
    fn view(&self) -> Html;
}

trait AnyMemo: Any {
    fn view(&self) -> Html;
    fn dyn_eq(&self, other: &dyn Any) -> bool;
}

impl<M: Memo> AnyMemo for M {
    fn view(&self) -> Html {
        Memo::view(self)
    }

    fn dyn_eq(&self, other: &dyn Any) -> bool {
        other.downcast_ref::<M>() == Some(self)
    }
}

#[derive(Properties)]
struct MemoProps {
    memo: Rc<dyn AnyMemo>,
}

impl PartialEq for MemoProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.memo, &other.memo) || self.memo.dyn_eq(&*other.memo)
    }
}

struct Memoized;

impl Component for Memoized {
    type Message = ();
    type Properties = MemoProps;

    fn create(_: &Context<Self>) -> Self {
        Memoized
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().memo.view()
    }
}

fn view_memoized(memo: Rc<dyn AnyMemo>, key: Option<Key>) -> Html {
    VComp::new::<Memoized>(Rc::new(MemoProps { memo }), key).into()
}

/// Draws a memo as a component of its own.
pub fn memo(memo: impl Memo) -> Html {
    view_memoized(Rc::new(memo), None)
}

/// Draws a memo that is an item of a list. `key` identifies the item when the list changes.
pub fn keyed_memo(key: u64, memo: impl Memo) -> Html {
    view_memoized(Rc::new(memo), Some(Key::from(key)))
}
