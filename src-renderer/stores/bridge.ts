import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { AvailableFeatures } from '../../src-main/api/index.ts';
import type { ConnectionState, BackendConnection } from '../bridge/index.ts';
import { makeStoreAppWide } from './scope.ts';

let bridge: BackendConnection | undefined;

/** Sets the connection to the backend. Call it once before mounting the app, or before each test. */
export function provideBridge(given: BackendConnection): void {
  bridge = given;
}

/** Returns the connection to the backend, in the desktop app or in a browser. */
export function useBridge(): BackendConnection {
  if (!bridge) throw new Error('Call provideBridge before using the bridge.');
  return bridge;
}

/** The state of the connection to the backend, and the backend's capabilities. */
export const useConnectionStore = makeStoreAppWide(
  defineStore('connection', () => {
    const lab = useBridge();
    const state = ref<ConnectionState>(lab.connection);
    const capabilities = shallowRef<AvailableFeatures | null>(null);
    lab.onConnection((now) => (state.value = now));

    async function load(): Promise<void> {
      capabilities.value = await lab.call('capabilities', {});
    }
    return { state, capabilities, load };
  }),
);
