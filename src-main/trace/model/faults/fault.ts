/**
 * Faults as data: a type, the target links or node, and parameters. The same representation is used for real
 * processes and the simulation, in scenarios and commands, and in the trace.
 */
import type { ClockFaultType, DiskFaultType, Fault, TransportFaultType } from './fault-schema.ts';

export type { DelayDistribution, Fault, LinkName } from './fault-schema.ts';

export type FaultType = Fault['type'];
export type FaultOf<T extends FaultType> = Extract<Fault, { readonly type: T }>;

export type LinkFault = Extract<Fault, { readonly links: unknown }>;
export type TransportFault = FaultOf<TransportFaultType>;
export type MessageFault = Exclude<LinkFault, TransportFault>;
export type ClockFault = FaultOf<ClockFaultType>;
export type DiskFault = FaultOf<DiskFaultType>;
export type NodeFault = Exclude<Fault, LinkFault>;

export function isMessageFault(fault: Fault): fault is MessageFault {
  return isLinkFault(fault) && !isTransportFault(fault);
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

export function isLinkFault(fault: Fault): fault is LinkFault {
  return 'links' in fault;
}

/** Returns the receiving nodes of the fault's links, which is where the fault is applied. */
export function getLinkFaultReceivingNodes(fault: LinkFault): string[] {
  return [...new Set(fault.links.map((link) => link.slice(link.indexOf('>') + 1)))];
}

/** Returns the fault's links or node, as recorded in the trace. */
export function getFaultTargets(fault: Fault): readonly string[] {
  return isLinkFault(fault) ? fault.links : [fault.node];
}

/** Returns all fields except the type and the targets, as recorded in the trace. */
export function getFaultParameters(fault: Fault): object {
  const {
    type: _,
    links: __,
    node: ___,
    ...parameters
  } = fault as Fault & { links?: unknown; node?: unknown };
  return parameters;
}

/** An active fault as it is sent to a node, with its id in the trace. */
export interface InjectedFault {
  readonly id: string;
  readonly fault: Fault;
}
