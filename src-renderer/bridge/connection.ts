import type { BackendBridge } from '../../src-main/api/index.ts';

/**
 * `connecting` is the first attempt. `lost` means that the connection closed and the bridge is reconnecting.
 */
export type ConnectionState = 'connecting' | 'connected' | 'lost';

/** The API through which the UI calls the backend, together with the state of the connection. */
export interface BackendConnection extends BackendBridge {
  readonly connection: ConnectionState;
  onConnection(listener: (state: ConnectionState) => void): () => void;
}
