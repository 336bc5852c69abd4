/**
 * Checks the answers of the question form.
 *
 * - `npm run campaign -- questions real` runs each parameter of the cluster in the simulation and on real processes, and stores the
 *   medians for the manual. The changes must agree, unless the simulated result shows a limit. It needs a quiet machine.
 * - `npm run campaign -- questions cost` runs every pair with its default values, for three cluster sizes where it can.
 *   None may take more CPU time than `election-latency` with 100 trials.
 * - `npm run campaign -- questions clauses` runs one trial of every row, for every pair with every "when" clause.
 */
import { writeFileSync } from 'node:fs';
import { createQuestion } from '../../src-main/experiments/questions/create-question.ts';
import { formatQuestion } from '../../src-main/experiments/questions/describe-question.ts';
import { runSimulatedTrial } from '../../src-main/experiments/trials/simulated-trial.ts';
import { ask, runInNewFolder, toExperiment } from '../questions/ask.ts';
import { CASES, COMPARISONS_FILE, getChangeRatio, listProblems } from '../questions/comparisons.ts';
import { listClauses, PAIRS } from '../questions/list-questions.ts';

async function compareWithProcesses() {
  const comparisons = [];
  for (const { parameter, measure, values, realTrials } of CASES) {
    const question = createQuestion(measure, parameter, { values });
    const { results } = await ask(question);
    const real = await ask({ ...question, setup: { ...question.setup, trials: realTrials } }, 'process');
    const [{ id, unit }] = results.measures;
    const readMedians = ({ points }) =>
      points.map(({ figures }) => Number(figures[id].median.toPrecision(4)));
    const { seconds, trials } = results.realRuns[id];
    const comparison = {
      parameter,
      measure,
      unit,
      values,
      simulated: readMedians(results),
      real: readMedians(real.results),
      realTrials,
      limits: results.limits[id].map((limit) => limit.id),
      estimatedSeconds: Math.round((seconds * realTrials) / trials),
      realSeconds: Math.round(real.seconds),
    };
    console.log(JSON.stringify(comparison), `ratio ${getChangeRatio(comparison).toFixed(2)}`);
    comparisons.push(comparison);
  }
  writeFileSync(COMPARISONS_FILE, `${JSON.stringify(comparisons, null, 2)}\n`);
  return listProblems(comparisons);
}

async function measureCosts() {
  const reference = await runInNewFolder(() => ({
    name: 'election-latency',
    engine: 'simulation',
    trials: 100,
  }));
  console.log(`election-latency took ${reference.cpuSeconds.toFixed(1)} s of CPU time.`);
  const problems = [];
  for (const [measure, parameter] of PAIRS) {
    const question = createQuestion(measure, parameter, { series: 'nodes' });
    const ratio = (await ask(question)).cpuSeconds / reference.cpuSeconds;
    console.log(`${ratio.toFixed(2)}  ${formatQuestion(question)}`);
    if (ratio > 1) problems.push(`"${formatQuestion(question)}" is too slow`);
  }
  return problems;
}

async function runClauses() {
  const problems = [];
  for (const question of PAIRS.flatMap((pair) => listClauses(...pair))) {
    const experiment = toExperiment(question);
    for (const point of experiment.chosen) {
      const { failure, readings } = await runSimulatedTrial(experiment, { point, number: 1 });
      if (failure !== null || readings[experiment.measures[0]] === null)
        problems.push(`"${formatQuestion(question)}" has no value in row ${point + 1}: ${failure}`);
    }
  }
  return problems;
}

const run = { real: compareWithProcesses, cost: measureCosts, clauses: runClauses }[process.argv[2]];
if (run === undefined) throw new Error('Name a part: real, cost or clauses.');
const problems = await run();
console.log(problems.join('\n') || 'campaign passed');
if (problems.length > 0) process.exitCode = 1;
