import type { StateMachineResponse, StateMachineRequest } from '../../consensus/replica.ts';
import type { Failpoints } from './failpoints.ts';
import type { StateMachine } from './ports.ts';

/**
 * Executes a replica's request to the state machine. Requests to restore a snapshot are not handled here,
 * because they are queued together with the entries to apply.
 */
export function executeStateMachineRequest(
  machine: StateMachine,
  request: Exclude<StateMachineRequest, { kind: 'restore-snapshot' }>,
  failpoints: Failpoints,
): StateMachineResponse {
  const { kind, index } = request;
  switch (kind) {
    case 'save-snapshot': {
      if (failpoints.armed) failpoints.pass({ at: 'save', index });
      const bytes = machine.saveSnapshot(index, request.sending);
      if (failpoints.armed) failpoints.pass({ at: 'saved', index });
      return { kind: 'snapshot-saved', index, bytes };
    }
    case 'read-chunk': {
      const { offset, bytesMax, peer } = request;
      const chunk = machine.readChunk(index, offset, bytesMax);
      if (chunk === undefined) return { kind: 'chunk-gone', index, peer };
      return { kind: 'chunk', index, offset, peer, data: chunk.data, total: chunk.total };
    }
    case 'keep-snapshot': {
      if (failpoints.armed) failpoints.pass({ at: 'keep', index });
      const reason = machine.keepSnapshot(index, request.parts);
      if (reason === undefined && failpoints.armed) failpoints.pass({ at: 'kept', index });
      return reason === undefined
        ? { kind: 'snapshot-kept', index }
        : { kind: 'snapshot-refused', index, reason };
    }
  }
}
