/**
 * Everything that can be done to a run to break it, as data: what acts, on which links or node, and with which parameters. The same fault
 * acts on real processes and in the simulation, stands in scenarios and commands, and is recorded with its start and end.
 */
import type {
  ClockFaultType,
  DiskFaultType,
  DoorFaultType,
  Fault,
  TransportFaultType,
} from './fault-schema.ts';

export type { Distribution, Fault, LinkName } from './fault-schema.ts';

export type FaultType = Fault['type'];
export type FaultOf<T extends FaultType> = Extract<Fault, { readonly type: T }>;

export type DoorFault = FaultOf<DoorFaultType>;
export type TransportFault = FaultOf<TransportFaultType>;
export type LinkFault = DoorFault | TransportFault;
export type ClockFault = FaultOf<ClockFaultType>;
export type DiskFault = FaultOf<DiskFaultType>;
export type NodeFault = Exclude<Fault, LinkFault>;

/** These take the node down; it stays so until it is restarted. */
export const DOWN_TYPES = [
  'kill',
  'stop',
  'failing-sync',
  'full-disk',
  'power-loss',
  'bit-rot',
  'stale-disk',
  'wiped-disk',
] as const satisfies readonly FaultType[];

const DOOR_TYPES: Readonly<Record<DoorFaultType, true>> = {
  partition: true,
  delay: true,
  loss: true,
  duplicate: true,
  reorder: true,
  rate: true,
  clog: true,
  replay: true,
  hold: true,
};

export function isDoorFault(fault: Fault): fault is DoorFault {
  return fault.type in DOOR_TYPES;
}

const TRANSPORT_TYPES: Readonly<Record<TransportFaultType, true>> = {
  corrupt: true,
  reset: true,
  'half-open': true,
  slice: true,
  'slow-close': true,
};

export function isTransportFault(fault: Fault): fault is TransportFault {
  return fault.type in TRANSPORT_TYPES;
}

/** Whether it takes its node down, at once or when it comes to a point. */
export function isDown(fault: { readonly type: string }): boolean {
  return DOWN_TYPES.some((type) => type === fault.type);
}

export function isLinkFault(fault: Fault): fault is LinkFault {
  return 'links' in fault;
}

/** The nodes at whose end of its links it acts. */
export function receiversOf(fault: LinkFault): string[] {
  return [...new Set(fault.links.map((link) => link.slice(link.indexOf('>') + 1)))];
}

/** Links or the node, as the trace names them. */
export function targetsOf(fault: Fault): readonly string[] {
  return isLinkFault(fault) ? fault.links : [fault.node];
}

/** Everything but type and targets, as the trace keeps it. */
export function parametersOf(fault: Fault): object {
  const {
    type: _,
    links: __,
    node: ___,
    ...parameters
  } = fault as Fault & { links?: unknown; node?: unknown };
  return parameters;
}

/** A fault as a node is told of it, with the id under which it is recorded. */
export interface ActingFault {
  readonly id: string;
  readonly fault: Fault;
}
