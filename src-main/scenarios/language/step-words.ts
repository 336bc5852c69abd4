/** The words that the window, the manual and other tools use for steps, each with a valid step to suggest. */

/** An example, and the words for it besides its own field. If several rows have a word, the first one counts. */
const STEPS: readonly (readonly [example: string, ...words: string[]])[] = [
  ['kill: leader', 'crash', 'fail', 'down', 'sigkill'],
  [
    'kill: { node: leader, at: append-before-write }',
    'kill at a crash point',
    'kill at point',
    'crash point',
  ],
  ['stop: leader', 'shut down', 'graceful shutdown', 'terminate', 'sigterm'],
  ['pause: leader', 'pause for a set time', 'suspend', 'hang', 'sigstop'],
  ['cpuStall: { node: leader, busy: 50ms, every: 200ms }', 'stall', 'stall the CPU'],
  ['slowApply: leader', 'stop applying'],
  ['clockStep: { node: leader, by: 2s }', 'step', 'jump', 'clock jump', 'skew', 'clock skew'],
  ['clockDrift: { node: leader, rate: 1.1 }', 'drift'],
  ['clockStrobe: { node: leader, by: 200ms, every: 1s }', 'strobe'],
  ['clockFreeze: leader', 'freeze'],
  ['slowDisk: { node: leader, write: 20ms }', 'slow writes', 'fsync latency', 'disk latency', 'disk stall'],
  ['slowRestore: { node: follower, by: 3s }'],
  ['failingSync: leader', 'fail an fsync', 'failing fsync'],
  ['fullDisk: leader', 'fill the disk', 'disk full'],
  ['lyingDisk: leader', 'lie about fsync'],
  ['powerLoss: leader', 'lose power', 'power failure'],
  ['bitRot: leader', 'flip a bit', 'corrupt disk'],
  ['staleDisk: leader', 'restore an old copy'],
  ['wipedDisk: leader', 'wipe', 'wipe the disk', 'lost disk'],
  ['isolate: leader', 'disconnect', 'cut off', 'isolation'],
  ['partition: { isolate: leader }', 'cut', 'block', 'split'],
  ['partition: { groups: [[leader], [rest]] }', 'groups'],
  ['partition: { halves: random }', 'halves'],
  ['partition: { ring: majority }', 'ring', 'majority ring'],
  ['partition: { bridge: follower }', 'bridge'],
  ['partition: { links: from leader }', 'one way'],
  ['delay: { on: all, by: 20ms }', 'latency', 'jitter', 'lag', 'slow network'],
  ['loss: { on: all, share: 10% }', 'drop', 'lose'],
  ['duplicate: { on: all, share: 10% }', 'duplication'],
  ['reorder: { on: all, share: 10%, by: 50ms }'],
  ['rate: { on: all, bytesPerSecond: 10000 }', 'limit the rate', 'rate limit', 'bandwidth', 'throttle'],
  ['clog: { on: from leader }'],
  ['replay: { on: all, share: 10%, after: 1s }'],
  ['hold: { on: from leader }'],
  ['corrupt: { on: all, share: 1% }'],
  ['reset: { on: all, every: 500ms }'],
  ['halfOpen: { on: to leader }', 'leave connections half-open'],
  ['slice: { on: all, bytes: 10, gap: 1ms }'],
  ['slowClose: { on: all, by: 2s }', 'close late', 'close connections late'],
  ['heal: all', 'reconnect', 'recover'],
  ['restart: killed', 'start', 'revive', 'reboot'],
  ['resume: paused', 'unpause'],
  ['wait: 2s', 'sleep', 'wait for', 'wait until'],
  ['put: { key: x, value: 1 }', 'write', 'set'],
  ['get: { key: x }', 'read'],
  ['delete: { key: x }'],
  ['add: { node: n9 }', 'join'],
  ['remove: follower'],
  ['transfer: follower', 'transfer leadership'],
  ['campaign: follower', 'elect', 'start an election'],
  ['snapshot: all', 'take a snapshot', 'compact'],
  ['expect: [{ leader: any }]', 'assert', 'check'],
  ['end: run'],
];

/** Words that do not change which step a phrase means, as in `drop messages` and `packet loss`. */
const FILLER = /^(network|packet|message)|(messages|packets|connections|links?|clock|node)$/g;

/** Returns a step, as one line of YAML, for a name in any spelling, such as `slow-disk` or `Wipe the disk`. */
export function findExampleStep(name: string): string | undefined {
  const find = (wanted: string): string | undefined =>
    STEPS.find((row) => row.some((words) => normalize(words.replace(/:.*/, '')) === wanted))?.[0];
  return find(normalize(name)) ?? find(normalize(name).replace(FILLER, ''));
}

/** Splits `slowDisk`, `slow-disk` and `slow disk` alike. */
function normalize(name: string): string {
  return name
    .replace(/(?<=[a-z])(?=[A-Z])/g, ' ')
    .toLowerCase()
    .replace(/\b(the|an?|of)[ _-]|[ _-]/g, '');
}
