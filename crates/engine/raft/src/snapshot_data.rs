//! The application data in a snapshot, opaque to Raft.
//!
//! A copy-on-write state machine can be cloned in constant time, whatever its size. A snapshot holds such a clone, and
//! serializes it only when the bytes are needed. etcd does the same: it serializes its database when a snapshot is
//! sent, not when it is taken.

use bytes::Bytes;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// An immutable copy of a state machine, which a snapshot serializes on demand.
pub trait SnapshotSource: Any + Send + Sync {
    /// Serializes the state. Equal states must produce equal bytes.
    fn bytes(&self) -> Bytes;
}

impl SnapshotSource for Bytes {
    fn bytes(&self) -> Bytes {
        self.clone()
    }
}

/// The contents of the state machine in a snapshot, serialized lazily. Two values are equal if their serialized bytes
/// are.
#[derive(Clone)]
pub struct SnapshotData(Arc<dyn SnapshotSource>);

impl SnapshotData {
    /// Wraps a copy of the state machine without serializing it.
    pub fn new(state: impl SnapshotSource) -> SnapshotData {
        SnapshotData(Arc::new(state))
    }

    /// Serializes the state machine, which takes time proportional to its size.
    pub fn bytes(&self) -> Bytes {
        self.0.bytes()
    }

    /// Returns the wrapped state machine if it has type `T`, and `None` otherwise.
    ///
    /// A `SnapshotData` that was deserialized holds only raw bytes, so it downcasts only to [`Bytes`].
    pub fn downcast_ref<T: SnapshotSource>(&self) -> Option<&T> {
        (&*self.0 as &dyn Any).downcast_ref()
    }
}

impl Default for SnapshotData {
    fn default() -> Self {
        SnapshotData::new(Bytes::new())
    }
}

impl<T: Into<Bytes>> From<T> for SnapshotData {
    fn from(bytes: T) -> Self {
        SnapshotData::new(bytes.into())
    }
}

impl PartialEq for SnapshotData {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.bytes() == other.bytes()
    }
}

impl Eq for SnapshotData {}

impl fmt::Debug for SnapshotData {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.bytes().fmt(f)
    }
}

impl Serialize for SnapshotData {
    fn serialize<S: Serializer>(&self, output: S) -> Result<S::Ok, S::Error> {
        self.bytes().serialize(output)
    }
}

impl<'de> Deserialize<'de> for SnapshotData {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        Bytes::deserialize(input).map(SnapshotData::from)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct MockState(u8);

    impl SnapshotSource for MockState {
        fn bytes(&self) -> Bytes {
            assert_ne!(self.0, 0, "unexpected serialization");
            vec![self.0; 3].into()
        }
    }

    #[test]
    fn equality_and_serialization_use_bytes() {
        let data = SnapshotData::new(MockState(7));
        let read: SnapshotData = postcard::from_bytes(&postcard::to_vec(&data).unwrap()).unwrap();
        assert_eq!(read, data);
        assert_eq!(read, SnapshotData::from(vec![7; 3]));
        assert_ne!(read, SnapshotData::new(MockState(8)));
        assert_eq!(
            data.downcast_ref::<MockState>().map(|state| state.0),
            Some(7)
        );
        assert!(
            data.downcast_ref::<Bytes>().is_none() && read.downcast_ref::<MockState>().is_none()
        );
        assert_eq!(SnapshotData::default().bytes(), Bytes::new());
    }

    #[test]
    fn clones_compare_equal_without_serializing() {
        let data = SnapshotData::new(MockState(0));
        assert_eq!(data.clone(), data);
    }
}
