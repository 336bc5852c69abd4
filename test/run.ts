/**
 * The entry point of `npm test -- [--suites A,B] [STAGE|PATH…]`. Prints one line per stage, followed by the longest
 * files and the totals.
 *
 * Exit code 0 means that nothing failed, 1 that a stage failed, and 2 that the arguments select nothing.
 * Tests that this machine cannot run are skipped, unless `QUORUM_LAB_MAY_SKIP` forbids it. `.ci/run` sets
 * `QUORUM_LAB_RESULTS` to a file, through which the summary also covers its earlier commands.
 */
import { existsSync, rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { getErrorMessage } from '../src-main/runtime/error-message.ts';
import { collectDurations, longestFileLines, storeDurations } from './runner/durations.ts';
import { FAILURES_FOLDER } from './runner/failures.ts';
import {
  getDefaultSuites,
  parseSuites,
  select,
  SelectionError,
  VUE_CHECKS,
  type Suite,
} from './runner/selection.ts';
import { needsBuild, root, runTests, runTools } from './runner/stages.ts';
import {
  closingLines,
  SKIP_POLICIES,
  stageLine,
  stateOf,
  type Outcome,
  type SkipPolicy,
} from './runner/summary.ts';
import { addToWholeRun } from './runner/whole-run.ts';

function skipPolicy(): SkipPolicy {
  const given = process.env['QUORUM_LAB_MAY_SKIP'] || 'anything';
  const policy = SKIP_POLICIES.find((known) => known === given);
  if (policy !== undefined) return policy;
  throw new SelectionError(`QUORUM_LAB_MAY_SKIP is "${given}". Use one of: ${SKIP_POLICIES.join(', ')}.`);
}

function parseCommandLine(): { suites: Suite[]; args: string[] } {
  try {
    const { values, positionals: args } = parseArgs({
      options: { suites: { type: 'string' } },
      allowPositionals: true,
    });
    return {
      suites: values.suites === undefined ? getDefaultSuites(args) : parseSuites(values.suites),
      args,
    };
  } catch (cause) {
    throw new SelectionError(getErrorMessage(cause), { cause });
  }
}

async function run(policy: SkipPolicy): Promise<number> {
  const { suites, args } = parseCommandLine();
  const { checks, tests } = select(root, suites, args);
  const isCampaign = suites.includes('campaign');
  const outcomes: Outcome[] = [];
  const record = (outcome: Outcome): void => {
    outcomes.push(outcome);
    if (outcome.errors) console.log(outcome.errors);
    console.log(stageLine(outcome, policy));
  };
  const hasFailed = (): boolean => outcomes.some((outcome) => stateOf(outcome, policy) === 'failed');

  if (checks.length > 0) console.log(`Checking ${checks.join(', ')}…`);
  // The tests do not wait for the slow checks, whose errors are printed last.
  const vueChecks = checks.filter((stage) => VUE_CHECKS.includes(stage)).map(runTools);
  const fastChecks = checks.filter((stage) => !VUE_CHECKS.includes(stage));
  const tools = tests.some(({ files }) => needsBuild(files)) ? [...fastChecks, 'build' as const] : fastChecks;
  await Promise.all(tools.map((stage) => runTools(stage).then(record)));
  // A campaign can start this script several times, and must keep the failures of every part.
  if (!isCampaign) rmSync(FAILURES_FOLDER, { recursive: true, force: true });
  if (!hasFailed())
    for (const { stage, files } of tests) record(await runTests(stage, files, { isFullSize: isCampaign }));
  else if (tests.length > 0) console.log('No tests were run. Fix the errors above first.');
  for (const check of vueChecks) record(await check);

  const durations = collectDurations(outcomes);
  // The campaign runs the same files at another size.
  if (!isCampaign) storeDurations(durations);
  const resultsFile = process.env['QUORUM_LAB_RESULTS'];
  const times = resultsFile
    ? addToWholeRun(resultsFile, { name: [...suites, ...args].join(', '), outcomes }, policy)
    : longestFileLines(durations);
  for (const line of times) console.log(line);
  if (hasFailed() && existsSync(FAILURES_FOLDER))
    console.log(`The files of the failed tests are in ${FAILURES_FOLDER}.`);
  if (process.argv.length === 2 && !resultsFile)
    console.log('This is the short check. Before a pull request, run .ci/run.');
  for (const line of closingLines(outcomes, policy, process.getuid?.() === 0)) console.log(line);
  return hasFailed() ? 1 : 0;
}

try {
  process.exitCode = await run(skipPolicy());
} catch (error) {
  if (!(error instanceof SelectionError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
