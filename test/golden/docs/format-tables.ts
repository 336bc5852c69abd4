/**
 * Generates the reference for the trace format: tables, columns, event fields, and the queries in
 * `resources/sql`.
 */
import { readFileSync } from 'node:fs';
import { EVENT_FIELD_SCHEMAS } from '../../../src-main/formats/events/event-field-schemas.ts';
import type { FieldSchemas } from '../../../src-main/formats/events/field-schema.ts';
import { EVENT_DOCS } from './reference/event-docs.ts';
import type { EventKind } from '../../../src-main/trace/model/events.ts';
import { getExpectedSchemaObjects } from '../../../src-main/trace/schema.ts';
import { TABLE_DOCS } from './reference/schema-docs.ts';
import { readCommentedIds } from './commented-ids.ts';
import { code, table } from './markdown.ts';
import { queriesIn } from './sql.ts';
import type { TableMaker } from './tables.ts';

function fenced(sql: string): string {
  return `\`\`\`sql\n${sql.trim()}\n\`\`\``;
}

function queries(name: string): TableMaker {
  return () =>
    queriesIn(name)
      .map(({ title, sql }) => `${title}\n\n${fenced(sql)}`)
      .join('\n\n');
}

/** Returns the columns of a CREATE TABLE statement, except `key`, which only records the insertion order. */
function columnsOf(statement: string): string[] {
  return [...statement.matchAll(/^ {4}([a-z_]+) (?:INTEGER|TEXT|REAL)/gm)]
    .map(([, column = '']) => column)
    .filter((column) => column !== 'key');
}

function tables(isDensity: boolean): TableMaker {
  return () =>
    [...getExpectedSchemaObjects()]
      .filter(([, statement]) => statement.startsWith('CREATE TABLE'))
      .filter(([, statement]) => /^ {4}slot_ns /m.test(statement) === isDensity)
      .map(([name, statement]) => {
        const words = TABLE_DOCS[name];
        if (words === undefined) throw new Error(`The table ${name} has no description.`);
        const columns = columnsOf(statement).filter((column) => !isDensity || !column.startsWith('slot'));
        const told = columns.map((column): [name: string, says: string] => {
          const says = words.columns[column];
          if (says === undefined) throw new Error(`The column ${name}.${column} has no description.`);
          return [code(column), says];
        });
        return [`### \`${name}\``, words.says, ...describedColumns(told)].join('\n\n');
      })
      .join('\n\n');
}

/**
 * Formats the SQL columns that have a description as a table, and lists the self-explanatory ones by name
 * only.
 */
function describedColumns(told: readonly (readonly [name: string, says: string])[]): string[] {
  const rows = told.filter(([, says]) => says !== '');
  const others = told.filter(([, says]) => says === '').map(([name]) => name);
  return [
    ...(rows.length === 0 ? [] : [table(['column', 'description'], rows)]),
    ...(others.length === 0
      ? []
      : [`${rows.length === 0 ? 'Columns' : 'Other columns'}: ${others.join(', ')}.`]),
  ];
}

/** Formats a field name, followed by its allowed values if its schema lists them. */
function fieldText(name: string, forms: FieldSchemas): string {
  const form = forms[name];
  const words = /^must be one of (.+)$/.exec(form?.validate(undefined) ?? '')?.[1];
  return `\`${name}\`${form?.optional === true ? '?' : ''}${words === undefined ? '' : ` (${words})`}`;
}

function events(): string {
  const rows = (Object.keys(EVENT_DOCS) as EventKind[]).map((kind) => {
    const { by, says } = EVENT_DOCS[kind];
    const forms: FieldSchemas = EVENT_FIELD_SCHEMAS[kind];
    const fields = Object.keys(forms).map((name) => fieldText(name, forms));
    return [code(kind), by, fields.join(', '), says];
  });
  return table(['kind', 'recorded by', 'fields', 'notes'], rows);
}

function warningKinds(): string {
  const source = readFileSync(new URL('../../../src-main/trace/model/events.ts', import.meta.url), 'utf8');
  const union = /^export type ServerWarningKind =[^]*?';$/m.exec(source)?.[0] ?? '';
  const kinds = readCommentedIds(union);
  if (kinds.length === 0 || kinds.length !== union.match(/^ {2}\| /gm)?.length)
    throw new Error('Every ServerWarningKind needs a doc comment.');
  return table(
    ['`about`', 'meaning'],
    kinds.map(({ ids, doc }) => [ids.map(code).join(', '), doc]),
  );
}

export const formatTables: Readonly<Record<string, TableMaker>> = {
  'trace-tables': tables(false),
  'trace-densities': tables(true),
  events,
  'warning-kinds': warningKinds,
  'ten-queries': () =>
    queriesIn('ten-queries')
      .map(({ title }) => `- ${title.replace(/:$/, '')}`)
      .join('\n'),
  'figure-queries': queries('figures'),
};
