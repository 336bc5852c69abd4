/**
 * `npm run campaign -- stages [--passes N] [--failures N] [--at-once N] [--variants LIST] [STAGE|MISTAKE…]`: tests the
 * stages for programs (default: all) with `cluster/stages/raft-node.ts`.
 *
 * - Each correct program must pass each stage in all of `--passes` runs (default: 1).
 * - Each planted mistake must fail its stage, with the expected message, in all of `--failures` runs (default: 3).
 *   Without `--variants`, each of these runs numbers its log in another way.
 *
 * `--variants` sets the style of the node, with or without a mistake. LIST has commas between programs and `+` between
 * options that are combined, as in `no-op,pre-vote+short-timeouts`. The traces of unexpected results are kept in
 * `test/.results/stages`. To save CPU time, build first and set `QUORUM_LAB_CHILDREN=out/main`. Exits with 0 if
 * everything passed.
 */
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { listStages } from '../../src-main/scenarios/scenario.ts';
import {
  CORRECT_PROGRAMS,
  MISTAKES,
  NUMBERINGS,
  VARIANTS,
  type Mistake,
  type Variant,
} from '../cluster/stages/node-options.ts';
import { runStageTrial, writeRaftNode, type StageTrial } from '../cluster/stages/stage-trial.ts';
import { TEST_SEED } from '../support/seed.ts';

/** Three attempts with election timeouts of several seconds. */
const TRIAL_MS_MAX = 600_000;

/** Repeated runs of one trial. */
interface Series extends StageTrial {
  readonly name: string;
  readonly runs: number;
  asExpected: number;
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    passes: { type: 'string', default: '1' },
    failures: { type: 'string', default: '3' },
    'at-once': { type: 'string', default: '2' },
    variants: { type: 'string' },
  },
});

function exitWithUsageError(message: string): never {
  console.error(message);
  process.exit(2);
}

function readCount(flag: 'passes' | 'failures' | 'at-once', least: number): number {
  const count = Number(values[flag]);
  if (Number.isInteger(count) && count >= least) return count;
  return exitWithUsageError(`--${flag} must be a whole number of at least ${least}.`);
}

function readVariant(name: string): Variant {
  return (
    VARIANTS.find((one) => one === name) ??
    exitWithUsageError(`Unknown variant "${name}". Use ${VARIANTS.join(', ')}.`)
  );
}

const styles = values.variants?.split(',').map((style) => style.split('+').map(readVariant));
const mistakes = Object.keys(MISTAKES) as Mistake[];
const isChosen = (name: string): boolean => positionals.length === 0 || positionals.includes(name);

function listSeries(stage: string): Series[] {
  const correct = (isChosen(stage) ? (styles ?? CORRECT_PROGRAMS) : []).map((variants) => ({
    name: variants.join('+'),
    variants,
    runs: readCount('passes', 0),
  }));
  const planted = mistakes
    .filter((mistake) => MISTAKES[mistake].stage === stage && (isChosen(stage) || isChosen(mistake)))
    .flatMap((mistake) =>
      (styles ?? [[]]).map((variants) => ({
        name: [mistake, ...variants].join('+'),
        variants,
        mistake,
        runs: readCount('failures', 0),
      })),
    );
  return [...correct, ...planted]
    .filter(({ runs }) => runs > 0)
    .map((one) => ({ ...one, stage, asExpected: 0 }));
}

const stages = listStages().map(({ name }) => name);
const unknown = positionals.find((name) => ![...stages, ...mistakes].includes(name));
if (unknown !== undefined)
  exitWithUsageError(`Unknown name "${unknown}". Use a mistake, or one of ${stages.join(', ')}.`);
const allSeries = stages.flatMap(listSeries);
if (allSeries.length === 0) exitWithUsageError('These counts leave nothing to run.');

const folder = path.join(import.meta.dirname, '../.results/stages');
mkdirSync(folder, { recursive: true });
const node = writeRaftNode(folder);

// The first run of every series comes first, so that a broken stage shows early.
const queue = allSeries
  .flatMap((series) => Array.from({ length: series.runs }, (_, at) => ({ series, run: at + 1 })))
  .sort((a, b) => a.run - b.run);

/** Takes the numberings in turn. The paper's has no option. */
function pickNumbering(mistake: Mistake, seed: number): Variant[] {
  const at = (mistakes.indexOf(mistake) + seed) % (NUMBERINGS.length + 1);
  return NUMBERINGS.slice(at, at + 1);
}

async function work(): Promise<void> {
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const { series, run } = next;
    const traceFile = path.join(folder, `${series.stage}-${series.name}-${run}.qlab`);
    rmSync(traceFile, { force: true });
    const seed = TEST_SEED + run - 1;
    const numbering = styles === undefined && series.mistake ? pickNumbering(series.mistake, seed) : [];
    const trial = { ...series, seed, variants: [...(series.variants ?? []), ...numbering] };
    const { isExpected, said } = await runStageTrial(trial, node, traceFile, TRIAL_MS_MAX).catch(
      (error: unknown) => ({
        isExpected: false,
        said: String(error),
      }),
    );
    const name = [series.name, ...numbering].join('+');
    console.error(`${series.stage}, ${name}, run ${run}${isExpected ? '' : ' UNEXPECTED'}: ${said}`);
    if (!isExpected) continue;
    series.asExpected++;
    rmSync(traceFile, { force: true });
  }
}

await Promise.all(Array.from({ length: readCount('at-once', 1) }, work));

for (const { stage, name, mistake, asExpected, runs } of allSeries) {
  const tally = `${mistake === undefined ? 'passed' : 'caught'} ${asExpected}/${runs}`;
  console.log(`${stage.padEnd(13)}${name} ${tally}${asExpected < runs ? ' (TOO FEW)' : ''}`);
}
const isOk = allSeries.every(({ asExpected, runs }) => asExpected === runs);
console.log(isOk ? 'campaign passed' : `campaign FAILED; the traces are in ${folder}`);
process.exitCode = isOk ? 0 : 1;
