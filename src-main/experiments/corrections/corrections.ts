/** Finds the changes of Quorum Lab that can affect stored trials. Such trials must not be mixed with newer ones. */
import { isDeepStrictEqual } from 'node:util';
import { readStoredScenario } from '../../scenarios/scenario.ts';
import { FileError } from '../../scenarios/text-file.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { CURRENT_REVISIONS, getMeasureRevision, type Revisions } from '../measures/revisions.ts';
import { combineCorrections } from '../model/result-changes.ts';
import {
  UNANSWERED_READ_SHARE,
  UNANSWERED_SHARE,
  type CorrectionReason,
  type Corrections,
} from '../model/results.ts';
import { KNOWN_CORRECTIONS, type KnownCorrection, type StoredGridPoint } from './known-corrections.ts';
import { hasColumn } from '../trials/results-tables.ts';
import { readScenarioNames } from '../trials/scenario-texts.ts';
import { readRevisions } from './stored-revisions.ts';

/** Describes trials that ran with one set of revisions. */
export interface StoredTrials {
  readonly revisions: Revisions;
  readonly measures: readonly string[];
  readonly points: readonly (Omit<StoredGridPoint, 'scenario'> & { readonly text: string })[];
}

type Reason = Omit<CorrectionReason, 'measures'>;

const WITHOUT_BUG: CorrectionReason = {
  code: 'without-bug',
  text: 'the planted bug was left out',
  measures: [],
};
const UNEXPLAINED: Reason = { code: 'other-version', text: 'another version of Quorum Lab ran the trials' };

/**
 * Returns undefined if no change can affect the trials of this results file.
 *
 * @param target The revisions to compare with.
 */
export function readCorrections(
  database: SqliteDatabase,
  target: Revisions = CURRENT_REVISIONS,
): Corrections | undefined {
  const revisions = readRevisions(database);
  // The window polls a running experiment, so do not read all of its values each time.
  const reasons = isDeepStrictEqual(revisions, target)
    ? []
    : listCorrectionReasons({ revisions, ...readMeasuresAndPoints(database) }, target);
  return combineCorrections(ranWithoutBug(database) ? [WITHOUT_BUG, ...reasons] : reasons);
}

/** Returns each reason why the trials could have other values with the target revisions. */
export function listCorrectionReasons(stored: StoredTrials, target = CURRENT_REVISIONS): CorrectionReason[] {
  const points = readPoints(stored);
  const explain = (
    from: number,
    to: number,
    getNumber: (correction: KnownCorrection) => number | undefined,
  ): Reason[] =>
    listNumbersBetween(from, to).flatMap((number) => {
      const known = KNOWN_CORRECTIONS.filter((correction) => getNumber(correction) === number);
      if (known.length === 0) return [UNEXPLAINED];
      return known.flatMap(({ code, text, affects }) => {
        if (affects === undefined || points?.some(affects)) return [{ code, text }];
        return points === undefined ? [UNEXPLAINED] : [];
      });
    });
  const ofRuns = explain(stored.revisions.schedule, target.schedule, ({ schedule }) => schedule);
  const ofMeasures = stored.measures.flatMap((id) =>
    explain(
      getMeasureRevision(stored.revisions, id),
      getMeasureRevision(target, id),
      ({ measures = {} }) => (measures as Revisions['measures'])[id],
    ).map((reason) => ({ ...reason, measures: [id] })),
  );
  return [...ofRuns.map((reason) => ({ ...reason, measures: [] })), ...ofMeasures];
}

/** Returns the numbers above the smaller one, up to the larger one. A newer version may have stored the larger. */
function listNumbersBetween(one: number, other: number): number[] {
  return Array.from({ length: Math.abs(one - other) }, (_, at) => Math.min(one, other) + at + 1);
}

/** Returns undefined if a scenario is no longer valid, for example because its profile was removed. */
function readPoints({ points }: StoredTrials): StoredGridPoint[] | undefined {
  try {
    return points.map(({ text, ...point }) => ({ ...point, scenario: readStoredScenario('scenario', text) }));
  } catch (error) {
    if (error instanceof FileError) return undefined;
    throw error;
  }
}

/** Leaves out the grid points without trials, which no change can affect. */
function readMeasuresAndPoints(database: SqliteDatabase): Omit<StoredTrials, 'revisions'> {
  const isSimulated = database.prepare('SELECT engine FROM experiment').pluck().get() === 'simulation';
  const isAlwaysZero = `count(*) = (
    SELECT count(*) FROM value v WHERE v.point = p.point AND measure = ? AND value = 0 AND NOT at_least
  )`;
  const rows = database
    .prepare(
      `SELECT scenario, ${isAlwaysZero}, ${isAlwaysZero} FROM point p JOIN trial USING (point) GROUP BY point`,
    )
    .raw()
    .all(UNANSWERED_SHARE, UNANSWERED_READ_SHARE) as [string, 0 | 1, 0 | 1][];
  return {
    measures: database.prepare('SELECT DISTINCT measure FROM value').pluck().all() as string[],
    points: rows.map(([text, writes, reads]) => ({
      text,
      isSimulated,
      answeredEveryWrite: writes === 1,
      answeredEveryRead: reads === 1,
    })),
  };
}

/** Trials without `safety` are from releases that ignored the planted bug of a scenario. */
function ranWithoutBug(database: SqliteDatabase): boolean {
  const filter = hasColumn(database, 'trial', 'safety') ? 'WHERE safety IS NULL' : '';
  const texts = database
    .prepare(`SELECT scenario FROM point WHERE point IN (SELECT point FROM trial ${filter})`)
    .pluck()
    .all() as string[];
  return texts.some((text) => readScenarioNames(text).bug !== undefined);
}
