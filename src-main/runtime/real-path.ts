import { realpathSync } from 'node:fs';
import path from 'node:path';

/** Returns the absolute path with symbolic links resolved. A path that cannot be resolved is only made absolute. */
export function resolveRealPath(file: string): string {
  try {
    return realpathSync.native(file);
  } catch {
    return path.resolve(file);
  }
}
