import type { LogIndex, StorageId } from '../consensus/replica.ts';
import type { InspectableReplica } from '../consensus/status.ts';
import type { EventPayload } from '../trace/model/events.ts';
import type { DurableStateSummary } from './host/ports.ts';

/** Builds the `node-started` trace event, which describes what the node found on its disk at startup. */
export function createNodeStartedEvent(
  pid: number,
  { log, status }: InspectableReplica,
  { term, votedFor, lastIndex }: DurableStateSummary,
  applied: LogIndex,
  storageId: StorageId,
): EventPayload {
  const { snapshot, configuration } = status;
  const isOtherDisk = (configuration.configuration.storage[status.id] ?? storageId) !== storageId;
  return {
    kind: 'node-started',
    pid,
    // A planted bug can make the replica ignore the stored term, and with it the vote.
    ...(status.term < term ? { term: status.term, votedFor: null } : { term, votedFor }),
    lastIndex,
    applied,
    ...(applied >= log.start.index ? { hash: log.hashAt(applied) } : undefined),
    log: log.runs.map((run) => ({ ...run })),
    ...(snapshot === null
      ? undefined
      : { snapshot: { index: snapshot.index, term: snapshot.term, hash: snapshot.hash } }),
    configuration: configuration.configuration,
    storageId,
    ...(isOtherDisk && status.role !== 'learner' ? { ignoresDiskId: true } : undefined),
  };
}
