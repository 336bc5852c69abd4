/**
 * Checks whether saved results belong to an experiment, so that trials of different experiments are never
 * mixed.
 */
import { createHash } from 'node:crypto';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import { DEFAULT_BEHAVIOUR_OPTIONS, isDefaultBehaviour } from '../../consensus/raft/behaviour-options.ts';
import { listProfileNames, readProfile } from '../../scenarios/profile.ts';
import type { ChangedFile } from '../model/results.ts';
import type { Experiment, ExperimentOutline } from './experiment.ts';
import { areEquivalentScenarios, readScenarioNames } from './scenario-texts.ts';

/**
 * The order in which the first release serialized the options. Do not change it: the hashes stored in saved
 * results depend on it.
 */
const OPTIONS_IN_ORDER = [
  'termStartNoOp',
  'preVote',
  'checkQuorum',
  'priorities',
  'stepDownOnRemoval',
  'reads',
  'clockDriftBound',
  'maxEntriesPerMessage',
  'maxBytesPerMessage',
  'maxInflightMessages',
  'maxInflightBytes',
  'maxUncommittedBytes',
  'overlapPersistence',
  'conflictHints',
  'snapshotEveryEntries',
  'snapshotKeepEntries',
  'snapshotChunkBytes',
  'clientSessions',
  'electionTimeoutMs',
  'heartbeatMs',
];

/**
 * Returns a hash of everything that a trial's results depend on. It excludes the number of trials and the
 * statistics computed from them.
 *
 * @param texts The scenario text of each grid point. Defaults to the experiment's own.
 */
export function hashExperimentInputs(
  { engine, seed, measures, points, disks, checkRules }: Experiment,
  texts: readonly string[] = points.map(({ text }) => text),
): string {
  const inputs = {
    engine,
    seed,
    measures,
    points: points.map(({ options, system }, at) => ({ text: texts[at], options: inOrder(options), system })),
    // Leave `disks` out if it has its default value, so that the hash matches results files written before
    // that field existed.
    ...(engine === 'process' && disks === 'memory' ? { disks } : {}),
    ...(checkRules && { checkRules }),
  };
  return hashJson(inputs);
}

/**
 * True if saved results are of this experiment, even if an earlier version formatted its numbers differently.
 *
 * @param texts The saved scenario texts.
 */
export function hasSameInputs(
  experiment: Experiment,
  fingerprint: string,
  texts: readonly string[],
): boolean {
  if (fingerprint === hashExperimentInputs(experiment)) return true;
  return fingerprint === hashExperimentInputs(experiment, texts) && hasEquivalentScenarios(experiment, texts);
}

export function hasEquivalentScenarios({ points }: ExperimentOutline, texts: readonly string[]): boolean {
  return areEquivalentScenarios(
    points.map(({ text }) => text),
    texts,
  );
}

/** Returns a hash of the options of each profile that the experiment uses, by the profile's name. */
export function hashProfiles({ points }: Experiment): Record<string, string> {
  const names = [...new Set(points.map(({ profile }) => profile))];
  return Object.fromEntries(names.map((name) => [name, hashProfile(name)]));
}

/**
 * Returns the profiles of saved results that have other options today, or no longer exist.
 *
 * @param scenarios The saved scenario texts.
 * @param saved The result of {@link hashProfiles} at that time. Results without it are older than the behaviour
 * options, so every profile that sets one of those has changed.
 */
export function listChangedProfiles(
  scenarios: readonly string[],
  saved: Readonly<Record<string, string>> | undefined,
): ChangedFile[] {
  const names = saved ? Object.keys(saved) : scenarios.map((text) => readScenarioNames(text).cluster.profile);
  const hasChanged = (name: string): boolean => {
    if (!listProfileNames().includes(name)) return true;
    return saved ? saved[name] !== hashProfile(name) : setsBehaviour(readProfile(name).options);
  };
  return [...new Set(names)].filter(hasChanged).map((name) => ({ kind: 'profile', name }));
}

function hashProfile(name: string): string {
  return hashJson(inOrder(readProfile(name).options));
}

function setsBehaviour(options: ProtocolOptions): boolean {
  return Object.keys(inOrder(options)).some((name) => Object.hasOwn(DEFAULT_BEHAVIOUR_OPTIONS, name));
}

export function hashJson(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}

function inOrder(options: ProtocolOptions): Readonly<Record<string, unknown>> {
  const rank = (name: string): number => {
    const place = OPTIONS_IN_ORDER.indexOf(name);
    return place === -1 ? OPTIONS_IN_ORDER.length : place;
  };
  // Leave out the behaviour options that are off, so that the hash matches results from before they existed.
  const fields = Object.entries(options).filter(([name, value]) => !isDefaultBehaviour(name, value));
  return Object.fromEntries(fields.sort(([one], [other]) => rank(one) - rank(other)));
}
