/** Checks the flags of `quorum-lab run` against a scenario, and plans the run. */
import type { UserProgram } from '../../node/node-messages.ts';
import {
  assertPlatformSupportsScenario,
  describeIgnoredOptions,
  resolveClusterSetup,
} from '../../scenarios/cluster-setup.ts';
import type { ScenarioEngine } from '../../scenarios/evaluate-scenario.ts';
import { needsAckTimes } from '../../scenarios/expectations.ts';
import { generateRandomSeed, SEED_MAX } from '../../scenarios/header.ts';
import {
  countMembers,
  GROUPS_NEED_SIMULATION,
  RULES_NEED_ONE_GROUP,
} from '../../scenarios/language/groups.ts';
import type { OptionOverrides } from '../../scenarios/options-schema.ts';
import { findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { planScenarioRun, type ScenarioRunPlan } from '../../scenarios/planning/plan-scenario-run.ts';
import type { BuiltInScenario, Scenario } from '../../scenarios/scenario.ts';
import { parseSize } from '../../scenarios/size.ts';
import {
  adaptProgramToStage,
  adaptToSystem,
  findRunSystem,
  listOverruledOptions,
  readSystem,
} from '../../scenarios/system-setup.ts';
import { replacePlantedBug } from '../../scenarios/with-bug.ts';
import type { System } from '../../systems/system.ts';
import { DURATION_MS_MAX, parseDuration } from '../../text/parse-duration.ts';
import { parseIntegerFlag, UsageError } from '../output.ts';
import {
  applyOptionFlags,
  parseBugFlag,
  parseEngineFlag,
  parseProtocolFlag,
  readOptionFlags,
  type OptionFlags,
} from './option-flag.ts';

export interface RunFlags extends OptionFlags {
  engine?: string;
  system?: string;
  protocol?: string;
  profile?: string;
  group?: string;
  seed?: string;
  for?: string;
  trace?: string;
  keepDisks?: string;
  bug?: string;
  traceSizeMax?: string;
  stopAtFinding?: boolean;
  keep?: string;
  details?: boolean;
}

interface RequestedRun {
  readonly planned: ScenarioRunPlan;
  readonly engine: ScenarioEngine;
  readonly system: System;
  readonly group: number | undefined;
  readonly forMs: number | undefined;
  readonly traceBytesMax: number | undefined;
  /** The options that `--option` and `--rule` set. */
  readonly overrides: OptionOverrides;
  /** Lines about the installed system, if it is not the lab's own nodes or a user's program. */
  readonly notes: readonly string[];
  /** Names the options that the protocol or the system ignores. */
  readonly warning: string | undefined;
}

const PROCESS_ONLY_FLAGS = {
  keepDisks: '--keep-disks',
  traceSizeMax: '--trace-size-max',
  stopAtFinding: '--stop-at-finding',
  keep: '--keep',
};

/** Starts no cluster. Throws {@link UsageError} for invalid flags, and FileError if the scenario excludes them. */
export async function planRequestedRun(
  { name, scenario: written, text }: BuiltInScenario,
  flags: RunFlags,
  named?: UserProgram,
): Promise<RequestedRun> {
  const program = adaptProgramToStage(named, written);
  const { groups } = written.cluster;
  const group = parseGroupFlag(flags.group, written);
  const defaultEngine = groups === undefined ? 'process' : 'simulation';
  const engine = parseEngineFlag(flags.engine ?? defaultEngine);
  const needless = Object.entries(PROCESS_ONLY_FLAGS).find(
    ([flag]) => flags[flag as keyof RunFlags] !== undefined,
  );
  if (groups !== undefined) assertFlagsAllowGroups(written.title, { ...flags, engine }, needless?.[1], named);
  if (engine === 'simulation' && needless !== undefined)
    throw new UsageError(
      `${needless[1]} requires --engine process. A simulated run has no real disks or live recorder, and is checked after it ends.`,
    );
  const seed =
    flags.seed === undefined ? generateRandomSeed() : parseIntegerFlag('--seed', flags.seed, 0, SEED_MAX);
  const forMs = flags.for === undefined ? undefined : parseDuration(flags.for);
  if (flags.for !== undefined && forMs === undefined)
    throw new UsageError(`--for "${flags.for}" is not a valid duration. Use a value such as 20s or 10m.`);
  if (forMs !== undefined && forMs > DURATION_MS_MAX)
    throw new UsageError(
      `--for "${flags.for}" exceeds the maximum run length of ${DURATION_MS_MAX / 3_600_000}h.`,
    );
  const traceBytesMax = flags.traceSizeMax === undefined ? undefined : readSize(flags.traceSizeMax);
  if (flags.keep !== undefined && flags.keep !== 'all' && flags.keep !== 'windows')
    throw new UsageError(`--keep must be all or windows, not "${flags.keep}".`);
  const overrides = readOptionFlags(flags);
  if (groups !== undefined && overrides.rules !== undefined)
    throw new UsageError(`--rule: ${RULES_NEED_ONE_GROUP}.`);
  const asked = parseBugFlag(flags.bug);
  const scenario = replacePlantedBug(written, asked);
  const system = readSystem(flags.system ?? (program === undefined ? scenario.cluster.system : 'program'));
  if (program !== undefined && system.needsProgram !== true)
    throw new UsageError('Use either --bin or --system, not both.');
  const obstacle = findEngineObstacle(scenario, system, engine);
  if (obstacle === 'system')
    throw new UsageError(
      `${system.name} cannot be simulated: ${system.abilities.simulation}. Remove --engine simulation, or use --system lab.`,
    );
  if (obstacle === 'engines')
    throw new UsageError(
      `"${scenario.title}" needs features that the ${engine} engine lacks. Run it with --engine ${scenario.engines.join(' or ')}.`,
    );
  if (engine === 'process') assertPlatformSupportsScenario(scenario, { file: name, text }, system);
  if (obstacle === 'bug')
    throw new UsageError(
      `The bug ${scenario.bug} needs real disks${groups === undefined ? `. Remove --engine ${engine}` : `, but ${GROUPS_NEED_SIMULATION}`}.`,
    );
  if (flags.keep === 'windows' && scenario.expect.some(needsAckTimes))
    throw new UsageError(
      `"${scenario.title}" has an expectation about the times of writes or snapshots, which needs the whole trace. Remove --keep windows.`,
    );
  const beginning = resolveClusterSetup(scenario, {
    ...flags,
    system: system.id,
    protocol: parseProtocolFlag(flags.protocol),
  });
  const { protocol, profile } = beginning;
  const requested = applyOptionFlags(protocol, beginning.options, overrides, countMembers(scenario.cluster));
  const options = adaptToSystem(system, protocol, requested, scenario.cluster.nodes);
  const overruled = listOverruledOptions(Object.keys(requested), requested, options);
  const installed = await findRunSystem(system, program);
  const notes =
    installed === undefined || program !== undefined
      ? []
      : [`Running ${system.name} ${installed.version} with the profile ${profile}.`, ...(system.notes ?? [])];
  const warning = describeIgnoredOptions({ ...beginning, leftOut: [...beginning.leftOut, ...overruled] });
  const setup = { protocol, profile, options };
  const planned = planScenarioRun(scenario, { text, seed, setup, system: installed, program });
  return { planned, engine, system, group, forMs, traceBytesMax, overrides, notes, warning };
}

function parseGroupFlag(text: string | undefined, { title, cluster }: Scenario): number | undefined {
  if (text === undefined) return undefined;
  if (cluster.groups === undefined)
    throw new UsageError(
      `--group requires a scenario with "groups" in its cluster, and "${title}" has none.`,
    );
  return parseIntegerFlag('--group', text, 0, cluster.groups - 1);
}

/** Throws {@link UsageError} if a flag asks for real processes. */
function assertFlagsAllowGroups(
  title: string,
  { engine, system }: RunFlags,
  processOnlyFlag: string | undefined,
  program: UserProgram | undefined,
): void {
  const flag = [
    engine === 'process' ? '--engine process' : undefined,
    readSystem(system).abilities.simulation === undefined ? undefined : `--system ${system}`,
    program && '--bin',
    processOnlyFlag,
  ].find((given) => given !== undefined);
  if (flag !== undefined)
    throw new UsageError(
      `"${title}" cannot run with ${flag}, which needs real processes: ${GROUPS_NEED_SIMULATION}. Remove ${flag}. To continue one group on real processes, fork its trace.`,
    );
}

function readSize(text: string): number {
  const bytes = parseSize(text);
  if (bytes === undefined)
    throw new UsageError(
      `--trace-size-max "${text}" is not a valid size. Use a value such as 500MB or 20GB.`,
    );
  return bytes;
}
