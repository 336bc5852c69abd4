/** Describes the warnings found in the logs of external servers. Pure. */
import type { Complaint, TraceEvent } from './events.ts';

/** The singular and plural description of each warning. */
const WORDS: Readonly<Record<Complaint, readonly [one: string, several: string]>> = {
  'slow-disk': ['a slow write to its disk', 'slow writes to its disk'],
  'slow-apply': ['a request that it applied slowly', 'requests that it applied slowly'],
  'slow-heartbeat': ['a heartbeat that it sent late', 'heartbeats that it sent late'],
  'slow-read': ['a read that waited long for the leader', 'reads that waited long for the leader'],
  defragmentation: ['a defragmentation, during which it serves nobody', 'defragmentations'],
  'full-buffer': ['a message that it dropped, its buffer full', 'messages that it dropped, its buffer full'],
  clock: ["another member's clock", "other members' clocks"],
  quota: ['its database, which is full', 'its database, which is full'],
};

export function describeComplaint(event: Extract<TraceEvent, { kind: 'complaint' }>): string {
  const { source, about, times, forNs, worstNs } = event;
  const [one, several] = WORDS[about];
  const what = times === 1 ? one : `${times} ${several}`;
  const during = times === 1 || forNs < 1e9 ? '' : ` within ${seconds(forNs)}`;
  const worst = worstNs === undefined ? '' : `, ${times === 1 ? '' : 'at worst '}${seconds(worstNs)}`;
  return `${source} complains of ${what}${during}${worst}`;
}

function seconds(ns: number): string {
  return ns < 1e9 ? `${Math.round(ns / 1e6)} ms` : `${(ns / 1e9).toFixed(1)} s`;
}
