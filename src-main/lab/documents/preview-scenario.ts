/** Simulates a scenario for the editor, with the code of `run --engine simulation` and of Summary. */
import path from 'node:path';
import { isNode, parseDocument } from 'yaml';
import type { PreviewedStep, ScenarioPreview } from '../../api/document-types.ts';
import { BOUNDED_SEARCH_LIMITS } from '../../checks/judge/judge.ts';
import { checkTrace } from '../../checks/trace/check-trace.ts';
import { loadSummaryPicture } from '../../explain/summary-layout/lane-picture.ts';
import { loadSummary } from '../../explain/summary/load-summary.ts';
import { formatCount } from '../../explain/wording/format.ts';
import { findRestartHint } from '../../scenarios/forking/restart-hint.ts';
import type { ScenarioStep } from '../../scenarios/language/step.ts';
import { findEngineObstacle, type EngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { isSkipped } from '../../scenarios/performing/expectation-result.ts';
import { findStepPaths } from '../../scenarios/language/step-paths.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { evaluateSimulatedRun, recordSimulatedScenario } from '../../scenarios/run-simulated.ts';
import { readScenarioText, type Scenario } from '../../scenarios/scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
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
  const run = planScenarioRun(scenario, { text, seed });
  const traceFile = path.join(folder, 'preview.qlab');
  const steps = locateSteps(source, scenario);
  let events = 0;
  const recorded = await recordSimulatedScenario({
    ...run,
    source,
    traceFile,
    onEvent: () => events++,
    onSimulated: () => {
      if (events > eventsMax)
        throw new Error(describeOversizedPreview(`recorded more than ${formatCount(eventsMax)} events`));
    },
    onStep: (step, fromMs, toMs) =>
      steps.get(step)?.spans.push({ fromNs: Math.round(fromMs * 1e6), toNs: Math.round(toMs * 1e6) }),
  });
  const check = await checkTrace(traceFile, { limits: BOUNDED_SEARCH_LIMITS, fed: recorded.rules });
  const result = await evaluateSimulatedRun({ ...recorded, check });
  const { failure, expectations, violations } = result;
  const optionHint = await findRestartHint(run, result);
  // The evaluation compares the disks, and adds what it finds there to the trace.
  const lastCheck = violations === 0 ? check : await checkTrace(traceFile, { limits: BOUNDED_SEARCH_LIMITS });
  return withTraceQueries(traceFile, { foreign: false }, async (ask) => {
    const info = await ask('info', {});
    const summary = await loadSummary(ask, lastCheck);
    return {
      headline: summary.headline,
      info,
      picture: await loadSummaryPicture(ask, info, summary),
      failure,
      ...(optionHint && { optionHint }),
      expectations: expectations.map((one) => ({
        text: one.text,
        measured: one.measured,
        isMet: one.judged === false || isSkipped(one) ? null : one.met,
      })),
      steps: [...steps.values()],
    };
  });
}

function explainWhyNotSimulated(scenario: Scenario): string | undefined {
  const system = readSystem(scenario.cluster.system);
  const obstacle = findEngineObstacle(scenario, system, 'simulation');
  const reasons: Record<EngineObstacle, string> = {
    system: `it runs ${system.needsProgram ? 'your own program' : `the real ${system.name}`}`,
    engines: 'its “engines” allow only real processes',
    bug: `the bug ${scenario.bug} needs real disks`,
  };
  return obstacle && reasons[obstacle];
}

/** Finds each step in the text, except those that only a YAML alias refers to. */
function locateSteps(text: string, scenario: Scenario): Map<ScenarioStep, PreviewedStep> {
  const document = parseDocument(text);
  const found = new Map<ScenarioStep, PreviewedStep>();
  for (const [step, stepPath] of findStepPaths(scenario.steps)) {
    const node = document.getIn(stepPath, true);
    if (isNode(node) && node.range)
      found.set(step, { from: node.range[0], to: text.slice(0, node.range[1]).trimEnd().length, spans: [] });
  }
  return found;
}
