//! Settings that faults can override temporarily.

use serde::Serialize;

/// The ID of a temporary injected fault, such as a link that is cut for two seconds. IDs start at 1 and are unique
/// within a simulation run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct FaultId(pub u64);

/// A change to a single setting in the settings struct `S`.
pub trait Change<S>: Copy {
    /// Applies the change to `settings`.
    fn apply(self, settings: &mut S);

    /// Returns whether `self` and `other` change the same setting.
    fn same_setting(self, other: Self) -> bool;
}

/// Settings of type `S` that injected faults can override temporarily. Each override is a [`Change`] of type `C`,
/// layered on top of the base settings.
///
/// If several overrides change the same setting, the newest one wins. When it is removed, the setting falls back to the
/// next newest, or to the base value. Overlapping faults can therefore end in any order.
///
/// A permanent change updates the base value and discards all overrides of that setting.
#[derive(Clone, Debug)]
pub struct Layered<S, C> {
    base: S,
    current: S,
    layers: Vec<(FaultId, C)>,
}

impl<S: Copy, C: Change<S>> Layered<S, C> {
    /// Creates settings without any overrides.
    pub fn new(base: S) -> Self {
        Layered {
            base,
            current: base,
            layers: Vec::new(),
        }
    }

    /// Returns the effective settings, with all overrides applied.
    pub fn current(&self) -> &S {
        &self.current
    }

    /// Changes a setting permanently, discarding its temporary overrides.
    pub fn set(&mut self, change: C) {
        self.layers.retain(|(_, layer)| !layer.same_setting(change));
        change.apply(&mut self.base);
        self.recompute();
    }

    /// Overrides a setting until [`Layered::remove_fault`] is called for `fault`.
    pub fn add(&mut self, fault: FaultId, change: C) {
        self.layers.push((fault, change));
        self.recompute();
    }

    /// Removes the overrides that belong to `fault`. Returns whether there were any.
    pub fn remove_fault(&mut self, fault: FaultId) -> bool {
        let before = self.layers.len();
        self.layers.retain(|(id, _)| *id != fault);
        self.recompute();
        self.layers.len() < before
    }

    /// Returns whether any override belongs to `fault`.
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
            let (one, other, between) = if first_ends_first {
                (FaultId(1), FaultId(2), (3, 1))
            } else {
                (FaultId(2), FaultId(1), (2, 1))
            };
            assert!(settings.remove_fault(one));
            assert_eq!(*settings.current(), between);
            assert!(settings.contains(other) && settings.remove_fault(other));
            assert_eq!(*settings.current(), (1, 1));
            assert!(!settings.remove_fault(other), "already removed");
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
