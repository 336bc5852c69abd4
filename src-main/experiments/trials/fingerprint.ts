/**
 * Checks whether saved results belong to an experiment, so that trials of different experiments are never
 * mixed. A hash can be compared only with one from the same code.
 */
import { createHash } from 'node:crypto';
import { listProfileNames, readProfile } from '../../scenarios/profile.ts';
import { toCanonicalJson } from '../../text/records.ts';
import type { ChangedFile } from '../model/results.ts';
import type { Experiment, ExperimentOutline } from './experiment.ts';
import { areEquivalentScenarios } from './scenario-texts.ts';
import { checksRules } from './trial.ts';

/**
 * Returns a hash of every input that a trial's results depend on. It excludes the number of trials and the
 * statistics computed from them.
 *
 * @param texts The scenario text of each grid point. Defaults to the experiment's own.
 */
export function hashExperimentInputs(
  experiment: Experiment,
  texts: readonly string[] = experiment.points.map(({ text }) => text),
): string {
  const { engine, seed, measures, points, disks } = experiment;
  return hashJson({
    engine,
    seed,
    measures,
    points: points.map(({ options, system }, at) => ({ text: texts[at], options, system })),
    disks: engine === 'process' && disks,
    checkRules: points.map((point) => checksRules(experiment, point)),
  });
}

/**
 * True if saved results are of this experiment, even if the prose or the layout of its scenarios has changed.
 *
 * @param texts The saved scenario texts.
 */
export function hasSameInputs(
  experiment: Experiment,
  fingerprint: string,
  texts: readonly string[],
): boolean {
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
 * @param saved The result of {@link hashProfiles} at that time.
 */
export function listChangedProfiles(saved: Readonly<Record<string, string>>): ChangedFile[] {
  return Object.keys(saved)
    .filter((name) => !listProfileNames().includes(name) || saved[name] !== hashProfile(name))
    .map((name) => ({ kind: 'profile', name }));
}

function hashProfile(name: string): string {
  return hashJson(readProfile(name).options);
}

/** The order of an object's keys does not count. */
export function hashJson(value: unknown): string {
  return createHash('sha256').update(toCanonicalJson(value)).digest('hex');
}
