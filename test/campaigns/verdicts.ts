/**
 * Checks the verdicts of `what-if` against known truth.
 *
 * - `npm run campaign -- verdicts chance` draws pairs of disjoint samples from 800 trials with equal settings, and
 *   counts how often their verdict is `same`.
 * - `npm run campaign -- verdicts etcd [CASE…]` breaks a real etcd with cases of `test/servers/causes/cases.ts`, and
 *   gives its logs to the command. It then repeats each fault as it was, with the best change and with the worst.
 *   It needs what the campaign `causes` needs.
 * - `npm run campaign -- verdicts timers [FOLDER]` breaks a real etcd and a real Vault whose timers are not the defaults,
 *   and gives the command all logs, an excerpt and each member's log. With a folder, it reads the runs that it saved there.
 * - `npm run campaign -- verdicts planner` checks that `plan` chooses all timers that the command can print for the
 *   shipped scenarios, the stored logs and `timer-cases.ts`, and that none of those cases lacks its timers.
 *
 * Without arguments, it does all of these. Exits with 1 if a check fails.
 */
import { spawnSync } from 'node:child_process';
import path from 'node:path';
import type { WhatIfResult } from '../../src-main/experiments/model/what-if.ts';
import { compareSamples } from '../../src-main/experiments/what-if/compare-samples.ts';
import { createSeededRandom } from '../../src-main/node/random.ts';
import { toShuffled } from '../../src-main/scenarios/performing/fault-step-runner.ts';
import { median } from '../../src-main/runtime/quantile.ts';
import { recordRun, type Recording } from '../servers/causes/record.ts';
import { KEPT_RUNS, readRuns, writeLogs, writeRun, type Run } from '../servers/causes/stored-runs.ts';
import { choosePrograms, versionOf } from '../servers/programs.ts';
import { TEST_SEED } from '../support/seed.ts';
import { checkTunedRun, recordTunedRuns } from '../servers/causes/tuned-clusters.ts';
import { checkPlannerAgreement } from './planner-agreement.ts';

const CLI = path.resolve(import.meta.dirname, '../../src-main/cli/main.ts');
const RESULTS = path.resolve(import.meta.dirname, '../.results/what-if');
const CASES = ['kill-followers', 'slow-disk-leader', 'disruptive-member'];
const REPEATS = 5;
const LONGER_TIMEOUT_MS = 2_000;
/** The load writes every 100 ms through each member in turn, so two missing members leave gaps of 300 ms. */
const GAP_MS_MIN = 450;
const SETTINGS: Readonly<Record<string, Pick<Recording, 'flags' | 'size'>>> = {
  'pre-vote': { flags: ['--pre-vote=true'] },
  'shorter-timeout': { flags: ['--election-timeout=500'] },
  'longer-timeout': { flags: [`--election-timeout=${LONGER_TIMEOUT_MS}`] },
  'more-members': { size: 5 },
};

function askWhatIf({ name, logs }: Run, ...flags: string[]): WhatIfResult {
  const files = writeLogs(path.join(RESULTS, name), logs);
  const args = [CLI, 'what-if', ...files, '--json', ...flags];
  return JSON.parse(spawnSync(process.execPath, args, { encoding: 'utf8' }).stdout) as WhatIfResult;
}

function checkChance(): boolean {
  const random = createSeededRandom(TEST_SEED);
  const counts = ['etcd-3.4-json-slow-disk-leader', 'etcd-3.4-json-disruptive-member'].map((name) => {
    const [run] = readRuns(path.join(KEPT_RUNS, name));
    const { values } = askWhatIf(run!, '--trials', '800', '--option', 'preVote=true').baseline;
    const same = Array.from({ length: 100 }, () => toShuffled(values, random))
      .map((drawn) => compareSamples(drawn.slice(0, 40), drawn.slice(40, 80), 'unavailable'))
      .filter((outcome) => outcome !== 'helps' && outcome !== 'hurts').length;
    console.log(`${name}: same in ${same} of 100 draws from ${values.length} trials`);
    return same;
  });
  return counts.every((same) => same >= 95);
}

/** Returns the total time without an acknowledged write, from the first fault on. */
function measureOutageMs({ truth: { actions, writes } }: Run): number {
  const times = writes.map(([, ms]) => ms).filter((ms) => ms > actions[0]!.fromMs - GAP_MS_MIN);
  const gaps = times.toSorted((a, b) => a - b).map((ms, at, all) => ms - (all[at - 1] ?? ms));
  return gaps.filter((ms) => ms >= GAP_MS_MIN).reduce((sum, ms) => sum + ms, 0);
}

async function checkCase(name: string): Promise<boolean> {
  const version = versionOf(choosePrograms(['etcd'])[0]!)!;
  const recording = { name, program: 'etcd', version, case: name, logsJson: true };
  const { headline, baseline, changes } = askWhatIf(await recordRun(recording));
  console.log(`${name} on etcd ${version}: ${headline}`);
  const byValue = changes.toSorted((a, b) => a.value - b.value);
  const tried = [byValue[0]!, byValue.at(-1)!];
  const rounds: number[][] = [];
  while (rounds.length < REPEATS) {
    const delayMs = (rounds.length / REPEATS) * LONGER_TIMEOUT_MS;
    const runs = [baseline, ...tried].map((row) =>
      recordRun({ ...recording, delayMs, ...SETTINGS[row.name] }),
    );
    rounds.push((await Promise.all(runs)).map(measureOutageMs));
  }
  const listReal = (at: number): number[] => rounds.map((round) => round[at]!).sort((a, b) => a - b);
  const before = median(listReal(0))!;
  console.log(`    as it was: model ${baseline.valueText}, real ${listReal(0).join(' ')} ms`);
  const outcomes = tried.map((change, at) => {
    const after = median(listReal(at + 1))!;
    const isTwofold = after !== before && Math.max(after, before) >= 2 * Math.min(after, before);
    const holds = { helps: after < before, hurts: after > before, same: !isTwofold, unsafe: false }[
      change.verdict
    ];
    console.log(
      `${holds ? 'ok ' : 'NOT'} ${change.name} ${change.verdict}: model ${change.valueText}, real ${listReal(at + 1).join(' ')} ms`,
    );
    return holds;
  });
  return outcomes.every(Boolean);
}

const [part, ...cases] = process.argv.slice(2);
if (![undefined, 'chance', 'etcd', 'timers', 'planner'].includes(part))
  throw new Error(`Unknown part ${part}. Use chance, etcd, timers or planner.`);
const isWanted = (name: string): boolean => (part ?? name) === name;
const outcomes = isWanted('chance') ? [checkChance()] : [];
if (isWanted('planner')) outcomes.push(await checkPlannerAgreement(RESULTS));
if (isWanted('etcd'))
  for (const name of cases.length > 0 ? cases : CASES) outcomes.push(await checkCase(name));
if (isWanted('timers'))
  for await (const run of cases[0] === undefined ? recordTunedRuns() : readRuns(cases[0])) {
    writeRun(path.join(RESULTS, 'tuned'), run);
    outcomes.push(checkTunedRun(run, askWhatIf));
  }
if (outcomes.every(Boolean)) console.log('campaign passed');
else process.exitCode = 1;
