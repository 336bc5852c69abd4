/** Prepares an experiment's trials for a system other than the lab's own nodes, such as an installed etcd. */
import { isDeepStrictEqual } from 'node:util';
import { assertPlatformSupportsScenario, resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { parseScenario } from '../../scenarios/scenario.ts';
import { findRunSystem, readMeasurableSystem, readSystem } from '../../scenarios/system-setup.ts';
import { FileError } from '../../scenarios/text-file.ts';
import type { System } from '../../systems/system.ts';
import type { OneGroupMeasureId } from '../measures/definitions.ts';
import { explainUnobservableMeasure } from '../measures/evidence.ts';
import { assertEngineSupportsTrials, type Experiment } from './experiment.ts';
import { getGridPointSetup, type ExperimentGridPoint } from './grid-points.ts';

/** A system cannot run the selected grid points or measures. The message ends with a remedy that names a flag. */
export class UnsupportedTrialsError extends FileError {
  /** The message without its remedy. */
  readonly reason: string;
  /** The measures to leave out so that the rest can run. Empty if other grid points must be selected instead. */
  readonly measures: readonly string[];

  constructor(reason: string, remedy: string, measures: readonly string[] = []) {
    super(`${reason} ${remedy}`);
    this.reason = reason;
    this.measures = measures;
  }
}

/**
 * Makes every grid point use this system. The engine becomes `process` if the system cannot be simulated, but
 * the selected grid points are only updated by `switchExperimentEngine`. Throws {@link FileError} if the
 * system is unknown or the grid compares systems.
 */
export function switchExperimentSystem(experiment: Experiment, id: string): Experiment {
  const { abilities } = readMeasurableSystem(id);
  if (new Set(experiment.points.map(({ systemId }) => systemId)).size > 1)
    throw new FileError(
      `The grid of "${experiment.title}" chooses the systems. Remove --system, and select one with --only.`,
    );
  return {
    ...experiment,
    engine: abilities.simulation === undefined ? experiment.engine : 'process',
    points: experiment.points.map((point) => ({ ...point, systemId: id })),
  };
}

type WrittenPoint = Pick<ExperimentGridPoint, 'labels' | 'text' | 'scenario' | 'options'>;

interface PreparedExperiment {
  readonly experiment: Experiment;
  /** Sentences about the systems, their profiles, and the options that they do not run with. */
  readonly notes: readonly string[];
}

/**
 * Checks that the selected grid points can run on this machine, and gives each grid point the version of its
 * system and the options that the system really runs with. Call this before opening a results file.
 *
 * @param keepsProfile Use the scenario's profile even if the grid does not choose it. By default, a system
 *   then runs with its own profile.
 * @throws FileError if a program is missing, or if a step, a measure or a parameter is not supported
 */
export async function prepareExperiment(
  written: Experiment,
  keepsProfile = false,
): Promise<PreparedExperiment> {
  assertEngineSupportsTrials(written);
  const points = [...written.points];
  const notes = new Set<string>();
  for (const id of new Set(points.map(({ systemId }) => systemId))) {
    const system = readSystem(id);
    if (system.find === undefined) continue;
    const own = [...points.keys()].filter((at) => points[at]?.systemId === id);
    const chosen = own.filter((at) => written.chosen.includes(at));
    // Grid points that are not selected are prepared too if possible, so that the fingerprint of the results
    // does not depend on the selection.
    const ifSelected = (isSelected: boolean, error: unknown): undefined => {
      if (isSelected || !(error instanceof FileError)) throw error;
    };
    const found = await findRunSystem(system).catch((error: unknown) => ifSelected(chosen.length > 0, error));
    if (found === undefined) continue;
    if (chosen.length > 0)
      for (const note of [`Running ${system.name} ${found.version}.`, ...(system.notes ?? [])])
        notes.add(note);
    for (const [at, point] of written.points.entries()) {
      if (!own.includes(at)) continue;
      points[at] = { ...point, system: found };
      try {
        const { note, ...setup } = adaptGridPoint(written, point, system, keepsProfile);
        points[at] = { ...point, ...setup, system: found };
        if (chosen.includes(at)) notes.add(note);
      } catch (error) {
        ifSelected(chosen.includes(at), error);
      }
    }
    if (chosen.length === 0) continue;
    assertObservable(written, system);
    assertDistinct(
      system,
      points.filter((_, at) => chosen.includes(at)),
    );
  }
  return { experiment: { ...written, points }, notes: [...notes] };
}

/** True if `prepareExperiment` would accept these grid points and measures on a system, once it is installed. */
export function canRunTrialsOnSystem(
  outlines: readonly Pick<ExperimentGridPoint, 'labels' | 'text'>[],
  measures: readonly string[],
  id: string,
): boolean {
  try {
    const system = readSystem(id);
    const points = outlines.map(({ labels, text }) => {
      const scenario = parseScenario('scenario', text);
      return { labels, text, scenario, ...getGridPointSetup(scenario) };
    });
    assertObservable({ measures }, system);
    assertDistinct(
      system,
      points.map((point) => ({ ...point, ...adaptGridPoint({ title: '', points }, point, system, false) })),
    );
    return true;
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}

function adaptGridPoint(
  { title, points }: { readonly title: string; readonly points: readonly WrittenPoint[] },
  { scenario, labels, options: asWritten }: WrittenPoint,
  system: System,
  keepsProfile: boolean,
): Pick<ExperimentGridPoint, 'profile' | 'options'> & { readonly note: string } {
  const { cluster } = scenario;
  const varies = (read: (other: typeof cluster) => unknown): boolean =>
    points.some((other) => !isDeepStrictEqual(read(other.scenario.cluster), read(cluster)));
  const isKept =
    keepsProfile || varies(({ profile }) => profile) || Object.values(labels).includes(cluster.profile);
  assertPlatformSupportsScenario({ ...scenario, title }, undefined, system);
  try {
    const { profile, options, leftOut } = resolveClusterSetup(scenario, {
      system: system.id,
      profile: isKept ? cluster.profile : undefined,
    });
    // A grid over profiles is mainly a grid over their election timeouts.
    const isRounded =
      varies((other) => other.profile) && options.electionTimeoutMs.min !== asWritten.electionTimeoutMs.min;
    const varied = isRounded
      ? 'electionTimeoutMs'
      : leftOut.find((name) => varies((other) => readOption(other.options, name)));
    if (varied !== undefined)
      throw new FileError(
        `The grid varies ${varied}, but ${system.name} would run with ${JSON.stringify(readOption(options, varied))} instead of ${JSON.stringify(readOption(asWritten, varied))}.`,
      );
    const { min, max } = options.electionTimeoutMs;
    const fixed =
      profile === system.profile || system.settableOptions === undefined
        ? ''
        : `, of which ${system.name} takes only ${system.settableOptions.join(', ')}`;
    const ignored = leftOut.length === 0 ? '' : ` Options ignored or adjusted: ${leftOut.join(', ')}.`;
    return {
      profile,
      options,
      note: `Profile ${profile}${fixed}: election timeouts of ${min} to ${max} ms.${ignored}`,
    };
  } catch (error) {
    if (!(error instanceof FileError) || points.length === 1) throw error;
    throw new UnsupportedTrialsError(
      `"${title}" cannot run at ${formatLabels(labels)}. ${error.message}`,
      'Change the grid, or select other values with --only.',
    );
  }
}

function readOption(options: object, name: string): unknown {
  return (options as Readonly<Record<string, unknown>>)[name];
}

function assertObservable(
  { measures }: { readonly measures: readonly string[] },
  { name, coverage }: System,
): void {
  const missing = measures.flatMap((id) => {
    const reason = explainUnobservableMeasure(id as OneGroupMeasureId, coverage);
    return reason === undefined ? [] : [{ id, reason }];
  });
  if (missing.length === 0) return;
  const list = missing.map(({ id, reason }) => `${id} (${reason})`).join(', ');
  const reason = `The lab cannot measure this on ${name}: ${list}.`;
  const ids = missing.map(({ id }) => id);
  if (ids[0] === measures[0]) throw new FileError(reason);
  throw new UnsupportedTrialsError(reason, `Add --without ${ids.join(',')} to run the rest.`, ids);
}

/** Refuses grid points that differ only in a profile or in options that make no difference to the system. */
function assertDistinct({ name }: System, points: readonly WrittenPoint[]): void {
  const seen = new Map<string, WrittenPoint>();
  for (const point of points) {
    const { scenario, options, labels } = point;
    const key = JSON.stringify([{ ...scenario, cluster: { ...scenario.cluster, profile: '', options } }]);
    const same = seen.get(key);
    if (same !== undefined && same.text !== point.text)
      throw new UnsupportedTrialsError(
        `${name} would run with the same options at ${formatLabels(same.labels)} and at ${formatLabels(labels)}.`,
        'Change the grid, or select one of them with --only.',
      );
    seen.set(key, point);
  }
}

function formatLabels(labels: ExperimentGridPoint['labels']): string {
  return Object.entries(labels)
    .map(([name, label]) => `${name} ${label}`)
    .join(', ');
}
