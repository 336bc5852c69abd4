/** Lists the descriptions of all faults, in the order in which the window shows them. */
import type { FaultType } from '../../model/faults/fault.ts';
import { CLOCK_FAULTS } from './clock-faults.ts';
import { CONNECTION_FAULTS } from './connection-faults.ts';
import { DISK_FAULTS } from './disk-faults.ts';
import type { CommonParts, ParameterParts, WaitingParts } from './fault-description.ts';
import { MESSAGE_FAULTS } from './message-faults.ts';
import { PROCESS_FAULTS } from './process-faults.ts';

/** `suffix` completes a title: `Delay messages`, `Step the clock`. */
const GROUPS = [
  { group: 'Process', scope: 'node', suffix: '', faults: PROCESS_FAULTS },
  { group: 'Clock', scope: 'node', suffix: ' the clock', faults: CLOCK_FAULTS },
  { group: 'Disk', scope: 'node', suffix: '', faults: DISK_FAULTS },
  { group: 'Messages', scope: 'links', suffix: ' messages', faults: MESSAGE_FAULTS },
  { group: 'Connections', scope: 'links', suffix: ' connections', faults: CONNECTION_FAULTS },
] as const;

export const FAULT_GROUPS = GROUPS.map(({ group }) => group);

export interface FaultCatalogueEntry extends CommonParts<FaultType>, ParameterParts, Partial<WaitingParts> {
  readonly type: FaultType;
  readonly group: (typeof FAULT_GROUPS)[number];
  readonly scope: 'node' | 'links';
  readonly fullTitle: string;
}

export const FAULT_CATALOGUE: readonly FaultCatalogueEntry[] = GROUPS.flatMap(
  ({ faults, suffix, ...group }) =>
    Object.entries(faults).map(([type, description]) => ({
      type,
      ...group,
      fullTitle: `${description.title}${suffix}`,
      // A description may lack these two parts only if its fault has no parameters.
      fields: [],
      size: () => '',
      ...description,
    })),
);

const BY_TYPE = new Map<string, FaultCatalogueEntry>(FAULT_CATALOGUE.map((entry) => [entry.type, entry]));

/** Returns undefined for a type that the lab does not have. An external trace or a server's log can name one. */
export function findFaultCatalogueEntry(type: string): FaultCatalogueEntry | undefined {
  return BY_TYPE.get(type);
}

/** Returns the words under which a search finds a fault. */
export function getFaultSearchText({ fullTitle, type, searchWords = '' }: FaultCatalogueEntry): string {
  return `${fullTitle} ${type} ${searchWords}`;
}
