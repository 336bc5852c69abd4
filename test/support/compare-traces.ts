/** Compares two traces as the Compare view does. */
import { compareClients } from '../../src-main/explain/comparison/compare-clients.ts';
import { describeComparison } from '../../src-main/explain/comparison/describe-comparison.ts';
import { describeDifferences } from '../../src-main/explain/comparison/describe-differences.ts';
import { findForkPoints } from '../../src-main/explain/comparison/find-fork-points.ts';
import { loadComparedRun } from '../../src-main/explain/comparison/load-compared-run.ts';
import type { TraceQueryFunction } from '../../src-main/trace/model/queries/query-function.ts';
import { withTraceQueries } from '../../src-main/trace/reader/open.ts';

export function queryTraceFile<T>(file: string, use: (ask: TraceQueryFunction) => Promise<T>): Promise<T> {
  return withTraceQueries(file, { foreign: false }, use);
}

export async function listFaults(file: string) {
  return (await queryTraceFile(file, (ask) => ask('faults', {}))).faults;
}

/** Returns the results and the sentences of a comparison of two traces. */
export async function compareTraces(fileA: string, fileB: string) {
  const readInfo = (file: string) => queryTraceFile(file, (ask) => ask('info', {}));
  const forkNs = findForkPoints(await readInfo(fileA), await readInfo(fileB));
  const load = (file: string, fromNs?: number) =>
    queryTraceFile(file, async (ask) => ({
      ...(await loadComparedRun(ask, undefined, fromNs)),
      verdict: null,
    }));
  const [a, b] = [await load(fileA, forkNs?.a), await load(fileB, forkNs?.b)];
  const plain = (text: string): string => text.replace(/\s/g, ' ');
  const { notRepeated, differences } = describeDifferences(a, b);
  return {
    a,
    b,
    sentence: plain(describeComparison(compareClients(a, b))),
    notRepeated: notRepeated.map(plain),
    differences: differences.map(plain),
  };
}
