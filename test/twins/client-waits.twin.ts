/** How long clients waited, as the elections, the result of `run` and a plain sweep over the operations give it. */
import { getMeasuredEndNs } from '../../src-main/api/index.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import type { Twin } from './twin.ts';

interface Call {
  fromNs: number;
  toNs: number;
  isAnswered: number;
}

/** Returns the time between two instants in which any call was in flight. The calls are ordered by their start. */
function sumInFlightNs(calls: readonly Call[], fromNs: number, toNs: number): number {
  let [sumNs, countedNs] = [0, fromNs];
  for (const call of calls) {
    const endNs = Math.min(call.toNs, toNs);
    sumNs += Math.max(endNs - Math.max(call.fromNs, countedNs), 0);
    countedNs = Math.max(countedNs, endNs);
  }
  return sumNs;
}

function readCalls(traceFile: string): Call[] {
  const database = openDatabase(traceFile, { readonly: true });
  try {
    const sql = `SELECT invoked_ns AS fromNs, completed_ns AS toNs,
      outcome = 'ok' OR (call = 'cas' AND outcome = 'fail' AND log_index IS NOT NULL) AS isAnswered
      FROM operation WHERE completed_ns IS NOT NULL ORDER BY invoked_ns`;
    return database.prepare(sql).all() as Call[];
  } finally {
    database.close();
  }
}

export const clientWaits: Twin = {
  name: 'client-waits',
  appliesTo: ({ kind }) => kind === 'simulation' || kind === 'process',
  compare({ trace, traceFile, info, result }, comparisons) {
    const { unanswered } = trace.query('keyMoments', {});
    const longestMs = result!.longestDowntime?.ms ?? 0;
    comparisons.equal('longest wait: run --json, Latency', longestMs, (unanswered?.waitedNs ?? 0) / 1e6);
    const calls = readCalls(traceFile);
    const answersNs = calls.filter(({ isAnswered }) => isAnswered).map(({ toNs }) => toNs);
    if (unanswered !== null) {
      const { fromNs, toNs, waitedNs } = unanswered;
      comparisons.equal(
        'longest wait: Latency, the operations',
        waitedNs,
        sumInFlightNs(calls, fromNs, toNs),
      );
      const within = answersNs.filter((ns) => fromNs < ns && ns < toNs);
      comparisons.equal('the answers during the longest wait', within, []);
    }
    // The longest wait ends with the last step, but that of an election may end in the shutdown.
    const lastNs = Math.max(...answersNs.filter((ns) => ns <= getMeasuredEndNs(info)));
    for (const { term, electedNs, firstCommitNs, downtimeMs } of trace.query('elections', {}).elections)
      if (downtimeMs !== null && (firstCommitNs ?? electedNs) < lastNs)
        comparisons.assert(`term ${term}: downtimeMs <= longestDowntime.ms`, downtimeMs <= longestMs, {
          downtimeMs,
          longestMs,
        });
  },
};
