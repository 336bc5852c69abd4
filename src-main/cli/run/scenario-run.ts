/** Runs one scenario as the flags of `quorum-lab run` ask. */
import { DEFAULT_TRACE_RETENTION_POLICY } from '../../cluster/default-retention-policy.ts';
import { describePastFailure } from '../../runtime/full-disk.ts';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
  describeIgnoredOptions,
} from '../../scenarios/cluster-setup.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { needsAckTimes } from '../../scenarios/expectations.ts';
import { generateRandomSeed, SEED_MAX } from '../../scenarios/header.ts';
import { DURATION_MS_MAX, parseDuration } from '../../text/parse-duration.ts';
import { countMembers, GROUPS_NEED_SIMULATION } from '../../scenarios/language/groups.ts';
import { isSoakTest } from '../../scenarios/performing/soak.ts';
import type { CheckedTraceListener, ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { runScenario } from '../../scenarios/run-scenario.ts';
import type { BuiltInScenario, Scenario } from '../../scenarios/scenario.ts';
import {
  adaptProgramToStage,
  adaptToSystem,
  findRunSystem,
  listOverruledOptions,
  readSystem,
} from '../../scenarios/system-setup.ts';
import { parseSize } from '../../scenarios/size.ts';
import { replacePlantedBug } from '../../scenarios/with-bug.ts';
import { saveScenarioVerdict } from '../../lab/runs/scenario-verdict.ts';
import { describeClientAccess } from '../../explain/wording/client-command.ts';
import { reportSimulatedTime } from '../../scenarios/forking/report-simulated-time.ts';
import { pluralizePlain } from '../../text/words.ts';
import { createBacklogReporter } from './backlog-reporter.ts';
import { ShutdownProgressReporter } from './finishing-report.ts';
import { onInterrupt } from '../interruptible.ts';
import { EventReporter } from './event-reporter.ts';
import {
  applyOptionFlags,
  parseBugFlag,
  readOptionFlags,
  parseProtocolFlag,
  parseEngineFlag,
} from './option-flag.ts';
import {
  printProgress,
  UsageError,
  parseIntegerFlag,
  printWarning,
  printNotice,
  printDetail,
} from '../output.ts';
import { chooseRunLocation } from '../../lab/runs/run-location.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { WorkKeptError } from '../../runtime/finished-work.ts';

export interface RunFlags {
  engine?: string;
  system?: string;
  protocol?: string;
  profile?: string;
  group?: string;
  seed?: string;
  for?: string;
  trace?: string;
  keepDisks?: string;
  option?: string[];
  bug?: string;
  traceSizeMax?: string;
  stopAtFinding?: boolean;
  keep?: string;
  details?: boolean;
}

const PROGRESS_MS = 3_000;

const PROCESS_ONLY_FLAGS = {
  keepDisks: '--keep-disks',
  traceSizeMax: '--trace-size-max',
  stopAtFinding: '--stop-at-finding',
  keep: '--keep',
};

/**
 * Returns the result without printing it. Throws {@link UsageError} for invalid flags, and rejects if the cluster
 * cannot start.
 */
export async function runScenarioWithFlags(
  { name, scenario: written, text }: BuiltInScenario,
  flags: RunFlags,
  named: UserProgram | undefined,
  onChecked?: CheckedTraceListener,
): Promise<ScenarioResult> {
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
  const overrides = readOptionFlags(flags.option);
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
  if (installed !== undefined && program === undefined)
    for (const line of [
      `Running ${system.name} ${installed.version} with the profile ${profile}.`,
      ...(system.notes ?? []),
    ])
      printProgress(line);
  const leftOut = describeIgnoredOptions({ ...beginning, leftOut: [...beginning.leftOut, ...overruled] });
  if (leftOut !== undefined) printWarning(leftOut);
  const setup = { protocol, profile, options };
  const planned = planScenarioRun(scenario, { text, seed, setup, system: installed, program });
  const { header } = planned;
  const place = chooseRunLocation(flags, header.runId, engine);
  printDetail(
    `engine ${engine}, system ${system.id}, protocol ${protocol}, profile ${profile}, seed ${seed}`,
  );
  printDetail(`options ${JSON.stringify(options)}`);
  printDetail(`recording to ${place.traceFile}`);
  const ended = new AbortController();
  const finishing = new ShutdownProgressReporter();
  const stopListening = onInterrupt(() => {
    ended.abort();
    finishing.start();
  });
  // Only real processes need a timer to enforce `--for`. A simulation ends in virtual time, and a soak test
  // stops by itself after its current round.
  const isCutShort = forMs !== undefined && engine === 'process' && !isSoakTest(scenario.steps);
  const timer = isCutShort ? new AwakeTimer(() => ended.abort(), forMs) : undefined;
  const plan = {
    ...planned,
    ...place,
    signal: ended.signal,
    ...(group === undefined ? {} : { group }),
    ...(forMs === undefined ? {} : { forMs }),
  };
  const reporter = new EventReporter(protocol, flags.details);
  let failure: string | undefined;
  try {
    let result: ScenarioResult;
    if (engine === 'simulation') {
      printProgress(
        `${scenario.title}: ${pluralizePlain(header.nodes.length, 'simulated node')}${groups === undefined ? '' : `, ${pluralizePlain(groups, 'group')}`}, run ${header.runId}`,
      );
      // Load the simulation on demand. It is a third of all the code, so loading it would delay runs on real
      // processes.
      const { runSimulatedScenario } = await import('../../scenarios/run-simulated.ts');
      result = await runSimulatedScenario({
        ...plan,
        onChecked,
        onClusterEvent: (event) => reporter.report(event),
        onProgress: (next) => finishing.update(next),
        ...(groups === undefined
          ? {}
          : { onSimulated: reportSimulatedTime(scenario, PROGRESS_MS, printProgress) }),
      });
      place.started();
    } else
      result = await runScenario({
        ...plan,
        ...(traceBytesMax === undefined ? {} : { limits: { traceBytesMax } }),
        ...(flags.stopAtFinding === true ? { stopAtFinding: true } : {}),
        ...(flags.keep === 'windows' ? { windows: DEFAULT_TRACE_RETENTION_POLICY } : {}),
        onStarted: (cluster) => {
          place.started();
          printProgress(
            `${scenario.title}: ${pluralizePlain(cluster.nodes.length, 'node')} up${program ? ` (${header.nodes.join(', ')})` : ''}, run ${header.runId}`,
          );
          const access = describeClientAccess(system.id, cluster.addresses);
          if (access === undefined) return;
          printProgress(`Client addresses: ${access.addresses}`);
          printProgress(`To use your own client: ${access.command}`);
        },
        onChecked,
        onClosing: createBacklogReporter(),
        ...reporter.listeners,
      });
    if (flags.trace === undefined && flags.keepDisks === undefined) saveScenarioVerdict(place.folder, result);
    if (result.ok || 'advanceOnRestart' in { ...overrides }) return result;
    timer?.cancel();
    const { findRestartHint } = await import('../../scenarios/forking/restart-hint.ts');
    const hint = await findRestartHint(plan, result);
    return hint === undefined ? result : { ...result, optionHint: hint };
  } catch (error) {
    failure = describePastFailure(error);
    if (engine === 'simulation' && !(error instanceof WorkKeptError))
      printNotice(`No trace was written. To reproduce the run, repeat the command with --seed ${seed}.`);
    throw error;
  } finally {
    timer?.cancel();
    stopListening();
    place.cleanUp(failure);
  }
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
