/** Checks `lostWrites` of `measures.sql` on the kinds of run that the twin `lost-writes` does not get. */
import { expect, it } from 'vitest';
import { LOST_WRITES_SQL } from '../../../../src-main/experiments/measures/lost-writes-sql.ts';
import { planScenarioRun } from '../../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { evaluateSimulatedRun, withSimulatedTrace } from '../../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { openDatabase } from '../../../../src-main/trace/sqlite.ts';
import { writeRecoveryScenario, type Recovery } from '../../scenarios/recovery/lost-quorum.ts';

/** Returns the count of the run, and that of the SQL after `change` has edited the trace. */
function count(recovery: Recovery, change = ''): Promise<{ lost: number | null; sql: unknown }> {
  const text = writeRecoveryScenario(recovery);
  const plan = planScenarioRun(parseScenario('recovery.yaml', text), { text, seed: 1 });
  return withSimulatedTrace(plan, async (run) => {
    const { operations } = await evaluateSimulatedRun(run);
    const database = openDatabase(run.traceFile);
    try {
      return { lost: operations.lost, sql: database.exec(change).prepare(LOST_WRITES_SQL).pluck().get() };
    } finally {
      database.close();
    }
  });
}

it.each<Omit<Recovery, 'survivor'>>([
  {},
  { options: { snapshotEveryEntries: 10, snapshotKeepEntries: 2 } },
  { before: [{ delay: { on: 'from n3', by: '30ms' } }, { wait: '3 writes acknowledged' }] },
  { after: [{ kill: 'n3' }, { forceNewCluster: 'n1' }, { wait: '5 writes acknowledged' }] },
])('counts the writes that a forced new cluster discards: %j', async (variant) => {
  const { lost, sql } = await count({ ...variant, survivor: 'n1' });
  expect(lost).toBeGreaterThan(5);
  expect(sql).toBe(lost);
});

it('counts none if the survivor knows of every commit', async () => {
  expect(await count({ survivor: 'n2', isQuiet: true })).toEqual({ lost: 0, sql: 0 });
});

it('is null if the trace does not record the logs', async () => {
  const change = "UPDATE coverage SET extent = 'none' WHERE aspect = 'logs'";
  expect((await count({ survivor: 'n1' }, change)).sql).toBeNull();
});
