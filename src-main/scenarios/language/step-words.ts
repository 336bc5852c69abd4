/** Reference text for the fields of a step. A field that is missing here causes a compile error. */
import type { FaultField } from './faults.ts';
import type { ScenarioStep } from './step.ts';

export interface Explained {
  /** Examples in YAML syntax, without the enclosing braces. */
  readonly examples: readonly string[];
  readonly says: string;
}

/** Fields that modify a step's single action. */
type Qualifier = 'at' | 'after' | 'when' | 'within' | 'for' | 'as' | 'transition' | 'awaited' | 'refused';

export const QUALIFIER_WORDS: Readonly<Record<Qualifier, Explained>> = {
  at: {
    examples: ['at: 3s'],
    says: 'begins that long after the steps began; in a block, after the block began',
  },
  when: { examples: ['when: leader elected'], says: 'begins when this condition comes about' },
  after: {
    examples: ['after: 2s', 'after: 1s to 2s', 'after: 2 to 3 heartbeats'],
    says: 'begins that long after the step before, or after `when`; from between two it is drawn',
  },
  within: {
    examples: ['within: 20s'],
    says: 'bounds what the step waits for, or asks of the replicas; 60 s otherwise',
  },
  for: { examples: ['for: 5s'], says: 'ends a fault after that time' },
  as: {
    examples: ['as: cut'],
    says: 'names a fault, for `heal: cut`, `cut is over` and `during: cut`; or an operation',
  },
  refused: {
    examples: ['refused: expected', 'refused: allowed', 'refused: "is down"'],
    says: 'the step must be refused, may be, or must be with these words; what is refused is recorded',
  },
  transition: {
    examples: ['transition: simple', 'transition: joint', 'transition: joint-explicit'],
    says: 'how membership changes. Unless said, it is joint when more than one voter comes or goes; `joint-explicit` waits for `leave: joint`',
  },
  awaited: {
    examples: ['awaited: false'],
    says: 'of a change of membership: the leader is asked once, whatever it says, and nobody is stopped',
  },
};

const CALL =
  'one operation. `node: n2` is asked first, with `only: true` alone; `outcome: ok`, `fail` or `unknown` is expected; `awaited: false` goes on at once';

/**
 * The documentation of each action, keyed by field. Null means that the field is documented with the
 * preceding one.
 */
export const STEP_WORDS: Readonly<
  Record<Exclude<keyof ScenarioStep, FaultField | Qualifier>, Explained | null>
> = {
  heal: {
    examples: ['heal: all', 'heal: cut'],
    says: 'ends every fault, resumes what is paused and restarts what is down; or ends the faults named. A node that refuses to start on its disk refuses the step, and everybody else is mended',
  },
  resume: { examples: ['resume: n2'], says: 'lets a paused node go on' },
  restart: {
    examples: ['restart: killed'],
    says: 'starts a node on its own disk; one that refuses to start on it refuses the step',
  },
  release: {
    examples: ['release: { on: n2, from: n1, count: 1 }', 'release: { on: n2, how: drop }'],
    says: 'held messages pass, in the order in which they came; `how: drop`, or `twice`. `messages: [AppendEntries]` names types, `skip: 2` leaves the two that have waited longest, `newest: true` with a `count` lets the last ones overtake',
  },
  stepping: {
    examples: ['stepping: on', 'stepping: off'],
    says: 'clocks stand still and every message waits',
  },
  step: { examples: ['step: 3'], says: 'lets in so many messages, the one that has waited longest first' },
  workload: {
    examples: ['workload: { clients: 20 }'],
    says: 'so many clients from now on; the other fields as at the top of the file',
  },
  options: {
    examples: ['options: { heartbeatMs: 50 }'],
    says: 'every node goes by these timers or options from now on',
  },
  put: { examples: ['put: { key: x, value: 1 }'], says: CALL },
  get: {
    examples: ['get: { key: x, read: stale, node: $old, answer: stale }'],
    says: 'the same; `read` is `log`, `read-index`, `lease` or `stale`. A `value` is expected (`null`: nothing is there), or an `answer`, `current` or `stale` by what the scenario’s own writes left there',
  },
  cas: { examples: ['cas: { key: x, from: 1, to: 2 }'], says: 'the same: writes where the key holds `from`' },
  delete: { examples: ['delete: { key: x }'], says: 'the same' },
  campaign: { examples: ['campaign: n2'], says: 'the node times out at once' },
  forgetLeader: { examples: ['forgetLeader: n2'], says: 'the node forgets who leads' },
  transfer: {
    examples: ['transfer: n3', 'transfer: follower'],
    says: 'hands the leadership over, to any voter that runs with `follower`. If it leads already, nothing happens',
  },
  add: {
    examples: ['add: { node: n6, as: voter }'],
    says: 'starts a node and takes it in, as a `learner` unless said',
  },
  promote: { examples: ['promote: n6'], says: 'a learner becomes a voter once it has caught up' },
  demote: { examples: ['demote: n2'], says: 'a voter becomes a learner' },
  remove: { examples: ['remove: [n1, n2]'], says: 'takes nodes out and stops them' },
  leave: { examples: ['leave: joint'], says: 'leaves a joint configuration that waits for it' },
  replace: {
    examples: ['replace: n3'],
    says: 'takes a node out, gives it an empty disk and takes it in again as a learner. With Paxos it keeps its place, learns from then on, and has no vote',
  },
  snapshot: {
    examples: ['snapshot: all'],
    says: 'saves a snapshot of what is applied now and compacts the log',
  },
  copyDisk: { examples: ['copyDisk: n2'], says: 'keeps the copy on which `staleDisk` has it come back' },
  let: { examples: ['let: { $old: leader }'], says: 'keeps who it is now under a name' },
  wait: {
    examples: ['wait: n2 is caught up', 'wait: { operations: 500 }'],
    says: 'until the condition comes about, or so many operations are acknowledged',
  },
  expect: {
    examples: ['expect: [{ leaderWithin: 2s }]'],
    says: 'looks here and now, and notes it; the run goes on',
  },
  stable: {
    examples: ['stable: { healthy: [n1, n3], commitWithin: 2s, noLeaderChange: 3s }'],
    says: 'from now on a connected majority is well: the rule `liveness` wants a new commit so soon, and after that nobody else elected for so long. Lasts until that was seen or is overdue',
  },
  nemesis: { examples: ['nemesis: { for: 40s }'], says: 'draws faults at random, see below' },
  repeat: {
    examples: [
      'repeat: { times: 3, every: 2s, steps: [{ kill: leader }, { restart: killed }] }',
      'repeat: { soak: true, steps: [{ nemesis: { for: 40s } }] }',
    ],
    says: 'again and again; `for: 10s` instead of `times`. A soak: once, or for as long as `--for 10m` says on the command line, in whole rounds',
  },
  parallel: {
    examples: ['parallel: [[{ kill: n1 }], [{ after: 1s, kill: n2 }]]'],
    says: 'several lists of steps at the same time',
  },
  say: { examples: ['say: The leader dies'], says: 'a caption in the recording' },
  handOver: {
    examples: ['handOver: { exercise: lost-leader }', 'point: right', 'answer: { question: who, choice: 1 }'],
    says: 'stand in what is made of an [exercise](writing-exercises.md)',
  },
  point: null,
  answer: null,
  end: { examples: ['end: run'], says: 'ends the run: the last step' },
};

/** An example step for each fault. The manual's page on faults explains what they do. */
export const FAULT_EXAMPLES: Readonly<Record<FaultField, readonly string[]>> = {
  partition: [
    'partition: { groups: [[n1, n2], [rest]] }',
    'partition: { isolate: leader }',
    'partition: { halves: random }',
    'partition: { ring: majority }',
    'partition: { oneWay: { from: n1, to: n2 } }',
    'partition: { bridge: n3 }',
    'partition: { links: [n1>n2] }',
  ],
  delay: ['delay: { on: all, by: 20ms }', 'delay: { wan: { n1: virginia, n2: ireland } }'],
  loss: ['loss: { on: to n2, share: 10% }'],
  duplicate: ['duplicate: { on: all, share: 10% }'],
  reorder: ['reorder: { on: all, share: 10%, by: 50ms }'],
  replay: ['replay: { on: all, share: 10%, after: 1s }'],
  rate: ['rate: { on: of n3, bytesPerSecond: 10000 }'],
  clog: ['clog: { on: from n1 }'],
  hold: ['hold: { on: from leader, messages: AppendEntries }'],
  corrupt: ['corrupt: { on: all, share: 1% }'],
  reset: ['reset: { on: all, every: 500ms }'],
  halfOpen: ['halfOpen: { on: to n2 }'],
  slice: ['slice: { on: all, bytes: 10, gap: 1ms }'],
  slowClose: ['slowClose: { on: all, by: 2s }'],
  kill: ['kill: leader', 'kill: { node: leader, at: vote-before-write }'],
  stop: ['stop: n2'],
  pause: ['pause: n2'],
  cpuStall: ['cpuStall: { node: n2, busy: 50ms, every: 200ms }'],
  slowApply: ['slowApply: n2'],
  clockStep: ['clockStep: { node: n2, by: -2s }'],
  clockDrift: ['clockDrift: { node: n2, rate: 1.1 }'],
  clockStrobe: ['clockStrobe: { node: n2, by: 200ms, every: 1s }'],
  clockFreeze: ['clockFreeze: all'],
  slowDisk: ['slowDisk: { node: n2, write: 20ms }'],
  failingSync: ['failingSync: n2'],
  fullDisk: ['fullDisk: n2'],
  lyingDisk: ['lyingDisk: all'],
  powerLoss: ['powerLoss: { node: n2, kept: 0.5 }'],
  bitRot: ['bitRot: n2'],
  staleDisk: ['staleDisk: n2'],
  wipedDisk: ['wipedDisk: n2'],
  fault: ['fault: { type: kill, node: n2 }'],
};
