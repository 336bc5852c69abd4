/** Compares the outages, the causes and the What if plan of scenarios that have the same run. */
import { InvalidChangeError } from '../../src-main/experiments/what-if/incident-model.ts';
import { planExperiment, type WhatIfRequest } from '../../src-main/experiments/what-if/plan-experiment.ts';
import { IDLE_FAULTS_ASSUMPTION } from '../../src-main/lab/what-if/idle-faults.ts';
import { modelRun } from '../../src-main/lab/what-if/model-run.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { generateEqualMemberships, generateEqualScenarios } from './rewrite-scenario.ts';
import { diagnoseScenario, listEvents, queryScenario } from './simulate-scenario.ts';

/** Returns a description of each difference. */
export async function compareRewrites(seed: number): Promise<string[]> {
  const { plain, rewritten } = generateEqualScenarios(seed);
  const [one, other] = [await answer(plain, seed), await answer(rewritten, seed)];
  const differences = Object.keys({ ...one, ...other }).flatMap((name) => {
    const [first, second] = [one, other].map((answers) => JSON.stringify(answers[name]));
    return first === second ? [] : `${name}: ${first}, but rewritten ${second}`;
  });
  // A change of the membership shifts all later times, so only the existence of a stall can be compared.
  const stalls: boolean[] = [];
  for (const fields of generateEqualMemberships(seed))
    stalls.push((await diagnoseScenario(fields, seed)).outages.some(({ kind }) => kind === 'stall'));
  if (new Set(stalls).size > 1)
    differences.push(`a stall with no change, after remove and after add: ${stalls.join(', ')}`);
  return differences;
}

async function answer(
  fields: { cluster: { nodes: number } },
  seed: number,
): Promise<Record<string, unknown>> {
  const { outages, summary, model } = await queryScenario(fields, seed, async (ask) => ({
    outages: (await ask('outages', {})).outages,
    summary: await loadSummary(ask, null),
    model: await modelRun(ask, { isScenario: true }),
  }));
  const incidents = summary.incidents.filter(({ outage }) => outage !== null);
  const { isSlowdown, isEndless, cause, delays, skippedMs } = model;
  const answers: Record<string, unknown> = {
    outages: outages.map(({ kind, fromNs, toNs }) => [
      kind,
      Math.round(fromNs / 1e5),
      toNs && Math.round(toNs / 1e5),
    ]),
    recovered: summary.recovered,
    causes: incidents.map(({ causes }) =>
      causes.map(({ title, role, certainty }) => [title, role, certainty]),
    ),
    model: { isSlowdown, isEndless, cause, delays, skippedMs },
  };
  // The scenario's own steps and its recorded times are planned separately, because What if may use either.
  for (const [at, scenario] of model.scenarios.entries())
    for (const change of fields.cluster.nodes === 5 ? [undefined, { nodes: 3 }] : [undefined])
      answers[`plan ${at + 1} for ${change ? 'three members' : 'the usual changes'}`] = await describePlan({
        model: { ...model, isEndless: false, scenarios: [scenario] },
        change,
      });
  return answers;
}

async function describePlan(request: WhatIfRequest) {
  try {
    const { assumptions, skipped, untried, changes } = await planExperiment(request);
    return {
      resized: await observeDraft(changes.at(-1)!.draft),
      assumptions: assumptions.filter((sentence) => sentence !== IDLE_FAULTS_ASSUMPTION),
      changes: changes.map(({ name, detail, notes }) => [name, detail, notes]),
      untried: [...skipped, ...untried],
    };
  } catch (error) {
    if (error instanceof InvalidChangeError) return error.message;
    throw error;
  }
}

/** Runs the scenario of one setting, and returns its load and its faults. */
async function observeDraft(draft: object) {
  const events = await listEvents(draft, 1);
  const faults = events.flatMap((event) => {
    if (event.kind !== 'fault-started') return [];
    const end = events.find((other) => other.kind === 'fault-ended' && other.fault === event.fault);
    return `${event.type} ${event.targets.toSorted()} from ${Math.round(event.atNs / 1e6)} to ${end && Math.round(end.atNs / 1e6)}`;
  });
  const load = events.find(
    (event) => event.kind === 'operator' && event.command.kind === 'workload',
  )?.command;
  return { load, faults: faults.sort() };
}
