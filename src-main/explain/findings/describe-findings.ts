/** Words the number of violations and the origin of a finding. */
import { FINDINGS_MAX } from '../../checks/model/finding.ts';
import type { RunVerdict } from '../../checks/model/run-verdict.ts';
import type { FindingOrigin } from '../../checks/model/verdict.ts';
import { formatInteger } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import type { FindingRow } from '../../trace/model/queries/rows.ts';
import { splitByRule } from './finding-groups.ts';

/** A number of violations, which is a lower bound if it was counted from the kept findings alone. */
export interface ViolationCount {
  readonly violations: number;
  readonly isLowerBound?: boolean;
}

/** Counts the violations of a trace that has not been checked. */
export function countRecordedViolations(recorded: readonly Pick<FindingRow, 'rule'>[]): ViolationCount {
  const isLowerBound = splitByRule(recorded).some(({ repeats }) => 1 + repeats.length >= FINDINGS_MAX);
  return { violations: recorded.length, isLowerBound };
}

/** Returns a text such as `101 violations` or `at least 17 violations`. */
export function formatViolationCount({ violations, isLowerBound }: ViolationCount): string {
  return `${isLowerBound === true ? 'at least ' : ''}${pluralize(violations, 'violation')}`;
}

const ORIGIN_NOTES: Readonly<Record<FindingOrigin, string | undefined>> = {
  trace: undefined,
  disks:
    'Found at the end of the run by comparing the nodes’ disks. The recorded events alone do not show it.',
  run: 'Found while the run was in progress. The recorded events lack the evidence to check it again.',
};

/** Says where a finding came from, unless a check of the trace shows it. */
export function describeFindingOrigin({ origin = 'trace' }: { origin?: FindingOrigin }): string | undefined {
  return ORIGIN_NOTES[origin];
}

/**
 * Explains each difference between a rule's number of violations and the findings that a reader can see.
 *
 * @param getName Returns the name under which the reader knows a rule.
 */
export function listCountNotes(
  { rules }: Pick<RunVerdict, 'rules'>,
  getName: (id: string) => string = String,
): string[] {
  return rules.flatMap(({ id, violations, findings, unconfirmed }) => {
    if (unconfirmed !== undefined)
      return [
        `The run recorded ${pluralize(unconfirmed, 'violation')} of ${getName(id)}, which this check of the same events does not confirm.`,
      ];
    if (violations <= findings.length) return [];
    const ofDisks = findings.filter(({ origin }) => origin === 'disks').length;
    const more = ofDisks === 0 ? '' : `, and ${ofDisks} from comparing the disks`;
    return [
      `${getName(id)} was violated ${formatInteger(violations)} times; only the first ${findings.length - ofDisks} violations are kept${more}.`,
    ];
  });
}
