/** `quorum-lab test`: tests the user's own program with Maelstrom's flags, or runs the stages on it. */
import type { Command } from 'commander';
import { readEventLines, type EvidenceLine } from '../../lab/programs/program-evidence.ts';
import type { StageProgress, StageResult } from '../../lab/programs/run-stages.ts';
import { runTest, type TestOptions } from '../../lab/programs/run-test.ts';
import { runAndRecordStages } from '../../lab/stages/record-stages.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { SEED_MAX } from '../../scenarios/header.ts';
import { listStages, type BuiltInScenario } from '../../scenarios/scenario.ts';
import { formatTimestamp } from '../../text/time-format.ts';
import { pluralizePlain } from '../../text/words.ts';
import type { EventKind } from '../../trace/model/events.ts';
import { runInterruptibly } from '../interruptible.ts';
import { createBacklogReporter } from '../run/backlog-reporter.ts';
import { EventReporter } from '../run/event-reporter.ts';
import {
  formatStageResult,
  formatStageTable,
  formatTestResult,
  listStageHints,
  listTestHints,
} from './format-test-result.ts';
import {
  printWithHints,
  escapeToOneLine,
  parseChoiceFlag,
  parseIntegerFlag,
  print,
  printJson,
  printProgress,
  UsageError,
  printNotice,
  printWarning,
} from '../output.ts';
import { readProgramFlags, type ProgramFlags } from './program-flags.ts';
import { createTestScenario, readWorkloadFlag } from './test-scenario.ts';
import { SCENARIO_FLAGS, type TestScenarioFlags } from '../definitions/maelstrom-flags.ts';
import { assertTraceReplaceable } from '../earlier-outputs.ts';

interface TestFlags extends ProgramFlags, TestScenarioFlags {
  testCount: string;
  seed?: string;
  trace?: string;
  force?: boolean;
  logStderr?: boolean;
  logNetSend?: boolean;
  logNetRecv?: boolean;
  stages?: boolean;
  stage?: string;
  fromStage?: string;
  keepGoing?: boolean;
  json?: boolean;
}

const TEST_COUNT_MAX = 10_000;
const LOGGED_KINDS = [
  ['logStderr', 'said'],
  ['logNetSend', 'send'],
  ['logNetRecv', 'deliver'],
] as const satisfies readonly [keyof TestFlags, EventKind][];

export async function testProgram(words: string[], flags: TestFlags, command: Command): Promise<number> {
  // A script that calls `$MAELSTROM test …` repeats the command's name.
  const args = command.parent?.args[1] === 'test' ? words.slice(1) : words;
  const hasStages = flags.stages === true || flags.stage !== undefined || flags.fromStage !== undefined;
  rejectStageFlagConflicts(flags, hasStages);
  if (hasStages) rejectScenarioFlags(command);
  const workload = readWorkloadFlag(flags.workload);
  if (flags.bin === undefined)
    throw new UsageError('Name your program with --bin, as in --bin ./raft or --bin python3 raft.py.');
  const tested = readProgramFlags(flags, args) as UserProgram;
  await assertTraceReplaceable(flags, [flags.bin, flags.fields, ...args]);
  const options = readTestOptions(flags);
  const isOk = await runInterruptibly((signal) =>
    hasStages
      ? testStages(tested, flags, { ...options, signal })
      : test({ ...tested, workload }, flags, { ...options, signal }),
  );
  return isOk ? 0 : 1;
}

function rejectStageFlagConflicts(
  { stage, fromStage: from, keepGoing, trace }: TestFlags,
  hasStages: boolean,
): void {
  if (stage !== undefined && from !== undefined)
    throw new UsageError(
      'Use either --stage, to run one stage, or --from-stage, to run the later stages too.',
    );
  if (keepGoing !== true) return;
  if (!hasStages || stage !== undefined)
    throw new UsageError(
      '--keep-going continues with the next stage, so use it with --stages or --from-stage, and without --stage.',
    );
  if (trace !== undefined)
    throw new UsageError(
      '--keep-going cannot be used with --trace, because each stage would replace the trace of the one before. Without --trace, all traces are saved in the data folder.',
    );
}

function rejectScenarioFlags(command: Command): void {
  const given = command.options.find((option) => {
    const name = option.attributeName();
    return (name in SCENARIO_FLAGS || name === 'plain') && command.getOptionValueSource(name) === 'cli';
  });
  if (given !== undefined)
    throw new UsageError(
      `${given.long} cannot be used with --stages, --stage or --from-stage, because each stage has its own settings.`,
    );
}

function readTestOptions(flags: TestFlags): TestOptions {
  const logged = LOGGED_KINDS.flatMap(([flag, kind]) => (flags[flag] === true ? [kind] : []));
  return {
    count: parseIntegerFlag('--test-count', flags.testCount, 1, TEST_COUNT_MAX),
    seed: flags.seed === undefined ? undefined : parseIntegerFlag('--seed', flags.seed, 0, SEED_MAX),
    trace: flags.trace,
    onRunEnd: async ({ trace }) => {
      if (logged.length > 0) await readEventLines(trace.file, logged, printEventLine);
    },
  };
}

function printEventLine({ atMs, node, text }: EvidenceLine): void {
  printNotice(`${formatTimestamp(Math.round(atMs * 1e6), 3)}  ${node}  ${escapeToOneLine(text)}`);
}

async function test(program: UserProgram, flags: TestFlags, options: TestOptions): Promise<boolean> {
  const source = createTestScenario(flags, program.name);
  const result = await runTest(source, program, {
    ...options,
    observe: ({ title, nodes, runId, protocol }) => ({
      onStarted: () =>
        printProgress(
          `${title}: ${pluralizePlain(nodes.length, 'node')} up (${nodes.join(', ')}), run ${runId}`,
        ),
      onClosing: createBacklogReporter(),
      ...new EventReporter(protocol).listeners,
    }),
  });
  if (flags.json) printJson<'test'>(result);
  else
    printWithHints({ text: formatTestResult(source.scenario.title, result), hints: listTestHints(result) });
  return result.ok;
}

async function testStages(program: UserProgram, flags: TestFlags, options: TestOptions): Promise<boolean> {
  const stages = chooseStages(flags);
  const results = await runAndRecordStages(stages, program, {
    ...options,
    keepGoing: flags.keepGoing,
    onUnsaved: printWarning,
    onProgress: (progress) => printProgress(formatProgress(progress)),
    onStageEnd: (result) => {
      if (flags.json) return;
      const isBrief = stages.length > 1;
      printWithHints({ text: formatStageResult(result, isBrief), hints: listStageHints(result, isBrief) });
      // A blank line separates the report of a failure from the next stage.
      if (flags.keepGoing === true && !result.ok) print('');
    },
  });
  const finished = results.filter((result) => result.verdict !== 'not-run');
  const passed = finished.filter(({ ok }) => ok).length;
  const ok = passed === stages.length;
  if (flags.json)
    printJson<'test --stages'>({
      ok,
      passed,
      findings: finished.flatMap(({ findings }) => findings),
      rules: finished.at(-1)?.rules ?? [],
      stages: results.map(toStageJson),
    });
  else if (flags.stage === undefined) print(formatSummary(results, passed, flags));
  return ok;
}

function formatProgress({ stage, number, total, activity }: StageProgress): string {
  if (activity !== undefined) return `  ${escapeToOneLine(activity)}`;
  return `Stage ${stage.name}${total > 1 ? ` (${number} of ${total})` : ''}: ${stage.scenario.title}`;
}

function formatSummary(
  results: readonly StageResult[],
  passed: number,
  { fromStage: from, keepGoing }: TestFlags,
): string {
  const table = keepGoing === true ? `\n${formatStageTable(results)}\n` : '';
  const scope = from === undefined ? '' : `, counted from ${from}`;
  return `${table}\n${passed} of ${pluralizePlain(results.length, 'stage')} passed${scope}.`;
}

function chooseStages({ stage, fromStage: from }: TestFlags): BuiltInScenario[] {
  const stages = listStages();
  const names = stages.map(({ name }) => name);
  const find = (flag: string, name: string): number => names.indexOf(parseChoiceFlag(flag, names, name));
  if (stage === undefined) return from === undefined ? stages : stages.slice(find('--from-stage', from));
  const at = find('--stage', stage);
  return stages.slice(at, at + 1);
}

function toStageJson(result: StageResult): StageResult {
  const emptyRun = { ok: false, runs: 0, findings: [], rules: [] };
  return result.verdict === 'not-run' ? { ...result, ...emptyRun } : result;
}
