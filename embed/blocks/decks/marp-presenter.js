// Keeps a block's copies in Marp's presenter view and in the audience's window at the same step. Marp only shares the slide.

/** @import { SlideBlock } from './slide.js' */

/**
 * Moves a block when one of its copies moves. Returns a function that takes note of the block's progress, and may send it to them.
 * @param {SlideBlock} block
 * @param {AbortSignal} signal
 * @returns {(options: { sends: boolean }) => void}
 */
export function linkCopies({ element, slide, app }, signal) {
  // The windows of one presentation have the same key.
  const name = ['quorum', history.state?.marpBespokeSyncKey, slide.id, [...slide.querySelectorAll(element.localName)].indexOf(element)];
  const channel = new BroadcastChannel(name.join());
  let known = app.progress;
  channel.addEventListener('message', ({ data: { from, stop, isUnderWay } }) => {
    // The end of a step may arrive when this copy is already playing the next one.
    if (from === stop && stop !== app.progress.stop) return;
    app.moveTo(stop, { plays: isUnderWay });
    known = app.progress;
  });
  signal.addEventListener('abort', () => channel.close());
  return ({ sends }) => {
    const { stop, isUnderWay } = app.progress;
    const hasMoved = stop !== known.stop || isUnderWay !== known.isUnderWay;
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- A BroadcastChannel takes no origin.
    if (sends && hasMoved && !signal.aborted) channel.postMessage({ from: known.stop, stop, isUnderWay });
    known = app.progress;
  };
}
