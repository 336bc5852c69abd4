/** Tests which corrections can affect the trials of a scenario. */
import { expect, it } from 'vitest';
import { CURRENT_REVISIONS, getMeasureRevision } from '../../../src-main/experiments/measures/revisions.ts';
import {
  combineCorrections,
  describeCorrections,
} from '../../../src-main/experiments/model/result-changes.ts';
import { listCorrectionReasons } from '../../../src-main/experiments/corrections/corrections.ts';
import { KNOWN_CORRECTIONS } from '../../../src-main/experiments/corrections/known-corrections.ts';

/** Schedule version 6 affects every trial, so the corrections that exempt some are tested without it. */
const TARGET = { ...CURRENT_REVISIONS, schedule: 5 };

/** Returns the reasons for trials that ran with schedule version 3 and the first revision of each measure. */
function listReasons(steps: string, { cluster = '', fields = '', measures = [] as string[], ...point } = {}) {
  const text = `{ format: quorum-lab/scenario, version: 1, title: A, cluster: { ${cluster} nodes: 5 }, ${fields} steps: [${steps}] }`;
  const points = [{ text, isSimulated: true, answeredEveryWrite: true, ...point }];
  return listCorrectionReasons({ revisions: { schedule: 3, measures: {} }, measures, points }, TARGET);
}

function listCodes(steps: string, options?: object): string[] {
  return listReasons(steps, options).map(({ code }) => code);
}

const [KILL, ELECTED] = ['{ kill: leader }', '{ wait: leader elected }'];
const DELAY = '{ delay: { on: all, by: 100ms } }';

it.each([
  [`${KILL}, ${ELECTED}`, []],
  [`${KILL}, ${ELECTED}, ${KILL}, ${ELECTED}`, []],
  [`${KILL}, { after: 1s, kill: n2 }, ${ELECTED}`, []],
  [`${KILL}, ${KILL}, ${ELECTED}`, ['early-events']],
  [`{ repeat: { times: 2, steps: [${KILL}] } }, ${ELECTED}`, ['early-events']],
  [`{ repeat: { times: 2, steps: [${KILL}, ${ELECTED}] } }`, []],
  [`${KILL}, { wait: no leader }`, ['idle-waits']],
  ['{ kill: follower }, { wait: 1 node is down }', []],
  ['{ add: { node: n6 } }', []],
  ['{ add: { node: n6 } }, { remove: n6 }', ['membership-steps']],
  ['{ hold: { on: all } }, { release: { on: n1 } }', []],
  ['{ hold: { on: all } }, { release: { on: n1, count: 2 } }', ['release-count']],
  ['{ get: { key: x, read: lease } }', ['unsupported-reads']],
  ['{ workload: { perSecond: 100 } }', []],
  [`${DELAY}, { workload: { perSecond: 100, clients: 10 } }`, []],
  [`${DELAY}, { workload: { perSecond: 100 } }`, ['implied-clients']],
])('finds for the steps %s: %j', (steps, codes) => {
  expect(listCodes(steps)).toEqual(codes);
});

it('applies only the corrections of steps to real processes', () => {
  const steps = `${KILL}, { wait: no leader }, ${KILL}, ${ELECTED}`;
  expect(listCodes(steps, { isSimulated: false })).toEqual(['early-events']);
});

it('doubts a latency only if a write had no answer or the clients had a rate', () => {
  const closed = { fields: 'workload: { clients: 1 },', measures: ['commitLatency'] };
  expect(listCodes(KILL, closed)).toEqual([]);
  expect(listCodes(KILL, { ...closed, answeredEveryWrite: false })).toEqual([
    'unanswered-writes',
    'writes-in-flight',
  ]);
  expect(listCodes(KILL, { ...closed, fields: 'workload: { perSecond: 5 },' })).toEqual(['hidden-overload']);
});

it.each([
  [`${KILL}, ${ELECTED}`, []],
  [`${KILL}, ${ELECTED}, ${KILL}`, ['uncommitted-leaders']],
  [DELAY, ['outage-detection', 'slow-commits', 'uncommitted-leaders']],
])('doubts the outages of the steps %s: %j', (steps, codes) => {
  expect(listCodes(steps, { measures: ['unavailable'] })).toEqual(codes);
});

it('doubts a read latency only if a read had no answer', () => {
  const measures = ['readLatency'];
  expect(listCodes(KILL, { measures, answeredEveryRead: true })).toEqual([]);
  expect(listCodes(KILL, { measures, answeredEveryRead: false })).toEqual(['reads-in-flight']);
});

it('doubts lost writes only if a node can lack an acknowledged write as the leader', () => {
  const measures = ['lostWrites'];
  expect(listCodes(KILL, { measures })).toEqual([]);
  expect(listCodes(KILL, { measures, cluster: 'protocol: paxos,' })).toEqual(['miscounted-losses']);
  expect(listCodes('{ lyingDisk: all }', { measures })).toEqual(['miscounted-losses']);
  expect(listCodes('{ lyingDisk: all }', { measures, cluster: 'protocol: paxos,' })).toEqual([
    'miscounted-losses',
    'overcounted-losses',
  ]);
});

it('doubts the times of released Raft trials only if they have a compare-and-set', () => {
  const released = { unavailable: 3, leaderless: 4, election: 4, downtime: 2, commitLatency: 2 };
  const listFor = (protocol: string, steps: string, measure: string): string[] => {
    const text = `{ format: quorum-lab/scenario, version: 1, title: A, cluster: { nodes: 5, protocol: ${protocol} }, steps: [${steps}] }`;
    const points = [{ text, isSimulated: true, answeredEveryWrite: true }];
    const revisions = { schedule: 5, measures: released };
    return listCorrectionReasons({ revisions, measures: [measure], points }, TARGET).map(({ code }) => code);
  };
  const [load, cas] = ['{ workload: { clients: 2 } }', '{ cas: { key: a, from: b, to: c } }'];
  for (const measure of Object.keys(released)) {
    expect(listFor('raft', `${load}, ${KILL}, ${DELAY}`, measure)).toEqual([]);
    expect(listFor('paxos', KILL, measure)).toEqual([]);
    expect(listFor('raft', `${cas}, ${KILL}`, measure)).toEqual(
      measure === 'downtime' ? ['compare-and-set-waits'] : [],
    );
  }
  expect(listFor('basic-paxos', `${load}, { isolate: n1 }`, 'unavailable')).toEqual(['waiting-writes']);
  expect(listFor('paxos', `${load}, ${KILL}`, 'leaderless')).toEqual(['waiting-writes']);
  expect(listFor('paxos', `${load}, ${KILL}`, 'election')).toEqual([]);
  expect(listFor('paxos', `${load}, ${KILL}, ${KILL}`, 'election')).toEqual(['idle-leaders']);
});

it.each([true, false])('doubts every trial of schedule version 5 (simulated: %s)', (isSimulated) => {
  const text =
    '{ format: quorum-lab/scenario, version: 1, title: A, cluster: { nodes: 3 }, steps: [wait: 1s] }';
  const points = [{ text, isSimulated, answeredEveryWrite: true, answeredEveryRead: true }];
  expect(listCorrectionReasons({ revisions: TARGET, measures: [], points })).toMatchObject([
    { code: 'protocol-fixes', measures: [] },
  ]);
});

it('names no specific reason if it cannot read the scenario', () => {
  expect(new Set(listCodes('{ unknown: step }'))).toEqual(new Set(['other-version']));
});

it('warns about a figure only if a correction affects its measure', () => {
  const reasons = listReasons(KILL, { fields: 'workload: { perSecond: 5 },', measures: ['commitLatency'] });
  const corrections = combineCorrections(reasons);
  const changes = { ...(corrections && { corrections }) };
  expect(describeCorrections(changes, 'commitLatency')).toContain('overload');
  expect(describeCorrections(changes, 'election')).toBeUndefined();
});

it('explains only numbers that the tables have reached', () => {
  const early = KNOWN_CORRECTIONS.filter(
    ({ schedule = 0, measures = {} }) =>
      schedule > CURRENT_REVISIONS.schedule ||
      Object.entries(measures).some(([id, revision]) => revision > getMeasureRevision(CURRENT_REVISIONS, id)),
  );
  expect(early).toEqual([]);
});
