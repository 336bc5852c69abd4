/**
 * `npm run campaign -- outages [--episodes N] [--kind KIND] [--healthy N] [--scripted N] [--first-seed N]`: checks
 * outages and their causes on N generated runs of each kind (see `test/outages`). It prints each mistake with its scenario, and exits
 * with 1 if a rate is below its target.
 */
import { parseArgs } from 'node:util';
import { EPISODE_KINDS, generateEpisode, toScenario } from '../outages/generate-episode.ts';
import { findFalseOutage } from '../outages/healthy-runs.ts';
import { judgeEpisode, type Judgement } from '../outages/judge-episode.ts';
import { judgeScriptedWrites, type ScriptJudgement } from '../outages/scripted-writes.ts';
import { formatScenario } from '../outages/simulate-scenario.ts';
import { TEST_SEED } from '../support/seed.ts';

const TARGETS = [
  ['causes', 'the named causes are right', 0.95],
  ['certainty', 'no harmless fault is called logged', 1],
  ['recovery', 'no run that ends without commits is called recovered', 1],
  ['length', 'the outages agree within 10% or one client timeout', 1],
  ['ranges', 'the overview of the ranges agrees with the trace', 1],
] as const;

const SCRIPT_TARGETS = [
  ['unknownCause', 'every outage has a known cause'],
  ['falseOutage', 'no write succeeds in an outage'],
  ['missedOutage', 'a write succeeds outside the outages'],
] as const;

const { values } = parseArgs({
  options: {
    episodes: { type: 'string', default: '200' },
    kind: { type: 'string' },
    healthy: { type: 'string', default: '50' },
    scripted: { type: 'string', default: '100' },
    'first-seed': { type: 'string', default: String(TEST_SEED) },
  },
});
const kinds = EPISODE_KINDS.filter((kind) => kind === (values.kind ?? kind));
if (kinds.length === 0) throw new Error(`--kind must be one of ${EPISODE_KINDS.join(', ')}.`);
const listSeeds = (count: string): number[] =>
  Array.from({ length: Number(count) }, (_, index) => Number(values['first-seed']) + index);

function report(what: string, results: readonly (string | undefined)[], target: number): void {
  const right = results.filter((mistake) => mistake === undefined).length;
  const isMet = right >= target * results.length;
  console.log(`${isMet ? 'ok ' : 'NOT'} ${what} in ${right} of ${results.length}`);
  if (!isMet) process.exitCode = 1;
}

for (const kind of kinds) {
  const judgements: Judgement[] = [];
  for (const seed of listSeeds(values.episodes)) {
    const episode = await generateEpisode(seed, kind);
    const judgement = await judgeEpisode(episode);
    judgements.push(judgement);
    const mistakes = TARGETS.flatMap(([name]) =>
      judgement[name] ? `${kind} seed ${seed}, ${name}: ${judgement[name]}` : [],
    );
    if (mistakes.length > 0)
      console.log(`${mistakes.join('\n')}\n  ${formatScenario(toScenario(episode, episode.faults))}`);
  }
  console.log(
    `${kind}: the clients saw an outage in ${judgements.filter(({ hasOutage }) => hasOutage).length} episodes.`,
  );
  for (const [name, what, target] of TARGETS)
    report(
      what,
      judgements.map((judgement) => judgement[name]),
      target,
    );
}
const headlines: (string | undefined)[] = [];
for (const seed of listSeeds(values.healthy)) {
  headlines.push(await findFalseOutage(seed));
  if (headlines.at(-1)) console.log(`healthy seed ${seed}: ${headlines.at(-1)}`);
}
report('a healthy run has no outage', headlines, 1);
const scripts: ScriptJudgement[] = [];
for (const seed of listSeeds(values.scripted)) {
  const judgement = await judgeScriptedWrites(seed);
  scripts.push(judgement);
  const mistakes = SCRIPT_TARGETS.flatMap(([name]) => judgement[name] ?? []);
  if (mistakes.length > 0)
    console.log(`scripted seed ${seed}: ${mistakes.join('; ')}\n  ${judgement.scenario}`);
}
console.log(`scripted: ${scripts.filter(({ outages }) => outages > 0).length} runs had an outage.`);
for (const [name, what] of SCRIPT_TARGETS)
  report(
    what,
    scripts.map((judgement) => judgement[name]),
    1,
  );
