/** Lays out the answer to "What would have helped?" as text, for the command and the reports. */
import { describeCorrections } from '../../experiments/model/result-changes.ts';
import type { WhatIfChange, WhatIfResult, WhatIfRow } from '../../experiments/model/what-if.ts';
import { formatMilliseconds } from '../../text/time-format.ts';

interface WhatIfLayout {
  readonly title: string;
  readonly summary: readonly string[];
  readonly headings: readonly string[];
  readonly rows: readonly (readonly string[])[];
  /** The price, the notes and the flags of each change that has any. */
  readonly remarks: readonly { title: string; sentences: readonly string[]; flags: string | null }[];
  /** The heading of `assumptions`. */
  readonly method: string;
  readonly assumptions: readonly string[];
}

/** True if a change helps in the model, but must not be recommended. */
export function isDiscouraged(
  { verdict, isWithinLimits }: WhatIfChange,
  { modelAgrees }: WhatIfResult,
): boolean {
  return verdict === 'helps' && (!isWithinLimits || modelAgrees === false);
}

export function layoutWhatIf(result: WhatIfResult, showsRanges: boolean = true): WhatIfLayout {
  const { measure, baseline, changes, skipped, timers } = result;
  const outdated = describeCorrections(result);
  const isTime = measure.unit === 'ms';
  const hasRanges = isTime && showsRanges;
  const formatRange = (values: readonly number[]): string =>
    values.length === 0
      ? ''
      : [...new Set([Math.min(...values), Math.max(...values)].map((ms) => formatMilliseconds(ms)))].join(
          ' to ',
        );
  const toCells = ({ title, detail, valueText, values }: WhatIfRow, verdict: string): string[] => [
    `${title} (${detail})`,
    valueText,
    ...(hasRanges ? [formatRange(values)] : []),
    verdict,
  ];
  return {
    title: `${result.isCustom ? 'Would another setting have helped' : 'What would have helped'}${result.incident === null ? '' : ` in incident ${result.incident}`}?`,
    summary: [
      ...(outdated === undefined ? [] : [outdated]),
      ...(timers?.given === null
        ? [
            `The logs do not state your timers. Give them with --timers ${timers.form === 'multiplier' ? 'MULTIPLIER' : 'HEARTBEAT/TIMEOUT'}.`,
          ]
        : []),
      ...listSummaryWithScope(result),
    ],
    headings: [
      'Change',
      isTime ? `${measure.title}, median` : measure.title,
      ...(hasRanges ? ['All runs'] : []),
      'Verdict',
    ],
    rows: [
      toCells(baseline, ''),
      ...changes.map((one) =>
        toCells(
          one,
          [isDiscouraged(one, result) ? 'Helps, not recommended' : one.verdictText, ...one.effects].join(
            '. ',
          ),
        ),
      ),
    ],
    remarks: changes
      .map(({ title, price, notes, flags }) => ({
        title,
        sentences: [...(price === null ? [] : [`Its price: ${price}`]), ...notes],
        flags,
      }))
      .filter(({ sentences }) => sentences.length > 0),
    method: `${result.method}. What the model assumes, and how accurate it is`,
    assumptions: [
      ...result.assumptions,
      ...skipped.map(({ title, reason }) => `${title} has no verdict. ${reason}`),
    ],
  };
}

/** Returns the summary for a place that does not show which incident is selected. */
export function listSummaryWithScope({ summary, incident, incidentCount }: WhatIfResult): readonly string[] {
  return incidentCount === undefined
    ? summary
    : summary.toSpliced(1, 0, `This answer is for incident ${incident} of ${incidentCount}.`);
}
