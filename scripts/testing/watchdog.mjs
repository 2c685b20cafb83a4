// A cargo runner that kills a test binary when none of its tests has finished for SECONDS. Rust's test harness has no timeout.
//
//   node watchdog.mjs SECONDS PROGRAM [ARGUMENT…]

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';

const [seconds, program, ...args] = process.argv.slice(2);
const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] });

const timeout = setTimeout(() => {
  console.log(`\nerror: killed ${program}, because no test has finished for ${seconds} s. The test that hangs is named above.`);
  child.kill('SIGKILL');
}, Number(seconds) * 1_000);

child.stdout.pipe(process.stdout);
createInterface({ input: child.stdout }).on('line', (line) => {
  if (!line.includes('has been running for over')) timeout.refresh();
});
child.once('close', (status, signal) => {
  clearTimeout(timeout);
  if (signal && !child.killed) console.log(`\nerror: ${program} ended with ${signal}.`);
  process.exitCode = status ?? 1;
});
