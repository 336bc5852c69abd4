import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { runCli } from '../harness/run-cli.ts';
import { listFailures, ScenarioFolder } from '../harness/scenario-folder.ts';
import { bin, PUT_AND_GET, runMisbehaving, writeScenario } from './misbehaving-program.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());
const run = (...args) => runMisbehaving(folder, ...args);

describe('a program that cannot start', () => {
  it.each([
    [
      'crash',
      /exited with code 7 before it answered init\.\nIts standard error ends with:\n {2}line 6\b[^]*line 25/,
    ],
    ['no-newline', /wrote a message without a newline/],
    ['no-flush', /wrote nothing to standard output\. Check that it flushes/],
  ])('is explained: %s', async (mistake, explanation) => {
    const { code, stderr } = await runCli(
      'run',
      writeScenario(folder, mistake, PUT_AND_GET),
      ...bin(mistake),
    );
    expect({ code, stderr }).toEqual({ code: 1, stderr: expect.stringMatching(explanation) });
    expect(stderr).not.toContain('\u001b');
  });

  it.each([
    ['no-such-program', 'neither in this folder nor on the PATH'],
    [folder.write('plain.py', ''), 'is not executable'],
    [folder.path, 'is a folder'],
  ])('is refused before anything starts: %s', async (program, reason) => {
    const { code, stderr } = await runCli('run', 'leader-crash', '--bin', program);
    expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining(reason) });
  });
});

describe('a program that misbehaves', () => {
  it.each([
    ['garbage', ['joined', 'not-a-message', 'not-json', 'unknown-receiver']],
    ['long-line', ['too-long']],
    ['wrong-type', ['wrong-reply']],
  ])('keeps running, and fails at the end: %s', async (mistake, expected) => {
    const { result, mistakes } = await run(mistake);
    expect({ ok: result.ok, failure: result.failure, mistakes }).toEqual({
      ok: false,
      failure: null,
      mistakes: expected,
    });
  });

  it('stays down after it crashes, even if everything is healed', async () => {
    const { result, events, mistakes } = await run(
      'exit-later',
      `{ put: { key: y, value: 1, node: n2, only: true, awaited: false } }, { wait: n2 is down }, { heal: all }, ${PUT_AND_GET}`,
    );
    expect(result.failure).toBeNull();
    expect({ ok: result.ok, mistakes }).toEqual({ ok: false, mistakes: ['exited'] });
    expect(events.filter(({ kind, node }) => kind === 'process-ready' && node === 'n2')).toHaveLength(1);
  });

  it('leaves no gap if it writes a burst of messages, and is slowed to 10,000 lines per second', async () => {
    const { result } = await run('burst');
    expect(listFailures(result)).toEqual([]);
    const database = openDatabase(folder.trace('burst'), { readonly: true });
    const { count, seconds } = database
      .prepare(
        "SELECT count(*) AS count, (max(at_ns) - min(at_ns)) / 1e9 AS seconds FROM event WHERE kind = 'send'",
      )
      .get();
    database.close();
    expect(count).toBe(9_000);
    expect(seconds).toBeGreaterThan(0.6);
  });

  it.each([
    ['flood-lines', /^n2 was stopped because it wrote [\d,]+ lines to standard output .* limit is 2,000/],
    ['flood-children', /^n2 was stopped because it had 2\d\d processes at once\. The limit is 200/],
    ...(process.platform === 'linux'
      ? [['flood-threads', /^n2 was stopped because it had 2,\d+ threads/]]
      : []),
  ])('is stopped if it floods the machine: %s', async (mistake, text) => {
    const { result, mistakes } = await run(mistake, '{ wait: n2 is down, within: 20s }');
    expect({ mistakes, failure: result.failure }).toEqual({ mistakes: ['flood'], failure: null });
    expect(result.findings[0].text).toMatch(text);
  });

  it('gets only 20 MB of standard error into the trace', async () => {
    const { result, events } = await run('flood-errors');
    expect(listFailures(result)).toEqual([]);
    expect(events).toContainEqual(expect.objectContaining({ about: 'output-omitted' }));
  });

  it('loses the messages that it does not read', async () => {
    const { result, mistakes } = await run('deaf');
    expect(mistakes).toContain('not-reading');
    expect(result.messages.dropped).toBeGreaterThan(0);
  });
});

it('keeps the digits of large numbers in the lin-kv service, the trace and its exports', async () => {
  const { result } = await run('large-numbers');
  expect(result.findings.map(({ rule }) => rule)).toContain('linearizability');
  const trace = folder.trace('large-numbers');
  const query = "SELECT body ->> '$.text' FROM event WHERE kind = 'said' ORDER BY seq";
  const { stdout } = await runCli('trace', 'query', trace, query, '--json');
  expect(JSON.parse(stdout).rows.map(([line]) => line.split('"body":')[1].slice(0, -1))).toEqual([
    '{"type":"write_ok","in_reply_to":1}',
    '{"type":"read_ok","value":[9223372036854775806,1.0],"in_reply_to":9223372036854775807}',
    '{"type":"error","code":20,"text":"the key does not exist","in_reply_to":3}',
    '{"type":"error","code":22,"text":"the key has another value","in_reply_to":4}',
    '{"type":"cas_ok","in_reply_to":5}',
  ]);
  expect((await runCli('trace', 'events', trace)).stdout).toContain('18446744073709551615');
  for (const format of ['ndjson', 'jepsen']) {
    const file = path.join(folder.path, `large-numbers.${format}`);
    await runCli('trace', 'export', trace, '--format', format, '--out', file);
    expect(readFileSync(file, 'utf8')).toContain('"18446744073709551615"');
  }
});

it('reaches a node immediately after its start and its restart, but not while it is down', async () => {
  const get = (outcome) => `{ get: { key: x, node: n1, only: true, outcome: ${outcome} } }`;
  const steps = `${get('ok')}, { kill: n1 }, ${get('not ok')}, { restart: n1 }, ${get('ok')}`;
  const { result } = await run('slow-start', steps);
  expect(listFailures(result)).toEqual([]);
});

it('ends a stage without waiting for the timeout of a call that the program never answers', async () => {
  const file = folder.write(
    'unanswered.yaml',
    `format: quorum-lab/scenario
version: 1
title: unanswered
stage: { hint: none, section: none }
cluster: { nodes: 3, profile: workshop, awaitLeader: false }
patience: 15s
steps: [{ get: { key: x, node: n3, only: true, awaited: false } }, { get: { key: x, node: n1, only: true } }, { end: run }]`,
  );
  await folder.run(file, bin('deaf'), 'unanswered');
  const database = openDatabase(folder.trace('unanswered'), { readonly: true });
  const errors = database
    .prepare("SELECT body ->> '$.error' FROM event WHERE kind = 'complete'")
    .pluck()
    .all();
  database.close();
  expect(errors).toContain('no reply from n3 before the run ended');
});
