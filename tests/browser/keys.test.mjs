// The Keys tab: the store of the selected member, one key with its history, leases, where members differ.

import assert from 'node:assert/strict';

import { leftOpen, newCluster, setSpeed, speeds, until, untilLeader } from './quorum.mjs';
import { accessible, pageTest } from './support.mjs';
import { console_, enter, leave, openTab, three } from './tabs.mjs';

leftOpen('inspector');

const names = (page) => page.locator('#key-list [data-key]').evaluateAll((all) => all.map((one) => one.dataset.key));
const listed = (page, wanted) => until(page, (expected) =>
  [...document.querySelectorAll('#key-list [data-key]')].map((one) => one.dataset.key).join() === expected, wanted.join());
const key = (page, name) => page.locator(`#key-list [data-key="${name}"]`);
const open = (page) => page.getByTestId('key-page');

async function written(page, lines) {
  const leader = await three(page);
  await console_(page);
  for (const line of lines) await enter(page, line);
  await leave(page);
  await page.keyboard.press(String(leader));
  await openTab(page, 'keys');
  return leader;
}

pageTest('deleted keys and compacted revisions are told', {}, async (page) => {
  await written(page, ['etcdctl put name a', 'etcdctl put name b', 'etcdctl put name c', 'etcdctl compact 4', 'etcdctl put gone x', 'etcdctl del gone', 'etcdctl lease grant 9000']);
  await listed(page, ['name']);
  await key(page, 'name').click();
  await open(page).getByText('Older revisions removed by compaction: 2.').waitFor();
  await page.getByText('compacted up to revision 4').waitFor();
  await page.getByLabel('Filter keys').selectOption('Include deleted');
  await listed(page, ['gone', 'name']);
  assert.match(await key(page, 'gone').textContent(), /deleted/);
  // For axe: src/ui/pages/tests/keys_tab.rs checks the content of these states.
  await page.locator('[data-lease]').waitFor();
  await accessible(page);
  await page.getByLabel('Filter keys').blur();
  await page.keyboard.press('c');
  await page.getByText("is down, so its store can't be read").waitFor();
  await accessible(page);
  await page.locator('#tab-selected').click();
});

pageTest('a long list stays short in the page, and the keyboard goes through it', { soak: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const leader = await untilLeader(page);
  await page.keyboard.press(String(leader));
  await console_(page);
  // Sixty keys with one command: a transaction.
  const puts = Array.from({ length: 60 }, (_, i) => `put key${String(i).padStart(2, '0')} value${i}`);
  await page.locator('#console-line').fill('etcdctl txn -i');
  await page.keyboard.press('Enter');
  for (const line of ['', ...puts, '', '']) {
    await page.locator('#console-line').fill(line);
    await page.keyboard.press('Enter');
  }
  await until(page, () => document.querySelector('.screen').textContent.includes('SUCCESS'));
  await leave(page);
  await openTab(page, 'keys');
  await page.getByText('keys: 60').waitFor();
  assert.ok((await names(page)).length < 60);
  const list = page.getByRole('listbox');
  await list.focus();
  await page.keyboard.press('End');
  await until(page, () => document.querySelector('#key-list [aria-selected=true]')?.dataset.key === 'key59');
  const inside = await key(page, 'key59').evaluate((row) => {
    const [edges, list] = [row.getBoundingClientRect(), row.closest('#key-list').getBoundingClientRect()];
    return edges.bottom <= list.bottom + 1 && edges.top >= list.top - 1;
  });
  assert.ok(inside, 'the list is scrolled to it');
  await page.keyboard.press('ArrowUp');
  await until(page, () => document.querySelector('#key-list [aria-selected=true]')?.dataset.key === 'key58');
  await page.getByLabel('Prefix').fill('key1');
  await page.getByText('keys: 10').waitFor();
  assert.equal((await names(page))[0], 'key10');
});
