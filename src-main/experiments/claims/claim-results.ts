/** Reads what the stored results of a claim's experiments say about its report. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import type { ResultChanges } from '../model/results.ts';
import { findChanges } from '../results/changes.ts';
import { withStoredResults, type ExperimentResultsDatabase } from '../results/saved-results.ts';
import type { ClaimFile } from './claim-file.ts';

/** Combines the changes of the claim's experiments, whose results are stored beside its report in `folder`. */
export function findClaimChanges(folder: string, id: string): ResultChanges {
  const parts = readParts(folder, id, findChanges);
  const files = new Map(
    parts.flatMap(({ changed = [] }) => changed.map((one) => [`${one.kind} ${one.name}`, one] as const)),
  );
  return (
    parts.find(({ corrections }) => corrections) ?? (files.size > 0 ? { changed: [...files.values()] } : {})
  );
}

/** Returns the number of trials that `folder` contains for these claims. */
export function countClaimTrials(folder: string, claims: readonly ClaimFile[]): number {
  return claims
    .flatMap(({ claim }) => readParts(folder, claim.id, (saved) => saved.summary('').done))
    .reduce((sum, count) => sum + count, 0);
}

/** Skips a damaged file. The report does not need it, and the list of results names it. */
function readParts<Value>(
  folder: string,
  id: string,
  read: (saved: ExperimentResultsDatabase) => Value,
): Value[] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name.startsWith(`${id}.`))
    .flatMap(({ name }) => withStoredResults(path.join(folder, name), read) ?? []);
}
