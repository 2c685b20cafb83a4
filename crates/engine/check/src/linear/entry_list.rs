//! The linked list of calls and returns that the linearizability search has yet to process.
//!
//! As in the Porcupine checker, the search *lifts* (unlinks) an operation when it linearizes it, and puts it back when
//! it backtracks.

/// The position used for a call or return that isn't in the list.
pub(super) const NOT_IN_LIST: u32 = u32::MAX;

/// A doubly linked list of the calls and returns that aren't linearized yet, identified by their positions in the
/// history.
pub(super) struct EntryList {
    /// The previous and next position of each entry. The last element is a sentinel that links to both ends of the
    /// list.
    links: Vec<Links>,
}

/// The positions of an entry's neighbours in the linked list.
#[derive(Clone, Copy)]
struct Links {
    prev: u32,
    next: u32,
}

/// The positions of one operation's call and return in the history. Either is [`NOT_IN_LIST`] if it isn't in the list.
#[derive(Clone, Copy)]
pub(super) struct EntryPair {
    pub call: u32,
    pub ret: u32,
}

impl EntryList {
    pub(crate) fn new(len: usize) -> EntryList {
        let len = len as u32;
        let before = |at: u32| at.checked_sub(1).unwrap_or(len);
        let after = |at: u32| if at == len { 0 } else { at + 1 };
        EntryList {
            links: (0..=len)
                .map(|at| Links {
                    prev: before(at),
                    next: after(at),
                })
                .collect(),
        }
    }

    pub(crate) fn first(&self) -> u32 {
        self.next(self.links.len() as u32 - 1)
    }

    pub(crate) fn next(&self, at: u32) -> u32 {
        self.links[at as usize].next
    }

    /// Removes an operation's call and return events from the list.
    ///
    /// The result is the number of return events removed (0 or 1), so that the caller can count those that remain.
    pub(crate) fn lift(&mut self, EntryPair { call, ret }: EntryPair) -> usize {
        self.unlink(call);
        self.unlink(ret);
        usize::from(ret != NOT_IN_LIST)
    }

    /// Puts an operation's call and return events back in the list, undoing the most recent [`EntryList::lift`].
    ///
    /// The result is the number of return events restored (0 or 1).
    pub(crate) fn unlift(&mut self, EntryPair { call, ret }: EntryPair) -> usize {
        self.link(ret);
        self.link(call);
        usize::from(ret != NOT_IN_LIST)
    }

    fn unlink(&mut self, at: u32) {
        if at != NOT_IN_LIST {
            let Links { prev, next } = self.links[at as usize];
            self.links[prev as usize].next = next;
            self.links[next as usize].prev = prev;
        }
    }

    fn link(&mut self, at: u32) {
        if at != NOT_IN_LIST {
            let Links { prev, next } = self.links[at as usize];
            self.links[prev as usize].next = at;
            self.links[next as usize].prev = at;
        }
    }
}
