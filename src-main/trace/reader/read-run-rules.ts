import { findRunRules, type ChangedRulesField } from '../model/run-rules.ts';
import type { QueryableTrace } from './queryable-trace.ts';
import { buildOversizedValueCondition } from './value-size.ts';

const CHANGES_MAX = 100;

/** Reads the rules with which a run started, and the `timeout` rules that its steps and forks set. */
export function readRunRules(trace: QueryableTrace, startOptions: object): ChangedRulesField {
  const timeouts = trace
    .statement(
      `SELECT at_ns AS atNs, body ->> '$.command.options.rules.timeout' AS expression
      FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND source = 'lab' AND NOT ${buildOversizedValueCondition('body')} AND json_valid(body)
        AND body ->> '$.command.kind' = 'set-options' AND body ->> '$.refused' IS NULL AND expression IS NOT NULL
      ORDER BY at_ns LIMIT ?`,
    )
    .all(CHANGES_MAX) as { atNs: number; expression: unknown }[];
  return findRunRules(startOptions, timeouts);
}
