/**
 * The totals and lost writes of a run with many groups, which are counted without a trace, against the sums over a
 * trace of each group and the full audit of its disks.
 */
import path from 'node:path';
import { auditDisks } from '../../src-main/checks/disks/audit.ts';
import { readAckTimesAndElectionTerms } from '../../src-main/checks/disks/run-activity.ts';
import { toRunVerdict } from '../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { addDiskFindings, countWriteLosses } from '../../src-main/scenarios/check-finished-run.ts';
import { recordSimulatedScenario } from '../../src-main/scenarios/run-simulated.ts';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import type { GeneratedRun } from './generate-run.ts';
import type { Twin } from './twin.ts';

export const groupTotals: Twin = {
  name: 'group-totals',
  isForGroups: true,
  async compare(run, comparisons) {
    const { groups, messages, operations } = run.result!;
    const traced = [];
    for (let group = 0; group < groups!.count; group++) traced.push(await traceGroup(run, group));
    comparisons.equal('messages, traces', messages, sumFields(traced.map((one) => one.messages)));
    comparisons.equal(
      'messages with node heartbeats',
      groups!.messages,
      messages.sent + groups!.nodeHeartbeats,
    );
    // An operation that was never sent is in no group's trace.
    const { unsent: _unsent, ...sent } = operations;
    comparisons.equal(
      'operations, traces',
      sent,
      sumFields(traced.map((one) => ({ ...one.operations, ...one.losses }))),
    );

    const { checks, times } = traced[0].untraced;
    for (const [group, { losses, verdict }] of traced.entries()) {
      comparisons.equal(`losses of range ${group}, audit`, checks[group].losses, losses);
      comparisons.equal(`pass of range ${group}, trace`, checks[group].verdict.ok, verdict.ok);
    }
    const { writes } = traced[0].untraced.clients;
    comparisons.equal(
      'measured writes, traces',
      writes.count - writes.unsent,
      traced.reduce((sum, one) => sum + one.clients.writes.count, 0),
    );
    for (const name of ['acknowledgedNs', 'snapshotsInstalledNs'] as const)
      comparisons.equal(
        `${name}, traces`,
        sortTimes(times[name]!),
        sortTimes(traced.flatMap<unknown>((one) => one.times[name])),
      );
  },
};

/** Simulates the run again, and reads one group's answers from its trace and its disks. */
async function traceGroup({ plan, files }: GeneratedRun, group: number) {
  const traceFile = path.join(files.path, `group-${group}.qlab`);
  const { cluster, totals } = await recordSimulatedScenario({ ...plan!, traceFile, group });
  const trace = openTrace(traceFile);
  try {
    const info = { ...trace.query('info', {}), groups: undefined };
    const audit = auditDisks(traceFile, cluster.readDisks(group));
    const verdict = addDiskFindings(toRunVerdict(await checkTrace(traceFile)), audit, info);
    return {
      ...trace.query('totals', {}),
      verdict,
      losses: countWriteLosses(audit, verdict, info),
      clients: trace.query('clientMeasures', { ranges: [totals!.clients.window] }),
      times: readAckTimesAndElectionTerms(traceFile),
      untraced: totals!,
    };
  } finally {
    trace.close();
  }
}

/** A sum with an unknown part is unknown. */
function sumFields(rows: readonly Record<string, number | null>[]): object {
  const sum = (name: string) =>
    rows.some((row) => row[name] === null) ? null : rows.reduce((total, row) => total + row[name]!, 0);
  return Object.fromEntries(Object.keys(rows[0]).map((name) => [name, sum(name)]));
}

function sortTimes(times: readonly unknown[]): string[] {
  return times.map((time) => String(time)).sort();
}
