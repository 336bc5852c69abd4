/** Gives a trace the keyframes and lanes that the current reducer computes. */
import { isDeepStrictEqual } from 'node:util';
import type { EventOf } from '../model/events.ts';
import { isLeaderlessProtocol } from '../model/protocols/protocols.ts';
import { setNodeError } from '../model/state/reduce-process.ts';
import {
  absentNode,
  countOwnVote,
  createInitialClusterState,
  deposeLeader,
  reduceClusterState,
} from '../model/state/reducer.ts';
import type { ClusterState } from '../model/state/state.ts';
import { compareEvents, readStateChangingEvents, type TracePosition } from '../reader/rows.ts';
import { TimelineLaneWriter } from '../recorder/lanes.ts';
import { readRunProtocol } from '../run-row.ts';
import type { SqliteDatabase } from '../sqlite.ts';
import { convertEvent } from './convert-events.ts';

type Keyframe = TracePosition & { readonly json: string };

export function convertStates(database: SqliteDatabase): void {
  const protocol = readRunProtocol(database);
  // Only a deposed leader had a wrong lane. The events from which lanes are built are never discarded.
  if (!isLeaderlessProtocol(protocol)) skipIfDamaged(() => new TimelineLaneWriter(database).rewrite());
  const keyframes = database
    .prepare(
      'SELECT at_ns AS atNs, source, incarnation, seq, state AS json FROM keyframe ORDER BY 1, 2, 3, 4',
    )
    .all() as Keyframe[];
  for (const keyframe of keyframes) skipIfDamaged(() => correctKeyframe(database, keyframe, protocol));
  skipIfDamaged(() => rebuildKeyframes(database, keyframes));
}

/** Makes the corrections that need no replay, which is impossible after a discarded time range. */
function correctKeyframe(database: SqliteDatabase, keyframe: Keyframe, protocol: string): void {
  const state = JSON.parse(keyframe.json) as ClusterState;
  const role = database
    .prepare('SELECT role FROM lane WHERE node = ? AND from_ns <= ? ORDER BY from_ns DESC')
    .pluck();
  state.nodes = state.nodes.map((node) => ({ ...absentNode(node.id), ...node }));
  for (const node of state.nodes) {
    countOwnVote(node);
    // A deposed leader led its new term from its `term` event until its `role` event.
    if (node.role === 'leader' && node.votedFor === null && role.get(node.id, keyframe.atNs) === 'follower')
      deposeLeader(node, keyframe.atNs);
    const refusal = { kind: 'refuse', reason: node.error } as EventOf<'refuse'>;
    const { reason, logs = node.refusedLogs } = convertEvent(refusal, node.id, protocol) as typeof refusal;
    setNodeError(node, reason, logs);
  }
  storeIfChanged(database, keyframe, state);
}

/** A replay takes seconds per million events, so it ends at the first keyframe if that one is current. */
function rebuildKeyframes(database: SqliteDatabase, keyframes: readonly Keyframe[]): void {
  const [nodes, discardedNs] = database
    .prepare("SELECT nodes, (SELECT min(at_ns) FROM event WHERE kind = 'forgotten') FROM run")
    .raw()
    .get() as [string, number | null];
  const state = createInitialClusterState(JSON.parse(nodes) as string[]);
  let from: TracePosition = { atNs: 0, source: '', incarnation: 0, seq: 0 };
  for (const keyframe of keyframes.filter(({ atNs }) => atNs < (discardedNs ?? Infinity))) {
    for (const event of readStateChangingEvents(database, from, keyframe.atNs))
      if (compareEvents(event, keyframe) <= 0) reduceClusterState(state, event);
    state.atNs = keyframe.atNs;
    if (!storeIfChanged(database, keyframe, state) && keyframe === keyframes[0]) return;
    from = keyframe;
  }
}

function storeIfChanged(
  database: SqliteDatabase,
  { json, ...position }: Keyframe,
  state: ClusterState,
): boolean {
  const converted = JSON.stringify(state);
  if (isDeepStrictEqual(JSON.parse(converted), JSON.parse(json))) return false;
  database
    .prepare(
      'UPDATE keyframe SET state = ? WHERE (at_ns, source, incarnation, seq) = (@atNs, @source, @incarnation, @seq)',
    )
    .run(converted, position);
  return true;
}

/** A trace with malformed rows keeps its stored states, so that it opens and the verification can report the damage. */
export function skipIfDamaged(convert: () => void): void {
  try {
    convert();
  } catch (error) {
    if (/^SQLITE_(?!CONSTRAINT|MISMATCH)/.test(String((error as { code?: string }).code))) throw error;
  }
}
