/** Says in an incident's effect on clients what became of the writes, made by steps or by hand, that it affected. */
import type { Incident } from '../../formats/model/incidents.ts';
import type { WriteFate } from '../../trace/model/fates/write-fate.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import { describeNotableWrites } from './describe-notable-writes.ts';
import type { RunFates } from './load-run-fates.ts';

interface Run {
  readonly info: TraceInfo;
  readonly elections: readonly ElectionRow[];
}

export function addFatesToEffect(incident: Incident, fates: RunFates, { info, elections }: Run): Incident {
  const { clients, lostLeader, effect } = incident;
  if (clients === null) return incident;
  const toOldLeader = selectWritesToOldLeader(fates.writes, incident, elections);
  const others = fates.writes.filter((write) => !toOldLeader.includes(write) && isInFlight(write, incident));
  const sentences = [
    ...describeNotableWrites(toOldLeader, fates, info, ` to the old leader ${lostLeader}`),
    ...describeNotableWrites(others, fates, info),
  ].map((text) => `${text}.`);
  if (sentences.length === 0) return incident;
  // "No client operation was in flight" covers only the outage, and would seem to contradict the sentences.
  const isEmpty = clients.acknowledged + clients.failed + clients.unknown === 0;
  return { ...incident, effect: [...(isEmpty ? [] : [effect]), ...sentences].join(' ') };
}

/** A leader that was cut off still accepts writes after the outage, until the fault is healed. */
function selectWritesToOldLeader(
  writes: readonly WriteFate[],
  { lostLeader, atNs, toNs, faults }: Incident,
  elections: Run['elections'],
): WriteFate[] {
  if (lostLeader === null) return [];
  const healedNs = Math.max(toNs ?? Infinity, ...faults.map((fault) => fault.toNs ?? Infinity));
  const again = elections.find(({ leader, electedNs }) => leader === lostLeader && electedNs > atNs);
  const endNs = Math.min(healedNs, again?.electedNs ?? Infinity);
  const isReplaced = elections.some(
    ({ electedNs }) => atNs < electedNs && electedNs < (again?.electedNs ?? Infinity),
  );
  return writes.filter(
    ({ entry, appendedNs }) =>
      isReplaced &&
      entry?.createdBy === lostLeader &&
      appendedNs !== null &&
      atNs <= appendedNs &&
      appendedNs < endNs,
  );
}

function isInFlight({ invokedNs, completedNs }: WriteFate, { atNs, toNs }: Incident): boolean {
  return invokedNs < Math.max(toNs ?? Infinity, atNs + 1) && atNs <= (completedNs ?? Infinity);
}
