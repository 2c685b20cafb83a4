// The page embedded in other pages: the parameters of its address, the custom element, the single file.

import assert from 'node:assert/strict';
import { mkdtemp, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';

import { serve } from '../../scripts/static-server.mjs';
import { member, until } from './quorum.mjs';
import { pageTest } from './support.mjs';

const embedded = '?show=log,write&allow=crash&at=3&play=no&theme=dark&lang=pt&spede=1';
for (const [width, height] of [[800, 500], [640, 400], [320, 320]]) {
  pageTest(`an address says what is shown and what is allowed, at ${width}x${height}`, { soak: width !== 640, address: embedded, width, height }, async (page) => {
    assert.match(await page.getByRole('alert').filter({ hasText: 'spede' }).textContent(), /speed/);
    await page.locator('.address-note .btn').click();
    assert.equal(await page.locator('.address-note').count(), 0);
    assert.equal(await page.locator('html').getAttribute('data-theme'), 'dark');
    await page.getByText('é o líder').first().waitFor();
    assert.equal(await page.locator('.topbar').count(), 0);
    assert.equal(await page.locator('.logrow[data-member]').count(), 5);
    assert.equal(await page.locator('[data-press=network]').isVisible(), false);
    const stage = await page.locator('.stage > .foreground').boundingBox();
    assert.ok(stage.height >= 100 && stage.y + stage.height <= height, `the stage is ${stage.height} px high`);
    // In a small frame a message may lie over it.
    await page.keyboard.press('2');
    assert.deepEqual(await page.locator('.card-actions .btn').allTextContents(), ['Derrubar']);
    // Keyboard shortcuts do not get around the permissions.
    for (const key of ['i', 'ArrowLeft', 's', 'l']) await page.keyboard.press(key);
    assert.equal(await page.getByTestId('wall').count(), 0);
    assert.equal(await page.locator('.page.embedded').count(), 1);
    await page.keyboard.press('c');
    assert.equal(await member(page, 2).getAttribute('data-role'), 'crashed');
    assert.equal(await page.evaluate(() => localStorage.getItem('quorum.theme')), null, 'it counts for this visit only');
  });
}

pageTest('in a narrow frame, too, whoever may change the time can step and change the speed', { address: '?show=log&allow=time&at=0&play=no', width: 361, height: 500 }, async (page) => {
  const buttons = page.locator('.playback-buttons button, .speed-menu select');
  assert.equal(await buttons.count(), 4);
  const edges = await page.locator('.transport :is(button, select)').evaluateAll((all) => all.map((one) => one.getBoundingClientRect()).map(({ left, right }) => [left, right]));
  for (const [i, [left, right]] of edges.entries()) assert.ok(right > left && left >= (edges[i - 1]?.[1] ?? 0) && right <= 361, JSON.stringify(edges));
  const [name, empty] = await page.locator('.logs .head > :visible').evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  assert.ok(empty.left >= name.right && empty.width > 100, 'the beginning of the sentence is there');
});

pageTest('a poster costs no program until it is pressed', { address: '?lesson=leader-crashes&poster=fLx' }, async (page) => {
  const poster = page.locator('#poster');
  assert.equal(await poster.locator('g').count(), 3);
  assert.match(await poster.textContent(), /leader crashes/);
  const programs = () => page.evaluate(() => performance.getEntriesByType('resource').filter(({ name }) => name.endsWith('.wasm')).length);
  assert.equal(await programs(), 0);
  await poster.click();
  await page.locator('#app .lesson-text h1').waitFor();
  await until(page, () => document.activeElement.id === 'lesson-next');
  assert.ok(await programs() > 0);
});

pageTest('a poster has as many members as its lesson', { soak: true, address: '?lesson=keys&poster' }, async (page) => {
  assert.equal(await page.locator('#poster g').count(), 1);
  const [member, sign] = await Promise.all(['#poster g', '#poster .play'].map((part) => page.locator(part).boundingBox()));
  assert.ok(member.y + member.height <= sign.y, 'the sign does not cover it');
});

/** Opens a page of another site with an element in it, and keeps its events there. `head` stands in the head of that page. */
async function host(page, attributes, head = '') {
  const quorum = new URL('./', page.url()).href;
  const folder = await mkdtemp(path.join(os.tmpdir(), 'quorum-host-'));
  await writeFile(path.join(folder, 'index.html'), `<!doctype html><html lang="en"><title>A course</title>${head}<link rel="icon" href="data:,">
    <meta name="viewport" content="width=device-width">
    <main><h1>A course</h1><quorum-cluster ${attributes}></quorum-cluster></main>
    <script type="module">
      import '${quorum}quorum-cluster.js';
      window.heard = [];
      const cluster = document.querySelector('quorum-cluster');
      for (const name of ['ready', 'leader', 'commit', 'step', 'goal', 'end', 'error', 'play']) {
        cluster.addEventListener(name, ({ detail }) => heard.push([name, detail]));
      }
    </script>`);
  const site = await serve(folder);
  site.server.unref();
  await page.goto(site.url);
  await until(page, () => heard.length > 0);
  return page.locator('quorum-cluster');
}

pageTest('a page of another site drives a cluster and hears what happens', { main: true }, async (page) => {
  const cluster = await host(page, 'show="log" at="3" play="no"');
  const ask = (method, ...args) => cluster.evaluate((one, [method, args]) => one[method](...args).then((answer) => answer ?? 'done', (error) => error.message), [method, args]);
  assert.equal(await ask('act', 'crash leader'), 'done');
  await until(page, () => heard.some(([name, { member }]) => name === 'leader' && member === null));
  assert.match(await ask('act', 'crush leader'), /crash/);
  assert.match(await ask('act', 'wait 1s'), /does not wait/);
  assert.equal(await ask('speed', '10'), 'done');
  assert.equal(await ask('play'), 'done');
  await until(page, () => heard.some(([name, { term }]) => name === 'leader' && term === 2));
  assert.match(await ask('recording'), /^#r=/);
  assert.match(await ask('seek', 'soon'), /1\.5/);
  assert.match(await ask('step', 1), /open lesson/);
  assert.match(await ask('load', 'keyz'), /keyz/);
  page.problems = page.problems.filter((problem) => !problem.includes('404'));
  assert.equal(await ask('load', 'keys'), 'done');
  assert.match(await ask('step', 99), /from 1 to/);
  await until(page, () => heard.some(([name, { lesson, step }]) => name === 'step' && lesson === 'keys' && step === 1));
  // Nobody waits for an element that is gone.
  const gone = cluster.evaluate((one) => {
    const answer = one.recording().catch((error) => error.message);
    one.remove();
    return answer;
  });
  assert.match(await gone, /taken out/);
});

pageTest('each attribute of an element is a parameter of its frame', {}, async (page) => {
  const cluster = await host(page, 'show="stage"');
  const attributes = {
    lesson: 'keys', step: '2', alone: '', at: '1', speed: '2', play: 'no', show: 'log', allow: 'crash', theme: 'dark', lang: 'pt', poster: 'fL', title: 'Keys',
  };
  const parameters = await cluster.evaluate((_, attributes) => {
    const other = document.createElement('quorum-cluster');
    for (const [name, value] of Object.entries(attributes)) other.setAttribute(name, value);
    document.querySelector('main').append(other);
    const { searchParams } = new URL(other.shadowRoot.querySelector('iframe').src);
    return Object.fromEntries(Object.keys(attributes).map((name) => [name, searchParams.get(name)]));
  }, attributes);
  assert.deepEqual(parameters, attributes);
});

pageTest('an attribute with the name of a method can be assigned, as React and Vue do', { soak: true, address: 'questions/' }, async (page) => {
  await page.addScriptTag({ type: 'module', url: '../quorum-cluster.js' });
  const wishes = { play: 'no', speed: '2', step: '3', recording: '#r=Ag' };
  const [attributes, kinds] = await page.evaluate(async (wishes) => {
    await customElements.whenDefined('quorum-cluster');
    const [one, names] = [Object.assign(document.createElement('quorum-cluster'), wishes), Object.keys(wishes)];
    return [names.map((name) => one.getAttribute(name)), names.map((name) => typeof one[name])];
  }, wishes);
  assert.deepEqual(attributes, Object.values(wishes));
  assert.deepEqual([...new Set(kinds)], ['function']);
});

pageTest('an element whose home is no address says so, and sends an error', { soak: true, address: 'questions/' }, async (page) => {
  await page.addScriptTag({ type: 'module', url: '../quorum-cluster.js' });
  const message = await page.evaluate(() => new Promise((done) => {
    document.querySelector('main').insertAdjacentHTML('beforeend', '<quorum-cluster home="https://"></quorum-cluster>');
    document.querySelector('quorum-cluster').addEventListener('error', ({ detail }) => done(detail.message));
  }));
  assert.match(message, /not a valid URL.*home="\/quorum\/"/);
  assert.equal(await page.getByRole('alert').textContent(), message);
});

pageTest('after a crash in a sandboxed frame, the button starts over', { soak: true, address: 'questions/' }, async (page) => {
  await page.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: '<!doctype html><html lang="en"><title>A course</title><link rel="icon" href="data:,"><main><h1>A course</h1>'
      + '<iframe title="Quorum" sandbox="allow-scripts" width="100%" height="500" src="/?lesson=keys&poster"></iframe></main>',
  }));
  await page.goto(new URL('host.html', page.url()).href);
  const frame = page.frameLocator('iframe');
  await frame.locator('#poster').evaluate((poster) => {
    poster.remove();
    dispatchEvent(new ErrorEvent('error', { error: new WebAssembly.RuntimeError('unreachable') }));
  });
  await frame.getByRole('button', { name: 'Start over' }).click();
  await frame.locator('#poster').waitFor();
});

pageTest('a key that turns slides reaches the page around an element that has the focus', {}, async (page) => {
  const cluster = await host(page, 'lesson="keys"');
  await until(page, () => heard.some(([name]) => name === 'step'));
  await page.evaluate(() => addEventListener('keydown', ({ key }) => { window.pressed = key; }));
  await cluster.frameLocator('iframe').locator('#lesson-next').focus();
  await page.keyboard.press('PageDown');
  await until(page, () => window.pressed === 'PageDown');
});

pageTest('what is asked while a lesson is on its way is done to the lesson', {}, async (page) => {
  // Nobody leads yet in the run that is there before.
  const cluster = await host(page, 'show="stage" play="no"');
  await cluster.evaluate((one) => Promise.all([one.load('leader-crashes'), one.act('crash leader')]));
});

const noStyles = '<meta http-equiv="Content-Security-Policy" content="style-src \'none\'">';
for (const width of [390, 690, 1440]) {
  pageTest(`an element fills its place in a page of ${width} px, and that page may forbid styles`, { soak: width !== 390, width }, async (page) => {
    const cluster = await host(page, 'lesson="leader-crashes"', noStyles);
    await until(page, () => heard.some(([name]) => name === 'step'));
    const [own, room, height, scrolls] = await cluster.evaluate((one) => (
      [one.clientWidth, one.parentElement.clientWidth, one.clientHeight, document.documentElement.scrollWidth - innerWidth]
    ));
    assert.equal(own, room);
    assert.ok(height >= Math.max(320, Math.floor(own / 1.6)), `${own} x ${height}`);
    assert.equal(scrolls, 0);
  });
}

pageTest('in an element on a phone, the heading of a step has its whole line', { soak: true, width: 390, height: 664 }, async (page) => {
  const frame = (await host(page, 'lesson="leader-crashes"')).frameLocator('iframe');
  await frame.locator('.full').waitFor();
  const [at, heading] = await Promise.all(['#app .lesson-at', '#app h1'].map((part) => frame.locator(part).boundingBox()));
  assert.ok(at.y + at.height <= heading.y, 'the number of the step stands above it');
});

pageTest('a frame takes neither the scroll nor the focus of the page around it', {}, async (page) => {
  const quorum = new URL('./', page.url()).href;
  const frame = (query) => `<iframe title="${query}" width="640" height="400" src="${quorum}${query}"></iframe>`;
  await page.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: '<!doctype html><html lang="en"><title>A course</title><link rel="icon" href="data:,"><main><h1>A course</h1><div style="height:3000px"></div>'
      + `${frame('?lesson=leader-crashes&step=2')}${frame('?show=write')}</main>`,
  }));
  await page.goto(`${quorum}host.html`);
  await page.frameLocator('iframe').first().locator('button.choice').first().waitFor();
  await page.frameLocator('iframe').nth(1).locator('.member').first().waitFor();
  assert.deepEqual(await page.evaluate(() => [scrollY, document.activeElement.tagName]), [0, 'BODY']);
  assert.match(await page.frameLocator('iframe').first().getByTestId('lesson-step').textContent(), /2/);
});

pageTest('in a frame of 800 by 500 all is seen that a task needs', { width: 800, height: 500 }, async (page) => {
  const quorum = new URL('./', page.url()).href;
  await page.route('**/host.html', (route) => route.fulfill({
    contentType: 'text/html',
    body: '<!doctype html><html lang="en"><title>A course</title><link rel="icon" href="data:,"><body style="margin: 0">'
      + `<main><iframe title="Quorum" width="800" height="500" style="border: 0" src="${quorum}?lesson=leader-crashes&step=3"></iframe><h1>A course</h1></main>`,
  }));
  await page.goto(`${quorum}host.html`);
  const frame = page.frameLocator('iframe');
  await frame.getByRole('button', { name: /^Write .* client A/ }).click();
  await frame.locator('.requests li').waitFor();
  const { y: end } = await frame.locator('.transport').boundingBox();
  for (const part of [frame.getByRole('button', { name: /^Write .* client A/ }), frame.locator('.logrow').last()]) {
    const { y, height } = await part.boundingBox();
    assert.ok(y + height <= end, `${y} + ${height} is below ${end}`);
  }
});

pageTest('a frame listens to the page that its address names, and to no other', {}, async (page) => {
  const cluster = await host(page, 'show="log"');
  const address = await cluster.evaluate((one) => one.shadowRoot.querySelector('iframe').src);
  const answer = (query) => cluster.evaluate((_, src) => new Promise((done) => {
    const frame = Object.assign(document.createElement('iframe'), { src, title: 'Quorum' });
    addEventListener('message', ({ source, data }) => {
      if (source !== frame.contentWindow) return;
      if (data.event === 'ready') source.postMessage({ quorum: 1, id: 7, method: 'recording' }, '*');
      if (data.id === 7) done(data);
    });
    document.body.append(frame);
  }), new URL(query, address).href);
  const refused = await answer('?show=stage&host=https://course.example');
  assert.match(refused.error, /listens to https:\/\/course\.example/);
  assert.match((await answer('?show=stage')).answer, /^#r=/);
});

pageTest('an element is as high as it needs, and leaves nothing behind when it is taken out', { soak: true }, async (page) => {
  const cluster = await host(page, 'show="log,write,timeline" style="width: 400px"');
  await until(page, () => document.querySelector('quorum-cluster').clientHeight > 330);
  await page.frames()[1].waitForFunction(() => document.querySelector('.timeline')
    && [...document.querySelectorAll('.desk, .scroller')].every((part) => part.scrollHeight <= part.clientHeight));
  const cdp = await page.context().newCDPSession(page);
  const heap = async () => {
    await cdp.send('HeapProfiler.collectGarbage');
    return (await cdp.send('Runtime.getHeapUsage')).usedSize;
  };
  const turn = () => cluster.evaluate(async (one) => {
    const other = one.cloneNode();
    document.querySelector('main').append(other);
    await new Promise((done) => { other.addEventListener('ready', done); });
    other.remove();
  });
  for (let i = 0; i < 3; i++) await turn();
  const before = await heap();
  for (let i = 0; i < 20; i++) await turn();
  const after = await heap();
  assert.equal(await page.locator('quorum-cluster').count(), 1);
  assert.ok(after < before * 1.1, `${before} became ${after} bytes`);
});

pageTest('the example of a course fits a phone', { width: 390, height: 844 }, async (page) => {
  await page.goto(new URL('course/', page.url()).href);
  await page.locator('quorum-cluster').first().frameLocator('iframe').locator('#poster').waitFor();
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 390);
});

pageTest('the example of a course hears when its task is done', { height: 2000 }, async (page) => {
  await page.goto(new URL('course/', page.url()).href);
  assert.equal(await page.locator('quorum-cluster').count(), 5);
  for (const frame of await page.locator('quorum-cluster').all()) await frame.frameLocator('iframe').locator('#poster').waitFor();
  await page.locator('#cut').scrollIntoViewIfNeeded();
  const cut = page.locator('#cut').frameLocator('iframe');
  await cut.locator('#poster').click();
  await cut.getByTestId('wall').first().waitFor({ state: 'attached' });
  await page.locator('#task').scrollIntoViewIfNeeded();
  const task = page.locator('#task').frameLocator('iframe');
  await task.locator('#poster').click();
  await task.locator('.lesson-text h1').waitFor();
  assert.match(await page.locator('#done').textContent(), /Not done/);
  await page.locator('#task').evaluate(async (one) => {
    await one.act('restart infra3');
    await one.speed('10');
    await one.play();
  });
  await task.locator('.member[data-role=leader]').first().waitFor();
  await page.locator('#task').evaluate((one) => one.act('put name joe via leader'));
  await page.locator('#done').filter({ hasText: 'Done' }).waitFor();
});
