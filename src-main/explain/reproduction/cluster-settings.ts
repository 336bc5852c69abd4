/** Chooses the profile, the timers and the PreVote setting of a reproduction. */
import type { TimerProfileSummary } from '../../api/contract.ts';
import { readEtcdDistribution, readLoggingSystems } from '../../formats/model/import-summary.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { ModelEvidence, ModelInput, ReproducedSettings } from '../../formats/model/reproduction.ts';
import { formatDuration } from '../../text/time-format.ts';
import type { LogEvidence } from '../causes/log-evidence.ts';
import { findPreVote, listLoggedSetting } from '../causes/run-timers.ts';
import { formatList } from '../wording/format.ts';
import { estimateTimeoutMs, findTimeoutBoundsMs } from './timeout-bounds.ts';

export type ProfileDefaults = Omit<TimerProfileSummary, 'description' | 'isListed'>;

/** The sentences of a reproduction, to which each of its parts adds. */
export interface Notes {
  readonly model: string[];
  readonly assumptions: string[];
  /** The assumptions that the reader needs in order to understand the numbers. */
  readonly caveats: string[];
}

/** Selects the likeliest value of every input, all lower bounds, or all upper bounds. */
export type Estimate = 'value' | 'min' | 'max';

export interface Timers {
  readonly timeoutMs: number;
  readonly heartbeatMs: number;
}

interface SettingInputs {
  readonly electionTimeoutMs: ModelInput;
  /** The heartbeat interval at the likeliest timeout. */
  readonly heartbeatMs: number;
  readonly timersLogged: ModelEvidence['timersLogged'];
  readonly preVote: ModelInput<boolean>;
}

/** The profile for each system that has none of its own, by the Raft library that it uses. */
const SIMILAR_PROFILES: Readonly<Record<string, string>> = { 'hashicorp/raft': 'nomad', 'raft-rs': 'tikv' };
/** The limits of a scenario's timers that leave room for a longer timeout. */
const TIMEOUT_MS = { min: 10, max: 60_000 } as const;
/** Consul, Nomad and Vault multiply one second by 1 to 10. Few other clusters are outside this range. */
const USUAL_TIMEOUT_MS = { min: 1_000, max: 10_000 } as const;
/** The election timeout that k3s and RKE2 give their etcd. */
const K3S_TIMEOUT_MS = 5_000;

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

export function createKnown<Value>(value: Value): ModelInput<Value> {
  return { certainty: 'known', value, min: value, max: value };
}

/** @param given The timers that the user states. Those in the logs take precedence. */
export function chooseSettings(
  logs: LogEvidence,
  incident: Incident,
  profile: ProfileDefaults,
  given: Timers | undefined,
  notes: Notes,
): SettingInputs {
  const timers =
    readLoggedTimers(logs, incident, notes) ?? inferTimers(logs, incident, profile, given, notes);
  return {
    ...timers,
    preVote: choosePreVote(logs, incident, profile, notes),
  };
}

export function toSettings(
  { electionTimeoutMs, heartbeatMs, preVote }: SettingInputs,
  estimate: Estimate,
): ReproducedSettings {
  const min = electionTimeoutMs[estimate];
  return {
    electionTimeoutMs: { min, max: 2 * min },
    heartbeatMs: Math.max(Math.round((heartbeatMs * min) / electionTimeoutMs.value), 1),
    preVote: preVote[estimate],
  };
}

type TimerInputs = Omit<SettingInputs, 'preVote'>;

/** Returns the most common timers that the members had logged by a time, if a scenario can have them. */
function findLoggedTimers(logs: LogEvidence, atNs: number): Timers | undefined {
  const [[timeoutMs = 0], [loggedMs = 0]] = [
    listLoggedSetting(logs, 'electionTimeoutMs', atNs),
    listLoggedSetting(logs, 'heartbeatMs', atNs),
  ];
  // hashicorp/raft waits for a random time of one to two intervals.
  const heartbeatMs = logs.family === 'hashicorp' ? 1.5 * loggedMs : loggedMs;
  return heartbeatMs >= 1 && heartbeatMs < timeoutMs && timeoutMs === clamp(timeoutMs, TIMEOUT_MS)
    ? { timeoutMs, heartbeatMs }
    : undefined;
}

function readLoggedTimers(
  logs: LogEvidence,
  { atNs }: Incident,
  { model, caveats }: Notes,
): TimerInputs | undefined {
  const timers = findLoggedTimers(logs, atNs);
  if (timers === undefined) return undefined;
  const { timeoutMs: value, heartbeatMs } = timers;
  const all = listLoggedSetting(logs, 'electionTimeoutMs', atNs);
  model.push(
    `${describeTimers(timers)}, ${logs.family === 'hashicorp' ? 'as follows from the lease' : 'as'} logged at startup.`,
  );
  if (all.length === 1) return { electionTimeoutMs: createKnown(value), heartbeatMs, timersLogged: 'before' };
  caveats.push(
    `The nodes logged election timeouts of ${formatList(all.map(format))}, but they all need the same one.`,
  );
  const [min, max] = [clamp(Math.min(...all), TIMEOUT_MS), clamp(Math.max(...all), TIMEOUT_MS)];
  return {
    electionTimeoutMs: { certainty: 'bounded', value, min, max },
    heartbeatMs,
    timersLogged: 'before',
  };
}

/** Chooses the timers if no member had logged them before the incident. */
function inferTimers(
  logs: LogEvidence,
  incident: Incident,
  profile: ProfileDefaults,
  given: Timers | undefined,
  notes: Notes,
): TimerInputs {
  const bounds = findTimeoutBoundsMs(logs);
  const fits = ({ timeoutMs }: Timers): boolean => timeoutMs === clamp(timeoutMs, bounds);
  const [next] = (logs.run.logs ?? [])
    .flatMap(({ settings = [] }) => settings.map(({ atNs }) => atNs))
    .sort((a, b) => a - b)
    .flatMap((atNs) => findLoggedTimers(logs, atNs) ?? []);
  // An operator may have raised the timeout because of this incident.
  const plausibleMs = Math.max(estimateTimeoutMs(logs, incident).max, USUAL_TIMEOUT_MS.min);
  const stated = given ?? (next && fits(next) && next.timeoutMs <= plausibleMs ? next : undefined);
  if (stated === undefined) return guessTimers(logs, incident, profile, notes);
  notes.model.push(`${describeTimers(stated)}, as ${given ? 'you gave them' : 'logged at the next start'}.`);
  if (given === undefined) notes.assumptions.push('The timers were not changed at that start.');
  else if (!fits(given))
    notes.caveats.push(
      `Check the timers that you gave: the elections in the logs suggest a ${given.timeoutMs > bounds.max ? 'shorter' : 'longer'} timeout.`,
    );
  return {
    electionTimeoutMs: { ...createKnown(stated.timeoutMs), certainty: fits(stated) ? 'known' : 'assumed' },
    heartbeatMs: stated.heartbeatMs,
    timersLogged: given ? 'never' : 'after',
  };
}

function guessTimers(
  logs: LogEvidence,
  incident: Incident,
  profile: ProfileDefaults,
  { model, assumptions }: Notes,
): TimerInputs {
  const isMultiple = ['consul', 'nomad', 'vault'].includes(profile.name);
  const stepMs = isMultiple ? 1_000 : 10;
  const narrow = (range: Range, limits: Range): Range => {
    const max = clamp(Math.floor(range.max / stepMs) * stepMs, limits);
    return { min: Math.min(clamp(Math.ceil(range.min / stepMs) * stepMs, limits), max), max };
  };
  const bounds = findTimeoutBoundsMs(logs);
  const isBounded = bounds.max < USUAL_TIMEOUT_MS.max || bounds.min > 0;
  const usual = {
    min: bounds.min || Math.min(USUAL_TIMEOUT_MS.min, bounds.max / 2),
    max: isBounded ? bounds.max : USUAL_TIMEOUT_MS.max,
  };
  const { min, max } = narrow(usual, isMultiple ? USUAL_TIMEOUT_MS : TIMEOUT_MS);
  const isK3s = ['k3s', 'rke2'].includes(readEtcdDistribution(logs.run.info.options) ?? '');
  const defaultMs = isK3s ? K3S_TIMEOUT_MS : profile.electionTimeoutMs.min;
  const likely = narrow(estimateTimeoutMs(logs, incident), { min, max });
  // The first of several timers expires early in its range, so the timeout is near the upper estimate.
  const value = defaultMs === clamp(defaultMs, likely) ? defaultMs : likely.max;
  const heartbeatMs = (profile.heartbeatMs * value) / profile.electionTimeoutMs.min;
  const text = describeTimers({ timeoutMs: value, heartbeatMs });
  if (isMultiple && max === USUAL_TIMEOUT_MS.min) {
    model.push(`${text}, because a node timed out sooner than any higher multiplier allows.`);
    return { electionTimeoutMs: createKnown(value), heartbeatMs, timersLogged: 'never' };
  }
  const defaults = `the defaults of ${isK3s ? 'k3s and RKE2' : profile.title}`;
  assumptions.push(
    value === defaultMs
      ? `${text}. These are ${defaults}, because the logs do not state the timers.`
      : `${text}. The logs do not state the timers, but their elections do not fit ${defaults}.`,
  );
  const certainty = isBounded && (isMultiple || bounds.min > 0) ? 'bounded' : 'assumed';
  return { electionTimeoutMs: { certainty, value, min, max }, heartbeatMs, timersLogged: 'never' };
}

function choosePreVote(
  logs: LogEvidence,
  { atNs, causes }: Incident,
  profile: ProfileDefaults,
  { model, assumptions }: Notes,
): ModelInput<boolean> {
  const describe = (isOn: boolean): string => `PreVote is ${isOn ? 'on' : 'off'}`;
  const found = findPreVote(logs, atNs);
  if (found !== undefined) {
    model.push(`${describe(found.isOn)}, ${found.reason}.`);
    return createKnown(found.isOn);
  }
  const assume = (value: boolean, reason: string): ModelInput<boolean> => {
    assumptions.push(`${describe(value)}, ${reason}.`);
    return { certainty: 'assumed', value, min: false, max: true };
  };
  const [logged, other] = listLoggedSetting(logs, 'preVote', Infinity);
  if (causes[0]?.kind === 'disruptive-member') return assume(false, 'because a node deposed the leader');
  if (logged !== undefined)
    return assume(
      logged,
      other === undefined ? 'as logged at a later start' : 'although the nodes logged different settings',
    );
  if (readLoggingSystems(logs.run.info.options).some((one) => /^etcd (?:2|3\.[0-4])\./.test(one)))
    return assume(false, 'which is the default before etcd 3.5. The logs do not show it');
  return assume(
    profile.preVote === true,
    `which is the default of current versions of ${profile.title}. The logs do not show it`,
  );
}

function describeTimers({ timeoutMs, heartbeatMs }: Timers): string {
  return `The election timeout is ${format(timeoutMs)} to ${format(2 * timeoutMs)}, and the heartbeat interval is ${format(heartbeatMs)}`;
}

type Range = Pick<ModelInput, 'min' | 'max'>;

function clamp(value: number, { min, max }: Range): number {
  return Math.min(Math.max(value, min), max);
}

function format(ms: number): string {
  return formatDuration(ms * 1e6);
}
