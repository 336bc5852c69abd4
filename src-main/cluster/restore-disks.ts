/** Runs a separate process that recreates the nodes' disks at a given time from a run's trace. */
import type {
  RestoreResponse,
  InheritedEntriesEvent,
  RestoredClusterState,
  RestoreRequest,
} from '../node/restore/restore-messages.ts';
import { runChildTask } from '../processes/child-task.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import type { Fault } from '../trace/model/faults/fault.ts';
import type { Zones } from '../trace/model/zones.ts';

/** The starting state of a forked run, whose disks have already been written. */
export interface ForkedRunInitialState {
  readonly from: { readonly runId: string; readonly title: string; readonly atNs: number };
  readonly restoration: RestoredClusterState;
  /** The log entries inherited from the original run, to be recorded in the fork's trace. */
  readonly inherited: readonly InheritedEntriesEvent[];
  /** The active faults of the original run that are injected before any node starts. */
  readonly faults: readonly Fault[];
  /** How long the clients of the original run waited for a reply. */
  readonly operationTimeoutMs: number;
  /** The zones of the original run. */
  readonly zones?: Zones | undefined;
}

const RESTORE_MS_MAX = 120_000;

/**
 * Restores the disks. If a node cannot be restored, it rejects with a user-facing message that names the
 * node.
 */
export async function restoreDisks(
  request: Omit<RestoreRequest, 'kind'>,
  reaper: ChildProcessReaper,
): Promise<Pick<ForkedRunInitialState, 'restoration' | 'inherited'>> {
  const inherited: InheritedEntriesEvent[] = [];
  const { replies, lastWords } = await runChildTask<RestoreResponse, RestoreRequest>(
    'restorer',
    { kind: 'restore', ...request },
    reaper,
    {
      timeoutMs: RESTORE_MS_MAX,
      onMessage: (message) => message.kind === 'inherited' && inherited.push(...message.entries),
    },
  );
  if (replies.restored) return { restoration: replies.restored.restoration, inherited };
  if (replies.refused) throw new RequestRejectedError('invalid-setup', replies.refused.error);
  throw new Error(
    lastWords ??
      `The disks were not restored within ${RESTORE_MS_MAX / 1000} s. Fork at an earlier time, when the logs were shorter.`,
  );
}
