/** The results that follow the outcome of a run, and the sequence of events of an incident. */
import { describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { readMeasuresFromTrace } from '../../../src-main/experiments/measures/from-trace.ts';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { formatMilliseconds } from '../../../src-main/api/index.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

const workload = { clients: 2, perSecond: 50 };
const end = { after: '1s', end: 'run' };

function summarize(cluster: object, steps: readonly object[], fields: object = { workload }) {
  return queryScenario({ cluster: { nodes: 3, ...cluster }, steps, ...fields }, 1, async (ask, traceFile) => {
    const database = openDatabase(traceFile, { readonly: true });
    const measures = readMeasuresFromTrace(database, ['catchUp', 'messagesPerElection']);
    database.close();
    const { messages } = await ask('electionMessages', { election: 2 });
    return { ...(await loadSummary(ask, await checkTrace(traceFile))), measures, messages };
  });
}

describe('a restarted node', () => {
  const crash = [{ after: '300ms', kill: 'n2' }];
  const restart = { after: '1s', restart: 'n2' };

  it.for(['raft', 'paxos', 'basic-paxos'])(
    'catches up in the time that an experiment measures (%s)',
    async (protocol) => {
      const { facts, catchUps, measures } = await summarize({ protocol }, [...crash, restart, end]);
      expect(catchUps).toMatchObject([
        { node: 'n2', outcome: 'caught-up', ms: expect.closeTo(Number(measures['catchUp']), 3) },
      ]);
      expect(facts).toEqual([
        `n2 caught up ${formatMilliseconds(catchUps[0]!.ms)} after its restart.`,
        'No acknowledged write was lost.',
      ]);
    },
  );

  it('is said not to have caught up if it stays cut off', async () => {
    const { facts, measures } = await summarize({}, [
      ...crash,
      { partition: { isolate: 'n2' } },
      restart,
      end,
    ]);
    expect(measures['catchUp']).toEqual({ atLeast: expect.closeTo(1000, 3) });
    expect(facts[0]).toBe('n2 had not caught up when the run ended, 1.00 s after its restart.');
  });

  it('needs time after it has lost its disk, even if it missed no write', async () => {
    const idle = [{ put: { key: 'a', value: 1 } }, { after: '300ms', wipedDisk: 'n2' }];
    const { catchUps, measures } = await summarize(
      {},
      [...idle, { partition: { isolate: 'n2' } }, restart, end],
      { bug: 'wiped-node-rejoins' },
    );
    expect(catchUps).toMatchObject([{ node: 'n2', outcome: 'behind' }]);
    expect(measures['catchUp']).toEqual({ atLeast: expect.closeTo(1000, 3) });
  });

  it('is said to have gone down again', async () => {
    const steps = [...crash, { partition: { isolate: 'n2' } }, restart, ...crash, end];
    expect((await summarize({}, steps)).facts[0]).toBe('n2 went down again before catching up.');
  });

  it('is not said to be behind entries that were lost', async () => {
    const steps = [
      { lyingDisk: 'all' },
      { after: '1s', powerLoss: { node: 'all', kept: 0 } },
      { after: '2s', heal: 'all' },
      end,
    ];
    const { lostWrites, facts } = await summarize({}, steps);
    expect(lostWrites).toBeGreaterThan(0);
    expect(facts).toEqual([]);
  });

  it('is not mentioned if it missed nothing', async () => {
    const steps = [{ after: '1s', kill: 'follower' }, { after: '1s', restart: 'killed' }, end];
    expect(await summarize({}, steps, {})).toMatchObject({ facts: [], catchUps: [], noWriteLost: false });
  });
});

it.for(['raft', 'paxos'])(
  'counts the messages of an election as an experiment does (%s)',
  async (protocol) => {
    const { messages, measures } = await summarize({ protocol, nodes: 5, awaitLeader: false }, [
      { campaign: 'n1' },
      { after: '100ms', kill: 'n1' },
      { campaign: 'n2' },
      end,
    ]);
    // Four requests and three replies, one of which the winner no longer needs.
    expect([messages, measures['messagesPerElection']]).toEqual([7, 7]);
  },
);

it('counts the messages of an election that deposes a working leader', async () => {
  const steps = [{ campaign: 'n1' }, { after: '100ms', campaign: 'n2' }, end];
  const { messages, measures } = await summarize({ awaitLeader: false }, steps, {});
  expect([messages, measures['messagesPerElection']]).toEqual([4, 4]);
});

it('does not say that no write was lost if the run ends in an outage', async () => {
  const steps = [{ after: '300ms', kill: 'n1' }, { kill: 'n2' }, { after: '2s', end: 'run' }];
  expect(await summarize({}, steps)).toMatchObject({ recovered: 'no', noWriteLost: false, facts: [] });
});

describe('the wait for the first leader', () => {
  it.for(['raft', 'paxos'])('is the headline if a fault made a round fail (%s)', async (protocol) => {
    const steps = [
      { partition: { isolate: 'n1' }, as: 'cut' },
      { campaign: 'n1' },
      { after: '50ms', heal: 'cut' },
      end,
    ];
    const { headline, facts, firstLeaderWaitMs } = await summarize(
      { protocol, awaitLeader: false },
      steps,
      {},
    );
    const wait = formatMilliseconds(firstLeaderWaitMs ?? 0);
    expect(headline).toContain(
      `waited ${wait} for its first leader, after one round in which n1 could not reach a quorum`,
    );
    expect(facts).toEqual([]);
  });

  it('follows the outcome of a graver result', async () => {
    const steps = [
      { campaign: 'n1' },
      { campaign: 'n2' },
      { campaign: 'n3' },
      { after: '1s', kill: 'leader' },
      end,
    ];
    const { headline, facts } = await summarize({ awaitLeader: false }, steps, {});
    expect(headline).toContain('was killed');
    expect(facts).toEqual([
      expect.stringMatching(
        /^The cluster waited \d+ ms for its first leader, after one round in which n1, n2 and n3 split the vote\.$/,
      ),
    ]);
  });
});

it('lists the kill of a stalled leader once, in order, and not as harmless', async () => {
  const steps = [
    { after: '2s', slowApply: 'leader' },
    { after: '1500ms', kill: 'leader' },
    { after: '5s', end: 'run' },
  ];
  const { incidents, quietFaults } = await summarize({ profile: 'etcd' }, steps, {
    workload: { clients: 8, perSecond: 50 },
  });
  expect(incidents).toMatchObject([
    {
      cause: 'At 3.29 s, n3 stopped applying entries. Writes stalled at 3.30 s. n3 was killed at 4.79 s.',
      faults: [{ effect: { kind: 'outage' } }, { type: 'kill', effect: { reason: 'outage-suspect' } }],
    },
  ]);
  expect(quietFaults).toBe('');
});
