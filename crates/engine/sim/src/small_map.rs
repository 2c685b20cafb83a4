//! A map backed by a sorted vector.

use std::ops::Index;

/// An ordered map backed by a sorted vector. It compiles to less code than a `BTreeMap`, and is faster if there are few
/// entries or the keys are inserted in ascending order.
#[derive(Clone, Debug)]
pub struct SmallMap<K, V> {
    items: Vec<(K, V)>,
}

impl<K, V> Default for SmallMap<K, V> {
    fn default() -> Self {
        SmallMap { items: Vec::new() }
    }
}

impl<K: Ord, V> SmallMap<K, V> {
    pub fn get(&self, key: &K) -> Option<&V> {
        let index = self.binary_search(key).ok()?;
        Some(&self.items[index].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let index = self.binary_search(key).ok()?;
        Some(&mut self.items[index].1)
    }

    pub fn insert(&mut self, key: K, value: V) {
        match self.binary_search(&key) {
            Ok(index) => self.items[index].1 = value,
            Err(index) => self.items.insert(index, (key, value)),
        }
    }

    /// Returns the value for `key`, first inserting `default` if the key is absent.
    pub fn get_or_insert(&mut self, key: K, default: V) -> &mut V {
        let index = match self.binary_search(&key) {
            Ok(index) => index,
            Err(index) => {
                self.items.insert(index, (key, default));
                index
            }
        };
        &mut self.items[index].1
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        let index = self.binary_search(key).ok()?;
        Some(self.items.remove(index).1)
    }

    pub fn retain(&mut self, mut keep: impl FnMut(&K, &mut V) -> bool) {
        self.items.retain_mut(|(key, value)| keep(key, value));
    }

    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// Returns an iterator over the entries in key order.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.items.iter().map(|(key, value)| (key, value))
    }

    /// Returns an iterator over the entries whose key is at least `key`, in key order.
    pub fn iter_from(&self, key: &K) -> impl Iterator<Item = (&K, &V)> {
        let start = self.items.partition_point(|(other, _)| other < key);
        self.items[start..].iter().map(|(key, value)| (key, value))
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&K, &mut V)> {
        self.items.iter_mut().map(|(key, value)| (&*key, value))
    }

    /// Returns an iterator over the values in key order.
    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.items.iter().map(|(_, value)| value)
    }

    fn binary_search(&self, key: &K) -> Result<usize, usize> {
        match self.items.last() {
            Some((last, _)) if last < key => Err(self.items.len()),
            _ => self.items.binary_search_by(|(other, _)| other.cmp(key)),
        }
    }
}

impl<K: Ord, V> Index<&K> for SmallMap<K, V> {
    type Output = V;

    /// Returns the value for `key`.
    ///
    /// # Panics
    /// Panics if the key is not in the map.
    fn index(&self, key: &K) -> &V {
        self.get(key).expect("the key is in the map")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;

    #[test]
    fn matches_btree_map_model() {
        let (mut map, mut tree) = (SmallMap::default(), BTreeMap::new());
        for step in 0u32..2_000 {
            let key = step.wrapping_mul(2_654_435_761) >> 26;
            match step % 3 {
                0 => assert_eq!(map.remove(&key), tree.remove(&key)),
                _ => {
                    map.insert(key, step);
                    tree.insert(key, step);
                }
            }
            assert_eq!(map.get(&key), tree.get(&key));
            let next = key + 1;
            let (first, same) = (
                *map.get_or_insert(next, step),
                *tree.entry(next).or_insert(step),
            );
            assert_eq!(first, same);
            assert!(map.iter_from(&key).eq(tree.range(key..)));
            assert_eq!(map.values().count(), tree.len());
        }
        assert!(!map.is_empty() && map.iter().eq(tree.iter()));
        assert!(map.values().eq(tree.values()));
        map.retain(|key, value| {
            *value += 1;
            key % 2 == 0
        });
        tree.retain(|key, value| {
            *value += 1;
            key % 2 == 0
        });
        assert!(map.iter_mut().eq(tree.iter_mut()));
        let first = *tree.keys().next().unwrap();
        *map.get_mut(&first).unwrap() = 7;
        assert_eq!(map[&first], 7);
    }
}
