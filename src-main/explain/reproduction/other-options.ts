/** Chooses the options of a reproduction besides its timers and PreVote. */
import { readLoggingSystems } from '../../formats/model/import-summary.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { ModelInput } from '../../formats/model/reproduction.ts';
import type { LogEvidence } from '../causes/log-evidence.ts';
import { listLoggedSetting } from '../causes/run-timers.ts';
import { formatList } from '../wording/format.ts';
import type { PlannedFault } from './cause-faults.ts';
import type { Notes } from './cluster-settings.ts';

/** Raft options by name, which override those of the profile. */
export type OtherOptions = Readonly<Record<string, number | boolean>>;

const ENTRIES_MAX = 10_000_000;
/** The settings that logs can state, each with the values that a scenario accepts. */
const RANGES = {
  advanceOnRestart: [0, 1],
  snapshotEveryEntries: [1, ENTRIES_MAX],
  snapshotKeepEntries: [0, ENTRIES_MAX],
  maxEntriesPerMessage: [1, 100_000],
} as const;

/** Returns the most common value of each setting that the members had logged by the time of the incident. */
export function readLoggedOptions(
  logs: LogEvidence,
  { atNs }: Incident,
  { model, assumptions }: Notes,
): OtherOptions {
  const stated = (Object.keys(RANGES) as (keyof typeof RANGES)[]).flatMap((name) => {
    const [value, other] = listLoggedSetting(logs, name, atNs);
    if (value === undefined) return [];
    const [min, max] = RANGES[name];
    const used = typeof value === 'boolean' ? value : Math.min(Math.max(Math.round(value), min), max);
    if (other !== undefined || used !== value)
      assumptions.push(`All nodes have ${name}: ${used}, although a node logged ${other ?? value}.`);
    return [[name, used] as const];
  });
  if (stated.length > 0)
    model.push(`The logs also state ${formatList(stated.map(([name, value]) => `${name}: ${value}`))}.`);
  return Object.fromEntries(stated);
}

/** Gives a Consul from before version 1.20 its log store, BoltDB. That version also added PreVote. */
export function chooseConsulLogStore(
  { run }: LogEvidence,
  preVote: ModelInput<boolean>,
  { model, assumptions }: Notes,
): OtherOptions {
  const versions = readLoggingSystems(run.info.options).filter((one) => /^consul \d/i.test(one));
  const isOld =
    versions.length > 0
      ? versions.some((one) => /^consul (?:0|1\.1?\d)\./i.test(one))
      : preVote.certainty === 'known' && !preVote.value;
  if (!isOld) {
    assumptions.push('An append takes one sync, as in the WAL log store of a new Consul server.');
    return {};
  }
  (versions.length > 0 ? model : assumptions).push(
    'An append takes two syncs, as in the BoltDB log store of Consul before 1.20.',
  );
  return { syncsPerAppend: 2 };
}

/** The etcd profile transfers the leadership at a stop, which would hide an outage that the logs show. */
export function chooseTransferOnStop(
  planned: readonly PlannedFault[],
  { lostLeader }: Incident,
  { model }: Notes,
): OtherOptions {
  const stopsLeader = planned.some(({ type, server }) => type === 'stop' && server === lostLeader);
  if (!stopsLeader || planned.some(({ type }) => type === 'transfer')) return {};
  model.push('The leader stops without transferring its leadership, because the logs show no transfer.');
  return { transferOnStop: false };
}
