// Behaviour between screens that needs a browser. src/ui/pages/tests/navigation.rs has the rest.

import { embed, isThere } from '../../scripts/browser.mjs';
import { tools } from '../../scripts/tools.mjs';
import { advanceUntil, installClock } from './clock.mjs';
import { saved, viewed } from './consumer.mjs';
import { openImage, openShare } from './share-dialog.mjs';
import { accessibleInBothThemes, crashApp, pageTest } from './support.mjs';

const expect = tools('@playwright/test').expect.configure({ timeout: 30_000 });

const button = (page, name) => page.getByRole('button', { name, exact: true });

async function follow(page, name, screen) {
  await page.getByRole('link', { name, exact: true }).first().click();
  await expect(page.locator(`#app .page.${screen}`)).toBeVisible();
  await isThere(page);
}

pageTest('Workbench, a reload and Back keep the saved run and return to the home page', { main: true, paused: true }, async (page) => {
  await page.getByLabel('Value for client A').fill('MINE');
  await button(page, /^Write .* client A/).click();
  await follow(page, 'Playground', 'playground');
  for (const reloads of [false, true]) {
    await follow(page, 'Workbench', 'workbench');
    await expect(page.locator('.request-command')).toHaveText(['name = MINE']);
    if (reloads) await page.reload().then(() => isThere(page));
    await page.goBack({ waitUntil: 'commit' });
    await expect(page.locator('#course')).toBeVisible();
    await isThere(page);
  }
});

pageTest('Reset shows a notice that reopens the run', { address: '?utm_source=x' }, async (page) => {
  for (const name of ['Crash the leader', 'Reset']) await button(page, name).click();
  await accessibleInBothThemes(page);
  await button(page, 'Reopen').click();
  await expect(page.locator('.member[data-role=crashed]')).toHaveCount(1);
  await openShare(page, 'File');
  await expect(page.getByRole('region', { name: 'Recent runs' }).getByRole('button')).toBeDisabled();
});

for (const address of ['', '?workbench']) {
  pageTest(`the focus stays in the app when the notice or the recent runs close at /${address}`, { address }, async (page) => {
    const play = page.locator('#app [data-press=play]');
    const replaceRun = async () => {
      await page.locator('#app [data-press=write-a]').click();
      for (const name of address ? ['New cluster', 'Start'] : ['Reset']) await button(page, name).click();
    };
    for (const control of [button(page, 'Reopen'), page.locator('#close-run-notice')]) {
      await replaceRun();
      await control.press('Enter');
      await expect(play).toBeFocused();
    }
    await openShare(page, 'File');
    await page.getByRole('button', { name: 'Reopen' }).press('Enter');
    await expect(button(page, 'Share')).toBeFocused();
  });
}

pageTest('lang and theme last for the visit, follow the buttons, and are not stored', { address: '?lesson=keys&lang=pt&theme=dark' }, async (page) => {
  const expectSettings = (lang, theme) => expect(page.locator(`html[lang=${lang}][data-theme=${theme}]`)).toBeAttached();
  await follow(page, 'Curso', 'playground');
  await page.reload();
  await isThere(page);
  await expectSettings('pt-BR', 'dark');
  await page.locator('.part[data-current] .btn').click();
  await expect(page).toHaveURL(/\?lesson=keys&lang=pt&theme=dark$/);
  await isThere(page);
  await page.getByRole('link', { name: 'Glossário' }).click();
  await expect(page).toHaveURL(/glossary\/pt.html\?theme=dark$/);
  expect(await page.evaluate(() => [localStorage.getItem('quorum.language'), localStorage.getItem('quorum.theme')])).toEqual([null, null]);
  await follow(page, 'Quorum', 'playground');
  await expectSettings('pt-BR', 'dark');
  await page.goto(new URL('?playground=home&lang=pt&theme=dark', page.url()).href);
  await isThere(page);
  for (const id of ['#language', '#theme']) await page.locator(id).click();
  await expect(page).toHaveURL(/\?lang=en&theme=light$/);
});

pageTest('an iframe without a route shows the workbench, and neither reads nor stores runs', { paused: true }, async (page) => {
  await button(page, /^Write .* client A/).click();
  const frame = await embed(page, new URL('./?utm_source=x', page.url()).href);
  const runs = () => page.evaluate(() => [localStorage, sessionStorage].map((area) => [area.getItem('quorum.run'), area.getItem('quorum.recent')]));
  const before = await runs();
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await frame.locator('#app .workbench [data-press=network]').click();
  await expect(frame.locator('#app [data-press=network]')).toContainText('Heal');
  await expect(frame.locator('.request-row')).toHaveCount(0);
  expect(await runs()).toEqual(before);
});

pageTest('an embedded lesson resumes its task after a reload, and can start anew after a crash', { address: '' }, async (page) => {
  await embed(page, new URL('./?lesson=keys&step=4', page.url()).href);
  const frame = page.frameLocator('iframe');
  const write = frame.locator('#app .request-command', { hasText: 'MINE' });
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await frame.getByLabel('Value for client A').fill('MINE');
  await button(frame, /^Write .* client A/).click();
  await expect(write).toHaveCount(1);
  await page.reload();
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await expect(write).toHaveCount(1);
  await write.evaluate(crashApp);
  await expect(frame.getByText('is saved in this browser')).toBeVisible();
  await frame.locator('#broken-anew').click();
  await expect(frame.locator('#broken')).toBeHidden();
  await isThere(frame);
  await expect(write).toHaveCount(0);
});

pageTest('a crash in an embedded workbench claims no saved run, and leaves that of the site alone', { paused: true }, async (page) => {
  const url = page.url();
  await page.getByLabel('Value for client A').fill('MINE');
  await button(page, /^Write .* client A/).click();
  const frame = await embed(page, url);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await isThere(frame);
  await frame.locator('body').evaluate(crashApp);
  await expect(frame.locator('#broken p')).toHaveText('This is a bug in Quorum.', { useInnerText: true });
  await button(frame, 'Start over').click();
  await expect(frame.locator('#broken')).toBeHidden();
  await isThere(frame);
  await page.goto(url);
  await expect(page.locator('#app .request-command')).toHaveText(['name = MINE']);
});

for (const address of ['', '?workbench']) {
  pageTest(`a reload right after a slow frame keeps an action whose save was postponed at /${address}`, { address }, async (page) => {
    const write = async (value) => {
      await page.getByRole('textbox', { name: 'value' }).first().fill(value);
      await page.locator('#app [data-press=write-a]').click();
      await expect(page.locator('#app .request-command').first()).toHaveText(`name = ${value}`);
    };
    // The first save appears to take minutes, which postpones the second.
    await page.evaluate(() => {
      const [now, setItem] = [performance.now.bind(performance), Storage.prototype.setItem];
      Storage.prototype.setItem = function (key, value) {
        if (key.endsWith('.run')) performance.now = () => now() + 60_000;
        setItem.call(this, key, value);
      };
    });
    await write('first');
    await write('second');
    // The next frame appears slow, so Yew's scheduler yields to a timer, which doesn't fire before the reload.
    await page.evaluate(() => new Promise((done) => {
      let now = Date.now();
      Date.now = () => (now += 20);
      window.setTimeout = (_, delay) => (delay === 0 ? done() : 0);
      dispatchEvent(new KeyboardEvent('keydown', { key: 'Shift' }));
    }));
    await page.reload();
    await expect(page.locator('#app .request-command').first()).toHaveText('name = second');
    await expect(page.locator('#app .run-notice')).toBeEmpty();
  });
}

pageTest('an embedded lesson says when storage is full', { address: '' }, async (page) => {
  const frame = await embed(page, new URL('./?lesson=keys&step=4', page.url()).href);
  await page.locator('iframe').scrollIntoViewIfNeeded();
  await isThere(frame);
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem('filler', (localStorage.getItem('filler') ?? '') + 'x'.repeat(size));
      } catch {
        // Half as much may fit.
      }
    }
  });
  await frame.getByLabel('Key for client A').fill('other');
  await button(frame, /^Write .* client A/).click();
  await expect(frame.getByText('storage is full')).toBeInViewport({ ratio: 1 });
  await frame.locator('#close-run-notice').click();
  await expect(frame.locator('#app .run-notice')).toBeEmpty();
  await expect(frame.locator('#app .request-command').first()).toHaveText('other = joe');
});

pageTest('the home page saves an image of its ring, and prints without the course', { address: '' }, async (page) => {
  await openImage(page, 'Still', { isBare: true });
  const { texts, clipped } = await viewed(page, await saved(page, 'Save SVG'));
  expect([texts.filter((text) => text === 'joe').length, clipped]).toEqual([5, []]);
  await page.evaluate(() => { window.print = () => {}; });
  await page.getByRole('button', { name: 'Print' }).click();
  await expect(page.locator('.printout')).toBeAttached();
  expect((await page.pdf()).toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(1);
});

pageTest('an embed without any ticked permission allows nothing', { address: '' }, async (page) => {
  await openShare(page, 'Embed');
  const boxes = page.locator('fieldset', { hasText: 'inject other faults' }).getByRole('checkbox');
  await expect(boxes).toHaveCount(5);
  for (const box of await boxes.all()) await box.uncheck();
  await expect(page.locator('#embed-code')).toHaveValue(/allow=play&/);
});

pageTest('a key with a trailing space solves the first task', { address: '?lesson=keys&step=4' }, async (page) => {
  await installClock(page);
  await page.reload();
  await isThere(page);
  await page.getByLabel('Key for client A').fill('name ');
  await button(page, /^Write .* client A/).click();
  await advanceUntil(page, '[data-reached=true]');
});

pageTest('Share opens the lesson file that it has saved', { address: '?lesson=keys' }, async (page) => {
  await openShare(page, 'File');
  const buffer = await saved(page, 'Save as a file');
  await page.locator('.share [type=file][accept*=".md"]').setInputFiles({ name: 'lesson.md', mimeType: 'text/markdown', buffer });
  await expect(page).toHaveURL(/\?lesson#l=/);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.getByTestId('lesson-step')).toContainText('1');
});

pageTest('a sandbox that blocks new tabs and downloads is reported', { address: '?poster', look: () => {} }, async (page) => {
  const site = new URL('./', page.url()).href;
  const host = await page.context().newPage();
  await host.goto(`${site}icon.png`);
  await host.evaluate((url) => {
    document.body.innerHTML = ['show', 'playground'].map((id) => `<iframe id=${id} sandbox=allow-scripts src="${url}?${id}" width=900 height=600></iframe>`).join('');
  }, site);
  await host.frameLocator('#show').locator('footer .btn.ghost', { hasText: 'Open' }).click();
  await expect(host.frameLocator('#show').getByRole('alertdialog')).toContainText('blocked the new tab');
  await host.frameLocator('#playground').locator('#app #share').click();
  await expect(host.frameLocator('#playground').locator('.share')).toContainText('may block saving');
  await host.close();
});
