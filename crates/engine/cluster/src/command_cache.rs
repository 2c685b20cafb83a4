//! A cache of decoded commands, shared by all members. The members apply the same log entries at about the same time,
//! so each entry usually has to be decoded only once.

use super::command::Command;
use bytes::Bytes;
use quorum_raft::Index;
use std::fmt;
use std::sync::Arc;

/// The number of cache slots. A log entry uses the slot at its index modulo this number.
const CAPACITY: usize = 64;

/// A cache of decoded commands. A log entry uses the slot at its index modulo [`CAPACITY`]. Different entries can share
/// a slot, so the slot also keeps the encoded bytes, and a lookup hits only if they match.
#[derive(Default)]
pub(super) struct CommandCache {
    slots: Vec<Option<(Bytes, Arc<Command>)>>,
}

/// Clones start empty, because the cache is not part of the simulation state.
impl Clone for CommandCache {
    fn clone(&self) -> CommandCache {
        CommandCache::default()
    }
}

/// Omits the contents, so that two simulations in the same state have the same debug output, whatever they have cached.
impl fmt::Debug for CommandCache {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("RecentCommands")
    }
}

impl CommandCache {
    /// Returns the decoded command of the log entry at `index`, or `None` if `data` is not a valid command.
    pub(crate) fn get_or_decode(&mut self, index: Index, data: &Bytes) -> Option<Arc<Command>> {
        if self.slots.is_empty() {
            self.slots.resize(CAPACITY, None);
        }
        let slot = &mut self.slots[(index.0 % CAPACITY as u64) as usize];
        if let Some((cached, command)) = slot
            && cached == data
        {
            return Some(command.clone());
        }
        let command = Arc::new(Command::decode(data)?);
        *slot = Some((data.clone(), command.clone()));
        Some(command)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{CommandKind, OperationId};
    use quorum_kv::Request;

    fn command(number: u64) -> Command {
        Command {
            operation: OperationId(number),
            order: CommandKind::Request(Request::delete("key")),
            ..Command::default()
        }
    }

    #[test]
    fn decodes_each_entry_once_unless_its_data_changes() {
        let mut cache = CommandCache::default();
        for number in (0..200).chain([199, 7, 71, 7]) {
            let data = command(number).encode();
            let cached = cache.get_or_decode(Index(number), &data).unwrap();
            assert_eq!(*cached, command(number));
            let again = cache.get_or_decode(Index(number), &data).unwrap();
            assert!(Arc::ptr_eq(&cached, &again));
        }
        // A new leader may have overwritten the entry at this index.
        let data = command(9).encode();
        assert_eq!(*cache.get_or_decode(Index(7), &data).unwrap(), command(9));
        assert!(
            cache
                .get_or_decode(Index(7), &Bytes::from_static(&[9; 9]))
                .is_none()
        );
    }

    #[test]
    fn clone_is_empty_but_behaves_identically() {
        let mut cache = CommandCache::default();
        let data = command(3).encode();
        cache.get_or_decode(Index(3), &data);
        let mut copy = cache.clone();
        assert!(copy.slots.is_empty());
        assert_eq!(format!("{copy:?}"), format!("{cache:?}"));
        assert_eq!(*copy.get_or_decode(Index(3), &data).unwrap(), command(3));
    }
}
