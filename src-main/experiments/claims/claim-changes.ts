/** Finds what has changed since a claim was measured. */
import { readdirSync } from 'node:fs';
import path from 'node:path';
import { combineCorrections } from '../model/result-changes.ts';
import type { ResultChanges } from '../model/results.ts';
import { findChanges } from '../results/changes.ts';
import { ExperimentResultsDatabase } from '../results/saved-results.ts';
import { getResultsFilePath } from '../trials/results-location.ts';

/** Combines the changes of the claim's experiments, whose results are stored beside its report in `folder`. */
export function findClaimChanges(folder: string, id: string): ResultChanges {
  const parts = readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && entry.name.startsWith(`${id}.`))
    .map(({ name }) => readChanges(path.join(folder, name)));
  const files = new Map(
    parts.flatMap(({ changed = [] }) => changed.map((one) => [`${one.kind} ${one.name}`, one] as const)),
  );
  const corrections = combineCorrections(parts.flatMap((part) => part.corrections?.reasons ?? []));
  return {
    ...(files.size > 0 && { changed: [...files.values()] }),
    ...(corrections && { corrections }),
  };
}

function readChanges(folder: string): ResultChanges {
  let saved: ExperimentResultsDatabase | undefined;
  try {
    saved = new ExperimentResultsDatabase(getResultsFilePath(folder));
    return findChanges(saved);
  } catch {
    // The report does not need its results, and the list of results names a damaged file.
    return {};
  } finally {
    saved?.close();
  }
}
