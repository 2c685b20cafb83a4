// Decodes a saved GIF with omggif, which shares no code with the encoder.

import { tools } from '../../scripts/tools.mjs';

const { GifReader } = tools('omggif');

/** Returns the GIF's size and loop count, each frame's duration and stored area, and a generator of the pictures that a viewer shows. */
export function decodeGif(file) {
  const reader = new GifReader(file);
  const { width, height } = reader;
  const frames = Array.from({ length: reader.numFrames() }, (_, index) => reader.frameInfo(index));
  function* pictures() {
    const pixels = new Uint8Array(4 * width * height);
    for (const index of frames.keys()) {
      reader.decodeAndBlitFrameRGBA(index, pixels);
      yield pixels;
    }
  }
  return { width, height, loops: reader.loopCount(), durations: frames.map(({ delay }) => 10 * delay), areas: frames.map((it) => it.width * it.height), pictures };
}

/** Returns the width of the text in the status line of a 1280×720 picture, in pixels. */
export function statusWidth(pixels) {
  const at = (x, y) => pixels[4 * (1280 * y + x) + 1];
  let [left, right] = [1280, 0];
  for (let y = 650; y < 714; y++) {
    for (let x = 4; x < 1276; x++) if (Math.abs(at(x, y) - at(4, 650)) > 60) [left, right] = [Math.min(left, x), Math.max(right, x + 1)];
  }
  return Math.max(0, right - left);
}

/** Runs in the page. Returns the width that the status line of the preview has in the saved GIF. */
export function previewedStatusWidth() {
  const lines = [...document.querySelectorAll('.frame-status text')].map((line) => line.getComputedTextLength());
  return Math.max(...lines) * 1280 / document.querySelector('.image-frame').clientWidth;
}
