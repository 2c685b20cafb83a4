// The Keys tab: the store of the selected member, one key with its history, leases, where members differ.

import assert from 'node:assert/strict';

import { leftOpen, newCluster, setSpeed, speeds, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';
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
  await written(page, ['etcdctl put name a', 'etcdctl put name b', 'etcdctl put name c', 'etcdctl compact 4', 'etcdctl put gone x', 'etcdctl del gone']);
  await listed(page, ['name']);
  await key(page, 'name').click();
  await open(page).getByText('2 older ones are compacted.').waitFor();
  await page.getByText('compacted up to 4').waitFor();
  await page.getByLabel('Which keys').selectOption('Deleted too');
  await listed(page, ['gone', 'name']);
  assert.match(await key(page, 'gone').textContent(), /deleted/);
});

pageTest('a lease shows the time that is left, and its keys', {}, async (page) => {
  const leader = await three(page);
  await console_(page);
  await enter(page, 'etcdctl lease grant 100');
  const screen = await page.locator('.screen').textContent();
  const id = screen.match(/lease ([0-9a-f]{16}) granted/)[1];
  await enter(page, `etcdctl put lock joe --lease=${id}`);
  await leave(page);
  await page.keyboard.press(String(leader));
  await openTab(page, 'keys');
  const lease = page.locator(`[data-lease="${id}"]`);
  assert.match(await lease.textContent(), /\d+ s left of 100 s\s*lock/);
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

pageTest('a crashed member has nothing in memory, and says so', {}, async (page) => {
  const leader = await written(page, ['etcdctl put name joe']);
  await page.keyboard.press('c');
  await page.getByText(new RegExp(`infra${leader} is down, so nobody can read its store`)).waitFor();
  // What it starts again with is on its own page.
  await page.locator('#tab-selected').click();
  await page.getByText(/Its disk holds this/).waitFor();
  assert.equal(await page.locator('[data-fact=revision]').textContent(), '2');
  assert.equal(await page.locator('.keys [data-key=name] td').first().textContent(), 'joe');
});
