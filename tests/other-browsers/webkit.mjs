// WebKit over WebDriver, with diagnostics for a page that stops responding.

import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';

const COMMAND_TIMEOUT_MS = 60_000;
/** Turns off the threads that send signals to running Wasm code, which corrupts its stack on x86-64: see README.md. */
const WITHOUT_SIGNALS = { JSC_useConcurrentJIT: 'false', JSC_useConcurrentGC: 'false' };

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

/** Lists the processes of a session. Adds the stacks of the one that runs the page, if gdb is installed. */
function describeProcesses(sessionId) {
  const options = { encoding: 'utf8', timeout: COMMAND_TIMEOUT_MS };
  const table = spawnSync('ps', ['--sid', String(sessionId), '-o', 'pid,stat,pcpu,rss,wchan:20,comm'], options).stdout ?? '';
  const stacks = [...table.matchAll(/^ *(\d+) .*WebKitWebProces/gm)]
    .map(([, pid]) => spawnSync('gdb', ['--batch', '--pid', pid, '-ex', 'thread apply all backtrace 16'], options).stdout ?? 'gdb is not installed.');
  return table + (stacks.join('\n') || 'The web process is gone.');
}

export async function webkit({ env = WITHOUT_SIGNALS } = {}) {
  const port = await freePort();
  const options = { env: { ...process.env, ...env }, stdio: ['ignore', 'pipe', 'pipe'], detached: true };
  const driver = spawn('xvfb-run', ['--auto-servernum', 'WebKitWebDriver', `--port=${port}`], options);
  let output = '';
  for (const stream of [driver.stdout, driver.stderr]) stream.on('data', (text) => { output += text; });
  const errors = new Set();
  const ask = async (method, path, body) => {
    try {
      const request = { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(COMMAND_TIMEOUT_MS) };
      const response = await fetch(`http://127.0.0.1:${port}${path}`, request);
      const { value } = await response.json();
      if (!response.ok) throw new Error(`${value.error}: ${value.message}`);
      return value;
    } catch (error) {
      errors.add(error.message);
      throw error;
    }
  };
  const stop = () => process.kill(-driver.pid);
  try {
    for (let tries = 0; !(await ask('GET', '/status').catch(() => null)); tries++) {
      if (tries > 150) throw new Error(`WebKitWebDriver does not answer.\n${output}`);
      await wait(200);
    }
    errors.clear();
    const { sessionId, capabilities } = await ask('POST', '/session', { capabilities: { alwaysMatch: { browserName: 'MiniBrowser' } } });
    const session = `/session/${sessionId}`;
    return {
      open: (url) => ask('POST', `${session}/url`, { url }),
      evaluate: (expression) => ask('POST', `${session}/execute/sync`, { script: `return (${expression})`, args: [] }),
      diagnose: () => [`WebKitGTK ${capabilities.browserVersion}`, 'WebDriver errors:', ...errors, 'Output:', output, describeProcesses(driver.pid)].join('\n'),
      // After a crash, the session no longer exists.
      close: () => ask('DELETE', session).catch(() => {}).finally(stop),
    };
  } catch (error) {
    stop();
    throw error;
  }
}
