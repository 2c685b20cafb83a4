// The etcdctl console in the place of the form: typing, output in the run's time, history, completion, the past.

import assert from 'node:assert/strict';

import { frames, leftOpen, newCluster, pause, setSpeed, speeds, until, untilLeader } from './quorum.mjs';
import { pageTest } from './support.mjs';

leftOpen('log', 'inspector');

const holds = (page, text) => until(page, (wanted) => document.querySelector('.screen').textContent.includes(wanted), text);

async function console_(page, members = 3, version = '') {
  await setSpeed(page, speeds.real);
  await newCluster(page, members, 7, version);
  await untilLeader(page);
  await page.keyboard.press('/');
  await until(page, () => document.activeElement?.id === 'console-line');
}

async function enter(page, line) {
  await page.keyboard.type(line);
  await page.keyboard.press('Enter');
}

pageTest('a command is typed, takes the time of the run, and prints what etcdctl prints', { main: true }, async (page) => {
  // The test ends with API 2, which only etcd 3.5 has.
  await console_(page, 3, '3.5');
  await enter(page, 'etcdctl put name joe');
  await holds(page, 'OK');
  await enter(page, 'etcdctl get name');
  await holds(page, 'name\njoe');
  await enter(page, 'etcdctl member list');
  await holds(page, 'infra3, http://127.0.0.1:32380');
  await enter(page, 'export ETCDCTL_API=2');
  await enter(page, 'etcdctl set /a one');
  await enter(page, 'etcdctl ls');
  await holds(page, 'one');
  await holds(page, '/a');
  assert.equal(await page.locator('#write-error').textContent(), '', 'nothing went wrong');
});

pageTest('what is typed before the page is drawn again begins a new line', {}, async (page) => {
  await console_(page);
  await page.keyboard.type('etcdctl put name ann');
  const left = await page.evaluate(() => {
    const line = document.querySelector('#console-line');
    line.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true, cancelable: true }));
    return line.value;
  });
  assert.equal(left, '');
  await holds(page, 'OK');
});

pageTest('Tab completes, the arrows recall, errors have their exit code', {}, async (page) => {
  await console_(page);
  await page.keyboard.type('etcdctl endp');
  await page.keyboard.press('Tab');
  assert.equal(await page.locator('#console-line').inputValue(), 'etcdctl endpoint ');
  await page.keyboard.press('Enter');
  await enter(page, 'etcdctl gte x');
  await holds(page, 'unknown command "gte"');
  await holds(page, '[exit ');
  await page.keyboard.press('ArrowUp');
  assert.equal(await page.locator('#console-line').inputValue(), 'etcdctl gte x');
});

pageTest('Ctrl-R looks for a line while a part of it is typed, Enter runs it, Escape takes it over', {}, async (page) => {
  await console_(page);
  await enter(page, 'echo one');
  await enter(page, 'seq 7 8');
  const finds = (line) => until(page, (wanted) => document.querySelector('.console output').textContent === wanted, line);
  const line = page.locator('#console-line');
  await page.keyboard.press('Control+r');
  await page.keyboard.type('ech');
  await finds('echo one');
  await page.keyboard.press('Enter');
  await until(page, () => document.querySelector('.screen').textContent.match(/one/g)?.length === 4);
  assert.equal(await line.inputValue(), '');
  await finds('');
  await page.keyboard.press('Control+r');
  await page.keyboard.type('7');
  await finds('seq 7 8');
  await page.keyboard.press('Escape');
  await until(page, () => document.querySelector('#console-line').value === 'seq 7 8');
  await page.keyboard.type('9');
  await page.keyboard.press('Enter');
  await holds(page, '89');
});

pageTest('the form is one click away, and the letters of a command are no keys of the page', {}, async (page) => {
  await console_(page);
  await enter(page, 'echo cpitxw');
  await holds(page, 'cpitxw');
  assert.equal(await page.locator('.sides-card').count(), 0);
  await page.getByRole('button', { name: 'Client', exact: true }).click();
  await page.locator('[name=value]').waitFor();
  await pause(page);
});

pageTest('all five logs stay in sight beside the console', {}, async (page) => {
  await console_(page, 5);
  for (const [width, height] of [[1440, 900], [1024, 768]]) {
    await page.setViewportSize({ width, height });
    await until(page, () => {
      const edge = document.querySelector('.scroller').getBoundingClientRect().bottom;
      const cells = [...document.querySelectorAll('.logrow[data-member] .cell')];
      return cells.length >= 5 && cells.every((cell) => cell.getBoundingClientRect().bottom <= edge + 1);
    });
  }
});

pageTest('the commands of “Talk to etcd” do its tasks on a phone, and their answers can be seen', {
  soak: true, address: '?lesson=talk-to-etcd&step=2', width: 390, height: 664, hasTouch: true,
}, async (page) => {
  const commands = async () => (await page.locator('.lesson-text code').allTextContents()).filter((text) => text.startsWith('etcdctl '));
  const run = async (line, answer) => {
    await enter(page, line.trim());
    await holds(page, answer);
  };
  const isDoneWith = async (answer) => {
    await page.locator('.seen').waitFor();
    await frames(page, 3);
    await until(page, (answer) => {
      const printed = [...document.querySelectorAll('.screen .out')].findLast((one) => one.textContent.includes(answer));
      const { left, bottom } = printed.getBoundingClientRect();
      return document.elementFromPoint(left + 20, bottom - 8) === printed;
    }, answer);
  };
  const tapConsole = async () => {
    await page.locator('.screen .faint').tap();
    assert.equal(await page.evaluate(() => document.activeElement.id), 'console-line');
  };

  await tapConsole();
  const [put, get] = await commands();
  await run(put, 'OK');
  assert.equal(await page.locator('.goal[data-reached=true]').count(), 0, 'writing is half of the task');
  await run(get, 'name\njoe');
  await isDoneWith('name\njoe');

  await page.locator('#lesson-next').click();
  await page.getByRole('heading', { name: 'Find a key' }).waitFor();
  await tapConsole();
  await run((await commands())[0], '/registry/pods/');
  assert.equal(await page.locator('.goal[data-reached=true]').count(), 0, 'the list has no values');
  const [key] = (await page.locator('.screen').textContent()).match(/\/registry\/pods\/\S+/);
  await run(`etcdctl get ${key}`, 'Running');
  await isDoneWith('Running');
});
