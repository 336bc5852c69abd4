/**
 * `quorum-lab fork TRACE --at 12.4s`: continues a recorded run from a point in time with different faults or
 * timers.
 */
import path from 'node:path';
import { RequestRejectedError } from '../../cluster/cluster.ts';
import { describePastFailure } from '../../runtime/full-disk.ts';
import { pluralizePlain } from '../../text/words.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { parseDuration } from '../../text/parse-duration.ts';
import {
  describeReplayedEvents,
  forkSimulatedScenario,
  forkSimulation,
  readForkReplaySource,
  forkByReplayOrRestore,
  type ReplaySource,
} from '../../scenarios/forking/fork-by-replay.ts';
import { describeCommittedEntries, prepareFork } from '../../scenarios/forking/fork-by-restore.ts';
import {
  describeUnrepeatedBy,
  ForkRejectedError,
  getRemainingMs,
  type ForkPoint,
} from '../../scenarios/forking/fork-point.ts';
import { createEndingScenario } from '../../scenarios/forking/fork-steps.ts';
import { readForkActions, readForkPoint } from '../../scenarios/forking/read-fork-traces.ts';
import { convertActionsToScenario } from '../../scenarios/forking/actions-to-scenario.ts';
import { toOptionChanges } from '../../scenarios/options.ts';
import type { OptionOverrides } from '../../scenarios/options-schema.ts';
import { runScenario } from '../../scenarios/run-scenario.ts';
import { parseScenario, readScenario } from '../../scenarios/scenario.ts';
import { readText, JSON_CHARS_MAX } from '../../scenarios/text-file.ts';
import { openDataRoot } from '../../lab/files/data-root.ts';
import { withRunFolder } from '../../lab/runs/run-folder.ts';
import type { AnyProtocolOptionChanges } from '../../consensus/protocols.ts';
import { parseScheduleActions } from '../../simulation/schedule/read.ts';
import type { ScheduleAction, Schedule } from '../../simulation/schedule/schedule.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { onInterrupt, runInterruptibly } from '../interruptible.ts';
import { type OptionFlags, readOptionFlags, parseEngineFlag } from './option-flag.ts';
import { print, printJson, printProgress, UsageError, parseIntegerFlag, printWarning } from '../output.ts';
import { validateTracePath, chooseRunLocation, type RunOutputLocation } from '../../lab/runs/run-location.ts';
import { createBacklogReporter } from './backlog-reporter.ts';
import { withTraceFile } from '../traces/trace-file.ts';
import { assertPlatformSupportsScenario } from '../../scenarios/cluster-setup.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import { RUN_FOLDERS } from '../../trace/run-files.ts';
import { toRunVerdict } from '../../checks/model/run-verdict.ts';
import { loadRunAccount } from '../../explain/summary/opening/load-run-account.ts';
import { checkTraceFile } from '../../trace-tasks/check-trace-file.ts';
import { wrapSentences } from '../format-answer.ts';
import { listOpeningSentences } from './format-opening.ts';
import { trySummarize } from './try-summarize.ts';
import type { ForkJson } from '../json/run-json.ts';
import { assertTraceReplaceable } from '../earlier-outputs.ts';
import { MISSING_EVENTS_NOTE } from '../../trace/model/missing-events.ts';
import { findRunRules } from '../../trace/model/run-rules.ts';
import { listChangedRuleNotes } from '../../trace/wording/describe-changed-rules.ts';

interface ForkFlags extends OptionFlags {
  at: string;
  engine?: string;
  scenario?: string;
  repeat?: boolean;
  trace?: string;
  force?: boolean;
  seed?: string;
  for?: string;
  json?: boolean;
}

export async function fork(file: string, flags: ForkFlags): Promise<number> {
  const atNs = durationNs('--at', flags.at);
  const forNs = flags.for === undefined ? undefined : durationNs('--for', flags.for);
  const seed = flags.seed === undefined ? undefined : parseIntegerFlag('--seed', flags.seed, 0, 2 ** 48);
  const options = (flags.option ?? flags.rule) === undefined ? undefined : readOptionFlags(flags);
  const reaper = new ChildProcessReaper();
  try {
    await assertTraceReplaceable(flags, [file, flags.scenario]);
    const report = await withTraceFile(file, async (traceFile) => {
      const moment = await readForkPoint(traceFile, atNs, reaper);
      if (moment.info.isMissingEvents) printWarning(MISSING_EVENTS_NOTE);
      const replay = engineOf(flags.engine, moment);
      const asked = { flags, forNs, seed, options, reaper };
      return replay === undefined ? onProcesses(moment, asked) : ofSimulated(moment, replay, asked);
    });
    if (flags.json) printJson<'fork'>(report);
    else {
      const { notRepeated, timedBecause = [] } = report;
      const caveats = [notRepeated, timedBecause].flat();
      const first = caveats.length === 0 ? [] : [wrapSentences(caveats)];
      print([...first, ...(await describeOpening(report, reaper)), describe(report)].join('\n\n'));
    }
    return report.ok ? 0 : 1;
  } catch (error) {
    if (error instanceof ForkRejectedError || error instanceof RequestRejectedError)
      throw new UsageError(error.message, { cause: error });
    throw error;
  } finally {
    reaper.close();
  }
}

interface Asked {
  readonly flags: ForkFlags;
  readonly forNs: number | undefined;
  readonly seed: number | undefined;
  readonly options: OptionOverrides | undefined;
  readonly reaper: ChildProcessReaper;
}

/**
 * Chooses how to run the fork. Returns the run to replay in the simulation, or undefined if the fork runs on
 * real processes.
 */
function engineOf(engine: string | undefined, { info, traceFile }: ForkPoint): ReplaySource | undefined {
  if (engine !== undefined && parseEngineFlag(engine) === 'process') return undefined;
  const replay = readForkReplaySource(info);
  if (replay === undefined && engine === 'simulation')
    throw new UsageError(
      `${traceFile} ${info.groups ? 'holds one of many Raft groups, so it cannot be forked in the simulation' : 'contains no schedule or simulated scenario to replay'}. Fork it on real processes with --engine process.`,
    );
  return replay;
}

function ofSimulated(moment: ForkPoint, replay: ReplaySource, asked: Asked): Promise<ForkJson> {
  const { scenario: file } = asked.flags;
  const actions = replay.kind === 'schedule' && file !== undefined ? actionsOf(file) : undefined;
  return forkByReplayOrRestore(
    () =>
      replay.kind === 'schedule'
        ? inSimulation(moment, replay.schedule, asked, actions)
        : ofScenario(moment, replay, asked),
    async (replayMismatch) => {
      printWarning(replayMismatch);
      return { ...(await onProcesses(moment, asked, actions)), sameEvents: 0, replayMismatch };
    },
  );
}

async function inSimulation(
  moment: ForkPoint,
  schedule: Schedule,
  asked: Asked,
  actions: readonly ScheduleAction[] | undefined,
): Promise<ForkJson> {
  const { flags, forNs, seed, options, reaper } = asked;
  const continuation = {
    ...(options === undefined ? {} : { options: options as AnyProtocolOptionChanges }),
    ...(flags.repeat === false && { actions: [] }),
    ...(actions === undefined ? {} : { actions }),
    ...(seed === undefined ? {} : { seed }),
    ...(forNs === undefined ? {} : { forNs }),
  };
  const forked = await inPlace(flags, (place) =>
    runInterruptibly((signal) => forkSimulation(moment, schedule, continuation, place, reaper, signal)),
  );
  const { header, file, finding, sameEvents, events, endedNs, notRepeated } = forked;
  return {
    ok: finding === null,
    engine: 'simulation',
    runId: header.runId,
    ...findRunRules(header.options),
    forkedFrom: originOf(moment),
    trace: file,
    notRepeated,
    notRestored: [],
    same: describeReplayedEvents(sameEvents),
    sameEvents,
    events,
    durationNs: endedNs,
    violations: finding === null ? 0 : 1,
    findings: finding === null ? [] : [finding],
  };
}

async function ofScenario(
  moment: ForkPoint,
  replay: Extract<ReplaySource, { kind: 'scenario' }>,
  asked: Asked,
): Promise<ForkJson> {
  const { flags, forNs, seed, options, reaper } = asked;
  const continuation = {
    ...(options === undefined ? {} : { options: toOptionChanges(options) }),
    ...(seed === undefined ? {} : { seed }),
    ...(flags.scenario === undefined ? {} : { scenario: readScenario(flags.scenario).text }),
    ...(forNs === undefined ? {} : { forMs: forNs / 1e6 }),
    repeats: flags.repeat !== false,
  };
  const forked = await inPlace(flags, (place) =>
    runInterruptibly((signal) => forkSimulatedScenario(moment, replay, continuation, place, reaper, signal)),
  );
  const { result, sameEvents, file, notRepeated, timedBecause } = forked;
  return {
    ...result,
    forkedFrom: originOf(moment),
    trace: file,
    notRepeated,
    ...(timedBecause !== undefined && { timedBecause }),
    notRestored: [],
    same: describeReplayedEvents(sameEvents),
    sameEvents,
  };
}

/** Runs `work` with a function that returns the path for the simulation's trace. */
async function inPlace<T>(
  flags: ForkFlags,
  work: (place: (header: { readonly runId: string }) => string) => Promise<T>,
): Promise<T> {
  if (flags.trace === undefined) return withRunFolder((runId) => path.join(openDataRoot().runs, runId), work);
  const file = validateTracePath(flags.trace);
  return work(() => file);
}

function actionsOf(file: string): ScheduleAction[] {
  const text = readText(file, JSON_CHARS_MAX);
  try {
    return parseScheduleActions(text);
  } catch (error) {
    throw new UsageError(
      `--scenario ${file} is not a valid list of simulation actions: ${(error as Error).message}.`,
      { cause: error },
    );
  }
}

/**
 * Runs the fork on real processes.
 *
 * @param actions The contents of `--scenario`, if that file is a list of actions.
 */
async function onProcesses(
  moment: ForkPoint,
  asked: Asked,
  actions?: readonly ScheduleAction[],
): Promise<ForkJson> {
  const { flags, forNs, seed, options, reaper } = asked;
  const given =
    flags.scenario === undefined || actions !== undefined
      ? undefined
      : { ...readScenario(flags.scenario), file: flags.scenario };
  if (given !== undefined) assertPlatformSupportsScenario(given.scenario, given);
  const forMs = forNs === undefined ? getRemainingMs(moment) : forNs / 1e6;
  let place: RunOutputLocation | undefined;
  const prepared = await prepareFork(
    moment,
    {
      ...(options === undefined ? {} : { options }),
      ...(seed === undefined ? {} : { seed }),
      ...(given === undefined ? {} : { scenario: given.text }),
      repeats: flags.repeat !== false && flags.scenario === undefined,
      ...(flags.scenario === undefined && { forMs }),
    },
    ({ runId }) => {
      place = chooseRunLocation(flags, runId);
      return place.folder;
    },
    reaper,
  ).catch((error: unknown) => {
    place?.cleanUp();
    throw error;
  });
  if (place === undefined) throw new Error('No folder was chosen for the disks of the fork');
  const { folder, traceFile } = place;
  const { fork: start, header } = prepared;
  const ended = new AbortController();
  const interrupt = (): void => ended.abort();
  const timer =
    given === undefined || forNs === undefined ? undefined : new AwakeTimer(interrupt, forNs / 1e6);
  const stopListening = onInterrupt(interrupt);
  let same: readonly string[] = [];
  let failure: string | undefined;
  try {
    const scenario =
      actions === undefined
        ? (given?.scenario ?? parseScenario('fork', createEndingScenario(header.title)))
        : convertActionsToScenario(actions, prepared, forNs);
    const result = await runScenario({
      ...prepared,
      scenario,
      folder,
      traceFile,
      signal: ended.signal,
      onClosing: createBacklogReporter(),
      onStarted: (cluster) => {
        place?.started();
        same = cluster.sameCommitted;
        printProgress(
          `${header.title}: ${pluralizePlain(start.restoration.nodes.length, 'node')}, run ${header.runId}`,
        );
        printProgress(describeCommittedEntries(prepared, same));
      },
    });
    return {
      ...result,
      forkedFrom: originOf(moment),
      leader: start.restoration.leader,
      committed: start.restoration.committed,
      sameCommitted: same,
      notRepeated: describeUnrepeatedBy(moment, await readForkActions(traceFile, reaper)),
      notRestored: start.restoration.notRestored,
      same: describeCommittedEntries(prepared, same),
      trace: traceFile,
    };
  } catch (error) {
    failure = describePastFailure(error);
    tryRemoveFolder(path.join(folder, RUN_FOLDERS.nodes));
    throw error;
  } finally {
    timer?.cancel();
    stopListening();
    place.cleanUp(failure);
  }
}

function originOf({ info, atNs }: ForkPoint): ForkJson['forkedFrom'] {
  return { runId: info.runId, title: info.title, atNs };
}

function durationNs(flag: string, text: string): number {
  const ms = parseDuration(text);
  if (ms === undefined)
    throw new UsageError(`${flag} "${text}" is not a valid duration. Use a value such as 12.4s or 250ms.`);
  return Math.round(ms * 1e6);
}

/** Returns the sentences with which `run` opens, as one paragraph. Empty if the trace cannot be summarized. */
async function describeOpening(report: ForkJson, reaper: ChildProcessReaper): Promise<string[]> {
  const account = await trySummarize(async () => {
    const verdict = toRunVerdict(await checkTraceFile(report.trace, reaper));
    const reader = await TraceReaderProcess.open(report.trace, reaper);
    try {
      return await loadRunAccount(reader.query.bind(reader), verdict);
    } finally {
      await reader.close();
    }
  });
  return account ? [wrapSentences([...listOpeningSentences(account, report), ...account.caveats])] : [];
}

function describe({
  engine,
  runId,
  trace,
  forkedFrom,
  same,
  notRestored,
  findings,
  ...rest
}: ForkJson): string {
  const unmet = (rest.expectations ?? []).filter(({ met }) => !met);
  return [
    `Run ${runId}, forked from "${forkedFrom.title}" at ${formatTimestamp(forkedFrom.atNs, 3)}, ${engine === 'process' ? 'on real processes' : 'in the simulation'}`,
    ...listChangedRuleNotes(rest).map((note) => wrapSentences([note])),
    ...(rest.replayMismatch === undefined ? [] : ['Not replayed: the state was restored from the trace.']),
    same,
    ...(notRestored.length === 0 ? [] : ['Not restored:']),
    ...notRestored.map((sentence) => `  ${sentence}`),
    ...(findings.length === 0 ? ['No rule was violated.'] : []),
    ...findings.map(({ rule, text }) => `Violation of ${rule}: ${text}`),
    ...(typeof rest.failure === 'string' ? [rest.failure] : []),
    ...unmet.map(({ text, measured }) => `Expectation not met: ${text}; ${measured}`),
    `trace ${trace}`,
  ].join('\n');
}
