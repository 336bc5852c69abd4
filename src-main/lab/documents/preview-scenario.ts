/** Simulates a scenario for the editor, with the code of `run --engine simulation` and of Summary. */
import path from 'node:path';
import { isNode, parseDocument } from 'yaml';
import type { PreviewedStep, ScenarioPreview } from '../../api/document-types.ts';
import { BOUNDED_SEARCH_LIMITS } from '../../checks/judge/judge.ts';
import { checkTrace } from '../../checks/trace/check-trace.ts';
import { sortWorstFirst } from '../../explain/summary-layout/incident-table.ts';
import { loadLanePicture } from '../../explain/summary-layout/lane-picture.ts';
import { loadSummary } from '../../explain/summary/load-summary.ts';
import { formatCount } from '../../explain/wording/format.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { findRestartHint } from '../../scenarios/forking/restart-hint.ts';
import { createRunHeader } from '../../scenarios/header.ts';
import type { ScenarioStep } from '../../scenarios/language/step.ts';
import { evaluateSimulatedRun, recordSimulatedScenario } from '../../scenarios/run-simulated.ts';
import { readScenarioText, type Scenario } from '../../scenarios/scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import { SIMULATED_BUGS } from '../../simulation/schedule/bias.ts';
import { withTraceQueries } from '../../trace/reader/open.ts';
import { describeOversizedPreview } from './preview-messages.ts';

const EVENTS_MAX = 500_000;

/**
 * Rejects with a user-facing message if the scenario is too large or cannot be simulated.
 * @param folder Receives the trace, which the caller removes.
 */
export async function previewScenario(
  source: string,
  seed: number,
  folder: string,
  eventsMax = EVENTS_MAX,
): Promise<ScenarioPreview> {
  const { scenario, text } = readScenarioText('scenario.yaml', source);
  const obstacle = explainWhyNotSimulated(scenario);
  if (obstacle !== undefined) throw new Error(`This scenario cannot be simulated, because ${obstacle}.`);
  const { protocol, profile, options } = resolveClusterSetup(scenario, {});
  const { title, cluster } = scenario;
  const bug = scenario.bug === undefined ? {} : { bug: scenario.bug };
  const traceFile = path.join(folder, 'preview.qlab');
  const steps = locateSteps(source, scenario);
  let events = 0;
  const run = {
    scenario,
    header: createRunHeader({
      title,
      protocol,
      profile,
      options,
      nodes: cluster.nodes,
      seed,
      scenario: text,
      ...bug,
    }),
    options,
    ...bug,
  };
  const recorded = await recordSimulatedScenario({
    ...run,
    folder,
    traceFile,
    onEvent: () => events++,
    onSimulated: () => {
      if (events > eventsMax)
        throw new Error(describeOversizedPreview(`recorded more than ${formatCount(eventsMax)} events`));
    },
    onStep: (step, fromMs, toMs) =>
      steps.get(step)?.spans.push({ fromNs: Math.round(fromMs * 1e6), toNs: Math.round(toMs * 1e6) }),
  });
  const check = await checkTrace(traceFile, { limits: BOUNDED_SEARCH_LIMITS });
  const result = await evaluateSimulatedRun({ ...recorded, check });
  const { failure, expectations, violations } = result;
  const optionHint = await findRestartHint(run, result);
  // The evaluation compares the disks, and adds what it finds there to the trace.
  const lastCheck = violations === 0 ? check : await checkTrace(traceFile, { limits: BOUNDED_SEARCH_LIMITS });
  return withTraceQueries(traceFile, { foreign: false }, async (ask) => {
    const info = await ask('info', {});
    const { headline, incidents } = await loadSummary(ask, lastCheck);
    return {
      headline,
      info,
      picture: await loadLanePicture(ask, info, sortWorstFirst(incidents, info)),
      failure,
      ...(optionHint && { optionHint }),
      expectations: expectations.map((one) => ({
        text: one.text,
        measured: one.measured,
        isMet: one.judged === false || one.skipped ? null : one.met,
      })),
      steps: [...steps.values()],
    };
  });
}

function explainWhyNotSimulated({ cluster, engines, bug }: Scenario): string | undefined {
  const { name, needsProgram, abilities } = readSystem(cluster.system);
  if (abilities.simulation !== undefined)
    return `it runs ${needsProgram ? 'your own program' : `the real ${name}`}`;
  if (!engines.includes('simulation')) return 'its “engines” allow only real processes';
  if (bug !== undefined && !SIMULATED_BUGS.some((known) => known === bug))
    return `the bug ${bug} needs real disks`;
  return undefined;
}

/** Finds each step in the text, except those that only a YAML alias refers to. */
function locateSteps(text: string, scenario: Scenario): Map<ScenarioStep, PreviewedStep> {
  const document = parseDocument(text);
  const found = new Map<ScenarioStep, PreviewedStep>();
  function visit(steps: readonly ScenarioStep[], list: readonly (string | number)[]): void {
    for (const [at, step] of steps.entries()) {
      const node = document.getIn([...list, at], true);
      if (isNode(node) && node.range)
        found.set(step, {
          from: node.range[0],
          to: text.slice(0, node.range[1]).trimEnd().length,
          spans: [],
        });
      visit(step.repeat?.steps ?? [], [...list, at, 'repeat', 'steps']);
      for (const [branch, block] of (step.parallel ?? []).entries())
        visit(block, [...list, at, 'parallel', branch]);
    }
  }
  visit(scenario.steps, ['steps']);
  return found;
}
