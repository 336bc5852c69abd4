import { readFileSync } from 'node:fs';
import path from 'node:path';
import { getResourceFolder } from './resources.ts';

/** Returns the version of Quorum Lab from its package.json. */
export function getAppVersion(): string {
  const file = path.join(getResourceFolder(), '..', 'package.json');
  return (JSON.parse(readFileSync(file, 'utf8')) as { version: string }).version;
}
