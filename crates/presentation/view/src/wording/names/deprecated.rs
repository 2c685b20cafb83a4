//! The released functions that name members. They know no frame, so the names stay in the thread. The project itself uses
//! [`Names`], which each frame carries.

use crate::member_names::Names;
use quorum_raft::NodeId;
use std::cell::RefCell;

thread_local! {
    /// The names of [`call`], and those of the latest frame.
    static KNOWN: RefCell<[Names; 2]> = RefCell::default();
}

/// Calls the members like this from now on, in this thread, in the order of their ids. With an empty list they have their own
/// names again.
#[deprecated(note = "now `view::Names`")]
pub fn call(names: &[String]) {
    let names = (1..).map(NodeId).zip(names.iter().cloned());
    KNOWN.with_borrow_mut(|known| known[0] = Names(names.collect()));
}

/// Calls the members from now on, in this thread, as they are called in a frame.
pub(crate) fn remember(names: &Names) {
    KNOWN.with_borrow_mut(|known| known[1].clone_from(names));
}

/// The names that this thread knows.
pub(crate) fn known() -> Names {
    KNOWN.with_borrow(|known| Names(known.iter().flat_map(|names| names.0.clone()).collect()))
}

/// Released functions that are methods of [`Names`](crate::Names) now.
macro_rules! named {
    ($($name:ident = $method:ident($($argument:ident: $type:ty),*) -> $result:ty)*) => {
        $(
            #[doc = concat!("Now [`Names::", stringify!($method), "`](crate::Names::", stringify!($method), ").")]
            #[deprecated(note = "now a method of `view::Names`, which each frame has")]
            pub fn $name($($argument: $type),*) -> $result {
                $crate::wording::names::known().$method($($argument),*)
            }
        )*
    };
}
pub(crate) use named;

named! {
    member = member(id: NodeId) -> String
}

/// Now [`Names::comma_separated`].
#[deprecated(note = "now `view::Names::comma_separated`")]
pub fn names(ids: &[NodeId]) -> String {
    known().comma_separated(ids)
}
