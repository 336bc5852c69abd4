/** Reference text for the fields of a step. A field that is missing here causes a compile error. */
import type { FaultFieldName } from '../../../../src-main/scenarios/language/faults.ts';
import type { ScenarioStep } from '../../../../src-main/scenarios/language/step.ts';

export interface FieldDoc {
  /** Examples in YAML syntax, without the enclosing braces. */
  readonly examples: readonly string[];
  readonly says: string;
}

/**
 * The step fields that modify the step's action (its timing or name, for example) and are not actions
 * themselves.
 */
type Qualifier =
  | 'at'
  | 'after'
  | 'when'
  | 'within'
  | 'for'
  | 'as'
  | 'transition'
  | 'awaited'
  | 'refused'
  | 'timesOut'
  | 'system';

export const STEP_MODIFIER_DOCS: Readonly<Record<Qualifier, FieldDoc>> = {
  at: {
    examples: ['at: 3s'],
    says: 'starts the step this long after the beginning of the scenario or, inside a `repeat` or `parallel` block, after the beginning of the block',
  },
  when: { examples: ['when: leader elected'], says: 'starts the step when this condition becomes true' },
  after: {
    examples: ['after: 2s', 'after: 1s to 2s', 'after: 2 to 3 heartbeats'],
    says: 'starts the step this long after the previous one, or after the `when` condition became true; a range gives a random delay',
  },
  within: {
    examples: ['within: 20s'],
    says: 'the timeout for the step’s wait or command (default: 60 s, or 10 s for `expect`). If the maximum election timeout exceeds 20 s, or 10 s for `expect`, the default is three times that timeout, unless its minimum of 600,000 ms turns the timer off',
  },
  if: {
    examples: ['if: n2 is leader'],
    says: 'skips the step unless this condition is true when the step is due',
  },
  caption: {
    examples: ['caption: $old is cut off'],
    says: 'adds a caption to the run when the step has finished and has met its expectations; aliases are replaced with their nodes',
  },
  otherwise: {
    examples: ['otherwise: $old never stepped down'],
    says: 'if the step times out or has an unmet expectation, stops the run with this sentence, in which aliases are replaced with their nodes',
  },
  for: { examples: ['for: 5s'], says: 'heals a fault after this time' },
  as: {
    examples: ['as: cut'],
    says: 'names an operation, or names a fault for use in `heal: cut`, `cut is over` and `during: cut`',
  },
  refused: {
    examples: ['refused: expected', 'refused: allowed', 'refused: node-down', 'refused: "is down"'],
    says: 'expects the step to be rejected (`expected`), tolerates a rejection (`allowed`), or expects a rejection with the given [code](#rejections), or with a message that contains the given text, ignoring case. The rejection is recorded in the trace',
  },
  timesOut: {
    examples: ['timesOut: true'],
    says: 'expects the action not to finish `within` its time, such as a membership change without a quorum. The run continues, and the action may still take effect later',
  },
  system: {
    examples: ['system: lab', 'system: [lab, etcd]'],
    says: 'runs the step only with these systems; other systems skip it, including its `when` and `after`',
  },
  transition: {
    examples: ['transition: simple', 'transition: joint', 'transition: joint-explicit'],
    says: 'how the membership changes. By default, joint consensus is used if more than one voter is added or removed; `joint-explicit` waits for `leave: joint`',
  },
  awaited: {
    examples: ['awaited: false'],
    says: 'for a membership change or `leave`: sends the request to the leader once and does not wait for the reply. Added nodes are started, but removed nodes are not stopped',
  },
};

const CALL =
  'sends one client operation. With `node: n2`, the client tries n2 first; add `only: true` to try no other node. `outcome` states the expected result (`ok`, `fail`, `unknown` or `not ok`). `awaited: false` continues without waiting for the reply, and `patience: 1s` waits at most that long. In both cases, the client keeps trying, so `run` may report a later success';

/**
 * The documentation of each step action, keyed by field name. A null value means that the field is documented
 * together with the preceding one.
 */
export const STEP_DOCS: Readonly<
  Record<Exclude<keyof ScenarioStep, FaultFieldName | Qualifier>, FieldDoc | null>
> = {
  heal: {
    examples: ['heal: all', 'heal: cut'],
    says: '`all` heals every fault, resumes paused nodes and restarts nodes that are down; a name heals only that fault, and `heal: n3` ends `isolate: n3`. If a node cannot start from its disk, the step is rejected, but all other nodes are still healed',
  },
  resume: { examples: ['resume: n2'], says: 'resumes a paused node, or `all` of them' },
  restart: {
    examples: ['restart: killed'],
    says: 'restarts a node from its disk, or `all` nodes that are down; the step is rejected if the node cannot start from it',
  },
  release: {
    examples: ['release: { on: n2, from: n1, count: 1 }', 'release: { on: n2, how: drop }'],
    says: 'delivers held messages in the order in which they arrived. `how: drop` discards them instead, and `how: twice` duplicates them. `messages: [AppendEntries]` selects them by type, `skip: 2` leaves the two oldest held, and `newest: true` with a `count` delivers the newest ones first',
  },
  stepping: {
    examples: ['stepping: on', 'stepping: off'],
    says: 'turns step-by-step mode on or off. In this mode, all clocks are frozen and every message is held',
  },
  step: { examples: ['step: 3'], says: 'in step-by-step mode, delivers this many messages, oldest first' },
  workload: {
    examples: ['workload: { clients: 20 }', 'workload: { perSecond: 100 }'],
    says: 'changes the number of clients or their rate; the fields are the same as in the top-level `workload`. A rate without `clients` starts more clients if it needs them',
  },
  options: {
    examples: ['options: { heartbeatMs: 50 }'],
    says: 'changes these timers or options on every node',
  },
  put: { examples: ['put: { key: x, value: 1 }'], says: CALL },
  get: {
    examples: ['get: { key: x, read: stale, node: $old, answer: stale }'],
    says: 'reads a key, with the same options as `put`. `read` selects the read mode: `log`, `read-index`, `lease` or `stale`. `value` states the expected value (`null` if the key must not exist). `answer` states whether the result must reflect the scenario’s latest write (`current`) or an older one (`stale`)',
  },
  cas: {
    examples: ['cas: { key: x, from: 1, to: 2 }'],
    says: 'like `put`, but writes only if the key’s value is `from`',
  },
  delete: { examples: ['delete: { key: x }'], says: 'like `put`, but deletes the key' },
  campaign: {
    examples: ['campaign: n2'],
    says: 'makes the node start an election immediately. Does nothing if the node is already the leader',
  },
  forgetLeader: { examples: ['forgetLeader: n2'], says: 'makes the node forget the current leader' },
  forceNewCluster: {
    examples: ['forceNewCluster: n2'],
    says: 'after the [loss of a quorum](protocol-options.md#recovery-from-a-lost-quorum), removes all other nodes and makes this node a new cluster of one',
  },
  transfer: {
    examples: ['transfer: n3', 'transfer: follower'],
    says: 'transfers leadership; `follower` picks any running voter. Does nothing if the node is already the leader',
  },
  add: {
    examples: ['add: { node: n6, as: voter }', 'add: { node: n6, start: false }'],
    says: 'starts a node and adds it to the cluster, as a `learner` by default. With `start: false`, the new node is down until a `restart` or `heal: all` starts it',
  },
  promote: { examples: ['promote: n6'], says: 'makes a learner a voter once it has caught up' },
  demote: { examples: ['demote: n2'], says: 'makes a voter a learner' },
  remove: { examples: ['remove: [n1, n2]'], says: 'removes nodes from the cluster and stops them' },
  leave: { examples: ['leave: joint'], says: 'leaves a joint configuration entered with `joint-explicit`' },
  replace: {
    examples: ['replace: n3'],
    says: 'removes a node, gives it an empty disk and adds it back as a learner. In Paxos the node stays a member but can only learn, not vote',
  },
  snapshot: {
    examples: ['snapshot: all'],
    says: 'takes a snapshot of the applied state and compacts the log',
  },
  copyDisk: {
    examples: ['copyDisk: n2'],
    says: 'saves a copy of the node’s disk, which a later `staleDisk` fault restores',
  },
  let: {
    examples: ['let: { $old: leader }'],
    says: 'names the node that matches now, such as the current leader, so that later steps can refer to that same node. `other` is a running node that has no alias yet. `healthy-node` is a running voter that no partition cuts off from the majority, and `healthy-follower` is one that does not lead',
  },
  wait: {
    examples: ['wait: 2s', 'wait: n2 is caught up', 'wait: { operations: 500 }'],
    says: 'waits for this time (written like `after`), until the [condition](#conditions) is true, or until this many operations are acknowledged',
  },
  expect: {
    examples: ['expect: [{ leaderWithin: 2s }]'],
    says: 'checks the expectations at this step and records the results; the run continues either way',
  },
  stable: {
    examples: ['stable: { healthy: [n1, n3], commitWithin: 2s, noLeaderChange: 3s }'],
    says: 'checks liveness while the listed nodes form a healthy, connected majority. In this example, the cluster must commit within 2 s and then keep its leader for 3 s. The step ends when both have happened or the `liveness` rule is violated',
  },
  measure: {
    examples: ['measure: start', 'measure: stop'],
    says: 'opens or closes the [measured time](measures.md#the-measured-time). Each may appear once, outside any `repeat`',
  },
  nemesis: { examples: ['nemesis: { for: 40s }'], says: 'injects [random faults](#random-faults)' },
  repeat: {
    examples: [
      'repeat: { times: 3, every: 2s, steps: [{ kill: leader }, { restart: killed }] }',
      'repeat: { soak: true, steps: [{ nemesis: { for: 40s } }] }',
    ],
    says: 'repeats the steps a number of `times` (0 skips them), or for a duration such as `for: 10s`. With `soak: true`, the steps run once, unless the command line gives `--for 10m`; they then repeat until that time has passed, and each round has its own faults and expectations',
  },
  parallel: {
    examples: ['parallel: [[{ kill: n1 }], [{ after: 1s, kill: n2 }]]'],
    says: 'runs several lists of steps concurrently',
  },
  say: { examples: ['say: The leader dies'], says: 'adds a caption to the run' },
  handOver: {
    examples: ['handOver: { exercise: lost-leader }', 'point: right', 'answer: { question: who, choice: 1 }'],
    says: 'used in the scenarios that are generated from an [exercise](writing-exercises.md)',
  },
  point: null,
  answer: null,
  end: {
    examples: ['end: run'],
    says: 'ends the run at once, without the [final pause](#the-end-of-a-run). It is optional, and must be the last step',
  },
};
