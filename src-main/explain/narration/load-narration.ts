/** Finds the latest things that matter at one time of a run. */
import type { LogIndex } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { LISTED_FATES_MAX, MANUAL_CLIENT, type WriteFate } from '../../trace/model/fates/write-fate.ts';
import { getResultsStartNs } from '../../trace/model/given-logs-start.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { ClusterState } from '../../trace/model/state/state.ts';
import { formatWrite } from '../../trace/wording/format-write.ts';
import { loadBallotHappenings } from './ballots.ts';
import { loadElectionHappenings } from './elections.ts';
import { loadCatchUp, loadFaultHappenings, type CatchUp } from './faults.ts';
import { TOGETHER_NS, type Happening, type NarrationSource } from './happening.ts';
import { describePendingWrites, type PendingWrites } from './standing.ts';
import { loadWriteHappenings } from './writes.ts';

export interface Narration {
  readonly atNs: Nanoseconds;
  /** The latest happening and those that led up to it, oldest first. */
  readonly happenings: readonly Happening[];
  /** Set if the first happening is a recovery, after which nodes had to catch up. */
  readonly catchUp: CatchUp | null;
  readonly pending: PendingWrites | null;
  /** The labels of the writes that the texts may name, such as `lamp=red`. */
  readonly labels: readonly string[];
}

const LATER_OPERATIONS_MAX = 5_000;

/** True if the trace records every decision of its nodes, as that of the lab's own nodes does. */
export function canNarrate({ system, coverage }: TraceInfo): boolean {
  const { roles, votes, logs, commits, clients, faults } = coverage;
  return (
    system === undefined && [roles, votes, logs, commits, clients, faults].every((level) => level === 'full')
  );
}

/** Narrates the time of `state`. The trace must have all events up to that time. */
export async function loadNarration(
  ask: TraceQueryFunction,
  info: TraceInfo,
  state: ClusterState,
): Promise<Narration> {
  const { atNs } = state;
  const words = getVocabulary(info.protocol, info.coverage);
  // What happened before a discarded time range is not known to be the latest.
  const discarded = info.forgotten.filter((range) => range.fromNs <= atNs).map(({ toNs }) => toNs);
  const fromNs = Math.min(Math.max(0, getResultsStartNs(info.givenLogs), ...discarded), atNs);
  const writes = state.clients > 0 ? [] : await loadWrites(ask, atNs);
  const source: NarrationSource = { ask, info, words, state, fromNs, writes };
  const [{ fault, recovery }, contests, ofWrites] = await Promise.all([
    loadFaultHappenings(source),
    words.isLed ? loadElectionHappenings(source) : loadBallotHappenings(source),
    loadWriteHappenings(source),
  ]);
  const all = [recovery ?? [], fault ?? [], contests, ofWrites].flat().filter((one) => one.atNs >= fromNs);
  // The shutdown of the nodes is the end, whatever else has the same timestamp.
  const hasEnded = state.nodes.every(({ status }) => status !== 'running' && status !== 'paused');
  const happenings = hasEnded ? [] : selectLatest(all);
  const catchUp = recovery && happenings.includes(recovery) ? await loadCatchUp(source, recovery) : null;
  const pending = describePendingWrites(source, happenings.at(-1));
  return { atNs, happenings, catchUp, pending, labels: writes.map((write) => formatWrite(write, 'label')) };
}

/** A longer run of manual writes than one query covers is narrated by its recent ones. */
async function loadWrites(ask: TraceQueryFunction, atNs: Nanoseconds): Promise<WriteFate[]> {
  const { writes } = await ask('fates', { atNs });
  if (writes.length < LISTED_FATES_MAX) return writes;
  const range = { fromNs: writes.at(-1)?.invokedNs ?? 0, toNs: atNs + 1 };
  const { operations } = await ask('operations', {
    ...range,
    client: MANUAL_CLIENT,
    limit: LATER_OPERATIONS_MAX,
  });
  const recent = operations.slice(-LISTED_FATES_MAX).map(({ id }) => id);
  return (await ask('fates', { atNs, operations: recent })).writes;
}

/** A fault or a recovery starts a new story. */
function selectLatest(happenings: readonly Happening[]): Happening[] {
  const sorted = happenings.toSorted((a, b) => a.atNs - b.atNs);
  const latestNs = sorted.at(-1)?.atNs ?? 0;
  const start = sorted.findLastIndex(({ topic }) => topic === 'fault' || topic === 'recovery');
  return sorted.slice(Math.max(start, 0)).filter(({ atNs }) => latestNs - atNs <= TOGETHER_NS);
}

/**
 * Returns a text that changes whenever the narration of a live run may. Under load it ignores the logs, so that
 * writes cause no queries.
 *
 * @param goal The commit index that lagging nodes have to reach.
 */
export function getNarrationKey(
  { nodes, faults, clients, operations }: ClusterState,
  goal: LogIndex = 0,
): string {
  const isLoaded = clients > 0;
  const isElecting = nodes.some(({ role }) => role === 'candidate' || role === 'pre-candidate');
  return JSON.stringify([
    faults.map(({ id }) => id),
    isLoaded || operations,
    nodes.map((node) => [
      [node.status, node.role, node.commit >= goal],
      // Another PreVote changes nothing but the timer.
      node.role === 'pre-candidate' && node.electionDeadlineNs,
      node.role === 'proposer' || [node.term, node.votedFor, node.votes, node.leader, node.log.at(-1)?.term],
      isLoaded
        ? isElecting && node.error
        : [
            node.term,
            node.error,
            node.ownBallot,
            node.configuration?.index,
            node.log,
            node.commit,
            node.lastSyncNs,
          ],
    ]),
  ]);
}
