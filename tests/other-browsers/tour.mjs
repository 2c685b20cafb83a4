// What people do first, as expressions that any browser can evaluate: the first page, a whole lesson, a crash, a cut, a
// write, a shared link, a saved picture and a GIF.

import { decodeGif, previewedStatusWidth, statusWidth } from '../browser/gif.mjs';

/** Evaluates an expression in the page until it is true. */
async function until(browser, expression, what, ms = 30_000) {
  for (const end = Date.now() + ms; Date.now() < end;) {
    if (await browser.evaluate(`!!(${expression})`).catch(() => false)) return;
    await new Promise((done) => setTimeout(done, 100));
  }
  const shown = await browser.evaluate('document.body.innerText.slice(0, 500)').catch((error) => `(no response: ${error.message})`);
  throw new Error(`${what} never came: ${expression}\nThe page shows: ${shown}`);
}

const one = (selector) => `document.querySelector(${JSON.stringify(selector)})`;
/** The button with this name in the page, or within an element. */
const button = (name, within = 'body') =>
  `[...document.querySelectorAll(${JSON.stringify(`${within} button`)})].find((one) => one.textContent.trim() === ${JSON.stringify(name)} && one.offsetParent)`;

/** Keeps each saved file in `window.files`, as a binary string. No driver takes downloads. */
const keepFiles = (browser) => browser.evaluate(`window.files = [], HTMLAnchorElement.prototype.click = () => {}, URL.createObjectURL = (blob) => {
  const reader = new FileReader();
  reader.onload = () => files.push(reader.result);
  reader.readAsBinaryString(blob);
  return '';
}, 0`);

/** Saves the GIF of the open run, and checks that every frame has its status line, and the first one in our font. */
async function saveGif(browser, press) {
  await keepFiles(browser);
  await press(one('#share'), 'the button that shares');
  await press(one('#share-tab-image'), 'the tab for images');
  await until(browser, one('#save-gif:enabled'), 'the animation');
  // A preview that is paused shows the last frame after the export.
  await press(one('.image-range button'), 'the button that pauses the preview');
  await press(one('#save-gif'), 'the button that saves a GIF');
  await until(browser, 'files[0]', 'the GIF', 300_000);
  const gif = decodeGif(Buffer.from(await browser.evaluate('btoa(files[0])'), 'base64'));
  const [widths, previewed] = [Array.from(gif.pictures(), statusWidth), await browser.evaluate(`(${previewedStatusWidth})()`)];
  if (Math.min(...widths) < 200 || Math.abs(widths.at(-1) - previewed) > 8) throw new Error(`the status line is ${previewed} px wide, but in the GIF: ${widths}`);
}

/** Takes the tour. `browser` opens addresses and evaluates expressions; `home` is the address of the page. */
export async function tour(browser, home) {
  const press = async (element, what) => {
    await until(browser, element, what);
    await browser.evaluate(`${element}.dispatchEvent(new MouseEvent('click', { bubbles: true })), 0`);
  };

  await browser.open(home);
  await press(one('#app [data-press=write-a]'), 'the playground');
  await until(browser, `${one('#app .pg-response')}.textContent.includes('OK')`, 'the answer to the first write');
  await press(one('#app .power[data-power="3"]'), "the power button of the playground's leader");
  await until(browser, one('#app .member[data-role=crashed]'), 'the crash in the playground');
  await press(one('#app [data-press=network]'), 'the button that partitions');
  await until(browser, one('#app .side-tint'), 'the partition in the playground');
  // In a browser that lacks a colour function, everything is black.
  const colours = await browser.evaluate(`[getComputedStyle(${one('.part .primary')}).backgroundColor, getComputedStyle(document.body).color].join()`);
  if (/rgba\(0, 0, 0, 0\)/.test(colours)) throw new Error(`the page has no colours: ${colours}`);

  await browser.open('about:blank');
  await browser.open(`${home}?playground`);
  await press(one('#app [data-press=write-a]'), 'the standalone playground');
  await saveGif(browser, press);

  await browser.open(`${home}?lesson=keys`);
  await until(browser, one('#lesson-next'), 'the lesson');
  for (let step = 0; step < 40 && !(await browser.evaluate(`!!${one('.known')}`)); step++) {
    await browser.evaluate(`(${one('button.choice')} ?? ${one('#lesson-next')})?.click(), 0`);
    await new Promise((done) => setTimeout(done, 200));
  }
  await until(browser, one('.known'), 'the end of the lesson');

  await browser.open(`${home}?workbench`);
  await until(browser, one('.member[data-role=leader]'), 'a leader');
  await press(one('.member[data-role=leader]'), 'the leader');
  await press(button('Crash'), 'the button that crashes');
  await until(browser, one('.member[data-role=crashed]'), 'the crash');
  await until(browser, one('.member[data-role=leader]'), 'the next leader');
  await press(one('[data-press=network]'), 'the button that cuts');
  await until(browser, one('[data-testid=wall]'), 'the cut');
  await press(one('[data-press=network]'), 'the button that heals');
  await until(browser, `!${one('[data-testid=wall]')}`, 'the end of the cut');
  // The form still writes through the member that has crashed.
  await browser.evaluate(`(() => {
    const [field, { dataset }] = [${one('.client-form select')}, ${one('.member[data-role=leader]')}];
    field.selectedIndex = [...field.options].findIndex((option) => option.textContent.includes('infra' + dataset.member));
    field.dispatchEvent(new Event('change', { bubbles: true }));
  })(), 0`);
  await press(one('[data-press=write-a]'), 'the form');
  await until(browser, one('.requests li[data-outcome=done]'), 'the answer to the write');
  await press(one('#share'), 'the button that shares');
  await until(browser, `${one('#share-link')}?.value`, 'the link');
  const link = await browser.evaluate(`${one('#share-link')}.value`);
  await keepFiles(browser);
  await press(one('#share-tab-image'), 'the tab for images');
  await press(button('Still'), 'the choice of a still');
  await until(browser, `${one('.image-preview img')}?.naturalWidth`, 'the preview');
  await press(button('Save PNG'), 'the button that saves a picture');
  await until(browser, `files[0]?.includes('PNG')`, 'the PNG');
  await press(button('Save SVG'), 'the button that saves an SVG');
  await until(browser, `files[1]?.includes('>infra5<') && !/NaN|var\\(/.test(files[1].split('<style>')[0])`, 'the SVG');
  await browser.open('about:blank');
  await browser.open(link);
  await until(browser, one('.member[data-role=crashed]'), 'the shared run');
  if (await browser.evaluate(`${one('#broken')}.open`)) throw new Error('the program has crashed');
}
