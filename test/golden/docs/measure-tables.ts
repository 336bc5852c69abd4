/** Generates the table of experiment measures, and the SQL that computes them from a trace. */
import { MEASURE_DEFINITIONS } from '../../../src-main/experiments/measures/definitions.ts';
import { MEASURES_BY_ID } from '../../../src-main/experiments/measures/measures.ts';
import { MEASURE_QUERIES, MEASURE_VIEWS_SQL } from '../../../src-main/experiments/measures/sql.ts';
import { code, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

function overview(): string {
  const rows = [...MEASURES_BY_ID.values()].map(({ id, title, unit }) => [
    code(id),
    title,
    unit,
    MEASURE_DEFINITIONS[id],
  ]);
  return table(['measure', 'title', 'unit', 'definition'], rows);
}

function sqlBlock(sql: string): string {
  return `\`\`\`sql\n${sql}\n\`\`\``;
}

/** Returns the measures that a query computes, from its column names. */
function namesIn(sql: string): string[] {
  const columns = [...sql.matchAll(/\bAS (\w+)/g)].map(([, name = '']) => name);
  return columns.filter((name) => MEASURES_BY_ID.has(name));
}

function queries(): string {
  return MEASURE_QUERIES.map((sql) => `${namesIn(sql).map(code).join(', ')}:\n\n${sqlBlock(sql)}`).join(
    '\n\n',
  );
}

export const measureTables: Readonly<Record<string, TableMaker>> = {
  measures: overview,
  'measures-sql': () => [sqlBlock(MEASURE_VIEWS_SQL), queries()].join('\n\n'),
};
