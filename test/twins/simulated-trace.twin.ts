/** The trace and the check that a simulation makes while it runs, against those made from its events in spools. */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { SimulatedEventSpoolWriter } from '../../src-main/bench/simulated-spools.ts';
import type { TraceCheckResult } from '../../src-main/checks/model/verdict.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { recordSimulatedScenario } from '../../src-main/scenarios/run-simulated.ts';
import { TraceRecording } from '../../src-main/trace/recorder/recording.ts';
import { listTableNames } from '../../src-main/trace/schema.ts';
import { compareTables } from './tables.ts';
import type { Twin } from './twin.ts';

const TABLES = listTableNames().filter((table) => !['run', 'spool'].includes(table));
const RUN = 'SELECT status, duration_ns, events, messages, operations, gaps FROM run';

const withoutTimes = (check: TraceCheckResult) => ({
  ...check,
  ms: 0,
  linearizability: { ...check.linearizability, ms: 0 },
});

export const simulatedTrace: Twin = {
  name: 'simulated-trace',
  appliesTo: ({ kind }) => kind === 'simulation',
  async compare({ plan, files }, comparisons) {
    const [folder, direct, spooled] = ['spools', 'direct.qlab', 'spooled.qlab'].map((name) =>
      path.join(files.path, name),
    );
    mkdirSync(folder);
    const spools = new SimulatedEventSpoolWriter(folder, true);
    const { rules } = await recordSimulatedScenario({
      ...plan!,
      traceFile: direct,
      onEvent: (event) => spools.take(event),
    });
    spools.close();
    await TraceRecording.make(spooled, folder, plan!.header).close('complete', null);
    compareTables('the direct and the spooled trace', direct, spooled, [RUN, ...TABLES], comparisons);
    comparisons.equal(
      'the check during the run and of the trace',
      withoutTimes(await checkTrace(direct, { fed: rules })),
      withoutTimes(await checkTrace(spooled)),
    );
  },
};
