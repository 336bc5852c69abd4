/** The contract between the three parts of a replay page: the packer, the loader and the window. */
import type { TraceCheckResult } from '../checks/model/verdict.ts';
import type { WhatIfResult } from '../experiments/model/what-if.ts';
import type { QueryName } from '../trace/model/queries/queries.ts';
import type { HelpPageSummary, RunSummary } from './contract.ts';

/** The files embedded in a page. Each is gzipped, encoded as base64, and stored in the element `replay-NAME`. */
export type ReplayPart = 'window' | 'style' | 'worker' | 'sqlite' | 'trace' | 'contents';

/** What a page contains besides the trace, because a browser cannot compute it. */
export interface ReplayContents {
  run: RunSummary;
  /** The result of checking the whole trace, or null if it was not checked. */
  check: TraceCheckResult | null;
  whatIfs: WhatIfResult[];
  help: (HelpPageSummary & { markdown: string })[];
}

/** The object that the loader provides to the window as `quorumLabReplay`. */
export interface ReplayHost {
  /** The `ReplayContents` as JSON. */
  readonly contents: string;
  /** Runs a query on the embedded trace and returns the result as JSON. */
  query(query: QueryName, params: object): Promise<string>;
}
