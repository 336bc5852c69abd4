import { readFileSync } from 'node:fs';
import type { ZodType } from 'zod';

/** Reads a JSON file. Returns undefined if it is missing or unreadable, or does not match the schema. */
export function tryReadJson<Value>(file: string, schema: ZodType<Value>): Value | undefined {
  try {
    return schema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    return undefined;
  }
}
