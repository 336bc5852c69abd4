/** Locates the bundled files (`resources/`), both in a checkout and in a packaged app. */
import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';

let found: string | undefined;

/** Returns the absolute path of the nearest `resources/` folder above this file that contains profiles. */
export function getResourceFolder(): string {
  for (let folder = import.meta.dirname; found === undefined; folder = path.dirname(folder)) {
    const candidate = path.join(folder, 'resources');
    if (existsSync(path.join(candidate, 'profiles'))) found = candidate;
    else if (folder === path.dirname(folder)) {
      throw new Error(
        `The "resources" folder was not found in or above ${import.meta.dirname}. Reinstall Quorum Lab.`,
      );
    }
  }
  return found;
}

/** Returns the sorted names of the bundled files in a folder, without their ending. */
export function listResourceNames(folder: string, ending: string = '.yaml'): string[] {
  return readdirSync(path.join(getResourceFolder(), folder))
    .filter((file) => file.endsWith(ending))
    .map((file) => file.slice(0, -ending.length))
    .sort();
}
