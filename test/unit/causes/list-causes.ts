/** Reads the causes of a trace's incidents in a form that is easy to compare. */
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import type { Incident } from '../../../src-main/formats/model/incidents.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';

/** @param info Replaces fields of the trace's `info`. */
export async function loadIncidents(file: string, info = {}): Promise<readonly Incident[]> {
  const trace = openTrace(file);
  try {
    const ask = async (name, params) =>
      name === 'info' ? { ...trace.query(name, params), ...info } : trace.query(name, params);
    return (await loadSummary(ask, null)).incidents;
  } finally {
    trace.close();
  }
}

/** Returns texts such as `slow-disk n1 likely`, or `unknown`. */
export function listCauses(incident: Incident | undefined): string[] | undefined {
  return incident?.causes.map(({ kind, node, certainty }) =>
    kind === 'unknown' ? kind : `${kind} ${node} ${certainty}`,
  );
}
