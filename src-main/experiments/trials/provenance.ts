/** Records which code made stored trials, and says how it differs from the code that runs now. */
import { z } from 'zod';
import { formatList } from '../../text/words.ts';
import { MEASURE_REVISIONS } from '../measures/revisions.ts';
import type { CorrectionReason, Corrections } from '../model/results.ts';
import { getCodeIdentity } from './code-identity.ts';

export const provenanceSchema = z.object({
  /** The result of {@link getCodeIdentity}, or null if it is unknown. */
  code: z.string().nullable().default(null),
  /** The revision of each measure that has one above 1. */
  measures: z.record(z.string(), z.int()),
  /** Set if that code ignored the planted bug of the scenario. */
  ranWithoutBug: z.boolean().optional(),
});
export type Provenance = z.infer<typeof provenanceSchema>;

export function getCurrentProvenance(): Provenance {
  return { code: getCodeIdentity(), measures: MEASURE_REVISIONS };
}

/**
 * Returns undefined if this code made the trials.
 *
 * @param reported The ids of the measures that the results report.
 */
export function findCorrections(stored: Provenance, reported: readonly string[]): Corrections | undefined {
  const current = getCurrentProvenance();
  if (stored.code === current.code) return undefined;
  const { ranWithoutBug = false } = stored;
  const measures = reported.filter((id) => (stored.measures[id] ?? 1) !== (current.measures[id] ?? 1));
  const reasons: CorrectionReason[] = [
    {
      code: 'other-version',
      text: 'another version of Quorum Lab, or an edited one, ran these trials',
      measures: [],
    },
  ];
  if (ranWithoutBug) reasons.push({ code: 'without-bug', text: 'it left out the planted bug', measures: [] });
  if (measures.length > 0)
    reasons.push({
      code: 'other-definition',
      text: `it defined ${formatList(measures)} differently`,
      measures,
    });
  return { measures, ranWithoutBug, reasons };
}
