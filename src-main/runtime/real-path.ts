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

/** True if `file` is `folder` or is below it. Symbolic links are not resolved. */
export function isInFolder(file: string, folder: string): boolean {
  const relative = path.relative(folder, file);
  return relative.split(path.sep)[0] !== '..' && !path.isAbsolute(relative);
}
