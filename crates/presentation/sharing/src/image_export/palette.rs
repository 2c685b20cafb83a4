//! Chooses the colours of a GIF frame.
//!
//! A general quantizer, such as NeuQuant, shifts flat colours by a different amount in each frame, so a moving message
//! would leave a trail on the background. Here flat colours stay exact, and only anti-aliased edges are approximated.

use quorum_base::SharedSort;
use rustc_hash::{FxHashMap, FxHashSet};

pub(super) type Rgb = [u8; 3];

/// A GIF frame has 256 colours, and one of them is transparent.
const MAX_COLOURS: usize = 255;
/// The part of the palette that flat colours may take.
const MAX_FLAT_COLOURS: usize = 128;
const MAX_KNOWN_FLAT_COLOURS: usize = 4_096;
/// The number of equal adjacent pixels from which their colour counts as flat.
const MIN_FLAT_RUN: usize = 16;
/// The distance within which two edge colours look alike. Merging them also makes the frame compress better.
const TOLERANCE: u32 = 30;

#[derive(Default)]
struct Usage {
    is_flat: bool,
    pixels: usize,
}

pub(super) struct Palette {
    pub colours: Vec<Rgb>,
    indexes: FxHashMap<Rgb, u8>,
}

#[derive(Default)]
pub(super) struct Quantizer {
    /// The colours that have filled an area in any frame. A moving shape uncovers only a few pixels of them at a time.
    flat_colours: FxHashSet<Rgb>,
}

impl Quantizer {
    /// Builds the palette for runs of equal pixels, each given as its colour and its length.
    pub(crate) fn palette(&mut self, runs: impl Iterator<Item = (Rgb, usize)>) -> Palette {
        let mut histogram: FxHashMap<Rgb, Usage> = FxHashMap::default();
        for (colour, length) in runs {
            if length >= MIN_FLAT_RUN && self.flat_colours.len() < MAX_KNOWN_FLAT_COLOURS {
                self.flat_colours.insert(colour);
            }
            histogram.entry(colour).or_default().pixels += length;
        }
        for (colour, usage) in &mut histogram {
            usage.is_flat = self.flat_colours.contains(colour);
        }
        let mut ranked = Vec::from_iter(histogram);
        ranked.shared_sort_by_key(|(colour, it)| (!it.is_flat, usize::MAX - it.pixels, *colour));
        let mut tolerance = TOLERANCE;
        loop {
            match Palette::with_tolerance(&ranked, tolerance) {
                Some(palette) => return palette,
                None => tolerance += TOLERANCE / 2,
            }
        }
    }
}

impl Palette {
    /// Returns the index in `colours` that stands for a colour of the runs.
    pub(crate) fn index_of(&self, colour: Rgb) -> u8 {
        self.indexes[&colour]
    }

    /// Returns `None` if the colours don't fit.
    fn with_tolerance(ranked: &[(Rgb, Usage)], tolerance: u32) -> Option<Palette> {
        let (mut colours, mut indexes) = (Vec::new(), FxHashMap::default());
        for (colour, usage) in ranked {
            let is_exact = usage.is_flat && colours.len() < MAX_FLAT_COLOURS;
            let index = match nearest(&colours, *colour, tolerance).filter(|_| !is_exact) {
                Some(index) => index,
                None if colours.len() == MAX_COLOURS => return None,
                None => {
                    colours.push(*colour);
                    colours.len() - 1
                }
            };
            indexes.insert(*colour, index as u8);
        }
        Some(Palette { colours, indexes })
    }
}

/// Returns the index of the colour that is nearest to `[r, g, b]`, if its distance is less than `limit`.
fn nearest(colours: &[Rgb], [r, g, b]: Rgb, mut limit: u32) -> Option<usize> {
    let mut found = None;
    for (index, it) in colours.iter().enumerate() {
        let distance = u32::from(r.abs_diff(it[0]))
            + u32::from(g.abs_diff(it[1]))
            + u32::from(b.abs_diff(it[2]));
        if distance < limit {
            (found, limit) = (Some(index), distance);
        }
    }
    found
}
