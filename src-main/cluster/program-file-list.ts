/** A user's program chooses its own file names, so the lab lists them to distinguish them from files that are added later. */
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import type { NodeId } from '../consensus/replica.ts';
import { writeFileAtomically } from '../runtime/atomic-write.ts';
import { RUN_FILES, RUN_FOLDERS } from '../trace/run-files.ts';

const HEAD = { format: 'quorum-lab/program-files', version: 1 } as const;

/** Lists the contents of the members' data folders. Call it once they have exited. */
export function saveProgramFileList(runFolder: string, nodes: readonly NodeId[]): void {
  const list = (folder: string): string[] =>
    readdirSync(path.join(runFolder, folder), { withFileTypes: true }).flatMap((entry) => {
      const file = `${folder}/${entry.name}`;
      return entry.isDirectory() ? [file, ...list(file)] : file;
    });
  try {
    const files = nodes.flatMap((node) => list(`${RUN_FOLDERS.nodes}/${node}`));
    writeFileAtomically(path.join(runFolder, RUN_FILES.programFiles), JSON.stringify({ ...HEAD, files }));
  } catch {
    // The run is complete without the list. Freeing space then keeps the program's files.
  }
}

/** Returns paths relative to the run's folder, with forward slashes. A missing or unreadable list has none. */
export function readProgramFileList(runFolder: string): ReadonlySet<unknown> {
  try {
    const text = readFileSync(path.join(runFolder, RUN_FILES.programFiles), 'utf8');
    const { version, files } = JSON.parse(text) as { version: unknown; files: unknown[] };
    return new Set(version === HEAD.version ? files : []);
  } catch {
    return new Set();
  }
}
