/** The groups of event kinds that the Timeline table can filter by. */
import type { EventKind } from '../../../../src-main/api/index.ts';

interface EventGroup {
  readonly name: string;
  readonly kinds: readonly EventKind[];
  /** True if only a user's own program has such events. */
  readonly isOfProgram?: true;
}

export const EVENT_GROUPS: readonly EventGroup[] = [
  { name: 'elections', kinds: ['role', 'term', 'vote', 'ballot', 'leader', 'tally'] },
  { name: 'messages', kinds: ['send', 'arrive', 'deliver', 'drop'] },
  {
    name: 'log',
    kinds: ['append', 'accept', 'choose', 'truncate', 'commit', 'apply', 'progress'],
  },
  { name: 'membership and transfers', kinds: ['configuration', 'transfer', 'role', 'process-spawned'] },
  { name: 'snapshots', kinds: ['snapshot', 'compact', 'restore'] },
  { name: 'reads and leases', kinds: ['reads', 'lease'] },
  { name: 'disk', kinds: ['persist-begun', 'persist-completed'] },
  { name: 'timers', kinds: ['timer-armed', 'timer-fired', 'sleep', 'wake'] },
  { name: 'rejections', kinds: ['refuse', 'drop'] },
  {
    name: 'processes and faults',
    kinds: [
      'process-spawned',
      'process-ready',
      'process-exited',
      'process-paused',
      'process-resumed',
      'node-started',
      'node-stopped',
      'fault-started',
      'fault-ended',
      'fault-applied',
      'fault-lifted',
      'link',
      'complaint',
      'gap',
    ],
  },
  { name: 'standard error', kinds: ['said'], isOfProgram: true },
  { name: 'program errors and notices', kinds: ['mistake', 'notice'], isOfProgram: true },
  {
    name: 'operators',
    kinds: ['operator', 'run-started', 'run-stopped', 'machine-slept', 'verdict', 'forgotten'],
  },
  { name: 'clients', kinds: ['invoke', 'complete', 'request', 'answer', 'outside-request'] },
];
