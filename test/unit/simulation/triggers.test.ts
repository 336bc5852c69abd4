import { describe, expect, it } from 'vitest';
import type { ScheduleAction, Trigger } from '../../../src-main/simulation/schedule/schedule.ts';
import {
  createFaultAction,
  eventsOf,
  MS,
  plainSchedule,
  quiet,
  runWithTrace,
  writer,
} from './plain-schedule.ts';

const campaign = (atMs: number, node: string): ScheduleAction => ({
  atNs: atMs * MS,
  kind: 'operator',
  command: { kind: 'campaign', node },
});

describe('an action that waits for an event', () => {
  function pause(node: string, when: Trigger) {
    const action: ScheduleAction = { atNs: 100 * MS, kind: 'fault', fault: { type: 'pause', node }, when };
    const run = runWithTrace(
      plainSchedule({ actions: [campaign(0, 'n1'), action, campaign(500, 'n2')], untilMs: 600 }),
    );
    const candidacy = eventsOf(run, 'role').find(({ source, to }) => source === 'n2' && to === 'candidate')!;
    return eventsOf(run, 'process-paused').map(({ node, atNs }) => [
      node,
      Math.round((atNs - candidacy.atNs) / MS),
    ]);
  }

  it('follows the first such event after its time, and counts nodes from the node of that event', () => {
    expect(pause('@0', { event: 'candidacy', afterNs: 7 * MS })).toEqual([['n2', 7]]);
    expect(pause('@1', { event: 'candidacy', afterNs: 0 })).toEqual([['n3', 0]]);
  });

  it('is skipped if the event comes too late', () => {
    expect(pause('@0', { event: 'candidacy', withinNs: 300 * MS, afterNs: 0 })).toEqual([]);
  });
});

it('sends a call to a replaced leader as soon as its successor has answered a client', () => {
  const read = {
    number: 1,
    afterNs: 0,
    call: 'get',
    key: 'k',
    read: 'stale',
    node: '@0',
    when: { event: 'outdated', afterNs: 0 },
  } as const;
  const run = runWithTrace(
    plainSchedule({
      clients: [writer('c1', 60), { ...writer('c2', 0), calls: [read] }],
      actions: [
        campaign(0, 'n2'),
        createFaultAction(200 * MS, { type: 'partition', links: ['n1>n2', 'n3>n2', 'n2>n1', 'n2>n3'] }),
      ],
    }),
  );
  const answers = eventsOf(run, 'complete').filter(({ outcome }) => outcome === 'ok');
  const first = answers.findIndex(({ node }) => node !== 'n2');
  expect(answers[first + 1]).toMatchObject({ operation: 'c2/1', node: 'n2' });
});

it('echoes only the first message of each type and term, within the given range', () => {
  const links = { ...quiet, echoes: 2, lateNs: { min: 100 * MS, max: 200 * MS } };
  const run = runWithTrace(
    plainSchedule({ environment: { links }, actions: [campaign(0, 'n1')], untilMs: 1_000 }),
  );
  const arrivals = eventsOf(run, 'arrive').filter(({ source }) => source === 'n2');
  const copies = arrivals.filter(
    ({ message }, at) => arrivals.findIndex((one) => one.message === message) < at,
  );
  expect(copies.map(({ type }) => type).sort()).toEqual([
    'AppendEntries',
    'AppendEntries',
    'RequestVote',
    'RequestVote',
  ]);
  for (const { atNs } of copies) expect(Math.abs(atNs - 155 * MS)).toBeLessThan(60 * MS);
});
