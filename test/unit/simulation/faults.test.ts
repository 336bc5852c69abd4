import { describe, expect, it } from 'vitest';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import type { ScheduleAction } from '../../../src-main/simulation/schedule/schedule.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { listLinksBetween } from '../../../src-main/trace/model/faults/links.ts';
import {
  eventsOf,
  createFaultAction,
  faultSpan,
  MS,
  plainSchedule,
  quiet,
  runWithTrace,
  writer,
} from './plain-schedule.ts';

const AT = 800 * MS;
const FOR = 400 * MS;

function during(span: { fromNs: number; toNs: number }, { atNs }: { atNs: number }): boolean {
  return atNs > span.fromNs && atNs < span.toNs;
}

/** The precision for `toBeCloseTo`: timestamps at the same virtual instant differ by a few nanoseconds. */
const SAME_INSTANT = -2;

describe('a cluster in virtual time', () => {
  it('elects a leader and completes all client operations if there are no faults', () => {
    const run = runWithTrace(plainSchedule());
    expect(run.finding).toBeUndefined();
    const completed = eventsOf(run, 'complete');
    expect(completed).toHaveLength(60);
    expect(completed.every(({ outcome }) => outcome === 'ok')).toBe(true);
    expect(run.messages).toBe(eventsOf(run, 'deliver').length);
  });

  it('numbers the events of every incarnation from 1 without gaps', () => {
    const run = runWithTrace(
      plainSchedule({ actions: [createFaultAction(AT, { type: 'kill', node: '@0' }, FOR)] }),
    );
    const last = new Map<string, number>();
    for (const { source, incarnation, seq } of run.trace) {
      const name = `${source}/${incarnation}`;
      expect(seq).toBe((last.get(name) ?? 0) + 1);
      last.set(name, seq);
    }
    expect([...last.keys()].some((name) => name.endsWith('/2'))).toBe(true);
  });
});

describe('network faults', () => {
  it('a partition blocks all messages between its sides until it ends', () => {
    const links = [...listLinksBetween(['@0'], ['@1', '@2']), ...listLinksBetween(['@1', '@2'], ['@0'])];
    const run = runWithTrace(
      plainSchedule({ actions: [createFaultAction(AT, { type: 'partition', links }, FOR)] }),
    );
    const span = faultSpan(run, 'partition');
    const [leader] = span.target.split('>');
    const heard = eventsOf(run, 'deliver').filter(
      ({ atNs }) => atNs > span.fromNs + 1 * MS && atNs < span.toNs,
    );
    expect(heard.length).toBeGreaterThan(0);
    expect(heard.some(({ source, from }) => source === leader || from === leader)).toBe(false);
    expect(eventsOf(run, 'drop').some(({ reason }) => reason === 'partition (f1)')).toBe(true);
    const after = eventsOf(run, 'deliver').filter(({ atNs }) => atNs > span.toNs);
    expect(after.some(({ source, from }) => source === leader || from === leader)).toBe(true);
  });

  it('a one-way partition blocks only one direction', () => {
    const cut = createFaultAction(AT, { type: 'partition', links: ['@1>@0'] });
    const run = runWithTrace(plainSchedule({ actions: [cut] }));
    const span = faultSpan(run, 'partition');
    const [from = '', to = ''] = span.target.split('>');
    const taken = eventsOf(run, 'deliver').filter(({ atNs }) => atNs > span.fromNs + 1 * MS);
    const links = new Set(taken.map((event) => `${event.from}>${event.source}`));
    expect(links).not.toContain(`${from}>${to}`);
    expect(links).toContain(`${to}>${from}`);
  });

  it('messages on a link stay in order unless straggling is enabled', () => {
    const overtaken = (straggle: number): number => {
      const run = runWithTrace(plainSchedule({ environment: { links: { ...quiet, straggle } } }));
      let count = 0;
      const newest = new Map<string, number>();
      for (const { source, from, message } of eventsOf(run, 'arrive')) {
        const seq = Number(message.split('/')[2]);
        const link = `${from}>${source}`;
        if (seq < (newest.get(link) ?? 0)) count++;
        newest.set(link, Math.max(seq, newest.get(link) ?? 0));
      }
      return count;
    };
    expect(overtaken(0)).toBe(0);
    expect(overtaken(0.5)).toBeGreaterThan(0);
  });
});

describe('process faults', () => {
  it('a killed node does nothing until it restarts from its disk', () => {
    const run = runWithTrace(
      plainSchedule({ actions: [createFaultAction(AT, { type: 'kill', node: '@0' }, FOR)] }),
    );
    const span = faultSpan(run, 'kill');
    const [first, second] = eventsOf(run, 'node-started').filter(({ source }) => source === span.target);
    expect(second?.atNs).toBeCloseTo(span.toNs, SAME_INSTANT);
    const down = { ...span, toNs: second?.atNs ?? NaN };
    expect(run.trace.some((event) => event.source === span.target && during(down, event))).toBe(false);
    expect(first?.lastIndex).toBe(0);
    expect(second).toMatchObject({ incarnation: 2, storageId: first?.storageId });
    expect(second?.lastIndex).toBeGreaterThan(0);
    expect(
      new Set(
        eventsOf(run, 'role')
          .filter(({ to }) => to === 'leader')
          .map(({ source }) => source),
      ).size,
    ).toBe(2);
  });

  it('a paused node does nothing, and receives the queued messages when it resumes', () => {
    const run = runWithTrace(
      plainSchedule({ actions: [createFaultAction(AT, { type: 'pause', node: '@1' }, FOR)] }),
    );
    const span = faultSpan(run, 'pause');
    const paused = { ...span, toNs: eventsOf(run, 'process-resumed')[0]?.atNs ?? NaN };
    expect(paused.toNs).toBeCloseTo(span.toNs, SAME_INSTANT);
    expect(run.trace.some((event) => event.source === span.target && during(paused, event))).toBe(false);
    const waking = eventsOf(run, 'arrive').filter(
      ({ source, atNs }) => source === span.target && atNs > paused.toNs && atNs <= span.toNs,
    );
    expect(waking.length).toBeGreaterThan(1);
  });

  it.each([
    ['append-before-write', 'persist-begun'],
    ['append-after-write', 'persist-begun'],
    ['replicate-before-send', 'send'],
    ['commit-before-apply', 'commit'],
    ['answer-before-send', 'answer'],
  ] as const)('a node can crash at the crash point %s', (point, last) => {
    const kill = createFaultAction(AT, { type: 'kill', node: '@0', point, nth: 2 }, FOR);
    const run = runWithTrace(plainSchedule({ actions: [kill] }));
    const { fromNs, toNs, target } = faultSpan(run, 'kill');
    const [death] = eventsOf(run, 'process-exited');
    expect(death).toMatchObject({ node: target, reason: 'killed' });
    expect(death?.atNs).toBeGreaterThan(fromNs);
    const said = run.trace.filter(({ source, incarnation }) => source === target && incarnation === 1);
    expect(said.slice(-4).map(({ kind }) => kind)).toContain(last);
    // The duration of the fault counts from the crash.
    expect(toNs).toBeCloseTo((death?.atNs ?? NaN) + FOR, SAME_INSTANT);
    expect(eventsOf(run, 'node-started').filter(({ source }) => source === target)).toHaveLength(2);
    expect(run.finding).toBeUndefined();
  });

  it('a power loss keeps synced writes and loses the in-flight write', () => {
    const loss = createFaultAction(AT, { type: 'power-loss', node: '@1', kept: 0 }, FOR);
    const run = runWithTrace(plainSchedule({ actions: [loss] }));
    const { target } = faultSpan(run, 'power-loss');
    const synced = eventsOf(run, 'persist-completed').filter(
      ({ source, incarnation }) => source === target && incarnation === 1,
    );
    const [, again] = eventsOf(run, 'node-started').filter(({ source }) => source === target);
    expect(again?.lastIndex).toBe(synced.at(-1)?.lastIndex);
    const appended = eventsOf(run, 'append').filter(
      ({ source, incarnation }) => source === target && incarnation === 1,
    );
    expect(appended.at(-1)?.last).toBeGreaterThan(again?.lastIndex ?? Infinity);
  });

  it('a wiped node restarts with an empty disk and a new storage id, never votes, and rejoins as a learner', () => {
    const ask = (atMs: number, kind: 'add-learner' | 'remove'): ScheduleAction => ({
      atNs: atMs * MS,
      kind: 'operator',
      command: { kind: 'change-membership', changes: [{ kind, node: 'n2' }], transition: 'auto' },
    });
    const wipe = createFaultAction(AT, { type: 'wiped-disk', node: 'n2' }, 50 * MS);
    const run = runWithTrace(
      plainSchedule({ actions: [wipe, ask(1_200, 'remove'), ask(1_400, 'add-learner')] }),
    );
    const [first, second] = eventsOf(run, 'node-started').filter(({ source }) => source === 'n2');
    expect(second).toMatchObject({ incarnation: 2, lastIndex: 0, term: 0, applied: 0 });
    expect(second?.storageId).not.toBe(first?.storageId);
    const again = run.trace.filter(({ source, incarnation }) => source === 'n2' && incarnation === 2);
    expect(again.some(({ kind }) => kind === 'vote')).toBe(false);
    expect(again.some(({ kind }) => kind === 'append')).toBe(true);
    const known = eventsOf(run, 'configuration')
      .filter(({ stage }) => stage === 'committed')
      .at(-1)?.configuration;
    expect(known).toMatchObject({ learners: ['n2'], storage: { n2: second?.storageId } });
  });

  it('a disk that is needed for a quorum is not wiped', () => {
    const wipe = (node: string, atMs: number): ScheduleAction =>
      createFaultAction(atMs * MS, { type: 'wiped-disk', node }, 50 * MS);
    const run = runWithTrace(plainSchedule({ actions: [wipe('n1', 500), wipe('n2', 600), wipe('n3', 700)] }));
    const wiped = eventsOf(run, 'fault-started').filter(({ type }) => type === 'wiped-disk');
    expect(wiped.map(({ targets }) => targets)).toEqual([['n1']]);
    const refused = eventsOf(run, 'operator').flatMap(({ refused: why }) => why ?? []);
    expect(refused).toEqual([
      'The disk of n2 is needed for a quorum.',
      'The disk of n3 is needed for a quorum.',
    ]);
  });
});

describe('machine faults', () => {
  it('slow-apply lets commits continue, and the node catches up afterwards', () => {
    const run = runWithTrace(
      plainSchedule({ actions: [createFaultAction(AT, { type: 'slow-apply', node: '@1' }, FOR)] }),
    );
    const span = faultSpan(run, 'slow-apply');
    const of = (kind: 'apply' | 'commit') =>
      eventsOf(run, kind).filter(({ source }) => source === span.target);
    expect(of('commit').some((event) => during(span, event))).toBe(true);
    expect(of('apply').some((event) => during(span, event))).toBe(false);
    expect(of('apply').at(-1)?.to).toBe(of('commit').at(-1)?.to);
  });

  it('a slow disk delays writes', () => {
    const write = { kind: 'uniform', minMs: 40, maxMs: 60 } as const;
    const run = runWithTrace(
      plainSchedule({ actions: [createFaultAction(AT, { type: 'slow-disk', node: '@1', write }, FOR)] }),
    );
    const span = faultSpan(run, 'slow-disk');
    const begun = new Map(
      eventsOf(run, 'persist-begun').map((event) => [`${event.source}/1/${event.seq}`, event]),
    );
    const took = eventsOf(run, 'persist-completed').filter(({ source, cause }) => {
      const start = begun.get(cause ?? '');
      return source === span.target && start !== undefined && during(span, start);
    });
    expect(took.length).toBeGreaterThan(0);
    for (const { tookNs } of took) expect(tookNs).toBeGreaterThanOrEqual(40 * MS);
  });

  it('a slow disk samples the distribution of its delay', () => {
    const write = { kind: 'pareto', minMs: 2, shape: 1.2 } as const;
    const slow = ['n1', 'n2', 'n3'].map((node) => createFaultAction(0, { type: 'slow-disk', node, write }));
    const tookMs = eventsOf(runWithTrace(plainSchedule({ actions: slow })), 'persist-completed')
      .map(({ tookNs }) => tookNs / MS)
      .sort((a, b) => a - b);
    expect(tookMs.length).toBeGreaterThan(100);
    // The median of the distribution is 3.6 ms, and a write takes up to 1 ms by itself.
    expect(tookMs[tookMs.length >> 1]).toBeGreaterThan(3);
    expect(tookMs[tookMs.length >> 1]).toBeLessThan(5.5);
    expect(tookMs.at(-1)).toBeGreaterThan(25);
  });

  it('a fast clock fires timers early, and a frozen clock fires none', () => {
    const beats = (fault: Fault): number => {
      const run = runWithTrace(plainSchedule({ actions: [createFaultAction(AT, fault, FOR)], clients: [] }));
      const span = faultSpan(run, fault.type);
      return eventsOf(run, 'timer-fired').filter(
        (event) => event.source === span.target && during(span, event) && event.timer === 'heartbeat',
      ).length;
    };
    expect(beats({ type: 'clock-drift', node: '@0', rate: 1 })).toBe(8);
    expect(beats({ type: 'clock-drift', node: '@0', rate: 2 })).toBe(16);
    expect(beats({ type: 'clock-freeze', node: '@0' })).toBe(0);
  });

  it('a drift rate is relative to real time, regardless of the machine’s own drift', () => {
    const run = (drift: number): Simulation => {
      const schedule = plainSchedule({ environment: { drift }, clients: [] });
      const simulation = new Simulation(
        schedule,
        () => undefined,
        () => undefined,
      );
      simulation.start();
      return simulation;
    };
    const simulation = run(0.05);
    simulation.book.inject({ type: 'clock-drift', node: 'n1', rate: 1.05 });
    const clock = simulation.nodes.get('n1')?.clock;
    const before = clock?.now() ?? NaN;
    while (simulation.timeline.next(1_000 * MS));
    expect((clock?.now() ?? NaN) - before).toBeCloseTo(1_000, 6);
  });
});

describe('operator commands', () => {
  it('a node joins as a learner and is promoted, and another node is removed', () => {
    const ask = (
      atMs: number,
      kind: 'add-learner' | 'add-voter' | 'remove',
      node: string,
    ): ScheduleAction => ({
      atNs: atMs * MS,
      kind: 'operator',
      command: { kind: 'change-membership', changes: [{ kind, node }], transition: 'auto' },
    });
    const actions: ScheduleAction[] = [
      { atNs: 500 * MS, kind: 'join', node: 'n4' },
      ask(600, 'add-learner', 'n4'),
      ask(800, 'add-voter', 'n4'),
      ask(1_000, 'remove', '@0'),
    ];
    const run = runWithTrace(plainSchedule({ actions }));
    const committed = eventsOf(run, 'configuration').filter(({ stage }) => stage === 'committed');
    const final = committed.at(-1)?.configuration;
    expect(final?.voters).toHaveLength(3);
    expect(final?.voters).toContain('n4');
    expect(final?.storage['n4']).toBe('n4-disk-1');
    expect(run.finding).toBeUndefined();
  });

  it('leadership is transferred and a snapshot is saved on request', () => {
    const actions: ScheduleAction[] = [
      { atNs: 700 * MS, kind: 'operator', command: { kind: 'snapshot', node: '@0' } },
      { atNs: 900 * MS, kind: 'operator', command: { kind: 'transfer-leadership', to: '@1' } },
    ];
    const run = runWithTrace(plainSchedule({ actions }));
    expect(eventsOf(run, 'snapshot').map(({ stage }) => stage)).toContain('saved');
    const leaders = eventsOf(run, 'role').filter(({ to }) => to === 'leader');
    expect(leaders).toHaveLength(2);
    expect((leaders[1]?.atNs ?? 0) - 900 * MS).toBeLessThan(50 * MS);
  });
});

describe('clients', () => {
  it('retry with the same id if a reply is lost, and the operation is applied once', () => {
    const run = runWithTrace(
      plainSchedule({
        environment: { clientLinks: { ...quiet, loss: 0.4 } },
        clients: [writer('c1', 20, 5)],
        untilMs: 8_000,
      }),
    );
    expect(eventsOf(run, 'complete').some(({ attempts }) => attempts > 1)).toBe(true);
    expect(eventsOf(run, 'apply').some(({ skipped }) => skipped !== undefined)).toBe(true);
    expect(run.finding).toBeUndefined();
  });

  it('can use every read mode, and the mode is recorded', () => {
    const reads = ['log', 'read-index', 'lease', 'stale'] as const;
    const calls = reads.map((read, at) => ({
      number: at + 1,
      afterNs: 500 * MS,
      call: 'get' as const,
      key: 'k',
      read,
    }));
    const client = { ...writer('c1', 0), calls };
    const options = { reads: 'lease', checkQuorum: true } as const;
    const run = runWithTrace(plainSchedule({ options, clients: [client], untilMs: 3_000 }));
    expect(eventsOf(run, 'complete').map(({ outcome, read }) => [outcome, read])).toEqual([
      ['ok', undefined],
      ['ok', 'read-index'],
      ['ok', 'lease'],
      ['ok', 'stale'],
    ]);
  });
});
