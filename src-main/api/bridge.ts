/** The interface through which the UI calls the backend. */
import type { QueryResult, QueryName, QueryParams } from '../trace/model/queries/queries.ts';
import type {
  MethodResult,
  MethodName,
  MethodParams,
  RunId,
  StreamName,
  StreamParams,
  StreamSnapshot,
} from './contract.ts';

/** The subset of the DOM's `File` that the API needs, so that it also compiles without DOM types. */
export interface BrowserFile {
  readonly name: string;
  readonly size: number;
  arrayBuffer(): Promise<ArrayBuffer>;
}

/** The file name of pasted text. */
export const PASTED_TEXT = 'Pasted text';

/** The UI's connection to the backend, over the desktop's preload script or a WebSocket. */
export interface BackendBridge {
  readonly host: 'desktop' | 'browser' | 'replay';
  /** Calls an API method. Rejects with an Error that has a user-facing message. */
  call<M extends MethodName>(method: M, params: MethodParams<M>): Promise<MethodResult<M>>;
  /** Subscribes to a stream. Returns a function that unsubscribes. */
  subscribe<S extends StreamName>(
    stream: S,
    params: StreamParams<S>,
    onSnapshot: (snapshot: StreamSnapshot<S>) => void,
    onEnd?: (reason: string) => void,
  ): () => void;
  /**
   * Opens files that the user dropped or chose. Several server logs become one run. Resolves to the last run
   * opened.
   */
  openFile(file: BrowserFile, ...more: BrowserFile[]): Promise<{ runId: RunId }>;
  /**
   * Imports pasted text or files as one run.
   *
   * @param addTo A run from server logs. The new run also has its logs, its bookmarks and the title that it was given.
   */
  openLogs(logs: string | readonly BrowserFile[], addTo?: RunId): Promise<{ runId: RunId }>;
  /**
   * Registers a listener for `quorum-lab://…` links, and for runs that are opened from outside the UI, for
   * example by double-clicking a file.
   */
  onOpenLink(listener: (link: string) => void): () => void;
}

/** A type-safe wrapper for the `query` method. */
export function queryTrace<Q extends QueryName>(
  bridge: BackendBridge,
  runId: RunId,
  query: Q,
  params: QueryParams<Q>,
): Promise<QueryResult<Q>> {
  return bridge.call('query', { runId, query, params }) as Promise<QueryResult<Q>>;
}

/** The key in `localStorage` under which the web host leaves the secret that its API requires. */
export const API_SECRET_KEY = 'quorum-lab.api-secret';
