/**
 * Reads the verdicts that were recorded while the run was live. They are used for traces that have discarded
 * too many events to be checked again.
 */
import type { TraceEvent } from '../../trace/model/events.ts';
import { EVENT_FIELD_SCHEMAS } from '../../formats/events/event-field-schemas.ts';
import { validateFields } from '../../formats/events/field-schema.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import { OUTSIDE_CHANGE_REASON } from '../../trace/model/outside-writes.ts';
import type { TraceConnection } from '../../trace/reader/connection.ts';
import { LINEARIZABILITY_CHECK_ID, PROGRAM_RULES, RULE_IDS } from '../model/rule-book.ts';
import { explainCoverageGap } from '../model/rule-needs.ts';
import { toRuleVerdict } from '../model/run-verdict.ts';
import type { RuleVerdict } from '../model/verdict.ts';

type Verdict = Omit<Extract<TraceEvent, { kind: 'verdict' }>, keyof TraceEvent>;
type RecordedRuleStatus = Verdict['rules'][number];

const NO_VERDICT_REASON =
  'only time windows of the run were kept, and the trace has no verdict for the whole run';

/** Reads the live checker's verdict on each rule, including linearizability. The findings are stored separately. */
export function readRecordedVerdicts(trace: TraceConnection): { rules: RuleVerdict[]; keys: number } {
  const { rules, keys } = lastVerdict(trace);
  return {
    keys,
    rules: rules.map((status) =>
      toRuleVerdict({
        isBeyondCoverage: isUnobservable(status, trace.coverage),
        // A `verdict` event has no field for the code.
        ...(status.reason?.startsWith(OUTSIDE_CHANGE_REASON) && { reasonCode: 'outside-change' }),
        ...status,
      }),
    ),
  };
}

/** Infers `isBeyondCoverage` from the coverage, because a `verdict` event does not have it for every check. */
function isUnobservable({ rule, verdict, checked }: RecordedRuleStatus, coverage: Coverage): boolean {
  const id = ([...RULE_IDS, LINEARIZABILITY_CHECK_ID] as const).find((known) => known === rule);
  if (verdict !== 'unknown' || id === undefined) return false;
  // The lab withholds a program's verdicts if it cannot read the messages that a rule needs.
  const mayBeWithheld = coverage.subject === 'program' && id !== LINEARIZABILITY_CHECK_ID;
  return mayBeWithheld || explainCoverageGap(id, coverage, checked) !== undefined;
}

/** Returns the last recorded verdict. A run that ended abruptly has none, so every rule is unknown. */
function lastVerdict(trace: TraceConnection): Pick<Verdict, 'rules' | 'keys'> {
  const body = trace
    .statement(
      "SELECT body FROM event INDEXED BY event_by_kind WHERE kind = 'verdict' ORDER BY at_ns DESC LIMIT 1",
    )
    .pluck()
    .get() as string | undefined;
  const recorded = JSON.parse(body ?? 'null') as Verdict | null;
  if (recorded !== null && validateFields(EVENT_FIELD_SCHEMAS.verdict, { ...recorded }) === undefined)
    return recorded;
  const unknown = { verdict: 'unknown', checked: 0, violations: 0, reason: NO_VERDICT_REASON } as const;
  const ids = RULE_IDS.filter((id) => trace.coverage.subject === 'program' || !PROGRAM_RULES.includes(id));
  return {
    keys: 0,
    rules: [...ids, LINEARIZABILITY_CHECK_ID].map((rule) => ({ rule, ...unknown, isBeyondCoverage: false })),
  };
}
