/** Generates the manual's tables of export methods and formats. */
import { EXPORT_FORMAT_DESCRIPTIONS, EXPORT_METHODS } from '../../../src-renderer/wording/export-options.ts';
import { code, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

export const exchangeTables: Readonly<Record<string, TableMaker>> = {
  'ways-out': () =>
    table(
      ['export', 'contents and requirements'],
      EXPORT_METHODS.map(({ title, needs }) => [title, needs]),
    ),
  'formats-out': () =>
    table(
      ['`--format`', 'description', 'purpose'],
      EXPORT_FORMAT_DESCRIPTIONS.map(({ format, title, purpose }) => [code(format), title, purpose]),
    ),
};
