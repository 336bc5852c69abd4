/**
 * Creates a simulated Paxos run in which a node's log has a hole: one slot is missing, but later slots are
 * filled. This cannot occur in Raft.
 */
import { mkdtempSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { v7 as uuid } from 'uuid';
import { resolvePaxosOptions } from '../../../src-main/consensus/paxos/options.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { formatEventId, type EventId, type TraceEvent } from '../../../src-main/trace/model/events.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../src-main/trace/model/state/reducer.ts';
import {
  createFaultAction,
  MS,
  plainSchedule,
  runWithTrace,
  writer,
} from '../../unit/simulation/plain-schedule.ts';
import { sampleHeader } from '../../unit/trace/sample-run.ts';

interface Hole {
  readonly node: string;
  readonly slot: number;
  readonly fromNs: number;
  readonly toNs: number;
}

export interface PaxosTrace {
  readonly file: string;
  /** The log hole (missing slot) that lasted longest. */
  readonly hole: Hole;
  /** A slot whose value a later ballot adopted and re-proposed. */
  readonly adopted: Adopted;
}

interface Adopted {
  readonly slot: number;
  readonly atNs: number;
  readonly proposer: string;
  /** The event in which the proposer accepted the value in its own ballot. */
  readonly event: EventId;
}

/** Simulates three nodes and four clients on lossy links. At 1.5 s, the leader is killed for one second. */
export async function paxosTrace(): Promise<PaxosTrace> {
  const file = path.join(mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-trace-')), 'paxos.qlab');
  const plain = plainSchedule({
    clients: ['c1', 'c2', 'c3', 'c4'].map((id) => writer(id, 60, 15)),
    actions: [createFaultAction(1_500 * MS, { type: 'kill', node: '@0' }, 1_000 * MS)],
    environment: { links: { delayNs: { min: 1 * MS, max: 3 * MS }, loss: 0.08, duplicate: 0, straggle: 0 } },
    untilMs: 4_000,
  });
  const schedule: Schedule = {
    ...plain,
    protocol: 'paxos',
    options: resolvePaxosOptions({ electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 }),
  };
  const header = { ...sampleHeader(), runId: uuid(), title: 'Paxos, a leader killed', protocol: 'paxos' };
  await writeSimulatedTrace(schedule, file, { ...header, options: schedule.options });
  const { trace } = runWithTrace(schedule);
  return { file, hole: longestHole(trace), adopted: firstAdopted(trace) };
}

function firstAdopted(trace: readonly TraceEvent[]): Adopted {
  for (const event of trace)
    if (event.kind === 'accept' && event.ballot > event.term && event.source === `n${event.ballot % 100}`)
      return { slot: event.first, atNs: event.atNs, proposer: event.source, event: formatEventId(event) };
  throw new Error('no value was adopted by a later ballot');
}

function longestHole(trace: readonly TraceEvent[]): Hole {
  const state = createInitialClusterState(['n1', 'n2', 'n3']);
  const open = new Map<string, Hole>();
  let longest: Hole = { node: '', slot: 0, fromNs: 0, toNs: 0 };
  for (const event of [...trace].sort((a, b) => a.atNs - b.atNs)) {
    const node = reduceClusterState(state, event).nodes.find(({ id }) => id === event.source);
    if (node === undefined) continue;
    const gap = node.log.findIndex(({ first }, at) => at > 0 && first > (node.log[at - 1]?.last ?? 0) + 1);
    const slot = gap < 0 ? undefined : (node.log[gap - 1]?.last ?? 0) + 1;
    const before = open.get(node.id);
    if (before !== undefined && before.slot !== slot) {
      if (event.atNs - before.fromNs > longest.toNs - longest.fromNs)
        longest = { ...before, toNs: event.atNs };
      open.delete(node.id);
    }
    if (slot !== undefined && !open.has(node.id))
      open.set(node.id, { node: node.id, slot, fromNs: event.atNs, toNs: event.atNs });
  }
  return longest;
}
