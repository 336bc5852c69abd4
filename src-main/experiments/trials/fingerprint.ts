/**
 * Checks whether saved results belong to an experiment, so that trials of different experiments are never
 * mixed.
 */
import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import { DEFAULT_BEHAVIOUR_OPTIONS, isDefaultBehaviour } from '../../consensus/raft/behaviour-options.ts';
import { readProfile } from '../../scenarios/profile.ts';
import { readStoredScenario, type Scenario } from '../../scenarios/scenario.ts';
import { formatList } from '../../text/words.ts';
import type { Experiment } from './experiment.ts';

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
 * True if these scenario texts give the same trials as the experiment's. They may differ in their titles,
 * descriptions, groups and comments, and in how they write a number: the first release wrote `30.0` as `30`.
 */
export function hasEquivalentScenarios({ points }: Experiment, texts: readonly string[]): boolean {
  return (
    texts.length === points.length &&
    points.every(({ text }, at) => {
      const [now, before] = [text, texts[at] ?? ''].map((one) =>
        withoutProse(readStoredScenario(`point ${at}`, one)),
      );
      return isDeepStrictEqual(now, before);
    })
  );
}

/** Returns a hash of the options of each profile that the experiment uses, by the profile's name. */
export function hashProfiles({ points }: Experiment): Record<string, string> {
  const names = [...new Set(points.map(({ profile }) => profile))];
  return Object.fromEntries(names.map((name) => [name, hashJson(inOrder(readProfile(name).options))]));
}

/**
 * Returns the experiment's profiles whose options have changed since its results were saved.
 *
 * @param saved The result of {@link hashProfiles} at that time. Results without it are older than the behaviour
 * options, so every profile that sets one of those has changed.
 */
export function listChangedProfiles(
  experiment: Experiment,
  saved: Readonly<Record<string, string>> | undefined,
): string[] {
  const hashes = Object.entries(hashProfiles(experiment));
  return hashes.flatMap(([name, hash]) => {
    const hasChanged =
      saved === undefined ? setsBehaviour(readProfile(name).options) : (saved[name] ?? hash) !== hash;
    return hasChanged ? [name] : [];
  });
}

/** Says that these profiles have changed, as a clause. */
export function describeChangedProfiles(names: readonly string[]): string {
  return names.length === 1
    ? `the profile ${names[0]} has changed`
    : `the profiles ${formatList(names)} have changed`;
}

function setsBehaviour(options: ProtocolOptions): boolean {
  return Object.keys(inOrder(options)).some((name) => Object.hasOwn(DEFAULT_BEHAVIOUR_OPTIONS, name));
}

function hashJson(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value)).digest('hex');
}

function withoutProse(scenario: Scenario): Scenario {
  const stage = scenario.stage && { stage: { ...scenario.stage, hint: '', section: '' } };
  return { ...scenario, ...stage, title: '', description: '', group: '' };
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
