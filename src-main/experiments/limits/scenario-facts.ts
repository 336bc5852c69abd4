/** Reads what the limits depend on from a stored scenario, which may no longer be valid with today's profiles. */
import { parse } from 'yaml';
import { DEFAULT_PROFILE } from '../../scenarios/profile.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface ScenarioFacts {
  readonly cluster: Fields;
  readonly profile: string;
  /** For each field of the workload, the last value that the scenario gives it. `clients: 0` is ignored. */
  readonly workload: Fields;
  /** All steps in the order of the file, including those in blocks. */
  readonly steps: readonly Fields[];
  /** The minimum of the last election timeout that the scenario itself sets, if any. */
  readonly timeoutMs: number | undefined;
  readonly patience: unknown;
  readonly canRunOnProcesses: boolean;
}

export function readScenarioFacts(text: string): ScenarioFacts {
  const scenario = toFields(parse(text));
  const cluster = toFields(scenario['cluster']);
  const steps = listSteps(scenario['steps']);
  const workload = [scenario, ...steps]
    .flatMap((holder) => Object.entries(toFields(holder['workload'])))
    .filter(([name, value]) => name !== 'clients' || value !== 0);
  const timeouts = [cluster, ...steps].map(
    ({ options }) => toFields(toFields(options)['electionTimeoutMs'])['min'],
  );
  const { engines } = scenario;
  return {
    cluster,
    profile: typeof cluster['profile'] === 'string' ? cluster['profile'] : DEFAULT_PROFILE,
    workload: Object.fromEntries(workload),
    steps,
    timeoutMs: timeouts.findLast((min) => typeof min === 'number'),
    patience: scenario['patience'],
    canRunOnProcesses:
      cluster['groups'] === undefined && (!Array.isArray(engines) || engines.includes('process')),
  };
}

export function toFields(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

function listSteps(value: unknown): Fields[] {
  if (Array.isArray(value)) return value.flatMap(listSteps);
  if (value === undefined) return [];
  const step = toFields(value);
  return [step, ...listSteps(step['parallel']), ...listSteps(toFields(step['repeat'])['steps'])];
}
