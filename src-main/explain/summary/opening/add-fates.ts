/** Adds what became of the writes to the opening of a summary. */
import type { IncidentSummary } from '../../../formats/model/incidents.ts';
import { describeRunFates } from '../../fates/describe-notable-writes.ts';
import { areAllWritesListed } from '../../fates/load-run-fates.ts';
import type { RunResult } from './run-result.ts';

/**
 * A run without a workload opens with its values, and the former headline follows them. They follow the outcome instead
 * if the headline is about something graver, or about all ranges.
 */
export function addFatesToOpening(summary: IncidentSummary, result: RunResult): IncidentSummary {
  const { info, fates, violated, programErrors } = result;
  const texts = describeRunFates(fates, info);
  const [headline] = texts;
  if (headline === undefined) return summary;
  const sentences = texts.map((text) => `${text}.`);
  const isHeadlineKept = violated.length > 0 || programErrors > 0 || info.isMissingEvents || info.groups;
  if (isHeadlineKept || !areAllWritesListed(fates))
    return { ...summary, facts: [...sentences, ...summary.facts] };
  const [, outcome = '', ...facts] = [
    ...sentences,
    `${summary.headline}.`,
    summary.outcome,
    ...summary.facts,
  ];
  return { ...summary, headline, outcome, facts };
}
