/** Stores and reads the built-in exercises of a release, of which users may have copies. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { RELEASES_FOLDER } from './stored-releases.ts';

export function getExercisesFile(release: string): string {
  return path.join(RELEASES_FOLDER, release, 'exercises.json.gz');
}

/** @param folder The release's `resources/exercises`. */
export function storeExercises(release: string, folder: string): void {
  const files = readdirSync(folder).filter((file) => file.endsWith('.yaml'));
  const texts = Object.fromEntries(
    files.map((file) => [file, readFileSync(path.join(folder, file), 'utf8')]),
  );
  mkdirSync(path.dirname(getExercisesFile(release)), { recursive: true });
  writeFileSync(getExercisesFile(release), gzipSync(JSON.stringify(texts), { level: 9 }));
}

/** Returns the text of each exercise by its file name. */
export function readStoredExercises(release: string): Record<string, string> {
  return JSON.parse(gunzipSync(readFileSync(getExercisesFile(release))).toString()) as Record<string, string>;
}
