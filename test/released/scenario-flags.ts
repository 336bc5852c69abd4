/** Lists the built-in scenarios, and what each accepts without being run: flags of `run`, and What if. */
import { UsageError } from '../../src-main/cli/output.ts';
import { planRequestedRun, type RunFlags } from '../../src-main/cli/run/plan-requested-run.ts';
import { PROTOCOLS } from '../../src-main/consensus/protocols.ts';
import type { OptionSchema } from '../../src-main/consensus/option-schema.ts';
import { findScenarioObstacle } from '../../src-main/lab/what-if/model-scenario.ts';
import { ENGINES } from '../../src-main/scenarios/evaluate-scenario.ts';
import { listProfileNames } from '../../src-main/scenarios/profile.ts';
import {
  listScenarioMetadata,
  loadBuiltInScenario,
  RUNNABLE_FOLDERS,
  type BuiltInScenario,
} from '../../src-main/scenarios/scenario.ts';
import { FileError } from '../../src-main/scenarios/text-file.ts';
import { BUG_CHOICES } from '../../src-main/node/planted-bugs.ts';

export interface ScenarioList {
  /** Each is `what-if`, or a flag of `run` with its value. */
  readonly probes: readonly string[];
  /** The scenarios of a group accept every probe except those in `refused`. */
  readonly groups: readonly { readonly names: readonly string[]; readonly refused: readonly string[] }[];
  /** A stage needs a user's program, so only its name is checked. */
  readonly stages: readonly string[];
}

export async function listScenarios(): Promise<ScenarioList> {
  const probes = listProbes();
  const groups = new Map<string, { names: string[]; refused: string[] }>();
  for (const name of RUNNABLE_FOLDERS.flatMap(listNames)) {
    const refused = [...(await findRefusals(name, probes)).keys()];
    const group = groups.get(refused.join()) ?? { names: [], refused };
    group.names.push(name);
    groups.set(refused.join(), group);
  }
  return { probes, groups: [...groups.values()], stages: listNames('stages/') };
}

function listNames(folder: (typeof RUNNABLE_FOLDERS)[number]): string[] {
  return listScenarioMetadata(folder).map(({ name }) => name);
}

/** Maps each probe that the scenario refuses to the reason. */
export async function findRefusals(name: string, probes: readonly string[]): Promise<Map<string, string>> {
  const source = loadBuiltInScenario(name);
  const refusals = new Map<string, string>();
  for (const probe of probes) {
    const reason =
      probe === 'what-if'
        ? findScenarioObstacle(source.scenario, false)
        : await findRunRefusal(source, probe);
    if (reason !== undefined) refusals.set(probe, reason);
  }
  return refusals;
}

async function findRunRefusal(source: BuiltInScenario, probe: string): Promise<string | undefined> {
  const [flag = '', value = ''] = probe.slice('--'.length).split(' ');
  const flags: RunFlags = flag === 'option' ? { option: [value] } : { [flag]: value };
  try {
    await planRequestedRun(flag === 'protocol' ? loadBuiltInScenario(source.name, value) : source, flags);
    return undefined;
  } catch (error) {
    if (error instanceof UsageError || error instanceof FileError) return error.message;
    throw error;
  }
}

function listProbes(): string[] {
  const options = Object.values(PROTOCOLS).flatMap(({ options: { forms, defaults } }) =>
    Object.entries<OptionSchema>(forms).flatMap(([name, form]) =>
      listSettings(name, form, Reflect.get(defaults, name)),
    ),
  );
  return [
    'what-if',
    ...ENGINES.map((engine) => `--engine ${engine}`),
    ...Object.keys(PROTOCOLS).map((protocol) => `--protocol ${protocol}`),
    ...listProfileNames().map((profile) => `--profile ${profile}`),
    ...BUG_CHOICES.map((bug) => `--bug ${bug}`),
    ...[...new Set(options)].map((setting) => `--option ${setting}`),
  ];
}

/** Returns every value of a switch or a choice, the default and a small value of a number, and one value of a field. */
function listSettings(name: string, form: OptionSchema, usual: unknown): string[] {
  switch (form.kind) {
    case 'on-off':
      return [`${name}=true`, `${name}=false`];
    case 'choice':
      return form.of.map((choice) => `${name}=${choice}`);
    case 'number':
    case 'whole':
      return [`${name}=${String(usual)}`, `${name}=${Math.min(form.max, Math.max(form.min, 1))}`];
    case 'range':
      return [`${name}.min=${String(Reflect.get(usual as object, 'min'))}`, `${name}.max=${form.of.max}`];
    case 'by-phase':
      return [`${name}.prepare=3`, `${name}.accept=3`];
    case 'by-node':
      return [`${name}.n1=${form.of.max}`];
  }
}
