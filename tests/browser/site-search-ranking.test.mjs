// The ranking of the site search, with the built engine and indexes. It needs no browser.
//
// site-search-queries.json has paraphrased public questions, each with its source and the pages that answer it. Those answers are
// model-labelled. site-search-held-out.json has more of them, written after the tuning: don't tune on those.
// site-search-fresh.json has model-written queries in both languages, with inflected words, abbreviations, identifiers and tools.
// Don't tune on those either.
// errors.json has errors that were pasted into public threads, with other names, times and addresses.

import { readdirSync, readFileSync } from 'node:fs';
import { runInNewContext } from 'node:vm';
import { gzipSync } from 'node:zlib';

import { root, tools } from '../../scripts/tools.mjs';
import { test } from './support.mjs';

const { expect } = tools('@playwright/test');

const read = (file) => readFileSync(root + file, 'utf8');
const readBuilt = (name) => read(`dist/${readdirSync(`${root}dist`).find((file) => RegExp(`^${name}-[\\da-f]{16}\\.js$`).test(file))}`);

/** Runs a built script, and returns what it leaves on its element. */
function contentsOf(name) {
  const currentScript = {};
  runInNewContext(readBuilt(name), { document: { currentScript } });
  return currentScript.contents;
}

const LANGUAGES = ['en', 'pt-BR'];
const indexes = Object.fromEntries(LANGUAGES.map((language) => [language, contentsOf(`search-${language}`)]));
const searches = Object.fromEntries(LANGUAGES.map((language) => [language, contentsOf('search')(indexes[language])]));
const pageOf = ({ document: { kind, name } }) => `${kind}/${name}`;
const found = (query, language = 'en') => Array.from(searches[language](query), pageOf);
const resultFor = (query, page) => searches.en(query).find((result) => pageOf(result) === page);
const unknownPages = (pages) => pages.filter((page) => !indexes.en.documents.some((document) => pageOf({ document }) === page));

/** Checks that each page is the first result of all its queries. */
function expectFirst(language, queriesByPage) {
  for (const [page, queries] of Object.entries(queriesByPage)) for (const query of queries) expect.soft(found(query, language)[0], `${language}: ${query}`).toBe(page);
}

for (const [file, least, count] of [['queries', 36, 40], ['held-out', 13, 16]]) {
  test(`at least ${least} of the ${count} real questions in site-search-${file}.json have an answer in the top three`, () => {
    const queries = JSON.parse(read(`tests/browser/site-search-${file}.json`));
    expect(queries).toHaveLength(count);
    expect(unknownPages(queries.flatMap(({ answers }) => answers))).toEqual([]);
    const missed = queries.filter(({ query, answers }) => !found(query).slice(0, 3).some((page) => answers.includes(page)));
    console.log(`${count - missed.length} of ${count} queries are answered`);
    expect(count - missed.length, missed.map(({ query }) => query).join('\n')).toBeGreaterThanOrEqual(least);
  });
}

for (const [language, least] of [['en', 34], ['pt-BR', 32]]) {
  test(`at least ${least} of the 40 ${language} queries in site-search-fresh.json have an answer in the top three`, () => {
    const queries = JSON.parse(read('tests/browser/site-search-fresh.json')).filter((query) => query.language === language);
    expect(queries).toHaveLength(40);
    expect(unknownPages(queries.flatMap(({ answers }) => answers))).toEqual([]);
    const missed = queries.filter(({ query, answers }) => !found(query, language).slice(0, 3).some((page) => answers.includes(page)));
    console.log(`${language}: ${40 - missed.length} of 40 queries are answered`);
    expect(40 - missed.length, missed.map(({ query }) => query).join('\n')).toBeGreaterThanOrEqual(least);
  });
}

test('every page in search-keywords.json exists', () => {
  expect(unknownPages(Object.keys(JSON.parse(read('scripts/site/search-keywords.json'))))).toEqual([]);
});

test("the paper's variables and RPCs find their definition first, in every spelling", () => {
  for (const [terms, names] of [
    [['term', 'persistent-state'], 'currentTerm'], [['persistent-state'], 'votedFor'], [['commit-index'], 'commitIndex'], [['apply'], 'lastApplied'],
    [['nextindex'], 'nextIndex'], [['matchindex'], 'matchIndex'], [['appendentries'], 'AppendEntries leaderId'],
    [['appendentries', 'log-matching'], 'prevLogIndex prevLogTerm'], [['appendentries', 'commit-index'], 'leaderCommit'],
    [['requestvote'], 'RequestVote candidateId voteGranted'], [['requestvote', 'up-to-date-log'], 'lastLogIndex lastLogTerm'],
    [['installsnapshot'], 'InstallSnapshot lastIncludedIndex lastIncludedTerm'],
  ]) for (const name of names.split(' ')) {
    const separated = (separator) => name.replace(/\B[A-Z]/g, `${separator}$&`).toLowerCase();
    for (const query of [name, `${name}[]`, name.toLowerCase(), separated('_'), separated(' '), separated('_').toUpperCase()]) {
      for (const language of LANGUAGES) expect.soft(terms.map((term) => `glossary/${term}`), `${language}: ${query}`).toContain(found(query, language)[0]);
    }
  }
});

test('an identifier that no page has is searched by its parts', () => {
  expectFirst('en', {
    'glossary/election-timeout': ['electionTimeout', 'ELECTION_TIMEOUT'], 'glossary/requestvote': ['RequestVoteRPC'],
    'glossary/step-down': ['stepDown'], 'faq/new-leader-how-long': ['heartbeatInterval'],
  });
});

test('an abbreviation finds the same pages as its full form', () => {
  for (const [abbreviation, ...forms] of [
    ['DC', 'data centre', 'data center'], ['DCs', 'data centres', 'data centers'], ['AZ', 'availability zone', 'zona de disponibilidade'],
    ['AZs', 'availability zones', 'zonas de disponibilidade'], ['HA', 'high availability', 'alta disponibilidade'], ['k8s', 'Kubernetes', 'Kubernetes'],
    ['WAL', 'write-ahead log', 'write-ahead log'], ['TTL', 'time to live', 'tempo de vida'], ['DR', 'disaster recovery', 'recuperação de desastres'],
    ['SPOF', 'single point of failure', 'ponto único de falha'], ['CA', 'certificate authority', 'autoridade certificadora'], ['txn', 'transaction', 'transação'],
  ]) LANGUAGES.forEach((language, i) => {
    expect.soft(found(forms[i], language), forms[i]).not.toEqual([]);
    for (const query of [abbreviation, abbreviation.toLowerCase()]) expect.soft(found(query, language), `${language}: ${query}`).toEqual(found(forms[i], language));
  });
  for (const language of LANGUAGES) expectFirst(language, { 'faq/two-data-centres': ['multi DC', 'multi-AZ', '2 DCs'], 'glossary/high-availability': ['HA'] });
});

test('the forms of a word find the same pages', () => {
  for (const [language, families] of Object.entries({
    'en': ['durability durable', 'linearizability linearizable', 'tolerance tolerated', 'consistency consistently'],
    'pt-BR': ['eleição eleicao eleições eleicoes', 'replicação replicacao replicando replicamos', 'linearizável linearizaveis', 'tolerância toleradas'],
  })) for (const family of families) {
    // The last word of a query also matches longer words.
    const [first, ...others] = family.split(' ').map((word) => found(`${word} etcd`, language));
    expect.soft(first, family).not.toEqual([]);
    for (const other of others) expect.soft(other, family).toEqual(first);
  }
});

test('a long word is found at every letter while it is typed', () => {
  for (const word of ['availability', 'replication', 'consistency', 'defragmentation']) {
    for (let length = 6; length <= word.length; length++) expect.soft(found(word.slice(0, length)), word.slice(0, length)).toContain(`glossary/${word}`);
  }
});

test('a verb that is spelled like an abbreviation is not expanded', () => {
  expect(found('ha dois lideres', 'pt-BR')).toEqual(found('dois lideres', 'pt-BR'));
  expect(found('has two leaders')).toEqual(found('two leaders'));
});

test('a result marks the full form of an abbreviation', () => {
  const { snippet } = resultFor('SPOF', 'lesson/one-member');
  expect(snippet.filter(({ isMatch }) => isMatch).map(({ text }) => text)).toEqual(expect.arrayContaining(['single', 'point', 'failure']));
});

test("the app's tools are found by what they do", () => {
  expectFirst('en', {
    'tool/notes': ['code block', 'code blocks', 'embed in my notes', 'save as GIF', 'GIFs', 'embedding', 'slides', 'iframe'],
    'tool/share': ['print', 'printing', 'save as PNG', 'export image', 'share a link'], 'tool/submissions': ['homework', 'grade homework'],
    'tool/write-a-lesson': ['SCORM', 'write my own lesson'], 'tool/given-logs': ['given logs', 'are these logs possible'],
    'tool/incident': ['analyze my etcd logs'], 'tool/sequence': ['sequence diagram'], 'tool/workbench': ['workbench', 'packet loss'],
    'tool/planner': ['docker compose'], 'tool/basic-raft': ['figure 2'],
  });
  expectFirst('pt-BR', {
    'tool/notes': ['bloco de código', 'blocos de codigo', 'incorporar nas minhas anotações', 'salvar como GIF', 'slides'],
    'tool/share': ['imprimir', 'salvar imagem'], 'tool/submissions': ['dever de casa'], 'tool/write-a-lesson': ['SCORM', 'criar minha lição'],
    'tool/given-logs': ['editar logs'], 'tool/incident': ['analisar logs'], 'tool/sequence': ['diagrama de sequencia'], 'tool/workbench': ['bancada'],
  });
});

test("a question in an operator's or a student's words finds its answer first", () => {
  expectFirst('en', {
    'faq/old-value': ['get value from follower at once after put operation', 'read after write'],
    'lesson/pre-vote': ['follower recovers with a large term'],
    'lesson/backup-and-restore': ['how do I backup etcd for the CKA exam', 'where are the etcd certificates', 'cert location'],
  });
  expectFirst('pt-BR', {
    'faq/old-value': ['ler do seguidor logo depois do put'],
    'lesson/pre-vote': ['seguidor volta com mandato alto'],
    'lesson/backup-and-restore': ['como fazer backup do etcd para a prova CKA', 'onde ficam os certificados do etcd'],
  });
});

test('a term finds its definition first', () => {
  for (const [query, term] of Object.entries({
    'what is a term': 'term', 'what is raft': 'raft', 'What is a stale read?': 'stale-read', 'pre-vote': 'pre-vote', 'prevote': 'pre-vote',
    'no-op': 'no-op-entry', 'split brain': 'split-brain', 'watch': 'watch', 'matchIndex': 'matchindex', 'append entries': 'appendentries',
    'move-leader': 'leadership-transfer', 'quorom': 'quorum', 'qourum': 'quorum', 'replicati': 'replication',
  })) expect.soft(found(query)[0], query).toBe(`glossary/${term}`);
});

test('a topic finds its lesson, question, experiment or scenario', () => {
  for (const [query, page, places] of [
    ['what is etcd', 'lesson/keys', 1], ['quorum formula', 'faq/quorum-formula', 1], ['2379', 'faq/ports', 1],
    ['figure 8', 'lesson/stored-is-not-committed', 4], ['figure 8', 'scenario/figure-8', 2], ['watch', 'lesson/leases-and-watches', 2],
    ['pre-vote', 'lesson/pre-vote', 2], ['backup', 'lesson/backup-and-restore', 3], ['how to force election', 'glossary/leadership-transfer', 3],
    ['stale read', 'experiment/minority-read', 5], ['stale read', 'puzzle/old-answer', 5], ['how many nodes can fail', 'lesson/how-many-may-fail', 2],
  ]) expect.soft(found(query).slice(0, places), query).toContain(page);
});

test('the names of the three figures find them', () => {
  for (const [query, page, places] of [['state diagram', 'figure/states', 1], ['terms', 'figure/states', 2], ['quorum table', 'figure/quorum', 1]]) {
    expect.soft(found(query).slice(0, places), query).toContain(page);
  }
});

test('a keyword moves its page up, but hides no other answer', () => {
  expect(found('heartbeat interval')).toEqual(['faq/new-leader-how-long', 'faq/leader-changes', 'glossary/heartbeat']);
});

test('Portuguese queries find their page, with or without accents', () => {
  for (const [query, page] of Object.entries({
    'o que é um termo': 'glossary/term', 'o que é quórum': 'glossary/quorum', 'eleicao de lider': 'glossary/leader-election',
    'stale read': 'glossary/stale-read', 'o líder caiu': 'faq/new-leader-how-long', 'por que número ímpar de nós': 'faq/why-odd',
    'fórmula do quórum': 'faq/quorum-formula', 'dois líderes ao mesmo tempo': 'faq/two-leaders', 'partição de rede': 'glossary/network-partition',
  })) expect.soft(found(query, 'pt-BR')[0], query).toBe(page);
});

test('a pasted error message finds its question first', () => {
  for (const { question, thread, error } of JSON.parse(read('tests/browser/errors.json'))) {
    for (const language of LANGUAGES) expect.soft(found(error, language)[0], `${thread}: ${error}`).toBe(`faq/${question}`);
  }
});

test('the errors of a real kubectl 1.33 and 1.34 find their question first', () => {
  const timeout = 'the server was unable to return a response in the time allotted, but may still be processing the request';
  const incomplete = 'Timeout: request did not complete within requested timeout - context deadline exceeded';
  const streamError = 'stream error: stream ID 1; INTERNAL_ERROR; received from peer';
  const full = 'etcdserver: mvcc: database space exceeded';
  for (const [question, errors] of Object.entries({
    'two-of-three-down': [
      'Error from server: etcdserver: request timed out',
      'error: no objects passed to scale etcdserver: request timed out',
      `Error from server (Timeout): ${timeout} (get pods)`,
      `error: no objects passed to scale ${timeout} (get deployments.apps shop)`,
      `Error from server (Timeout): ${incomplete}`,
      `error: failed to create configmap: ${incomplete}`,
      `Unable to connect to the server: ${streamError}`,
      `error: no objects passed to scale Get "https://127.0.0.1:17100/apis/apps/v1/namespaces/default/deployments/shop": ${streamError}`,
      'The connection to the server 127.0.0.1:17100 was refused - did you specify the right host or port?',
      'Unable to connect to the server: net/http: TLS handshake timeout',
      'Get "https://127.0.0.1:17100/api/v1/namespaces/default/pods?limit=500": dial tcp 127.0.0.1:17100: connect: connection refused - error from a previous attempt: unexpected EOF',
      'INTERNAL_ERROR', 'did not complete within', 'no objects passed',
    ],
    'database-space-exceeded': [
      `Error from server: ${full}`,
      `error: failed to create configmap: ${full}`,
      `Error from server (InternalError): Internal error occurred: ${full}`,
    ],
  })) for (const error of errors) for (const language of LANGUAGES) expect.soft(found(error, language)[0], `${language}: ${error}`).toBe(`faq/${question}`);
});

test('a few words find their question, in both languages, with a typo, and while they are typed', () => {
  for (const [question, queries] of Object.entries({
    'certificates-expired': ['expired certificates', 'certifcate', 'certif', 'certificado vencido'],
    'two-data-centres': ['two datacenters', 'dois data centers'],
    'database-space-exceeded': ['disk full', 'Sem espaço', 'sem espaco'],
    'ports': ['2380', 'porta 2379'],
  })) for (const query of queries) expect.soft(found(query, 'pt-BR')[0], query).toBe(`faq/${question}`);
  expect(found('IS LEARNER', 'pt-BR').slice(0, 2)).toEqual(['glossary/learner', 'faq/learner']);
});

test('questions that list the same error are ordered by their titles, and include the slow disk', () => {
  const timedOut = found('etcdserver: request timed out');
  expect(timedOut[0]).toBe('faq/timed-out');
  expect(timedOut).toContain('faq/leader-changes');
  expect(found('kubectl hangs').slice(0, 4)).toEqual(['two-of-three-down', 'do-pods-keep-running', 'one-of-two-down', 'leader-changes'].map((name) => `faq/${name}`));
});

test('a result names the keyword that matches, unless its text shows the match', () => {
  for (const name of ['two-of-three-down', 'one-of-two-down', 'leader-changes']) {
    expect(resultFor('etcdserver: request timed out', `faq/${name}`).keyword, name).toMatch(/request timed out/);
  }
  expect(resultFor('disk full', 'faq/database-space-exceeded').keyword).toBe('disk full');
  expect(resultFor('2379', 'faq/ports').keyword).toBeUndefined();
});

test('a lesson is listed once, with the step and the sentence that match', () => {
  const results = searches.en('resourceVersion').filter(({ document }) => document.name === 'old-reads');
  expect(results).toHaveLength(1);
  expect(results[0].document.step).toBe(3);
  expect(results[0].snippet.map(({ text, isMatch }) => (isMatch ? `[${text}]` : text)).join('')).toMatch(/^A Kubernetes client .* \[resourceVersion\]=0\.$/);
  expect(found('leader election').filter((page) => page === 'lesson/choosing-a-leader')).toHaveLength(1);
});

test('an unrelated query finds nothing', () => {
  for (const query of [
    '', 'what is the', '.*', 'pizza', 'banana bread recipe', 'receita de bolo de cenoura', 'kubernetes ingress 404',
    'what is the weather today', 'git merge conflict', 'TypeError: Cannot read properties of undefined',
    'Failed to pull image "example/web": rpc error: code = Unknown desc = manifest for example/web:latest not found',
    '[error] 31#31: *4521 connect() failed (111: Connection refused) while connecting to upstream, client: 10.1.2.3, server: example.com',
  ]) for (const language of LANGUAGES) expect.soft(found(query, language), `${language}: ${query}`).toEqual([]);
  // A Portuguese page has both words: "data center" and "divisão".
  expect(found('how do I center a div')).toEqual([]);
});

test('names of object properties and long pastes are ordinary queries', () => {
  for (const query of ['__proto__', 'constructor', 'toString valueOf', 'a'.repeat(100_000), '1'.repeat(100_000)]) expect(() => found(query)).not.toThrow();
  const line = '2023-02-14 08:21:40.118325 W | etcdserver: mvcc: database space exceeded\n';
  expect(found(line.repeat(10_000))[0]).toBe('faq/database-space-exceeded');
});

test('no false statement or wrong answer of a quiz can appear in a result', () => {
  for (const language of LANGUAGES) {
    const shown = indexes[language].documents.flatMap(({ name, summary, text }) => (name === 'true-or-false' ? [summary, text] : [])).join('\n');
    // A statement is false if its first answer, True, is wrong.
    const statements = [...read(`lessons/true-or-false/${language.slice(0, 2)}.md`).matchAll(/^```ask\n“(.+)”\n- /gm)].map(([, statement]) => statement);
    expect(statements.length).toBeGreaterThanOrEqual(7);
    for (const statement of statements) expect(shown).not.toContain(statement.slice(0, -1));
  }
  expect(readBuilt('search-en')).not.toContain('the value that infra2 has');
});

test('the English index has no Portuguese keywords', () => {
  const keywords = indexes.en.documents.flatMap((document) => document.keywords ?? []);
  expect(keywords.filter((keyword) => /[à-ÿ]|\b(de|dois|sem)\b/.test(keyword))).toHaveLength(0);
  expect(keywords).toContain('disk full');
});

test('each index takes at most 100 kB of gzip together with the engine, which has its licences', () => {
  for (const language of LANGUAGES) {
    const [index, engine] = [`search-${language}`, 'search'].map((name) => gzipSync(readBuilt(name)).length);
    console.log(`${language}: an index of ${index} bytes of gzip, and an engine of ${engine}`);
    expect(index + engine, language).toBeLessThanOrEqual(100_000);
  }
  expect(readBuilt('search')).toMatch(/MiniSearch[^]*Copyright[^]*Permission is hereby granted/);
  expect(readBuilt('search')).toMatch(/porter2[^]*Permission is hereby granted[^]*@orama[^]*Apache License[^]*Snowball[^]*Martin Porter/);
});
