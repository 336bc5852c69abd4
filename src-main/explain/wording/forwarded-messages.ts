/**
 * Describes the messages with which a real system forwards client requests between its nodes. The lab's own
 * nodes have no equivalent, so these messages keep the names that their system gives them.
 */
import type { MessageDetail } from '../../trace/model/queries/rows.ts';

interface ForwardedMessageWording {
  readonly text: string;
  /** What the message carries, as a phrase without a full stop. */
  readonly contents: string;
}

/** Returns undefined for any other type of message. */
export function describeForwardedMessage({
  type,
  from,
  to,
}: MessageDetail): ForwardedMessageWording | undefined {
  switch (type) {
    case 'MsgProp':
      return {
        text: `Only the leader can append to the log, so ${from} forwards a proposed entry, such as a client's write, to ${to}.`,
        contents: `A write that ${from} forwarded`,
      };
    case 'MsgReadIndex':
      return {
        text: `Clients want to read from ${from}, so it asks ${to} for its commit index. ${to} replies once a round of heartbeats confirms that it is still the leader.`,
        contents: 'A request for a read index',
      };
    case 'MsgReadIndexResp':
      return {
        text: `${from} has confirmed that it is the leader, and sends its commit index. ${to} serves its reads once it has applied that entry.`,
        contents: 'A read index',
      };
    case 'Rpc':
      return {
        text: `Traffic from ${from} to ${to} that is not Raft, such as a forwarded client request or its response. The lab applies link faults to it, but does not decode it.`,
        contents: 'A forwarded request or response',
      };
    default:
      return undefined;
  }
}
