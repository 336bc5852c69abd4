/**
 * Remembers the folders last used in file dialogs across restarts. Since Electron 43, every dialog would
 * otherwise start in Downloads.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';
import { writeFileAtomically } from '../runtime/atomic-write.ts';
import { tryReadJson } from '../runtime/try-read-json.ts';

const shape = z.object({
  open: z.string().optional(),
  save: z.string().optional(),
  program: z.string().optional(),
});
type Use = keyof z.infer<typeof shape>;

export class RecentFolderStore {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  /** Returns the last folder, or undefined if there is none or it no longer exists. */
  last(use: Use): string | undefined {
    const folder = this.#read()[use];
    return folder !== undefined && existsSync(folder) ? folder : undefined;
  }

  /**
   * Remembers the folder of a file that the user chose. Errors are ignored, so that they do not interrupt
   * opening or saving.
   */
  remember(use: Use, chosen: string): void {
    const folders = { ...this.#read(), [use]: path.dirname(chosen) };
    try {
      writeFileAtomically(this.#file, JSON.stringify(folders));
    } catch {
      // Ignore the error. A full disk must not stop the user from saving the file somewhere else.
    }
  }

  #read(): z.infer<typeof shape> {
    return tryReadJson(this.#file, shape) ?? {};
  }
}
