import { existsSync, readFileSync } from 'node:fs';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';

/** Stores the UI's settings in the data folder, so that the desktop app and the browser share them. */
export class SettingsFile {
  readonly #file: string;

  constructor(file: string) {
    this.#file = file;
  }

  /** Returns the settings, or null if none have been saved. */
  read(): string | null {
    return existsSync(this.#file) ? readFileSync(this.#file, 'utf8') : null;
  }

  /** True if the user chose to keep clusters running while no window is connected. */
  get keepsRunning(): boolean {
    try {
      return (JSON.parse(this.read() ?? '{}') as { keepsRunning?: unknown }).keepsRunning === true;
    } catch {
      return false;
    }
  }

  write(text: string): void {
    writeFileAtomically(this.#file, text);
  }
}
