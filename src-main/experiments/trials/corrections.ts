/** Finds what Quorum Lab has corrected since stored trials ran. Such trials must not be mixed with newer ones. */
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { Corrections } from '../model/results.ts';
import { hasColumn, readScenarioTexts } from './results-tables.ts';
import { readScenarioNames } from './scenario-texts.ts';

/**
 * The measures that had another definition in trials without `safety`. Throughput left out outages, and a range had an
 * outage only while it had no leader.
 */
const CORRECTED_MEASURES = [
  'throughput',
  'unavailableShare',
  'affectedRanges',
  'medianRecovery',
  'lastRecovery',
];

/** Returns undefined if no correction affects the trials of this results file. */
export function readCorrections(database: SqliteDatabase): Corrections | undefined {
  const filter = hasColumn(database, 'trial', 'safety') ? 'WHERE safety IS NULL' : '';
  if (database.prepare(`SELECT 1 FROM trial ${filter}`).get() === undefined) return undefined;
  const stored = database.prepare('SELECT DISTINCT measure FROM value').pluck().all();
  const measures = CORRECTED_MEASURES.filter((id) => stored.includes(id));
  const ranWithoutBug = readScenarioTexts(database).some((text) => readScenarioNames(text).bug !== undefined);
  return measures.length > 0 || ranWithoutBug ? { measures, ranWithoutBug } : undefined;
}
