/** Writes scenarios that start from given logs. */
import { toLogsField } from '../../../../src-main/scenarios/language/given-logs-field.ts';

type Logs = readonly (readonly number[])[];

export function scenarioOf(logs: Logs, steps: readonly object[] = [], more: object = {}): string {
  const head = { format: 'quorum-lab/scenario', version: 1, title: 'Given logs' };
  return JSON.stringify({ ...head, cluster: { logs: toLogsField(logs) }, steps, ...more });
}

/** A step that expects exactly these logs. */
export function expectLogs(logs: Logs): object {
  return { expect: logs.map((terms, node) => ({ log: { node: `n${node + 1}`, terms } })) };
}
