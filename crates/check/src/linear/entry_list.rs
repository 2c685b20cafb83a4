//! A list from which operations are taken out, and into which they are put back in the reverse
//! order.

/// Stands for no place.
pub(super) const NO_ENTRY: u32 = u32::MAX;

/// The calls and returns that are still to come, as a doubly linked list.
pub(super) struct EntryList {
    /// For each place, the one before and the one after it. The last pair has the two ends of the
    /// list.
    links: Vec<(u32, u32)>,
}

impl EntryList {
    pub fn new(len: usize) -> EntryList {
        let len = len as u32;
        let before = |at: u32| at.checked_sub(1).unwrap_or(len);
        let after = |at: u32| if at == len { 0 } else { at + 1 };
        EntryList {
            links: (0..=len).map(|at| (before(at), after(at))).collect(),
        }
    }

    pub fn first(&self) -> u32 {
        self.next(self.links.len() as u32 - 1)
    }

    pub fn next(&self, at: u32) -> u32 {
        self.links[at as usize].1
    }

    /// Takes out a call and its return. Returns the number of returns that are gone now.
    pub fn lift(&mut self, (call, ret): (u32, u32)) -> usize {
        self.unlink(call);
        self.unlink(ret);
        usize::from(ret != NO_ENTRY)
    }

    /// Puts back what was taken out last. Returns the number of returns that are there again.
    pub fn unlift(&mut self, (call, ret): (u32, u32)) -> usize {
        self.link(ret);
        self.link(call);
        usize::from(ret != NO_ENTRY)
    }

    fn unlink(&mut self, at: u32) {
        if at != NO_ENTRY {
            let (before, after) = self.links[at as usize];
            self.links[before as usize].1 = after;
            self.links[after as usize].0 = before;
        }
    }

    fn link(&mut self, at: u32) {
        if at != NO_ENTRY {
            let (before, after) = self.links[at as usize];
            self.links[before as usize].1 = at;
            self.links[after as usize].0 = at;
        }
    }
}
