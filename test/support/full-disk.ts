import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

export interface FillableDisk {
  readonly folder: string;
  /** The variables that a process needs to see the folder as a disk of its own. */
  readonly env: Record<string, string>;
  fill(): void;
  free(): void;
}

/** Creates a folder in `parent` that can act like a full disk. It needs Linux and a C compiler. */
export function createFillableDisk(parent: string): FillableDisk {
  const [folder, library] = [path.join(parent, 'disk'), path.join(parent, 'full-disk.so')];
  mkdirSync(folder);
  execFileSync('cc', [
    '-shared',
    '-fPIC',
    '-o',
    library,
    path.join(import.meta.dirname, 'full-disk.c'),
    '-ldl',
  ]);
  return {
    folder,
    env: { LD_PRELOAD: library, FULL_DISK: folder },
    fill: () => writeFileSync(`${folder}.full`, ''),
    free: () => rmSync(`${folder}.full`, { force: true }),
  };
}
