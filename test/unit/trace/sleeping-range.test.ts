/** Tests what the ordinary queries, reports and exports say about the trace of a range that sleeps. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { listNodeDetails } from '../../../src-main/explain/wording/node-facts.ts';
import { prepareRerun } from '../../../src-main/lab/reruns/prepare-rerun.ts';
import { createScenarioFromRecording } from '../../../src-main/lab/reruns/recorded-scenario.ts';
import { readForkReplaySource } from '../../../src-main/scenarios/forking/fork-by-replay.ts';
import { generateScenarioFromRun } from '../../../src-main/scenarios/generate-scenario.ts';
import type { TraceQueryFunction } from '../../../src-main/trace/model/queries/query-function.ts';
import { readElectionTimer } from '../../../src-main/trace/model/state/election-timer.ts';
import { openTrace, type TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';
import { report, simulate } from '../report/report-helpers.ts';

const folder = new ExchangeFolder();
const opened: TraceHandle[] = [];
afterAll(() => {
  for (const trace of opened) trace.close();
  folder.remove();
});

const WHOLE = { fromNs: 0, toNs: 100e9 };

/** Lets twelve ranges fall asleep, injects a fault, and opens the trace of one range. */
async function simulateFault(fault: object, group = 0, profile = 'cockroachdb') {
  const cluster = { nodes: 45, groups: 12, quiescence: true, profile };
  const steps = [
    { after: '10s', ...fault },
    { after: '15s', end: 'run' },
  ];
  const file = await simulate(folder, { cluster, steps }, group);
  const trace = openTrace(file);
  opened.push(trace);
  const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
  return { file, trace, ask, faultNs: trace.query('faults', {}).faults[0]?.fromNs ?? NaN };
}

describe('A range whose sleeping leader is killed', () => {
  let run: Awaited<ReturnType<typeof simulateFault>>;
  beforeAll(async () => void (run = await simulateFault({ kill: 'leader' })));

  it('is shown as asleep, with no election timer and no lease, until its followers wake', () => {
    const atNs = run.faultNs - 1;
    const { nodes } = run.trace.query('stateAt', { atNs });
    expect(nodes.map((node) => [readElectionTimer(node, [], atNs), node.lease])).toEqual(
      Array.from({ length: 3 }, () => [null, null]),
    );
    for (const node of nodes) expect(new Map(listNodeDetails(node, atNs, false)).has('asleep')).toBe(true);
    const { marks } = run.trace.query('marks', { ...WHOLE, buckets: 1_000 });
    expect(marks.filter(({ kind }) => kind === 'sleep')).toHaveLength(5);
    const woken = run.trace.query('stateAt', { atNs: marks.findLast(({ kind }) => kind === 'wake')!.atNs });
    expect(woken.nodes.map(({ asleepSinceNs }) => asleepSinceNs)).toEqual([undefined, undefined, undefined]);
    expect(woken.nodes.filter((node) => readElectionTimer(node, [], woken.atNs)?.leftNs)).toHaveLength(2);
    expect(folder.exported(run.file, 'perfetto')).toContain('"leader, asleep"');
  });

  it('is reported with the silent node as the reason for its election', async () => {
    const { text } = await report(folder, run.file, { format: 'markdown' });
    expect(text).toMatch(/starts a pre-vote for term 2: it woke \(no node heartbeat from n\d+ /);
    expect(text).not.toContain('election timeout after');
  });

  it('is neither replayed for a fork nor turned into a scenario', async () => {
    expect(readForkReplaySource(run.trace.query('info', {}))).toBeUndefined();
    await expect(createScenarioFromRecording(run.ask)).rejects.toThrow('only one of its Raft groups');
  });

  it('gives no scenario with other nodes, once a fork has made it an ordinary run', () => {
    const info = run.trace.query('info', {});
    const events = run.trace.query('events', { ...WHOLE, limit: 1_000 }).events.map(({ event }) => event);
    expect(() => generateScenarioFromRun({ info, options: {}, events })).toThrow('without gaps');
  });

  it('is range 0 whichever range is selected', async () => {
    const other = await simulateFault({ kill: 'leader' }, 7);
    expect(other.trace.query('groups', {})).toEqual({ ...run.trace.query('groups', {}), selected: 7 });
  });
});

describe('A sleeping range', () => {
  it('keeps its planted bug when it is run again', async () => {
    const cluster = { nodes: 3, groups: 2, quiescence: true, profile: 'cockroachdb' };
    const bug = 'sleeping-clock-stops';
    const trace = openTrace(await simulate(folder, { cluster, bug, steps: [{ end: 'run' }] }, 0));
    opened.push(trace);
    const { run } = await prepareRerun((name, params) => Promise.resolve(trace.query(name, params)), {
      runId: 'r',
    });
    expect(run).toMatchObject({ header: { options: { bug } } });
  });

  it.each([{ kill: 'leader' }, { pause: 'leader' }, { partition: { isolate: 'leader' } }])(
    'is in an outage from the start of %j until its election, and at no other time',
    async (fault) => {
      const { trace, faultNs } = await simulateFault(fault);
      const { elections } = trace.query('elections', {});
      const { leaderless } = trace.query('leaderless', {});
      expect(leaderless.map(({ fromNs }) => fromNs)).toEqual([faultNs]);
      const changes = trace.query('groups', {})!.changes.filter(({ group }) => group === 0);
      expect(changes.map(({ leader, isAsleep }) => (isAsleep ? 'asleep' : leader))).toEqual([
        elections[0]?.leader,
        'asleep',
        null,
        elections[1]?.leader,
        'asleep',
      ]);
      expect(changes[2]?.atNs).toBe(faultNs);
    },
  );

  it('has a partition as the cause of an election that starts well after the partition ends', async () => {
    const fault = { partition: { isolate: 'follower' }, for: '2.8s' };
    const { ask } = await simulateFault(fault, 0, 'raft-paper');
    const { incidents } = await loadSummary(ask, null);
    expect(incidents.flatMap(({ causes }) => causes.map(({ kind }) => kind))).toContain('disruptive-member');
  });
});
