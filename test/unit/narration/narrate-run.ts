/** Lists the sentences that the Cluster view shows during a recorded run. */
import type { ClusterState, Nanoseconds, TraceQueryFunction } from '../../../src-main/api/index.ts';
import { describeNarration } from '../../../src-main/explain/narration/describe-narration.ts';
import { loadNarration, type Narration } from '../../../src-main/explain/narration/load-narration.ts';
import { loadIncidents } from '../../../src-main/explain/summary/load-incidents.ts';
import { describeIncidentAt } from '../../../src-main/explain/summary/row-sentence.ts';
import { writeToOldLeader } from '../../fates/both-sides.ts';

export interface Moment {
  readonly state: ClusterState;
  readonly narration: Narration;
  readonly text: string;
}

/** Narrates the time of each event that can change the sentence. Under load, it samples the commits. */
export async function narrateRun(ask: TraceQueryFunction): Promise<Moment[]> {
  const info = await ask('info', {});
  const { incidents } = await loadIncidents(ask);
  const moments: Moment[] = [];
  for (const atNs of await listTimes(ask, info.durationNs)) {
    const state = await ask('stateAt', { atNs });
    const narration = await loadNarration(ask, info, state);
    const current = incidents.findLast((one) => one.atNs <= atNs);
    const incident = current ? { ...current, sentence: describeIncidentAt(current, atNs, info) } : null;
    const text = describeNarration({ info, state, narration, incident, isHeld: false });
    moments.push({ state, narration, text });
  }
  return moments;
}

async function listTimes(ask: TraceQueryFunction, endNs: Nanoseconds): Promise<Nanoseconds[]> {
  const groups = [
    [
      'role',
      'tally',
      'truncate',
      'fault-started',
      'fault-ended',
      'node-started',
      'process-exited',
      'restore',
    ],
    ['vote', 'ballot', 'refuse'],
    ['append', 'accept', 'choose', 'commit'],
    ['persist-completed'],
  ] as const;
  const times = new Set<Nanoseconds>();
  for (const kinds of groups) {
    const range = { fromNs: 0, toNs: endNs + 1, limit: 50_000 };
    const { events } = await ask('events', { ...range, filter: { kinds: [...kinds] } });
    const step = events.length > 200 ? Math.ceil(events.length / 40) : 1;
    for (const [at, { event }] of events.entries()) if (at % step === 0) times.add(event.atNs);
  }
  return [...times].sort((a, b) => a - b);
}

/** Returns a scenario that cuts the leader n1 and its follower n2 off, writes to both sides, and heals. */
export function bothSides(protocol: 'raft' | 'paxos'): object {
  return writeToOldLeader(protocol, [
    { at: '15s', put: { key: 'lamp', value: 'green', node: 'n3', awaited: false } },
    { at: '20s', heal: 'all' },
    { at: '25s', end: 'run' },
  ]);
}
