// The search in the list of questions. errors.json has errors as people have pasted them into public threads, each with its thread and
// the question that answers it. Only names, times and addresses in them are others.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';

import { root } from '../../scripts/tools.mjs';
import { bestKeyword, find } from '../../start/find.js';
import { test } from './support.mjs';

const read = (file) => readFileSync(path.join(root, file), 'utf8');
const entries = JSON.parse(read('questions/questions.json')).flatMap(({ questions }) => questions);

/** What the built list says of each question, as start/list.js reads it: title, first sentence of the answer, and what people type. */
const list = (file) => [...read(`dist/questions/${file}`).matchAll(/<li data-words="(.*?)">(.*?)<\/li>/gs)]
  .map(([, words, said]) => `${said.replace(/<[^>]+>/g, '')} ${words}`.replace(/&(amp|lt|gt|quot);/g, (_, name) => ({ amp: '&', lt: '<', gt: '>', quot: '"' })[name]));
const lists = { en: list('index.html'), pt: list('pt.html') };
const found = (typed, code) => find(typed, lists[code]).map((place) => entries[place].name);

test('a pasted error message finds its question first', () => {
  for (const { question, thread, error } of JSON.parse(read('tests/browser/errors.json'))) {
    for (const code of ['en', 'pt']) assert.equal(found(error, code)[0], question, `${thread}: ${error}`);
  }
});

test('a few words find their question, in both languages, with a mistake, and while they are typed', () => {
  const typed = {
    'certificates-expired': ['expired certificates', 'certifcate', 'certif', 'certificado vencido'],
    'two-data-centres': ['two datacenters', 'dois data centers'],
    'database-space-exceeded': ['disk full', 'Sem espaço', 'sem espaco'],
    'ports': ['2380', 'porta 2379'],
    'learner': ['IS LEARNER'],
  };
  for (const [question, all] of Object.entries(typed)) {
    for (const words of all) assert.equal(found(words, 'pt')[0], question, words);
  }
});

test('questions that list the same error are ordered by their titles, and include the slow disk', () => {
  const timedOut = found('etcdserver: request timed out', 'en');
  assert.equal(timedOut[0], 'timed-out');
  assert.ok(timedOut.includes('leader-changes'), timedOut.join());
  assert.deepEqual(found('kubectl hangs', 'en').slice(0, 4), ['two-of-three-down', 'do-pods-keep-running', 'one-of-two-down', 'leader-changes']);
});

test('a result names the keyword that matches', () => {
  const keyword = (typed, name) => bestKeyword(typed, entries.find((entry) => entry.name === name).words);
  for (const name of found('etcdserver: request timed out', 'en')) assert.match(keyword('etcdserver: request timed out', name), /request timed out/, name);
  assert.equal(keyword('disk full', 'database-space-exceeded'), 'disk full');
  assert.equal(keyword('pizza', 'ports'), '');
});

test('what no question answers finds none', () => {
  const others = [
    'pizza',
    'kubernetes ingress 404',
    'what is the weather today',
    'git merge conflict',
    'TypeError: Cannot read properties of undefined',
    'Failed to pull image "example/web": rpc error: code = Unknown desc = manifest for example/web:latest not found',
    '[error] 31#31: *4521 connect() failed (111: Connection refused) while connecting to upstream, client: 10.1.2.3, server: example.com',
  ];
  for (const words of others) for (const code of ['en', 'pt']) assert.deepEqual(found(words, code), [], words);
});
