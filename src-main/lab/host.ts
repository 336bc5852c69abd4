/** What the lab runs under, a desktop or a browser's server, and what can be done there. */
import { pauseObstacle } from '../runtime/platform.ts';
import { labVersion } from '../runtime/version.ts';
import type { Capabilities } from '../api/contract.ts';
import { NODES_MAX, NODES_MIN } from '../cluster/cluster.ts';
import { UPLOAD_BYTES_MAX } from './incoming-files.ts';

const CLIENTS_MAX = 256;

/** What only the host can do. */
export interface LabHost {
  kind: 'desktop' | 'browser';
  /** The native open dialog; resolves with paths, none where the user cancelled. */
  openDialog?: () => Promise<readonly string[]>;
  /** The native save dialog over a suggested name; resolves with a path, or null where the user cancelled. */
  saveDialog?: (name: string) => Promise<string | null>;
  /** Opens the folder of a file, with the file selected. */
  showInFolder?: (file: string) => void;
  log(level: 'info' | 'warn' | 'error', text: string): void;
}

export function capabilitiesOf(host: LabHost, dataFolder: string): Capabilities {
  const noPause = pauseObstacle();
  return {
    host: host.kind,
    platform: process.platform,
    version: labVersion(),
    pause: noPause === undefined ? { available: true } : { available: false, reason: `${noPause}.` },
    openDialog:
      host.openDialog !== undefined
        ? { available: true }
        : { available: false, reason: 'A browser chooses files itself.' },
    pdf:
      host.kind === 'desktop'
        ? { available: true }
        : { available: false, reason: 'A browser makes PDF itself: save the HTML, open it and print it.' },
    limits: {
      nodesMin: NODES_MIN,
      nodesMax: NODES_MAX,
      clientsMax: CLIENTS_MAX,
      uploadBytesMax: UPLOAD_BYTES_MAX,
    },
    dataFolder,
  };
}
