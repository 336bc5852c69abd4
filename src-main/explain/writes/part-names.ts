/** The words for the parts of a write. A busy receiver looks like a slow link, so none of them says "network". */
import type { PartTime, WritePart } from '../../trace/model/writes/write-path.ts';
import { formatList } from '../wording/format.ts';

const TITLES: Readonly<Record<WritePart, string>> = {
  'client-queue': 'Waiting for a free client',
  'no-leader': 'No working leader',
  retry: 'Failed attempts',
  'to-and-from-leader': 'To and from the leader',
  forwarder: 'Forwarding node',
  leader: 'Inside the leader',
  'leader-disk': "Leader's disk",
  'send-queue': 'Waiting to be sent',
  'in-transit': 'In transit or unread',
  follower: 'Inside a follower',
  'follower-disk': "Follower's disk",
  apply: 'Applying',
  paused: 'Paused node',
  'cpu-stall': 'In transit, or a stalling node',
  unknown: 'Unknown',
};

export function getPartTitle(part: WritePart): string {
  return TITLES[part];
}

/** Returns the words that follow "spent 54 ms", or undefined if the part does not say what the write waited for. */
export function describeWait({ part, nodes }: PartTime): string | undefined {
  const names = formatList(nodes.toSorted());
  const isOne = nodes.length === 1;
  const leader = isOne ? `the leader, ${names}` : 'the leader';
  const waits: Record<WritePart, string | undefined> = {
    'client-queue': 'waiting for a free client',
    'no-leader': 'waiting for a working leader',
    retry: 'waiting for nodes that gave no answer or rejected the request',
    'to-and-from-leader': undefined,
    forwarder: `waiting for ${isOne ? `${names}, which forwarded it` : 'the node that forwarded the write'}`,
    leader: `waiting for ${leader}`,
    'leader-disk': `waiting for the disk of ${leader}`,
    'send-queue': 'waiting for a message to be sent or resent',
    'in-transit': 'in transit between nodes, or waiting to be read',
    follower: `waiting for ${nodes.length === 0 ? 'a follower' : `the ${isOne ? 'follower' : 'followers'} ${names}`}`,
    'follower-disk': `waiting for ${isOne ? `the disk of ${names}` : "a follower's disk"}`,
    apply: `waiting for ${isOne ? names : 'the leader'} to apply committed entries`,
    paused: `waiting for ${names}, which ${isOne ? 'was' : 'were'} paused`,
    'cpu-stall': `in transit, or waiting for ${names}, whose ${isOne ? 'CPU was' : 'CPUs were'} stalling`,
    unknown: undefined,
  };
  return waits[part];
}
