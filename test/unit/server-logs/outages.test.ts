/** Tests which crashes, stops, stalls and transfers are inferred from logs, and the cause of a lost leader. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { importTrace } from '../../../src-main/exchange/import.ts';
import { createLeaderLossQuery } from '../../../src-main/trace/wording/describe-leader-loss.ts';
import { describeLeaderLoss } from '../../support/leader-loss.ts';
import { formatFaultTitle } from '../../../src-main/explain/wording/faults.ts';
import { ExchangeFolder, FRESH_ID, withTrace } from '../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

type Line = readonly [second: number, text: string];
type Name = 'a' | 'b' | 'c';

const NAMES: readonly Name[] = ['a', 'b', 'c'];
const address = (name: Name): string => `10.0.0.${NAMES.indexOf(name) + 1}:8300`;
const SERVERS = NAMES.map((name) => `{Suffrage:Voter ID:${name} Address:${address(name)}}`).join(' ');

const follows = (at: number, name: Name): Line => [
  at,
  `entering follower state: follower="Node at ${address(name)} [Follower]"`,
];
const starts = (at: number, name: Name): Line[] => [
  [at, `initial configuration: index=1 servers="[${SERVERS}]"`],
  follows(at, name),
];
const timesOut = (at: number): Line => [at, 'heartbeat timeout reached, starting election: last-leader-id=a'];
const wins = (at: number, name: Name, term: number): Line[] => [
  [at, `entering candidate state: node="Node at ${address(name)} [Candidate]" term=${term}`],
  [at + 0.01, `entering leader state: leader="Node at ${address(name)} [Leader]"`],
];
const fails = (at: number, peer: Name, error: string): Line => [
  at,
  `failed to heartbeat to: peer=${address(peer)} error="${error}"`,
];
const stepsDown = (at: number): Line[] => [
  [at, 'failed to contact quorum of nodes, stepping down'],
  follows(at, 'a'),
];
const idles = (at: number): Line => [at, 'Synced node info'];

/** Imports a cluster in which a leads term 2 from second 1, and each log continues with the given lines. */
async function importRun(lines: Partial<Record<Name, Line[]>>) {
  const logs = folder.file('logs');
  mkdirSync(logs);
  const [file = '', ...more] = NAMES.map((name) => {
    const all = [...starts(0, name), ...(name === 'a' ? wins(1, name, 2) : []), ...(lines[name] ?? [])];
    const stamp = (at: number): string => new Date(Date.UTC(2026, 4, 1) + at * 1_000).toISOString();
    const log = path.join(logs, `${name}.log`);
    // A log with only Raft lines could be the output of grep.
    const other = `${stamp(0)} [INFO]  agent: detected plugin\n`;
    writeFileSync(
      log,
      other + all.map(([at, text]) => `${stamp(at)} [INFO]  nomad.raft: ${text}\n`).join(''),
    );
    return log;
  });
  const out = folder.file('qlab');
  await importTrace(
    {
      file,
      more: more.map((other) => ({ file: other })),
      format: 'auto',
      out,
      part: `${out}.part`,
      force: false,
      freshId: FRESH_ID,
      labVersion: '0.0.0',
      now: '2026-05-02T00:00:00.000Z',
    },
    () => undefined,
  );
  const seconds = (ns: number | null): string => (ns === null ? 'the end' : `${Math.round(ns / 1e9)} s`);
  return withTrace(out, (trace) => {
    const [lost, next] = trace.query('elections', {}).elections;
    if (lost === undefined) throw new Error('The run has no leader.');
    const { events } = trace.query('events', createLeaderLossQuery(lost, 1e12));
    return {
      cause:
        next &&
        describeLeaderLoss(
          next,
          lost.term,
          events.map(({ event }) => event),
          seconds,
        ),
      firstEvent: events[0]?.text,
      faults: trace
        .query('faults', {})
        .faults.map((one) => `${formatFaultTitle(one)}, ${seconds(one.fromNs)} to ${seconds(one.toNs)}`),
      statusAt20: trace.query('stateAt', { atNs: 20e9 }).nodes.map(({ status }) => status),
      statusAtEnd: trace.query('stateAt', { atNs: 1e12 }).nodes.map(({ status }) => status),
    };
  });
}

describe('a leader that lost its quorum', () => {
  const a = [...stepsDown(10), timesOut(31), ...wins(31, 'a', 3)];

  it('names both followers if they crashed', async () => {
    const { cause, faults } = await importRun({ a, b: starts(30, 'b'), c: starts(30, 'c') });
    expect(cause).toBe('a stepped down at 10 s: b and c probably crashed, so a lost its quorum.');
    expect(faults).toEqual(['crash b (inferred), 10 s to 30 s', 'crash c (inferred), 10 s to 30 s']);
  });

  it('does not take the lines of a slow restart for signs of life', async () => {
    const slowly = (name: Name): Line[] => [
      [29, 'Starting Nomad agent...'],
      [29.9, 'setting up raft bolt store'],
      ...starts(30, name),
    ];
    expect((await importRun({ a, b: slowly('b'), c: slowly('c') })).cause).toMatch(
      /b and c probably crashed, so/,
    );
  });

  it('distinguishes a stopped follower from a crashed one', async () => {
    const { cause, faults } = await importRun({
      a,
      b: starts(30, 'b'),
      c: [[5, 'requesting shutdown'], ...starts(30, 'c')],
    });
    expect(cause).toBe('a stepped down at 10 s: b probably crashed and c was stopped, so a lost its quorum.');
    expect(faults).toEqual(['stop c, 5 s to 30 s', 'crash b (inferred), 10 s to 30 s']);
  });

  it('does not blame one crash, which a quorum survives', async () => {
    const { cause } = await importRun({
      a: [fails(5, 'b', 'EOF'), ...a],
      b: starts(30, 'b'),
      c: [idles(40)],
    });
    expect(cause).toBe(
      'a stepped down at 10 s: it did not hear from a quorum before its lease expired, after b probably crashed.',
    );
  });

  const unreachable = (error: string): Line[] => [
    fails(9, 'b', error),
    fails(9, 'c', error),
    ...stepsDown(10),
  ];

  it('names followers that never return, if their connections were refused', async () => {
    const { firstEvent, faults } = await importRun({ a: unreachable('connect: connection refused') });
    expect(firstEvent).toMatch(/: b and c went down, so a lost its quorum$/);
    expect(faults).toEqual(['outage b (inferred), 9 s to the end', 'outage c (inferred), 9 s to the end']);
  });

  it('infers no crash from a timeout, or of a server that responds later', async () => {
    expect((await importRun({ a: unreachable('i/o timeout') })).faults).toEqual([]);
    const responds: Line = [12, `pipelining replication: peer="{Voter b ${address('b')}}"`];
    expect((await importRun({ a: [fails(9, 'b', 'EOF'), responds] })).faults).toEqual([]);
  });
});

describe('a leader that was replaced', () => {
  const b = [timesOut(10), ...wins(10, 'b', 3), idles(40)];

  it('stalled if the same process logs again later', async () => {
    const { cause, faults, statusAt20, statusAtEnd } = await importRun({ a: [follows(30, 'a')], b });
    expect(cause).toMatch(/^a probably stalled before 10 s/);
    expect(faults).toEqual(['stall a (inferred), 10 s to 30 s']);
    expect([statusAt20[0], statusAtEnd[0]]).toEqual(['paused', 'running']);
  });

  it('stalled if it reports the loss of its quorum long after it was replaced', async () => {
    expect((await importRun({ a: stepsDown(30), b })).cause).toMatch(/^a probably stalled before 10 s/);
  });

  it('did not stall if it stepped down before its log fell silent', async () => {
    expect((await importRun({ a: [...stepsDown(9), idles(30)], b })).faults).toEqual([]);
  });

  it('did not stall if it had stepped down and was a candidate when its log fell silent', async () => {
    const candidate = wins(9.5, 'a', 3).slice(0, 1);
    const lines = { a: [...stepsDown(8), ...candidate, idles(30)], b };
    expect((await importRun(lines)).faults).toEqual([]);
  });

  it.each(['hangup', '1'])('crashed if a new process logs next, even after signal %s', async (signal) => {
    const { cause, faults } = await importRun({
      a: [[5, `Caught: signal=${signal}`], idles(8), ...starts(30, 'a')],
      b,
    });
    expect(cause).toMatch(/^a probably crashed before 10 s/);
    expect(faults).toEqual(['crash a (inferred), 10 s to 30 s']);
  });

  it('transferred leadership only if its successor had no heartbeat timeout', async () => {
    const a = [follows(10.005, 'a')];
    expect((await importRun({ a, b: b.slice(1) })).cause).toBe(
      'a probably transferred leadership to b at 10 s.',
    );
    expect((await importRun({ a, b })).cause).not.toMatch(/transfer/);
  });
});
