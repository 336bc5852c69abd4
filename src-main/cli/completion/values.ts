/** The values that completion offers for an argument or a flag. */
import type { Argument, Option } from 'commander';
import { PLAN_SYSTEMS } from '../../experiments/model/plan-request.ts';
import { listResourceNames } from '../../runtime/resources.ts';
import {
  BENCHMARKS,
  LANGUAGES,
  PROTOCOL_IDS,
  SERVER_SYSTEM_IDS,
  SHELLS,
  EXPORT_FORMATS,
  IMPORT_FORMATS,
  REPORT_FORMATS,
} from '../definitions/constants.ts';
import type { LabCommand } from '../definitions/lab-command.ts';
import { NEMESIS_FAULTS } from '../definitions/maelstrom-flags.ts';
import { listUserDocuments } from '../../runtime/user-documents.ts';

export type PathKind = 'files' | 'folders' | 'none';

type ValueSource = readonly string[] | (() => readonly string[] | Promise<readonly string[]>);

const listScenarios: ValueSource = async () =>
  (await import('../../scenarios/scenario.ts')).listScenarioNames();
const listStages: ValueSource = async () =>
  (await import('../../scenarios/scenario.ts')).listStages().map(({ name }) => name);

function listNames(kind: 'exercise' | 'experiment'): string[] {
  return [...listResourceNames(`${kind}s`), ...listUserDocuments(kind).map(({ name }) => name)];
}

/** The values by flag or argument, unless its definition has `choices`. An entry with a command's name comes first. */
export const VALUE_SOURCES: Readonly<Record<string, ValueSource>> = {
  scenario: listScenarios,
  'scenarios name': listScenarios,
  'what-if input': listScenarios,
  experiment: () => [...listNames('experiment'), 'claims', 'merge'],
  exercise: () => listNames('exercise'),
  'check exercise': () => [...listNames('exercise'), 'all'],
  'schema kind': () => listResourceNames('schemas', '.schema.json'),
  'bench name': BENCHMARKS,
  language: LANGUAGES,
  shell: SHELLS,
  '--engine': ['process', 'simulation'],
  '--protocol': PROTOCOL_IDS,
  '--system': ['lab', ...SERVER_SYSTEM_IDS],
  'plan --system': PLAN_SYSTEMS,
  '--profile': async () => (await import('../../scenarios/profile.ts')).listProfileNames(),
  '--option': async () =>
    (await import('../../scenarios/options-schema.ts')).OPTION_NAMES.map((name) => `${name}=`),
  '--rule': async () =>
    (await import('../../consensus/changed-rules/catalog.ts')).CHANGEABLE_RULE_NAMES.map(
      (name) => `${name}=`,
    ),
  '--bug': async () => (await import('../../node/planted-bugs.ts')).BUG_CHOICES,
  'simulate --bug': async () => (await import('../../simulation/schedule/bias.ts')).SIMULATED_BUGS,
  'run --keep': ['all', 'windows'],
  '--format': ['auto', ...IMPORT_FORMATS],
  'export --format': EXPORT_FORMATS,
  'report --format': REPORT_FORMATS,
  '--table': async () => (await import('../../exchange/csv/csv-format.ts')).listExportableTables(),
  '--kind': async () => (await import('../../trace/model/events.ts')).EVENT_KINDS,
  '--stage': listStages,
  '--from-stage': listStages,
  '--workload': ['lin-kv', 'echo'],
  '--nemesis': Object.keys(NEMESIS_FAULTS),
  '--latency-dist': ['constant', 'uniform', 'exponential'],
  '--play': ['solution', 'bonus', 'nothing'],
  '--submit': ['slurm'],
  '--figure-style': async () => (await import('../../experiments/figure/draw-figure.ts')).FIGURE_STYLES,
};

export async function listValues(command: LabCommand, target: Option | Argument): Promise<readonly string[]> {
  const key = 'flags' in target ? `--${target.name()}` : target.name();
  const source = target.argChoices ?? VALUE_SOURCES[`${command.name()} ${key}`] ?? VALUE_SOURCES[key] ?? [];
  return typeof source === 'function' ? source() : source;
}

/** Decides by the placeholder in the definition, as in `--out <folder>`. */
export function findPathKind(target: Option | Argument): PathKind {
  const placeholder = 'flags' in target ? target.flags.slice(target.flags.indexOf('<')) : target.name();
  if (/\bfolders?\b/.test(placeholder)) return 'folders';
  return /\b(?:files?|trace|input|more|program|args|scenario|experiment|exercise)\b/.test(placeholder)
    ? 'files'
    : 'none';
}
