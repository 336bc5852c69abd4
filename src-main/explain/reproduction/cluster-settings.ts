/** Chooses the profile, the timers and the PreVote setting of a reproduction. */
import { formatDuration, readLoggingSystems } from '../../api/index.ts';
import type { Nanoseconds, TimerProfileSummary } from '../../api/index.ts';
import type { ReproducedSettings } from '../../formats/model/reproduction.ts';
import type { LogEvidence } from '../causes/log-evidence.ts';
import { findPreVote, listLoggedSetting, listTimeouts } from '../causes/run-timers.ts';
import { SECOND } from '../causes/time-windows.ts';
import { formatList } from '../wording/format.ts';

export type ProfileDefaults = Omit<TimerProfileSummary, 'description' | 'isListed'>;

/** The sentences of a reproduction, to which each of its parts adds. */
export interface Notes {
  readonly model: string[];
  readonly assumptions: string[];
}

/** The profile for each system that has none of its own, by the Raft library that it uses. */
const SIMILAR_PROFILES: Readonly<Record<string, string>> = { 'hashicorp/raft': 'nomad', 'raft-rs': 'tikv' };
/** The limits of a scenario's timers that leave room for a longer timeout. */
const TIMEOUT_MS = { min: 10, max: 60_000 } as const;

export function chooseProfile(
  { run }: LogEvidence,
  profiles: readonly ProfileDefaults[],
  notes: Notes,
): ProfileDefaults {
  const systems = readLoggingSystems(run.info.options).map((one) => one.split(' ')[0]?.toLowerCase() ?? '');
  const own = profiles.find(({ name }) => systems.includes(name));
  if (own) return own;
  const similar = new Map(Object.entries(SIMILAR_PROFILES)).get(systems[0] ?? '') ?? 'etcd';
  const profile = profiles.find(({ name }) => name === similar);
  if (profile === undefined) throw new Error(`The profile ${similar} is missing.`);
  notes.assumptions.push(
    `This system behaves like ${profile.title}, which has a similar Raft library. It has no profile of its own.`,
  );
  return profile;
}

export function chooseSettings(
  logs: LogEvidence,
  atNs: Nanoseconds,
  profile: ProfileDefaults,
  notes: Notes,
): ReproducedSettings {
  return { ...chooseTimers(logs, atNs, profile, notes), preVote: choosePreVote(logs, atNs, profile, notes) };
}

function chooseTimers(
  logs: LogEvidence,
  atNs: Nanoseconds,
  profile: ProfileDefaults,
  { model, assumptions }: Notes,
): Omit<ReproducedSettings, 'preVote'> {
  const create = (min: number, heartbeatMs: number) => ({
    timers: { electionTimeoutMs: { min, max: 2 * min }, heartbeatMs },
    text: `election timeout is ${format(min)} to ${format(2 * min)}, and the heartbeat interval is ${format(heartbeatMs)}`,
  });
  const timeouts = listLoggedSetting(logs, 'electionTimeoutMs', atNs);
  const [[min], [heartbeatMs]] = [timeouts, listLoggedSetting(logs, 'heartbeatMs', atNs)];
  if (
    min &&
    heartbeatMs &&
    heartbeatMs >= 1 &&
    heartbeatMs < min &&
    min >= TIMEOUT_MS.min &&
    min <= TIMEOUT_MS.max
  ) {
    const { timers, text } = create(min, heartbeatMs);
    model.push(`The ${text}, as logged at startup.`);
    if (timeouts.length > 1)
      assumptions.push(
        `All nodes have the same timers, although the servers logged election timeouts of ${formatList(timeouts.map(format))}.`,
      );
    return timers;
  }
  const usualMs = profile.electionTimeoutMs.min;
  const boundMs = logs.family === 'hashicorp' ? findShortestTimeoutMs(logs) : Infinity;
  // Consul and Vault set their timers as a whole multiple of one second.
  const chosenMs = Math.min(usualMs, Math.floor(boundMs / 1_000) * 1_000);
  const { timers, text } = create(chosenMs, (profile.heartbeatMs * chosenMs) / usualMs);
  assumptions.push(
    chosenMs === usualMs
      ? `The ${text}. These are the defaults of ${profile.title}, because the logs do not give the timers.`
      : `The ${text}. The logs do not state the timers, but a server timed out within ${format(boundMs)}, sooner than the defaults of ${profile.title} allow.`,
  );
  return timers;
}

/** Returns the shortest time from a server's start or candidacy to its next timeout, or infinity. */
function findShortestTimeoutMs(logs: LogEvidence): number {
  const gaps = (logs.run.logs ?? []).flatMap(({ node, hasWholeSeconds }) => {
    if (hasWholeSeconds) return [];
    const starts = logs.events('node-started', -Infinity, Infinity, node).filter(({ via }) => via === 'log');
    const candidacies = listTimeouts(logs).filter(({ source }) => source === node);
    return candidacies.map(({ atNs, to }, at) => {
      const before = [candidacies.slice(0, at).findLast((one) => one.to === to), ...starts];
      return Math.min(...before.map((one) => (one && one.atNs < atNs ? atNs - one.atNs : Infinity)));
    });
  });
  return Math.min(...gaps.filter((ns) => ns >= SECOND)) / 1e6;
}

function choosePreVote(
  logs: LogEvidence,
  atNs: Nanoseconds,
  profile: ProfileDefaults,
  { model, assumptions }: Notes,
): boolean {
  const describe = (isOn: boolean): string => `PreVote is ${isOn ? 'on' : 'off'}`;
  const found = findPreVote(logs, atNs);
  if (found !== undefined) {
    model.push(`${describe(found.isOn)}, ${found.reason}.`);
    return found.isOn;
  }
  const preVote = profile.preVote === true;
  assumptions.push(
    `${describe(preVote)}, which is the default of current versions of ${profile.title}. The logs do not show it.`,
  );
  return preVote;
}

function format(ms: number): string {
  return formatDuration(ms * 1e6);
}
