/**
 * `quorum-lab schema KIND`: prints the JSON Schema that editors use to complete and validate that kind of
 * file.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { getResourceFolder, listResourceNames } from '../runtime/resources.ts';
import { UsageError } from './output.ts';
import { suggestOrList } from '../text/nearest-name.ts';

const ENDING = '.schema.json';

export function printSchema(kind: string): void {
  process.stdout.write(schemaOf(kind));
}

function schemaOf(kind: string): string {
  const folder = path.join(getResourceFolder(), 'schemas');
  const kinds = listResourceNames('schemas', ENDING);
  if (kinds.includes(kind)) return readFileSync(path.join(folder, `${kind}${ENDING}`), 'utf8');
  throw new UsageError(`Unknown schema "${kind}". ${suggestOrList(kind, kinds, 'schemas')}`);
}
