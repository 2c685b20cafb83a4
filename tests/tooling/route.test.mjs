// The loader selects the same route as the app, which src/ui/router/tests.rs checks against the same table.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

import { routeOf } from '../../start/route.js';

test('each URL has the route in the table', () => {
  const lines = readFileSync(new URL('../routes.txt', import.meta.url), 'utf8').trim().split('\n');
  for (const line of lines.filter((one) => !one.startsWith('//'))) {
    const [path, route, framed] = line.split(/ +/);
    const url = new URL(path, 'https://example.org/');
    assert.deepEqual([routeOf(url, false), routeOf(url, true)], [route, framed], path);
  }
});
