//! Memoized views, like React's `memo`. A [`Memo`] is a props struct with a `view` method. [`memo()`] wraps it in a Yew
//! component, which re-renders only when the props change.
//!
//! All memos share that one component type to keep the download small: a function component for each made the first Wasm
//! chunk 50 kB (2.5 %) larger, before compression. Write an ordinary component if you need hooks or local state.

use std::any::Any;
use std::rc::Rc;
use yew::prelude::*;
use yew::virtual_dom::{Key, VComp};

/// A props struct with its own `view` method. [`memo()`] calls `view` again only when the props have changed.
pub(crate) trait Memo: PartialEq + 'static {
    fn view(&self) -> Html;
}

/// A type-erased [`Memo`], so that a single component type serves all of them.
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

struct MemoComponent;

impl Component for MemoComponent {
    type Message = ();
    type Properties = MemoProps;

    fn create(_: &Context<Self>) -> Self {
        MemoComponent
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().memo.view()
    }
}

fn view_memoized(memo: Rc<dyn AnyMemo>, key: Option<Key>) -> Html {
    VComp::new::<MemoComponent>(Rc::new(MemoProps { memo }), key).into()
}

/// Renders `memo` as a child component that re-renders only when `memo` changes.
pub(crate) fn memo(memo: impl Memo) -> Html {
    view_memoized(Rc::new(memo), None)
}

/// Like [`memo()`], but with a Yew `key`, for items of a list.
pub(crate) fn keyed_memo(key: u64, memo: impl Memo) -> Html {
    view_memoized(Rc::new(memo), Some(Key::from(key)))
}
