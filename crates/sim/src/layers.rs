//! Settings that faults change temporarily.

use serde::Serialize;

/// The id of a fault with a limited duration, unique in a run and counted from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct FaultId(pub u64);

/// A change of one of the settings in `S`.
pub trait Change<S>: Copy {
    fn apply(self, settings: &mut S);

    /// Returns whether the other change is about the same setting.
    fn same_setting(self, other: Self) -> bool;
}

/// Settings, with temporary changes in layers above them.
///
/// A permanent change replaces the setting and all layers of it. A temporary change is a new layer.
/// When it ends, the setting is again what the layers below say. So changes may end in any order,
/// and each of them undoes what it did and nothing else.
#[derive(Clone, Debug)]
pub struct Layered<S, C> {
    base: S,
    current: S,
    layers: Vec<(FaultId, C)>,
}

impl<S: Copy, C: Change<S>> Layered<S, C> {
    /// Settings without any layers.
    pub fn new(base: S) -> Self {
        Layered {
            base,
            current: base,
            layers: Vec::new(),
        }
    }

    /// The settings that are in force.
    pub fn current(&self) -> &S {
        &self.current
    }

    /// Changes a setting permanently.
    pub fn set(&mut self, change: C) {
        self.layers.retain(|(_, layer)| !layer.same_setting(change));
        change.apply(&mut self.base);
        self.recompute();
    }

    /// Changes a setting until [`Layered::remove_fault`].
    pub fn add(&mut self, fault: FaultId, change: C) {
        self.layers.push((fault, change));
        self.recompute();
    }

    /// Undoes what a fault changed. Returns `false` if nothing of that was left.
    pub fn remove_fault(&mut self, fault: FaultId) -> bool {
        let before = self.layers.len();
        self.layers.retain(|(id, _)| *id != fault);
        self.recompute();
        self.layers.len() < before
    }

    /// Returns whether a change by this fault is still there.
    pub fn contains(&self, fault: FaultId) -> bool {
        self.layers.iter().any(|(id, _)| *id == fault)
    }

    fn recompute(&mut self) {
        self.current = self.base;
        for (_, change) in &self.layers {
            change.apply(&mut self.current);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Copy)]
    enum PairChange {
        Left(u8),
        Right(u8),
    }

    impl Change<(u8, u8)> for PairChange {
        fn apply(self, settings: &mut (u8, u8)) {
            match self {
                PairChange::Left(value) => settings.0 = value,
                PairChange::Right(value) => settings.1 = value,
            }
        }

        fn same_setting(self, other: Self) -> bool {
            std::mem::discriminant(&self) == std::mem::discriminant(&other)
        }
    }

    #[test]
    fn temporary_changes_end_in_any_order() {
        for first_ends_first in [true, false] {
            let mut settings = Layered::new((1, 1));
            settings.add(FaultId(1), PairChange::Left(2));
            settings.add(FaultId(2), PairChange::Left(3));
            assert_eq!(*settings.current(), (3, 1));
            let (one, other, between) = match first_ends_first {
                true => (FaultId(1), FaultId(2), (3, 1)),
                false => (FaultId(2), FaultId(1), (2, 1)),
            };
            assert!(settings.remove_fault(one));
            assert_eq!(*settings.current(), between);
            assert!(settings.contains(other) && settings.remove_fault(other));
            assert_eq!(*settings.current(), (1, 1));
            assert!(!settings.remove_fault(other), "it has ended");
        }
    }

    #[test]
    fn permanent_change_drops_only_same_setting_layers() {
        let mut settings = Layered::new((1, 1));
        settings.add(FaultId(1), PairChange::Left(2));
        settings.add(FaultId(2), PairChange::Right(2));
        settings.set(PairChange::Left(5));
        assert_eq!(*settings.current(), (5, 2));
        assert!(!settings.remove_fault(FaultId(1)));
        assert!(settings.remove_fault(FaultId(2)));
        assert_eq!(*settings.current(), (5, 1));
    }
}
