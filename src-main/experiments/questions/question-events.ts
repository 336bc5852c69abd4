/** The parts of the "when" clause: who is affected, what happens, and the steps that make it happen. */
import type { QuantityName } from './parse-values.ts';

interface WhoDefinition {
  readonly text: string;
  /** The node selector of a scenario. */
  readonly target: string;
  readonly isPlural: boolean;
  /** The smallest cluster that has these nodes. */
  readonly nodesMin: number;
}

export const QUESTION_WHO = {
  leader: { text: 'the leader', target: 'leader', isPlural: false, nodesMin: 1 },
  follower: { text: 'one follower', target: 'follower', isPlural: false, nodesMin: 2 },
  twoFollowers: { text: 'two followers', target: '2 followers', isPlural: true, nodesMin: 3 },
  threeFollowers: { text: 'three followers', target: '3 followers', isPlural: true, nodesMin: 4 },
  followers: { text: 'all followers', target: 'followers', isPlural: true, nodesMin: 2 },
  all: { text: 'all nodes', target: 'all', isPlural: true, nodesMin: 1 },
} as const satisfies Record<string, WhoDefinition>;
export type QuestionWho = keyof typeof QUESTION_WHO;

/** The control row among the values of the parameter `who`. */
export const NOBODY = 'nobody';

export interface EventSize {
  readonly quantity: QuantityName;
  /** The word between the event and its size: "is paused for 1 s". */
  readonly preposition: string;
  /** As in "a pause of 1 s". */
  readonly item: string;
  /** The name of the size as a parameter. */
  readonly noun: string;
  /** The words after the values, where they could be misunderstood. */
  readonly scope?: string;
  readonly value: string;
  /** The default values of the size as a parameter. */
  readonly values: string;
}

export interface EventDefinition {
  /** The predicate for one node, and for several. */
  readonly verbs: readonly [string, string];
  readonly size?: EventSize;
  /** The YAML of the steps. Without a size, a fault lasts until the end of the trial. */
  readonly toSteps: (target: string, size: string | undefined) => string[];
  /** A sentence about what the clause does not say. */
  readonly note?: string;
  /** Set if the event needs other nodes. */
  readonly needsPeers?: true;
  /** Set if the event has no effect on an idle cluster. */
  readonly needsWrites?: true;
  /** Set if the event keeps acting on the cluster, so that its effects add up. */
  readonly isOngoing?: true;
}

const LENGTH = {
  quantity: 'length',
  preposition: 'for',
  value: '1 s',
  values: '50, 100, 200, 400 ms',
} as const;

const lasting =
  (fault: string): EventDefinition['toSteps'] =>
  (target, size) => [size === undefined ? `${fault}: ${target}` : `{ ${fault}: ${target}, for: ${size} }`];
const selectLinks = (target: string): string => (target === 'all' ? target : `of ${target}`);

const EVENTS = {
  nothing: { verbs: ['has no fault', 'have no fault'], toSteps: () => ['wait: 0ms'] },
  killed: {
    verbs: ['is killed', 'are killed'],
    toSteps: lasting('kill'),
    note: 'A node that is killed stays down.',
  },
  paused: {
    verbs: ['is paused', 'are paused'],
    size: { ...LENGTH, item: 'pause', noun: 'pause length' },
    toSteps: lasting('pause'),
  },
  cutOff: {
    verbs: ['is cut off', 'are cut off'],
    size: { ...LENGTH, item: 'partition', noun: 'partition length' },
    toSteps: lasting('isolate'),
    note: 'A node that is cut off reaches no other node, but clients still reach it.',
    needsPeers: true,
  },
  flapping: {
    verbs: ['is cut off three times', 'are cut off three times'],
    toSteps: (target) => [`repeat: { times: 3, steps: [{ isolate: ${target}, for: 3s }, { wait: 5s }] }`],
    note: 'Each of the three partitions lasts 3 s, and they begin 5 s apart.',
    needsPeers: true,
    isOngoing: true,
  },
  delayed: {
    verbs: ['is delayed', 'are delayed'],
    size: {
      quantity: 'delay',
      preposition: 'by',
      item: 'delay',
      noun: 'delay',
      scope: 'in each direction',
      value: '100 ms',
      values: '0, 50, 100, 200, 400 ms',
    },
    toSteps: (target, size) => [`delay: { on: ${selectLinks(target)}, by: ${size} }`],
    note: 'Messages between a delayed node and the other nodes take that much longer in each direction.',
    needsPeers: true,
    isOngoing: true,
  },
  lossy: {
    verbs: ['loses messages', 'lose messages'],
    size: {
      quantity: 'loss',
      preposition: 'at a rate of',
      item: 'loss rate',
      noun: 'loss rate',
      value: '10%',
      values: '0, 1, 5, 10, 20%',
    },
    toSteps: (target, size) => [`loss: { on: ${selectLinks(target)}, share: ${size} }`],
    note: 'Messages are lost in both directions.',
    needsPeers: true,
    isOngoing: true,
  },
  slowDisk: {
    verbs: ['has a slow disk', 'have slow disks'],
    size: {
      quantity: 'fsync',
      preposition: 'with syncs of',
      item: 'sync time',
      noun: 'disk sync time',
      value: '50 ms',
      values: '1, 10, 50, 200 ms',
    },
    toSteps: (target, size) => [`slowDisk: { node: ${target}, write: ${size} }`],
    note: 'A slow disk adds that time to every sync.',
    needsWrites: true,
    isOngoing: true,
  },
  transfer: {
    verbs: ['transfers leadership', 'transfer leadership'],
    toSteps: () => ['transfer: follower'],
    needsPeers: true,
  },
  powerLoss: {
    verbs: ['loses power', 'lose power'],
    toSteps: (target) => [`{ powerLoss: ${target}, for: 300ms }`],
    note: 'A node that loses power restarts after 300 ms.',
    needsWrites: true,
  },
  lyingDisks: {
    verbs: ['loses power with a lying disk', 'lose power with lying disks'],
    // Only a power loss reveals a lying disk, so the disks of the other nodes can lie too.
    toSteps: (target) => ['lyingDisk: all', `{ after: 500ms, powerLoss: ${target}, for: 300ms }`],
    note: 'A lying disk skips the syncs of its last 500 ms, and its node restarts 300 ms after the power loss.',
    needsWrites: true,
  },
} as const satisfies Record<string, EventDefinition>;
export type QuestionEvent = keyof typeof EVENTS;
export const QUESTION_EVENTS: Readonly<Record<QuestionEvent, EventDefinition>> = EVENTS;

/** Returns the predicate of a clause: `are paused`. */
export function formatEvent(who: QuestionWho, event: QuestionEvent): string {
  return QUESTION_EVENTS[event].verbs[QUESTION_WHO[who].isPlural ? 1 : 0];
}

/** Returns the words after "when": `two followers are paused`. */
export function formatClause(who: QuestionWho, event: QuestionEvent): string {
  return event === 'nothing' ? 'nothing fails' : `${QUESTION_WHO[who].text} ${formatEvent(who, event)}`;
}
