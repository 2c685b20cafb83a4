// The restore drill in the browser: the lesson's commands, and the text box of vi.

import assert from 'node:assert/strict';

import { until } from './quorum.mjs';
import { pageTest } from './support.mjs';

const MANIFEST = '/etc/kubernetes/manifests/etcd.yaml';
const address = '?lesson=backup-and-restore&step=6';

const holds = (page, text) => until(page, (wanted) => document.querySelector('.screen').textContent.includes(wanted), text);
const hasFocus = (page, id) => until(page, (wanted) => document.activeElement?.id === wanted, id);

async function openEditor(page) {
  await page.locator('#console-line').fill(`vi ${MANIFEST}`);
  await page.keyboard.press('Enter');
  await hasFocus(page, 'editor-text');
}

/** Selects the last occurrence of `text` in the editor, and types over it. */
async function replaceLast(page, text, replacement) {
  await page.locator('#editor-text').evaluate((field, wanted) => {
    const start = field.value.lastIndexOf(wanted);
    field.setSelectionRange(start, start + wanted.length);
  }, text);
  await page.keyboard.type(replacement);
}

pageTest('the manifest is edited with the keyboard, and Escape loses no change', { address }, async (page) => {
  await openEditor(page);
  assert.equal(await page.locator('.editor h2').innerText(), MANIFEST);
  await page.keyboard.press('Escape');
  await hasFocus(page, 'console-line');

  await openEditor(page);
  await replaceLast(page, '/var/lib/etcd', '/var/lib/restored');
  // A browser closes a modal dialog on the second Escape, even if its cancel event is prevented.
  await page.keyboard.press('Escape');
  await page.keyboard.press('Escape');
  assert.match(await page.locator('#editor-text').inputValue(), /path: \/var\/lib\/restored\n/);
  await page.keyboard.press('Control+s');
  await holds(page, 'the data in /var/lib/restored');
  await hasFocus(page, 'console-line');
  await page.getByText('etcd has restarted as a new cluster').waitFor();
});

pageTest('broken YAML stops etcd, and the hint quotes the line', { address }, async (page) => {
  await openEditor(page);
  await replaceLast(page, '    image:', '   image:');
  await page.getByRole('button', { name: 'Save and close' }).click();
  await holds(page, '(image: registry.k8s.io/etcd:3.6');
  await page.locator('.screen .hint-line').waitFor();
});

pageTest('a long path in a command is not cut off on a small phone', { address, width: 340, height: 664 }, async (page) => {
  await page.locator('#console-line').waitFor();
  const command = page.locator('#app .command-text pre');
  assert.equal(await command.innerText(), `vi ${MANIFEST}`);
  assert.equal(await command.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth), 0);
});
