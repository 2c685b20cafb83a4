// The hour that operators fear, practised in the page: by buttons, and with the commands that they would type.

import assert from 'node:assert/strict';

import { act, leftOpen, member, newCluster, roles, setSpeed, speeds, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('left', 'inspector');

const holds = (page, text) => until(page, (wanted) => document.querySelector('.screen')?.textContent.includes(wanted), text);

async function enter(page, line) {
  await page.locator('#console-line').fill(line);
  await page.keyboard.press('Enter');
}

pageTest('two of three members are lost, and the cluster is whole again', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  const survivor = await untilLeader(page);
  const lost = [1, 2, 3].filter((id) => id !== survivor);
  for (const id of lost) {
    await member(page, id).click();
    await act(page, 'Crash');
    await act(page, 'Replace with an empty disk');
  }
  await member(page, survivor).click();
  await act(page, 'Crash');
  await act(page, 'Force a new cluster (--force-new-cluster)');
  await untilLeader(page);
  // The others are no members any more.
  assert.deepEqual(await roles(page), ['leader']);
  await page.keyboard.press('/');
  const endpoint = `127.0.0.1:${[2379, 22379, 32379][survivor - 1]}`;
  await enter(page, `export ETCDCTL_ENDPOINTS=${endpoint}`);
  await enter(page, 'etcdctl member list | wc -l');
  await holds(page, '1');
  await enter(page, `etcdctl member add infra${lost[0]} --peer-urls=http://127.0.0.1:${[2380, 22380, 32380][lost[0] - 1]}`);
  await holds(page, 'added to cluster');
});

pageTest('a member that is down is started with flags, and says why it ends', {}, async (page) => {
  await setSpeed(page, speeds.fastest);
  await newCluster(page, 3);
  await untilLeader(page);
  await member(page, 2).click();
  await act(page, 'Crash');
  await page.getByRole('button', { name: 'Start with different flags' }).click();
  const line = page.locator('#console-line');
  assert.match(await line.inputValue(), /^etcd --name infra2 .*--initial-cluster-state new --data-dir infra2.etcd$/);
  assert.ok(await line.evaluate((field) => field === document.activeElement));
  await page.keyboard.press('Enter');
  await holds(page, 'infra2 is running');
  await act(page, 'Crash');
  await enter(page, 'rm -rf infra2.etcd');
  await enter(page, 'history | tail -1');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await holds(page, 'has already been bootstrapped');
});

pageTest('in a kubeadm cluster a backup is taken with certificates', { soak: true }, async (page) => {
  if (await page.locator('#left').count() === 0) await page.locator('#open-left').click();
  await page.locator('.scenario[data-scenario="kubeadm"]').click();
  await page.getByTestId('scenario').waitFor();
  await page.keyboard.press('End');
  await page.keyboard.press('/');
  const pki = '/etc/kubernetes/pki/etcd';
  await enter(page, `ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 --cacert=${pki}/ca.crt --cert=${pki}/server.crt --key=${pki}/server.key snapshot save backup.db`);
  await page.keyboard.press('Escape');
  await holds(page, 'Snapshot saved at backup.db');
});

pageTest('a new cluster is a control plane whose certificates run out and are renewed', { soak: true }, async (page) => {
  await setSpeed(page, speeds.fastest);
  await page.locator('#new-cluster').click();
  await page.getByRole('textbox', { name: 'Members' }).fill('3');
  await page.getByLabel(/Simulate a kubeadm control plane/).check();
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await untilLeader(page);
  await page.keyboard.press('/');
  const pki = '/etc/kubernetes/pki/etcd';
  const flags = `--endpoints=https://127.0.0.1:2379 --cacert=${pki}/ca.crt --cert=${pki}/server.crt --key=${pki}/server.key`;
  await enter(page, `export ETCDCTL_API=3; etcdctl ${flags} get /registry/pods --prefix --keys-only | grep default | wc -l`);
  await holds(page, '2');
  await act(page, 'Expire certificates');
  await page.locator('.member-text[data-of="1"] [data-badge=certificate]').waitFor();
  assert.match(await member(page, 1).getAttribute('aria-label'), /certificates expired/);
  assert.equal(await page.locator('[data-badge=certificate]').count(), 1);
  await enter(page, `etcdctl ${flags} get /registry/pods/default/web-1`);
  await holds(page, 'context deadline exceeded');
  assert.equal(await page.locator('.trouble').count(), 0, 'connections last');
  await act(page, 'Crash');
  await act(page, 'Restart');
  await page.getByRole('img', { name: 'cp2 → cp1: certificates expired' }).waitFor({ state: 'attached' });
  assert.equal(await page.locator('.trouble.cut').count(), 4, 'there and back');
  await enter(page, 'kubeadm certs renew all');
  await holds(page, 'certificate for serving etcd renewed');
  await until(page, () => document.querySelector('[data-badge=certificate], .trouble') === null);
  await enter(page, `etcdctl ${flags} get /registry/pods/default/web-1 --print-value-only | jq .kind`);
  await holds(page, '"Pod"');
});
