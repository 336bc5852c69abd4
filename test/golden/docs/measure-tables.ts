/** Every measure of an experiment, and the SQL that reads it from a trace. */
import { MEASURE_DEFINITIONS } from '../../../src-main/experiments/measures/definitions.ts';
import { MEASURES } from '../../../src-main/experiments/measures/measures.ts';
import { MEASURE_QUERIES, MEASURE_VIEWS } from '../../../src-main/experiments/measures/sql.ts';
import { code, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

function overview(): string {
  const rows = [...MEASURES.values()].map(({ id, title, unit }) => [
    code(id),
    title,
    unit,
    MEASURE_DEFINITIONS[id],
  ]);
  return table(['measure', 'title', 'unit', 'what it counts'], rows);
}

function sqlBlock(sql: string): string {
  return `\`\`\`sql\n${sql}\n\`\`\``;
}

/** The measures that a query gives: what its columns are called. */
function namesIn(sql: string): string[] {
  const columns = [...sql.matchAll(/\bAS (\w+)/g)].map(([, name = '']) => name);
  return columns.filter((name) => MEASURES.has(name));
}

function queries(): string {
  return MEASURE_QUERIES.map((sql) => `${namesIn(sql).map(code).join(', ')}:\n\n${sqlBlock(sql)}`).join(
    '\n\n',
  );
}

export const measureTables: Readonly<Record<string, TableMaker>> = {
  measures: overview,
  'measures-sql': () => [sqlBlock(MEASURE_VIEWS), queries()].join('\n\n'),
};
