import { describe, expect, it } from 'vitest';
import { toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import type { Fault } from '../../../src-main/trace/model/faults/fault.ts';
import { listAllLinks } from '../../../src-main/trace/model/faults/links.ts';
import { sampleStats } from '../node/link-filter-harness.ts';
import { MS, plainSchedule, quiet, writer, type Plan } from './plain-schedule.ts';

const NODES = ['n1', 'n2', 'n3'];

class Stage {
  readonly events: TraceEvent[] = [];
  readonly simulation: Simulation;

  constructor(plan: Plan = {}) {
    const links = { ...quiet, delayNs: { min: 0.1 * MS, max: 0.2 * MS } };
    this.simulation = new Simulation(
      plainSchedule({ environment: { links }, ...plan }),
      toJournalListener((event) => this.events.push(event)),
      (node, error) => {
        throw new Error(`${node} failed`, { cause: error });
      },
    );
    this.simulation.start();
    this.advance(1_000);
  }

  get book() {
    return this.simulation.book;
  }

  get leader(): string {
    const { leader } = this.simulation;
    if (leader === undefined) throw new Error('there is no leader');
    return leader.id;
  }

  get follower(): string {
    return NODES.find((node) => node !== this.leader) ?? '';
  }

  advance(ms: number): void {
    const { timeline } = this.simulation;
    const untilNs = timeline.nowNs + ms * MS;
    while (timeline.next(untilNs));
  }

  /** Returns the events that were recorded while `act` ran. */
  during(act: () => void): TraceEvent[] {
    const from = this.events.length;
    act();
    return this.events.slice(from);
  }
}

function of<K extends TraceEvent['kind']>(events: readonly TraceEvent[], kind: K) {
  return events.filter((event): event is Extract<TraceEvent, { kind: K }> => event.kind === kind);
}

/** Returns the time from send to delivery of each message, in milliseconds. */
function transits(events: readonly TraceEvent[]): number[] {
  const sent = new Map(
    of(events, 'send').map((event) => [`${event.source}/${event.incarnation}/${event.seq}`, event.atNs]),
  );
  return of(events, 'deliver').flatMap(({ message, atNs }) => {
    const sentNs = sent.get(message);
    return sentNs === undefined ? [] : [(atNs - sentNs) / MS];
  });
}

describe('a simulated cluster with injected faults', () => {
  it('delays messages by the requested distribution', () => {
    const stage = new Stage({ clients: [writer('c1', 2_000, 5)] });
    const delay = { kind: 'normal', meanMs: 20, deviationMs: 5 } as const;
    stage.book.inject({ type: 'delay', links: listAllLinks(NODES), delay });
    const { mean, deviation } = sampleStats(transits(stage.during(() => stage.advance(20_000))));
    expect(Math.abs(mean - 20)).toBeLessThan(0.5);
    expect(Math.abs(deviation - 5)).toBeLessThan(0.5);
  });

  it('drops 10% of the messages, with the fault as the reason', () => {
    const stage = new Stage({ clients: [writer('c1', 4_000, 1)] });
    const fault = stage.book.inject({ type: 'loss', links: listAllLinks(NODES), share: 0.1 });
    const events = stage.during(() => stage.advance(20_000));
    const dropped = of(events, 'drop').length;
    const share = dropped / of(events, 'arrive').length;
    expect(dropped).toBeGreaterThan(500);
    expect(Math.abs(share - 0.1)).toBeLessThan(0.01);
    expect(new Set(of(events, 'drop').map(({ reason }) => reason))).toEqual(new Set([`loss (${fault})`]));
  });

  it('blocks only one direction in a one-way partition', () => {
    const stage = new Stage();
    const { leader, follower } = stage;
    const fault = stage.book.inject({ type: 'partition', links: [`${follower}>${leader}`] });
    const events = stage.during(() => stage.advance(500));
    const taken = (at: string, from: string) =>
      of(events, 'deliver').filter((event) => event.source === at && event.from === from);
    expect(taken(leader, follower)).toEqual([]);
    expect(taken(follower, leader).length).toBeGreaterThan(5);
    stage.book.end(fault);
    expect(of(stage.events, 'fault-ended').map((event) => event.fault)).toEqual([fault]);
  });

  it('holds messages, and nodes with frozen clocks act only when one is released', () => {
    const stage = new Stage({ clients: [] });
    stage.book.inject({ type: 'hold', links: listAllLinks(NODES) });
    for (const node of NODES) stage.book.inject({ type: 'clock-freeze', node });
    stage.advance(50);
    const still = stage.during(() => stage.advance(60_000));
    expect(still).toEqual([]);
    const { follower } = stage;
    const cause = stage.simulation.record({
      kind: 'operator',
      command: { kind: 'campaign' },
      origin: 'test',
    });
    stage.simulation.nodes.get(follower)?.operator({ kind: 'campaign' }, cause);
    const asked = stage.during(() => stage.advance(1_000));
    expect(of(asked, 'hold').filter(({ type }) => type.endsWith('Vote')).length).toBeGreaterThan(0);
    const holder = NODES.find((node) => stage.simulation.nodes.get(node)?.heldSinceNs !== undefined) ?? '';
    const moved = stage.during(() => {
      expect(stage.book.release(holder, 'next', 'deliver')).toBe(1);
      stage.advance(1_000);
    });
    expect(of(moved, 'deliver')).toHaveLength(1);
  });

  it('delivers all held messages when the hold ends, and resumes committing', () => {
    const stage = new Stage();
    const hold = stage.book.inject({ type: 'hold', links: listAllLinks(NODES) });
    stage.advance(40);
    const held = of(stage.events, 'hold').length;
    expect(held).toBeGreaterThan(0);
    stage.book.end(hold);
    expect(of(stage.events, 'release')).toHaveLength(held);
    const after = stage.during(() => stage.advance(1_000));
    expect(of(after, 'commit').length).toBeGreaterThan(0);
  });

  it('keeps a node with a frozen clock from starting an election until the fault ends', () => {
    const stage = new Stage({ clients: [] });
    const { follower } = stage;
    const fault = stage.book.inject({ type: 'clock-freeze', node: follower });
    stage.book.inject({
      type: 'partition',
      links: listAllLinks(NODES).filter((link) => link.endsWith(follower)),
    });
    const stands = (events: readonly TraceEvent[]) =>
      of(events, 'role').filter((event) => event.source === follower && event.to !== 'follower').length;
    expect(stands(stage.during(() => stage.advance(5_000)))).toBe(0);
    stage.book.end(fault);
    expect(stands(stage.during(() => stage.advance(400)))).toBeGreaterThan(0);
  });

  it('makes a node with a fast clock time out early', () => {
    const stage = new Stage({ clients: [] });
    const { follower } = stage;
    stage.book.inject({ type: 'clock-drift', node: follower, rate: 10 });
    const events = stage.during(() => stage.advance(1_000));
    expect(of(events, 'timer-fired').filter(({ source }) => source === follower).length).toBeGreaterThan(5);
  });

  it('never shows a node that time goes backwards when its clock is stepped back', () => {
    const stage = new Stage();
    stage.book.inject({ type: 'clock-step', node: stage.leader, byMs: -5_000 });
    stage.book.inject({ type: 'clock-strobe', node: stage.follower, byMs: 100, everyMs: 30 });
    expect(() => stage.advance(5_000)).not.toThrow();
  });

  it('stalls the CPU and delays applying', () => {
    const stage = new Stage();
    const { follower } = stage;
    stage.book.inject({ type: 'cpu-stall', node: follower, busyMs: 90, everyMs: 100 });
    const slow = stage.book.inject({ type: 'slow-apply', node: stage.leader });
    const events = stage.during(() => stage.advance(400));
    expect(of(events, 'apply').filter(({ source }) => source === stage.leader)).toEqual([]);
    stage.book.end(slow);
    const after = stage.during(() => stage.advance(400));
    expect(of(after, 'apply').filter(({ source }) => source === stage.leader).length).toBeGreaterThan(0);
  });

  it('drops in-flight messages when connections are reset', () => {
    const links = { ...quiet, delayNs: { min: 5 * MS, max: 5 * MS } };
    const stage = new Stage({ environment: { links }, clients: [writer('c1', 500, 1)] });
    const fault = stage.book.inject({ type: 'reset', links: listAllLinks(NODES), everyMs: 20 });
    const events = stage.during(() => stage.advance(500));
    expect(of(events, 'drop').filter(({ reason }) => reason === `reset (${fault})`).length).toBeGreaterThan(
      5,
    );
  });

  it('ends all faults and restarts killed nodes in one call', () => {
    const stage = new Stage();
    stage.book.inject({ type: 'kill', node: 'n1' });
    stage.book.inject({ type: 'pause', node: 'n2' });
    stage.book.inject({ type: 'clock-freeze', node: 'n3' });
    stage.book.inject({ type: 'partition', links: ['n1>n3'] });
    expect(stage.book.endAll().healed.toSorted()).toEqual(['n1', 'n1>n3', 'n2', 'n3']);
    expect(stage.book.acting).toEqual([]);
    expect([...stage.simulation.nodes.values()].every((node) => node.running)).toBe(true);
    const after = stage.during(() => stage.advance(2_000));
    expect(of(after, 'commit').length).toBeGreaterThan(0);
  });

  it('ends a fault automatically after its duration', () => {
    const stage = new Stage();
    stage.book.inject({ type: 'clog', links: ['n1>n2'] }, undefined, 300 * MS);
    stage.advance(299);
    expect(stage.book.acting).toHaveLength(1);
    stage.advance(2);
    expect(stage.book.acting).toEqual([]);
  });

  it('ends the pause of a node that restarts with a replaced disk', () => {
    const stage = new Stage();
    const { follower: node } = stage;
    const pause = stage.book.inject({ type: 'pause', node }, undefined, 300 * MS);
    const paused = stage.simulation.nodes.get(node);
    paused?.stop();
    paused?.wipe();
    stage.book.restart(node);
    expect(stage.book.acting).toEqual([]);
    expect(of(stage.events, 'fault-ended').map(({ fault }) => fault)).toEqual([pause]);
    expect(() => stage.advance(1_000)).not.toThrow();
  });

  it('keeps held messages and drops new ones if a partition starts during a hold', () => {
    const stage = new Stage();
    const links = listAllLinks(NODES);
    stage.book.inject({ type: 'hold', links });
    stage.advance(40);
    const partition = stage.book.inject({ type: 'partition', links });
    const parted = stage.during(() => stage.advance(300));
    expect(of(parted, 'hold')).toEqual([]);
    expect(of(parted, 'drop').every(({ reason }) => reason === `partition (${partition})`)).toBe(true);
    expect(of(parted, 'drop').length).toBeGreaterThan(0);
    const holder = NODES.find((node) => stage.simulation.nodes.get(node)?.heldSinceNs !== undefined) ?? '';
    expect(stage.book.release(holder, 'next', 'deliver')).toBe(1);
    const healed = stage.during(() => stage.book.endAll());
    expect(of(healed, 'release').length).toBeGreaterThan(0);
    expect(of(healed, 'drop')).toEqual([]);
  });

  it('produces the same trace for the same faults', () => {
    const run = () => {
      const stage = new Stage();
      stage.book.inject({ type: 'loss', links: listAllLinks(NODES), share: 0.2 });
      stage.book.inject({ type: 'delay', links: ['n1>n2'], delay: { kind: 'pareto', minMs: 2, shape: 2 } });
      stage.advance(3_000);
      return stage.simulation.journal.hash;
    };
    expect(run()).toBe(run());
  });

  const refusals: [string, Fault[], Fault, string][] = [
    ['an unknown node', [], { type: 'pause', node: 'n9' }, 'There is no node n9'],
    ['a link to an unknown node', [], { type: 'clog', links: ['n1>n7'] }, 'There is no node n7'],
    [
      'a fault on a killed node',
      [{ type: 'kill', node: 'n2' }],
      { type: 'clock-freeze', node: 'n2' },
      'n2 is down',
    ],
    ['a second kill', [{ type: 'kill', node: 'n2' }], { type: 'kill', node: 'n2' }, 'n2 is already down'],
    [
      'a conflicting link fault',
      [{ type: 'clog', links: ['n1>n2'] }],
      { type: 'hold', links: ['n1>n2'] },
      'conflicts with fault f1',
    ],
    [
      'a conflicting clock fault',
      [{ type: 'clock-freeze', node: 'n1' }],
      { type: 'clock-drift', node: 'n1', rate: 2 },
      'conflicts with fault f1',
    ],
    ['an unsupported fault', [], { type: 'bit-rot', node: 'n1' }, 'needs real disks'],
  ];
  it.each(refusals)('rejects %s with a reason and keeps running', (_what, before, fault, sentence) => {
    const stage = new Stage();
    for (const one of before) stage.book.inject(one);
    const { acting } = stage.book;
    expect(() => stage.book.inject(fault)).toThrow(sentence);
    expect(stage.book.acting).toEqual(acting);
    stage.advance(100);
  });
});
