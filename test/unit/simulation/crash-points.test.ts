import { describe, expect, it } from 'vitest';
import type { NodeId, OperatorInput } from '../../../src-main/consensus/replica.ts';
import { toJournalListener } from '../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../src-main/simulation/engine/simulation.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { FAILPOINT_NAMES } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import { listLinksBetween } from '../../../src-main/trace/model/faults/links.ts';
import { MS, plainSchedule, quiet, writer } from './plain-schedule.ts';

const NODES = ['n1', 'n2', 'n3'];
/** The test expects every crash point to be reached within this many rounds of the `storm` workload. */
const ROUNDS_MAX = 60;
const CLIENTS = [writer('c1', 20_000, 10), writer('c2', 20_000, 10)];

/** Starts a simulated cluster that has two clients and compacts its logs often. */
function started(): { simulation: Simulation; events: TraceEvent[]; advance: (ms: number) => void } {
  const events: TraceEvent[] = [];
  const simulation = new Simulation(
    plainSchedule({
      environment: { links: { ...quiet, delayNs: { min: 0.1 * MS, max: 0.2 * MS } } },
      options: { snapshotEveryEntries: 8, snapshotKeepEntries: 0 },
      clients: CLIENTS,
    }),
    toJournalListener((event) => events.push(event)),
    (node, error) => {
      throw new Error(`${node} failed`, { cause: error });
    },
  );
  simulation.start();
  const advance = (ms: number): void => {
    const { timeline } = simulation;
    const untilNs = timeline.nowNs + ms * MS;
    while (timeline.next(untilNs));
  };
  advance(500);
  return { simulation, events, advance };
}

/**
 * Repeatedly isolates the leader, makes a follower fall behind and catch up, and demotes and promotes a
 * voter.
 */
function* storm(simulation: Simulation, advance: (ms: number) => void): Generator<void> {
  const { book, nodes } = simulation;
  const operate = (node: NodeId | undefined, command: OperatorInput): void =>
    nodes
      .get(node ?? '')
      ?.operator(command, simulation.record({ kind: 'operator', command, origin: 'test' }));
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const leader = simulation.leader?.id ?? 'n1';
    const [behind = 'n2'] = NODES.filter((node) => node !== leader);
    const away = book.inject({ type: 'partition', links: listLinksBetween([leader], NODES) });
    advance(400);
    yield;
    book.end(away);
    advance(400);
    yield;
    const cut = book.inject({ type: 'partition', links: listLinksBetween(NODES, [behind]) });
    advance(400);
    yield;
    book.end(cut);
    advance(400);
    yield;
    for (const kind of ['add-learner', 'add-voter'] as const) {
      const storage = nodes.get(behind)?.storageId ?? '';
      const change = { kind, node: behind, storage };
      operate(simulation.leader?.id, { kind: 'change-membership', changes: [change], transition: 'auto' });
      advance(300);
      yield;
    }
  }
}

describe('A simulated node with a crash point', () => {
  it.each(FAILPOINT_NAMES)('crashes at %s, restarts and catches up', (point) => {
    const { simulation, events, advance } = started();
    for (const node of NODES) simulation.book.inject({ type: 'kill', node, point });
    const dead = (): NodeId[] => NODES.filter((node) => simulation.nodes.get(node)?.alive === false);
    const rounds = storm(simulation, advance);
    while (dead().length === 0 && rounds.next().done !== true);
    expect(dead()).not.toEqual([]);
    const exits = events.filter((event) => event.kind === 'process-exited');
    expect(exits.every((exit) => exit.reason === 'killed' && exit.signal === 'SIGKILL')).toBe(true);
    simulation.book.endAll();
    expect(dead()).toEqual([]);
    const listCommits = () => [...simulation.nodes.values()].map(({ status }) => status?.commitIndex ?? 0);
    // Every node must commit entries that were written after the restart.
    const wanted = Math.max(...events.flatMap((event) => (event.kind === 'commit' ? event.to : []))) + 20;
    for (let ms = 0; ms < 2_000 && Math.min(...listCommits()) < wanted; ms += 50) advance(50);
    expect(Math.min(...listCommits())).toBeGreaterThanOrEqual(wanted);
    for (const node of simulation.nodes.values())
      expect(node.status?.commitIndex).toBeGreaterThan(
        (simulation.leader?.status?.commitIndex ?? Infinity) - 20,
      );
  });

  it('crashes only when it reaches the point for the nth time', () => {
    const { simulation, events, advance } = started();
    const [node = 'n1'] = NODES.filter((id) => id !== simulation.leader?.id);
    simulation.book.inject({ type: 'kill', node, point: 'append-after-reply', nth: 5 });
    const from = events.length;
    while (simulation.nodes.get(node)?.alive === true) advance(1);
    const replies = events
      .slice(from)
      .filter(
        (event) => event.kind === 'send' && event.source === node && event.type === 'AppendEntriesReply',
      );
    expect(replies.length).toBeGreaterThanOrEqual(5);
    const acknowledged = replies.filter((event) => {
      const { success, matchIndex, prevLogIndex } = (event as { body: Record<string, number | boolean> })
        .body;
      return success === true && Number(matchIndex) > Number(prevLogIndex);
    });
    expect(acknowledged).toHaveLength(5);
  });
});

describe('A simulated disk', () => {
  it('loses the in-flight write on power loss, unless all of it was kept', () => {
    for (const kept of [0, 0.5, 1]) {
      const { simulation, events, advance } = started();
      const [node = 'n1'] = NODES.filter((id) => id !== simulation.leader?.id);
      simulation.book.inject({ type: 'power-loss', node, kept, nth: 3 });
      const from = events.length;
      while (simulation.nodes.get(node)?.alive === true) advance(1);
      const own = events.slice(from).filter(({ source }) => source === node);
      const completed = own.filter((event) => event.kind === 'persist-completed');
      expect(completed).toHaveLength(2);
      simulation.book.restart(node);
      const found = events.findLast((event) => event.kind === 'node-started' && event.source === node);
      const lastIndex = found?.kind === 'node-started' ? found.lastIndex : 0;
      const synced = completed[1]?.lastIndex ?? 0;
      if (kept === 1) expect(lastIndex).toBeGreaterThan(synced);
      else expect(lastIndex).toBe(synced);
    }
  });

  it('loses every write since it began to lie about fsync', () => {
    const { simulation, events, advance } = started();
    const [node = 'n1'] = NODES.filter((id) => id !== simulation.leader?.id);
    const before = simulation.nodes.get(node)?.status?.durableIndex ?? 0;
    simulation.book.inject({ type: 'lying-disk', node });
    advance(150);
    const believed = simulation.nodes.get(node)?.status?.durableIndex ?? 0;
    expect(believed).toBeGreaterThan(before + 5);
    simulation.book.inject({ type: 'power-loss', node, kept: 0 });
    while (simulation.nodes.get(node)?.alive === true) advance(1);
    for (const other of NODES) if (other !== node) simulation.book.inject({ type: 'kill', node: other });
    simulation.book.restart(node);
    const found = events.findLast((event) => event.kind === 'node-started' && event.source === node);
    const lastIndex = found?.kind === 'node-started' ? found.lastIndex : Infinity;
    expect(lastIndex).toBeLessThanOrEqual(before + 2);
  });
});
