/** Asks the lab for its diagnosis of some logs, in this process. */
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { ExchangeError } from '../../../src-main/formats/files/exchange-error.ts';
import type { IncidentSummary } from '../../../src-main/formats/model/incidents.ts';
import type { TraceInfo } from '../../../src-main/trace/model/queries/queries.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { writeLogs, type Logs } from './stored-runs.ts';

export interface Diagnosis {
  readonly summary: IncidentSummary;
  readonly info: TraceInfo;
  readonly nodes: readonly string[];
  /** The start and the end of the trace, in milliseconds since the epoch. */
  readonly fromMs: number;
  readonly toMs: number;
}

/** Returns undefined if the lab refuses the logs, as it does if it recognizes none of their lines. */
export async function diagnose(logs: Logs): Promise<Diagnosis | undefined> {
  const folder = new ExchangeFolder();
  try {
    const input = folder.file('logs');
    writeLogs(input, logs);
    const trace = openTrace((await folder.imported(input)).out);
    try {
      const info = trace.query('info', {});
      const { nodes, startedAt, durationNs } = info;
      const summary = await loadSummary(async (name, params) => trace.query(name, params), null);
      const fromMs = Date.parse(startedAt);
      return { summary, info, nodes, fromMs, toMs: fromMs + durationNs / 1e6 };
    } finally {
      trace.close();
    }
  } catch (error) {
    if (error instanceof ExchangeError) return undefined;
    throw error;
  } finally {
    folder.remove();
  }
}
