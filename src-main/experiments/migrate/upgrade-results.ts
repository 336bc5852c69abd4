/** Presents a results file of version 1 or 2 as one of today's version, without writing to it. */
import { parse } from 'yaml';
import { editYaml } from '../../text/edit-yaml.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import type { UnmetExpectation } from '../trials/rule-checks.ts';
import { readScenarioNames } from '../trials/scenario-texts.ts';
import { inferRevisions } from './infer-revisions.ts';

/** The built-in experiments of the releases that stored only a title. */
const BUILT_IN_BY_TITLE: ReadonlyMap<string, string> = new Map([
  ['Coordinated omission', 'coordinated-omission'],
  ['Election latency', 'election-latency'],
  ['Raft and Paxos', 'raft-and-paxos'],
  ['Systems compared', 'compare-systems'],
]);

interface StoredExperiment {
  readonly title: string;
  readonly text: string;
  readonly asked: string;
  readonly revisions?: string | null;
}

export function upgradeResults(database: SqliteDatabase): void {
  const trials = selectWithColumns(database, 'trial', ['safety', 'unmet_details', 'simulated_ms']);
  const { title, text, asked, revisions } = database
    .prepare('SELECT * FROM main.experiment')
    .get() as StoredExperiment;
  const { measures, rows } = parse(text) as { measures: unknown; rows?: unknown };
  const settings = JSON.parse(asked) as object;
  const upgraded = {
    ...(revisions
      ? (JSON.parse(revisions) as object)
      : { measures: inferRevisions(database, trials, settings) }),
    ranWithoutBug: ranWithoutBug(database, trials),
  };
  database.function('split_unmet', (unmet) =>
    JSON.stringify((JSON.parse(String(unmet)) as string[]).map(splitUnmet)),
  );
  database.exec(`
    PRAGMA query_only = OFF;
    PRAGMA temp_store = MEMORY;
    CREATE TEMP TABLE experiment AS ${selectWithColumns(database, 'experiment', ['revisions', 'code'])};
    CREATE TEMP VIEW point AS ${selectWithColumns(database, 'point', ['system', 'system_version'])};
    CREATE TEMP VIEW trial AS SELECT point, trial, seed, failure, unmet, noise, trace, safety, simulated_ms,
      coalesce(unmet_details, split_unmet(unmet)) AS unmet_details FROM (${trials})`);
  database
    .prepare('UPDATE temp.experiment SET text = ?, asked = ?, revisions = ?')
    .run(
      rows === undefined ? text : editYaml(text, [{ path: ['rows'], value: undefined }]),
      JSON.stringify({ measures, profiles: {}, builtIn: BUILT_IN_BY_TITLE.get(title) ?? null, ...settings }),
      JSON.stringify(upgraded),
    );
}

/** Returns a query for a stored table, with null in those of the columns that it lacks. */
function selectWithColumns(database: SqliteDatabase, table: string, columns: readonly string[]): string {
  const stored = (database.pragma(`main.table_info(${table})`) as { name: string }[]).map(({ name }) => name);
  const added = columns.filter((name) => !stored.includes(name)).map((name) => `, NULL AS ${name}`);
  return `SELECT *${added.join('')} FROM main.${table}`;
}

/** Trials without `safety` are from releases that ignored the planted bug of a scenario. */
function ranWithoutBug(database: SqliteDatabase, trials: string): boolean {
  const texts = database
    .prepare(
      `SELECT scenario FROM main.point WHERE point IN (SELECT point FROM (${trials}) WHERE safety IS NULL)`,
    )
    .pluck()
    .all() as string[];
  return texts.some((text) => readScenarioNames(text).bug !== undefined);
}

/** Splits the sentence about an unmet expectation at the first colon outside quotation marks. */
function splitUnmet(sentence: string): UnmetExpectation {
  const unquoted = sentence.replace(/(?<= is rejected): |"[^"]*"/g, (part) => '_'.repeat(part.length));
  const at = (unquoted.includes(': ') ? unquoted : `${sentence}: `).indexOf(': ');
  const [text, measured] = [sentence.slice(0, at), sentence.slice(at + 2)];
  return { text, measured, ...(text === 'no violated rule' && { rule: measured }) };
}
