//! Writes a looping GIF with the `gif` crate. Each frame has only the pixels that differ from the frame before.

use super::palette::{Palette, Quantizer, Rgb};
use gif::{DisposalMethod, Encoder, EncodingError, Frame, Repeat};

type Rgba = [u8; 4];

const TRANSPARENT_INDEX: u8 = 0;
/// The longest gap between two changed pixels of one colour that is stored with them.
const MAX_BRIDGED_PIXELS: usize = 12;

/// Adjacent pixels of one row that have changed to the same colour.
struct PixelRun {
    x: usize,
    y: usize,
    length: usize,
    colour: Rgb,
}

/// A GIF in the making. Apart from the output, its size doesn't depend on the number of frames.
pub struct GifWriter {
    encoder: Encoder<Vec<u8>>,
    width: usize,
    previous: Vec<u8>,
    quantizer: Quantizer,
}

impl GifWriter {
    /// # Errors
    /// Fails only if the encoder runs out of memory.
    pub fn new(width: u16, height: u16) -> Result<GifWriter, EncodingError> {
        let mut encoder = Encoder::new(Vec::new(), width, height, &[])?;
        encoder.set_repeat(Repeat::Infinite)?;
        Ok(GifWriter {
            encoder,
            width: width.into(),
            previous: Vec::new(),
            quantizer: Quantizer::default(),
        })
    }

    /// Appends a frame of opaque RGBA `pixels`. GIF rounds `duration_ms` down to a multiple of 10.
    ///
    /// # Errors
    /// Fails only if the encoder runs out of memory.
    pub fn add_frame(&mut self, pixels: Vec<u8>, duration_ms: u32) -> Result<(), EncodingError> {
        let (mut runs, previous) = (Vec::new(), self.previous.as_chunks().0);
        for (y, row) in pixels.as_chunks().0.chunks_exact(self.width).enumerate() {
            let before = previous.get(y * self.width..(y + 1) * self.width);
            push_changed_runs(&mut runs, y, row, before.unwrap_or_default());
        }
        self.previous = pixels;
        let palette = self
            .quantizer
            .palette(runs.iter().map(|it| (it.colour, it.length)));
        self.encoder.write_frame(&Frame {
            delay: u16::try_from(duration_ms / 10).unwrap_or(u16::MAX),
            dispose: DisposalMethod::Keep,
            transparent: Some(TRANSPARENT_INDEX),
            ..crop_to_runs(&runs, &palette)
        })
    }

    /// Returns the file.
    ///
    /// # Errors
    /// Fails only if the encoder runs out of memory.
    pub fn finish(self) -> Result<Vec<u8>, EncodingError> {
        self.encoder.into_inner()
    }
}

/// Appends the pixels of `row` that differ from `before`, which is empty in the first frame.
fn push_changed_runs(runs: &mut Vec<PixelRun>, y: usize, row: &[Rgba], before: &[Rgba]) {
    // Comparing integers is several times faster in Wasm than comparing arrays.
    let pixel = |row: &[Rgba], x: usize| u32::from_ne_bytes(row[x]);
    let mut x = 0;
    while x < row.len() {
        while x < before.len() && pixel(row, x) == pixel(before, x) {
            x += 1;
        }
        let start = x;
        // A run may include unchanged pixels between two changed ones, which compresses better than a gap.
        let mut end = x;
        while x < row.len() && pixel(row, x) == pixel(row, start) && x < end + MAX_BRIDGED_PIXELS {
            x += 1;
            if x > before.len() || pixel(row, x - 1) != pixel(before, x - 1) {
                end = x;
            }
        }
        if let Some([r, g, b, _]) = row.get(start) {
            runs.push(PixelRun {
                x: start,
                y,
                length: end - start,
                colour: [*r, *g, *b],
            });
        }
    }
}

/// Returns the smallest frame that contains the runs. Without any, that is one transparent pixel.
fn crop_to_runs(runs: &[PixelRun], palette: &Palette) -> Frame<'static> {
    let left = runs.iter().map(|it| it.x).min().unwrap_or(0);
    let right = runs.iter().map(|it| it.x + it.length).max().unwrap_or(1);
    let top = runs.first().map_or(0, |it| it.y);
    let bottom = runs.last().map_or(0, |it| it.y) + 1;
    let (width, height) = (right - left, bottom - top);
    let mut indexes = vec![TRANSPARENT_INDEX; width * height];
    for run in runs {
        let start = (run.y - top) * width + run.x - left;
        indexes[start..start + run.length].fill(palette.index_of(run.colour) + 1);
    }
    Frame {
        left: left as u16,
        top: top as u16,
        width: width as u16,
        height: height as u16,
        palette: Some([&[0; 3], palette.colours.as_flattened()].concat()),
        buffer: indexes.into(),
        ..Frame::default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::Xorshift;

    const SIZE: usize = 64;
    const BACKGROUND: Rgba = [244, 243, 239, 255];
    const PANEL: Rgba = [253, 252, 250, 255];

    fn image(pixel: impl Fn(usize, usize) -> Rgba) -> Vec<u8> {
        (0..SIZE * SIZE)
            .flat_map(|at| pixel(at % SIZE, at / SIZE))
            .collect()
    }

    fn square_at(left: usize) -> Vec<u8> {
        image(|x, y| {
            match (
                (left..left + 8).contains(&x) && (20..30).contains(&y),
                y < 25,
            ) {
                (true, _) => [59, 111, 212, 255],
                (false, true) => BACKGROUND,
                (false, false) => PANEL,
            }
        })
    }

    /// Encodes and decodes the images. Returns each stored frame with the picture that a viewer shows for it.
    fn round_trip(images: &[Vec<u8>]) -> Vec<(Frame<'static>, Vec<u8>)> {
        let mut writer = GifWriter::new(SIZE as u16, SIZE as u16).unwrap();
        for (index, image) in (1..).zip(images) {
            writer.add_frame(image.clone(), 60 * index).unwrap();
        }
        let file = writer.finish().unwrap();
        let mut options = gif::DecodeOptions::new();
        options.set_color_output(gif::ColorOutput::RGBA);
        let mut decoder = options.read_info(&file[..]).unwrap();
        assert_eq!(decoder.repeat(), Repeat::Infinite);
        let (mut screen, mut frames) = (vec![0; 4 * SIZE * SIZE], Vec::new());
        while let Some(frame) = decoder.read_next_frame().unwrap() {
            assert_eq!(frame.dispose, DisposalMethod::Keep);
            let (left, top, width) = (
                usize::from(frame.left),
                usize::from(frame.top),
                usize::from(frame.width),
            );
            for (at, pixel) in frame.buffer.chunks(4).enumerate().filter(|it| it.1[3] > 0) {
                let start = 4 * ((top + at / width) * SIZE + left + at % width);
                screen[start..start + 4].copy_from_slice(pixel);
            }
            frames.push((frame.clone(), screen.clone()));
        }
        frames
    }

    #[test]
    fn flat_colours_are_exact_and_a_moving_shape_leaves_no_trail() {
        let images = [0, 3, 30, 56, 56].map(square_at);
        let frames = round_trip(&images);
        assert!(frames.iter().map(|it| &it.1).eq(&images));
        assert!(frames.iter().map(|it| it.0.delay).eq([6, 12, 18, 24, 30]));
    }

    #[test]
    fn frame_stores_only_the_changed_pixels() {
        let frames = round_trip(&[4, 40, 40].map(square_at));
        let area = |it: &Frame| (it.left, it.top, it.width, it.height);
        let opaque = |it: &Frame| it.buffer.chunks(4).filter(|pixel| pixel[3] > 0).count();
        assert_eq!(
            (area(&frames[1].0), opaque(&frames[1].0)),
            ((4, 20, 44, 10), 160)
        );
        assert_eq!(
            (area(&frames[2].0), opaque(&frames[2].0)),
            ((0, 0, 1, 1), 0)
        );
    }

    #[test]
    fn thousands_of_colours_are_approximated_beside_an_exact_background() {
        let mut random = Xorshift::new(1);
        let noise: Vec<u8> = (0..4 * SIZE * SIZE)
            .map(|_| random.below(256) as u8)
            .collect();
        let source = image(|x, y| {
            let at = 4 * (y * SIZE + x);
            if y == 0 {
                BACKGROUND
            } else {
                [noise[at], noise[at + 1], noise[at + 2], 255]
            }
        });
        let shown = &round_trip(std::slice::from_ref(&source))[0].1;
        assert_eq!(shown[..4 * SIZE], source[..4 * SIZE]);
        let error = shown.iter().zip(&source).map(|(a, b)| a.abs_diff(*b)).max();
        assert!(error < Some(75), "{error:?}");
    }
}
