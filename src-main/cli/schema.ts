/**
 * `quorum-lab schema KIND`: prints the JSON Schema that editors use to complete and validate that kind of
 * file.
 */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { getResourceFolder } from '../runtime/resources.ts';
import { UsageError } from './output.ts';

const ENDING = '.schema.json';

export function printSchema(kind: string): void {
  process.stdout.write(schemaOf(kind));
}

function schemaOf(kind: string): string {
  const folder = path.join(getResourceFolder(), 'schemas');
  const kinds = readdirSync(folder).flatMap((file) =>
    file.endsWith(ENDING) ? [file.slice(0, -ENDING.length)] : [],
  );
  if (kinds.includes(kind)) return readFileSync(path.join(folder, `${kind}${ENDING}`), 'utf8');
  throw new UsageError(`Unknown schema "${kind}". Available schemas: ${kinds.sort().join(', ')}.`);
}
