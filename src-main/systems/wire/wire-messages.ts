/**
 * The IPC messages between the lab and the wire process. The wire process answers for each member in the
 * same messages as one of the lab's own nodes.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { MessageFromNode, MessageToNode, SystemReference } from '../../node/node-messages.ts';
import type { ChildExit } from '../../processes/child.ts';

export type MessageToWire =
  /** The first message. */
  | { kind: 'start'; system: SystemReference }
  | { kind: 'member'; member: NodeId; message: MessageToNode }
  /** Sends a signal to the member's process group. */
  | { kind: 'signal'; member: NodeId; signal: NodeJS.Signals };

export type MessageFromWire =
  | { kind: 'member'; member: NodeId; message: MessageFromNode }
  | { kind: 'spawned'; member: NodeId; pid: number; port?: number }
  /** The member has exited, and its spool is closed. */
  | { kind: 'exited'; member: NodeId; exit: ChildExit }
  /** The wire process itself has failed, and is about to exit. */
  | { kind: 'failed'; error: string };
