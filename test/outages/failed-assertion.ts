/** A scenario in which a node stops on an assertion, and takes the last quorum with it. */

export const ASSERTION =
  'Invariant violated: a later ballot never proposes a value that differs from the chosen one';

/** n2 misses the first value and proposes another one for its slot. It stops when n3 tells it what was chosen. */
export const FAILED_ASSERTION = {
  bug: 'skips-prepare',
  cluster: { nodes: 3, protocol: 'basic-paxos' },
  steps: [
    { loss: { on: 'to n2', messages: 'Heartbeat', share: '100%' } },
    { isolate: 'n2', as: 'cut' },
    { put: { key: 'colour', value: 'teal', node: 'n1', only: true } },
    { after: '500ms', kill: 'n1' },
    { heal: 'cut' },
    { after: '200ms', put: { key: 'colour', value: 'pink', node: 'n2', only: true, awaited: false } },
    { wait: 'n2 is down' },
    { after: '1s', end: 'run' },
  ],
};
