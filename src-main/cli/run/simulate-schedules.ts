/** `quorum-lab simulate` without a changed rule: runs randomly generated fault schedules in virtual time to find rule violations. */
import { formatRuleNames } from '../../checks/model/rule-names.ts';
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { saveFinishedText } from '../../runtime/finished-work.ts';
import { createRunHeader } from '../../scenarios/header.ts';
import { readText, JSON_CHARS_MAX, getTextLimit } from '../../scenarios/text-file.ts';
import { openDataRoot } from '../../lab/files/data-root.ts';
import {
  runCampaign,
  type CampaignListener,
  type CampaignResult,
} from '../../simulation/campaign/campaign.ts';
import type { SimulationViolation } from '../../simulation/engine/finding.ts';
import { runSchedule } from '../../simulation/run.ts';
import { generateSchedule } from '../../simulation/schedule/generate.ts';
import {
  describeOtherVersion,
  parseStoredSchedule,
  type StoredSchedule,
} from '../../simulation/schedule/read.ts';
import { countActionsAndClientCalls, type Schedule } from '../../simulation/schedule/schedule.ts';
import { shrinkSchedule } from '../../simulation/shrink.ts';
import { writeSimulatedTrace } from '../../simulation/write-trace.ts';
import { formatDuration, formatEstimatedDuration } from '../../text/time-format.ts';
import { pluralize, pluralizePlain } from '../../text/words.ts';
import { requestOf, SCHEDULES_MAX, SEED_MAX, type SimulateFlags } from './simulate-flags.ts';
import {
  printWithHints,
  printDetail,
  printJson,
  printProgress,
  UsageError,
  parseIntegerFlag,
} from '../output.ts';
import { withInputFile } from '../traces/piped-inputs.ts';
import { RUN_FILES } from '../../trace/run-files.ts';
import type { ScheduleViolation, SimulationReport } from '../json/run-json.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';
import { EARLIER_TRACE } from '../earlier-trace.ts';
import { resolveRealPath } from '../../runtime/real-path.ts';
import { createFolder } from '../../runtime/data-folder.ts';

/** The command stops after this many violations, because more would add little. */
const VIOLATIONS_MAX = 20;

export async function simulateSchedules(flags: SimulateFlags): Promise<number> {
  const place = placeOf(flags);
  const report =
    flags.replay === undefined
      ? await runRandomSchedules(flags, place)
      : await withInputFile(flags.replay, (file) => replay(file, place), getTextLimit(JSON_CHARS_MAX));
  if (flags.json) printJson<'simulate'>(report);
  else printWithHints({ text: describe(report), hints: offerReplay(report) });
  printDetail(`The hash of all traces is ${report.traceHash}.`);
  return report.violations.length === 0 ? 0 : 1;
}

async function runRandomSchedules(flags: SimulateFlags, place: TraceLocation): Promise<SimulationReport> {
  const request = requestOf(flags);
  const schedules = parseIntegerFlag('--schedules', flags.schedules ?? '1000', 1, SCHEDULES_MAX);
  const firstSeed = parseIntegerFlag('--first-seed', flags.firstSeed ?? '1', 0, SEED_MAX);
  const workers = parseIntegerFlag('--workers', flags.workers ?? String(availableParallelism()), 1, 256);
  const violationsMax = request.bug === undefined ? VIOLATIONS_MAX : 1;
  const result = await runCampaign(
    { firstSeed, schedules, workers, request, violationsMax },
    createCampaignListener(schedules),
  );
  const violations: ScheduleViolation[] = [];
  for (const { seed, finding } of result.violations) {
    if (finding === undefined) continue;
    violations.push(await shrinkAndRecord(generateSchedule(seed, request), finding, place));
  }
  return reportOf(result, violations);
}

async function replay(file: string, place: TraceLocation): Promise<SimulationReport> {
  const text = readText(file, JSON_CHARS_MAX);
  let stored: StoredSchedule;
  try {
    stored = parseStoredSchedule(text);
  } catch (error) {
    throw new UsageError(`${file} is not a valid schedule: ${(error as Error).message}`, { cause: error });
  }
  const { schedule, storedVersion } = stored;
  const startedMs = performance.now();
  const { finding, messages, hash } = runSchedule(schedule);
  const wallSeconds = (performance.now() - startedMs) / 1_000;
  const violations = finding === undefined ? [] : [await record(schedule, finding, place)];
  const otherVersion = finding === undefined ? describeOtherVersion(storedVersion) : undefined;
  return {
    violations,
    schedules: 1,
    schedulesPerSecond: 1 / wallSeconds,
    messages,
    wallSeconds,
    traceHash: hash,
    ...(otherVersion !== undefined && { otherVersion }),
  };
}

/** Minimizes the fault schedule that caused a violation, and records a trace of it. */
async function shrinkAndRecord(
  schedule: Schedule,
  finding: SimulationViolation,
  place: TraceLocation,
): Promise<ScheduleViolation> {
  const shrunk = shrinkSchedule(schedule, finding);
  printProgress(
    `seed ${schedule.seed}: shrunk from ${countActionsAndClientCalls(schedule)} to ${pluralizePlain(countActionsAndClientCalls(shrunk.schedule), 'scheduled event')} in ${pluralizePlain(shrunk.runs, 'run')}`,
  );
  return record(shrunk.schedule, shrunk.finding, place);
}

async function record(
  schedule: Schedule,
  finding: SimulationViolation,
  place: TraceLocation,
): Promise<ScheduleViolation> {
  const { seed, protocol, options, voters } = schedule;
  const header = createRunHeader({
    title: `Simulation, seed ${seed}: ${finding.rule}`,
    protocol,
    profile: 'simulation',
    options,
    nodes: voters.length,
    seed,
  });
  const trace = place.traceFile(header.runId, `seed-${seed}-${finding.rule}`);
  const file = toScheduleFile(trace);
  const text = `${JSON.stringify(schedule, undefined, 2)}\n`;
  const { replay: input, force } = place;
  // The file that was replayed already holds the schedule, although its text may differ.
  const isReplayed = input !== undefined && resolveRealPath(input) === resolveRealPath(file);
  assertReplaceable({ file: trace, inputs: [input], force, earlier: EARLIER_TRACE });
  if (!isReplayed) assertReplaceable({ file, inputs: [input], force, text });
  await writeSimulatedTrace(schedule, trace, header);
  if (!isReplayed) saveFinishedText(file, text);
  return {
    seed,
    rule: finding.rule,
    shrunkEvents: countActionsAndClientCalls(schedule),
    trace,
    text: finding.text,
  };
}

interface TraceLocation extends Pick<SimulateFlags, 'replay' | 'force'> {
  /** Returns the path for a trace. An existing file is replaced once the new trace is complete. */
  traceFile(runId: string, name: string): string;
}

function placeOf({ out, ...flags }: SimulateFlags): TraceLocation {
  return {
    ...flags,
    traceFile(runId, name) {
      const folder = out === undefined ? path.join(openDataRoot().runs, runId) : path.resolve(out);
      const file = path.join(folder, out === undefined ? RUN_FILES.trace : `${name}.qlab`);
      try {
        createFolder(folder);
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        throw new UsageError(
          `--out: cannot create the folder ${folder} (${code}). Choose a writable location.`,
          { cause: error },
        );
      }
      return file;
    },
  };
}

function createCampaignListener(schedules: number): CampaignListener {
  return {
    progress: ({ done, violations, schedulesPerSecond, secondsLeft }) =>
      printProgress(
        `${done} of ${schedules} schedules, ${schedulesPerSecond.toFixed(0)} per second, ${pluralizePlain(violations, 'violation')}, ${formatEstimatedDuration(secondsLeft * 1e9)} left`,
      ),
    violation: ({ seed, finding }) =>
      printProgress(`seed ${seed} violates ${finding?.rule}: ${finding?.text}`),
  };
}

function reportOf(result: CampaignResult, violations: readonly ScheduleViolation[]): SimulationReport {
  const { schedules, messages, traceHash, wallSeconds } = result;
  return {
    violations,
    schedules,
    schedulesPerSecond: schedules / wallSeconds,
    messages,
    wallSeconds,
    traceHash,
  };
}

function describe({
  violations,
  schedules,
  schedulesPerSecond,
  messages,
  wallSeconds,
  otherVersion,
}: SimulationReport): string {
  const all = pluralize(schedules, 'schedule');
  const rules = formatRuleNames(violations.map(({ rule }) => rule));
  return [
    violations.length === 0
      ? `No rule was violated in ${all}.`
      : `${violations.length} of ${all} violated ${rules}.`,
    ...(otherVersion === undefined ? [] : [otherVersion]),
    `The simulation delivered ${pluralize(messages, 'message')} in ${formatDuration(wallSeconds * 1e9)} (${pluralize(Math.round(schedulesPerSecond), 'schedule')} per second).`,
    ...violations.flatMap(({ seed, rule, shrunkEvents, trace, text }) => [
      '',
      `Seed ${seed} violates ${rule}, reproduced with ${pluralize(shrunkEvents, 'scheduled event')}:`,
      `  ${text}`,
      `  Trace: ${trace}`,
    ]),
  ].join('\n');
}

function offerReplay({ violations: [first] }: SimulationReport): string[] {
  return first
    ? [
        `To repeat seed ${first.seed}: ${formatCliCommand(`simulate --replay "${toScheduleFile(first.trace)}"`)}`,
      ]
    : [];
}

function toScheduleFile(trace: string): string {
  return trace.replace(/\.qlab$/, '.schedule.json');
}
