/**
 * Describes the environment that the backend runs in, either the desktop app or the browser server, and its
 * capabilities.
 */
import { getAppVersion } from '../runtime/version.ts';
import type { AvailableFeatures } from '../api/contract.ts';
import { NODES_MAX, NODES_MIN } from '../cluster/cluster.ts';
import { UPLOAD_BYTES_MAX } from '../api/limits.ts';
import type { UserProgram } from '../node/node-messages.ts';
import { SYSTEMS } from '../systems/systems.ts';

const CLIENTS_MAX = 256;
export const NO_PDF_IN_BROWSER = 'To get a PDF in a browser, save the report as HTML, open it and print it.';

/** The services that the desktop app or the browser server provides to the backend. */
export interface HostEnvironment {
  kind: 'desktop' | 'browser';
  /** Shows the native open dialog. Resolves with the chosen paths, or none if the user cancelled. */
  openDialog?: () => Promise<readonly string[]>;
  /**
   * Shows the native save dialog with a suggested name. Resolves with the path, or null if the user
   * cancelled.
   */
  saveDialog?: (name: string) => Promise<string | null>;
  /** Shows the native dialog for choosing a program. Resolves with its path, or undefined if the user cancelled. */
  programDialog?: () => Promise<string | undefined>;
  /** The program that the user named on the command line. */
  program?: UserProgram | undefined;
  /** Reveals a file in its folder. */
  showInFolder?: (file: string) => void;
  /** Prints a self-contained HTML page to a PDF. */
  printToPdf?: (html: string) => Promise<Uint8Array>;
  /** Prevents idle sleep until the returned function is called. Unlike `keepAwake`, it needs no other program. */
  preventSleep?: () => () => void;
  log(level: 'info' | 'warn' | 'error', text: string): void;
}

export function getHostCapabilities(host: HostEnvironment, dataFolder: string): AvailableFeatures {
  return {
    host: host.kind,
    platform: process.platform,
    version: getAppVersion(),
    pause: { available: true },
    systemAbilities: Object.fromEntries(SYSTEMS.map(({ id, abilities }) => [id, abilities])),
    openDialog:
      host.openDialog !== undefined
        ? { available: true }
        : { available: false, reason: 'The browser uses its own file dialog.' },
    pdf:
      host.printToPdf !== undefined
        ? { available: true }
        : {
            available: false,
            reason: NO_PDF_IN_BROWSER,
          },
    limits: {
      nodesMin: NODES_MIN,
      nodesMax: NODES_MAX,
      clientsMax: CLIENTS_MAX,
      uploadBytesMax: UPLOAD_BYTES_MAX,
    },
    dataFolder,
  };
}
