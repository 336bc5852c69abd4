/**
 * `npm run rewrite -- schemas`: regenerates the JSON Schemas of user-written files from the schemas that parse
 * those files.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { buildClaimJsonSchema } from './json-schemas/claims.ts';
import { buildScenarioJsonSchema } from './json-schemas/scenario.ts';
import { buildExerciseJsonSchema, buildExercisePackJsonSchema } from './json-schemas/exercise.ts';
import { buildExperimentJsonSchema } from './json-schemas/experiment.ts';
import { buildFieldsJsonSchema } from './json-schemas/fields.ts';
import { buildTourJsonSchema } from './json-schemas/tour.ts';
import { formatGeneratedFile } from './formatted.ts';

const SCHEMAS = {
  scenario: buildScenarioJsonSchema,
  experiment: buildExperimentJsonSchema,
  claim: buildClaimJsonSchema,
  exercise: buildExerciseJsonSchema,
  pack: buildExercisePackJsonSchema,
  tour: buildTourJsonSchema,
  fields: buildFieldsJsonSchema,
} as const;
type SchemaName = keyof typeof SCHEMAS;

function fileOf(name: SchemaName): string {
  return path.resolve(import.meta.dirname, `../../resources/schemas/${name}.schema.json`);
}

/** Returns the expected contents of a schema file. */
export function schemaText(name: SchemaName): Promise<string> {
  return formatGeneratedFile(fileOf(name), JSON.stringify(SCHEMAS[name](), null, 2));
}

export function schemaInFile(name: SchemaName): string {
  return readFileSync(fileOf(name), 'utf8');
}

if (process.argv[1] === import.meta.filename)
  for (const name of Object.keys(SCHEMAS) as SchemaName[])
    writeFileSync(fileOf(name), await schemaText(name));
