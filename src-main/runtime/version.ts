import { readFileSync } from 'node:fs';
import path from 'node:path';
import { resourceFolder } from './resources.ts';

/** Returns the version of Quorum Lab from its package.json. */
export function labVersion(): string {
  const file = path.join(resourceFolder(), '..', 'package.json');
  return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
}
