/** Plans how a fork on real processes keeps the faults that are active at its fork point. */
import type { RestoredClusterState } from '../../node/restore/restore-messages.ts';
import { isActiveAt, type RunActions } from '../../trace/model/actions/run-actions.ts';
import type { Command } from '../../trace/model/commands/commands.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { takesNodeDown } from '../../trace/model/faults/effects.ts';
import { isLinkFault, type Fault } from '../../trace/model/faults/fault.ts';
import type { Repetition } from './repetition.ts';

interface KeptFaults {
  /** Injected before any node starts, so that no message crosses a link that was cut. */
  readonly beforeStart: readonly Fault[];
  /** Executed after the first election, whose writes would otherwise trigger or suffer these faults. */
  readonly afterStart: readonly Command[];
}

/** Sorts the active faults by when they are injected. A node's restored status already keeps a kill or a pause. */
export function planKeptFaults(
  active: Repetition['active'],
  { faults }: RunActions,
  atNs: Nanoseconds,
  { nodes }: Pick<RestoredClusterState, 'nodes'>,
): KeptFaults {
  const ofStepping = faults.filter(
    (fault) => isActiveAt(fault, atNs) && fault.startedBy?.command['kind'] === 'stepping',
  );
  const statuses = new Map(nodes.map(({ id, status }) => [id, status]));
  const beforeStart: Fault[] = [];
  const afterStart: Command[] = [];
  for (const { id, fault } of active) {
    if (ofStepping.some((one) => one.id === id) || fault.type === 'pause') continue;
    const status = isLinkFault(fault) ? undefined : statuses.get(fault.node);
    if (isLinkFault(fault) || fault.type === 'wiped-disk') beforeStart.push(fault);
    else if (status === 'running') afterStart.push({ kind: 'inject', fault });
    else if (status === 'paused' || (status === 'down' && !takesNodeDown(fault))) beforeStart.push(fault);
  }
  if (ofStepping.length > 0) afterStart.push({ kind: 'stepping', on: true });
  return { beforeStart, afterStart };
}
