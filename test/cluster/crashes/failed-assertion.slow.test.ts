/** Tests a real node that stops on an assertion. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { planScenarioRun } from '../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { runScenario } from '../../../src-main/scenarios/run-scenario.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { withTraceQueries } from '../../../src-main/trace/reader/open.ts';
import { ASSERTION, FAILED_ASSERTION } from '../../outages/failed-assertion.ts';
import { formatScenario } from '../../outages/simulate-scenario.ts';

it('the diagnosis names the node and its message as a cause of the outage', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'failed-assertion-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  // A stall must last five times as long as the first write, which counts for up to 1 s on a busy machine.
  const steps = FAILED_ASSERTION.steps.with(-1, { after: '5500ms', end: 'run' });
  const text = formatScenario({ ...FAILED_ASSERTION, steps });
  const planned = planScenarioRun(parseScenario('assertion.yaml', text), { text, seed: 1 });
  const traceFile = path.join(folder, 'run.qlab');
  const result = await runScenario({ ...planned, folder, traceFile });
  expect(result.downUnasked).toMatchObject([{ node: 'n2', how: 'crash', error: ASSERTION }]);

  const { incidents, effects } = await withTraceQueries(traceFile, { foreign: false }, (ask) =>
    loadSummary(ask, null),
  );
  const outage = incidents.findLast(({ kind }) => kind === 'writes-stalled');
  const crash = outage?.causes.find(({ title }) => title === 'Crash of n2');
  expect(crash?.evidence[0]?.text).toContain(ASSERTION);
  expect(effects.at(-1)?.what).toContain(`n2 exited with the error “${ASSERTION}”.`);
});
