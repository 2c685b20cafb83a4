// A course's restore runbook, pasted into the console of a new kubeadm cluster.

import { tools } from '../../scripts/tools.mjs';
import { setSpeed, speeds } from './quorum.mjs';
import { pageTest } from './support.mjs';

const { expect } = tools('@playwright/test');

const RUNBOOK = `cp -r /etc/kubernetes/pki/etcd $HOME/pki
export ETCDCTL_CACERT=$HOME/pki/ca.crt ETCDCTL_CERT=$HOME/pki/server.crt ETCDCTL_KEY=$HOME/pki/server.key
etcdctl snapshot save $HOME/backup.db
etcdctl del /registry/pods --prefix
cd /etc/kubernetes/manifests
mv * ..
rm -r /var/lib/etcd
etcdutl snapshot restore ~/backup.db --data-dir /var/lib/etcd
mv ../*.yaml .
etcdctl get /registry/pods/default --prefix --keys-only
kubectl get pods -n kube-system
`;

pageTest('a pasted runbook restores the first keys, and the header says that writes were discarded', {}, async (page) => {
  await page.locator('#new-cluster').click();
  await page.getByRole('textbox', { name: 'Members' }).fill('1');
  await page.getByLabel(/Simulate a kubeadm control plane/).check();
  await setSpeed(page, speeds.slowest);
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.locator('[data-vital=revision]')).toHaveText('2');
  await setSpeed(page, speeds.fastest);
  await page.getByRole('button', { name: 'etcdctl', exact: true }).click();
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.evaluate((text) => navigator.clipboard.writeText(text), RUNBOOK);
  await page.locator('#console-line').press('ControlOrMeta+V');
  await expect(page.locator('.screen')).toContainText(/default\/web-2.*etcd-controlplane +1\/1/s, { timeout: 30_000 });
  await expect(page.locator('.console-line > label')).toHaveText('controlplane manifests $');
  await expect(page.locator('[data-vital=violated]')).toHaveCount(0);
  await page.getByRole('button', { name: 'restore discarded writes' }).click();
  await expect(page.getByTestId('checks')).toContainText('It is not a fault in Raft.');
});
