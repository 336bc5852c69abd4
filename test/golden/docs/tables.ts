/**
 * The reference tables of the manual, by name. Each is generated from the code, so it cannot go out of date.
 */
import { bugTables } from './bug-tables.ts';
import { calibrationTables } from './calibration-tables.ts';
import { checkTables } from './check-tables.ts';
import { commandTables } from './command-tables.ts';
import { formatContents } from './contents.ts';
import { exchangeTables } from './exchange-tables.ts';
import { exerciseTables } from './exercise-tables.ts';
import { experimentTables } from './experiment-tables.ts';
import { faultTables } from './fault-tables.ts';
import { formatTables } from './format-tables.ts';
import { incidentTables } from './incident-tables.ts';
import { formatJsonReference } from './json-tables.ts';
import { languageTables } from './language-tables.ts';
import { limitTables } from './limit-tables.ts';
import { measureTables } from './measure-tables.ts';
import { optionTables } from './option-tables.ts';
import { questionTables } from './question-tables.ts';

export type TableMaker = () => string;

export const TABLES: Readonly<Record<string, TableMaker>> = {
  contents: formatContents,
  json: formatJsonReference,
  ...bugTables,
  ...calibrationTables,
  ...checkTables,
  ...commandTables,
  ...exchangeTables,
  ...exerciseTables,
  ...experimentTables,
  ...faultTables,
  ...formatTables,
  ...incidentTables,
  ...languageTables,
  ...limitTables,
  ...measureTables,
  ...optionTables,
  ...questionTables,
};
