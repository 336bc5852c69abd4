/** Generates the manual's tables of export methods and formats. */
import { EXPORT_FORMAT_DESCRIPTIONS, EXPORT_METHODS } from '../../../src-renderer/wording/export-options.ts';
import { code, table } from './markdown.ts';
import type { TableMaker } from './tables.ts';

export const exchangeTables: Readonly<Record<string, TableMaker>> = {
  'ways-out': () =>
    table(
      ['what you send', 'what it holds, and what it needs'],
      EXPORT_METHODS.map(({ title, needs }) => [title, needs]),
    ),
  'formats-out': () =>
    table(
      ['`--format`', 'what it is', 'for'],
      EXPORT_FORMAT_DESCRIPTIONS.map(({ format, title, purpose }) => [code(format), title, purpose]),
    ),
};
