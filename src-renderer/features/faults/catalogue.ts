/** The faults that the UI offers, with their titles, targets and editable parameters. */
import { FAILPOINT_NAMES, takesNodeDown } from '../../../src-main/api/index.ts';
import type { DelayDistribution, FaultType } from '../../../src-main/api/index.ts';

/** The fault groups, in display order. */
export const FAULT_GROUPS = ['Process', 'Clock', 'Disk', 'Messages', 'Connections'] as const;
type FaultGroup = (typeof FAULT_GROUPS)[number];
type FaultScope = 'node' | 'links';

/**
 * A form field for a fault parameter. `name` is the key in the fault's schema. An optional field that is left
 * empty is not sent.
 */
export type FaultFormField =
  | { kind: 'number'; name: string; label: string; unit: string; value: number | null; optional?: true }
  /** Displayed as a percentage and stored as a fraction from 0 to 1. */
  | { kind: 'share'; name: string; label: string; value: number | null; optional?: true }
  | { kind: 'distribution'; name: string; label: string; value: DelayDistribution }
  | { kind: 'choice'; name: string; label: string; none: string; choices: readonly string[] };

export interface FaultCatalogueEntry {
  type: FaultType;
  group: FaultGroup;
  title: string;
  /** A one-line description of the fault's effect. */
  does: string;
  fields: readonly FaultFormField[];
  /** True if the fault can be limited to certain message types. */
  byType: boolean;
  key: string;
}

const number = (name: string, label: string, unit: string, value: number): FaultFormField => ({
  kind: 'number',
  name,
  label,
  unit,
  value,
});
const share = (label: string, value: number): FaultFormField => ({
  kind: 'share',
  name: 'share',
  label,
  value,
});
const nth: FaultFormField = {
  kind: 'number',
  name: 'nth',
  label: 'occurrence',
  unit: '',
  value: null,
  optional: true,
};

type Rest = Partial<Pick<FaultCatalogueEntry, 'fields' | 'byType'>>;
const entry =
  (group: FaultGroup) =>
  (type: FaultType, title: string, key: string, does: string, rest: Rest = {}): FaultCatalogueEntry => ({
    type,
    group,
    title,
    does,
    key,
    fields: [],
    byType: false,
    ...rest,
  });
const [ofProcess, ofClock, ofDisk, ofMessages, ofConnections] = FAULT_GROUPS.map(entry) as [
  ReturnType<typeof entry>,
  ReturnType<typeof entry>,
  ReturnType<typeof entry>,
  ReturnType<typeof entry>,
  ReturnType<typeof entry>,
];

export const FAULT_CATALOGUE: readonly FaultCatalogueEntry[] = [
  ofProcess('kill', 'Kill', 'Alt+K', 'Sends SIGKILL, now or at a chosen point in the node’s work.', {
    fields: [
      { kind: 'choice', name: 'point', label: 'at', none: 'now', choices: FAILPOINT_NAMES },
      { ...nth, label: 'on occurrence' },
    ],
  }),
  ofProcess(
    'stop',
    'Stop',
    'Alt+Q',
    'Shuts the node down gracefully, after it has written its pending data.',
  ),
  ofProcess('pause', 'Pause', 'Alt+Z', 'Suspends the process with its state intact, as SIGSTOP does.'),
  ofProcess('cpu-stall', 'CPU stall', 'Alt+B', 'Periodically blocks the node’s thread with a busy loop.', {
    fields: [number('busyMs', 'busy for', 'ms', 200), number('everyMs', 'every', 'ms', 1_000)],
  }),
  ofProcess('slow-apply', 'Slow apply', 'Alt+A', 'The state machine stops applying new entries.'),

  ofClock('clock-step', 'Step', 'Alt+Shift+J', 'The clock jumps forwards or backwards.', {
    fields: [number('byMs', 'jump by', 'ms', 5_000)],
  }),
  ofClock('clock-drift', 'Drift', 'Alt+Shift+D', 'The clock runs too fast or too slow.', {
    fields: [number('rate', 'speed', '× real time', 2)],
  }),
  ofClock('clock-strobe', 'Strobe', 'Alt+Shift+B', 'The clock jumps back and forth.', {
    fields: [number('byMs', 'jump by', 'ms', 200), number('everyMs', 'every', 'ms', 100)],
  }),
  ofClock('clock-freeze', 'Freeze', 'Alt+Shift+F', 'The clock stops.'),

  ofDisk('slow-disk', 'Slow disk', 'Alt+Shift+W', 'Every sync takes longer.', {
    fields: [
      { kind: 'distribution', name: 'write', label: 'extra delay', value: { kind: 'fixed', ms: 100 } },
    ],
  }),
  ofDisk(
    'slow-restore',
    'Slow restore',
    'Alt+Shift+O',
    'Restoring a snapshot from another node takes longer.',
    {
      fields: [number('byMs', 'extra delay', 'ms', 3_000)],
    },
  ),
  ofDisk('failing-sync', 'Failing sync', 'Alt+Shift+S', 'An fsync fails, and the process exits.', {
    fields: [{ ...nth, label: 'which fsync fails (1 = the next one)' }],
  }),
  ofDisk('full-disk', 'Full disk', 'Alt+Shift+U', 'Limits how many more bytes the node can write.', {
    fields: [number('bytesLeft', 'bytes left', '', 0)],
  }),
  ofDisk(
    'lying-disk',
    'Lying disk',
    'Alt+Shift+Y',
    'The disk reports data as synced when it is not, so a power loss destroys it.',
  ),
  ofDisk(
    'power-loss',
    'Power loss',
    'Alt+Shift+P',
    'The node dies after a write and loses data that was not synced.',
    {
      fields: [
        { kind: 'share', name: 'kept', label: 'unsynced data kept', value: null, optional: true },
        { ...nth, label: 'after which write (1 = the next one)' },
      ],
    },
  ),
  ofDisk('bit-rot', 'Bit rot', 'Alt+Shift+R', 'Kills the node and flips a bit in its log while it is down.', {
    fields: [
      {
        kind: 'choice',
        name: 'file',
        label: 'in',
        none: 'its log',
        choices: ['log', 'wal', 'state', 'snapshot'],
      },
      {
        kind: 'number',
        name: 'seed',
        label: 'seed that selects the bit',
        unit: '',
        value: null,
        optional: true,
      },
    ],
  }),
  ofDisk(
    'stale-disk',
    'Stale disk',
    'Alt+Shift+C',
    'Kills the node. It restarts from the last backup of its disk.',
  ),
  ofDisk('wiped-disk', 'Wiped disk', 'Alt+Shift+E', 'Kills the node. It restarts with an empty disk.'),

  ofMessages('partition', 'Cut', 'Alt+C', 'Blocks all messages.'),
  ofMessages('delay', 'Delay', 'Alt+D', 'Messages arrive late.', {
    fields: [
      {
        kind: 'distribution',
        name: 'delay',
        label: 'delay',
        value: { kind: 'normal', meanMs: 200, deviationMs: 40 },
      },
    ],
    byType: true,
  }),
  ofMessages('loss', 'Loss', 'Alt+L', 'Some messages never arrive.', {
    fields: [share('fraction of messages', 0.2)],
    byType: true,
  }),
  ofMessages('duplicate', 'Duplicate', 'Alt+U', 'Some messages arrive twice.', {
    fields: [share('fraction of messages', 0.2)],
    byType: true,
  }),
  ofMessages('reorder', 'Reorder', 'Alt+O', 'Some messages are delayed, so later ones overtake them.', {
    fields: [share('fraction of messages', 0.3), number('byMs', 'delayed by', 'ms', 200)],
    byType: true,
  }),
  ofMessages('rate', 'Limit the rate', 'Alt+R', 'Limits the bandwidth, in bytes per second.', {
    fields: [number('bytesPerSecond', 'limit', 'bytes/s', 2_000)],
  }),
  ofMessages('clog', 'Clog', 'Alt+G', 'Queues messages until the fault ends, then delivers them in order.', {
    byType: true,
  }),
  ofMessages('replay', 'Replay', 'Alt+Y', 'Old messages are delivered again, much later.', {
    fields: [share('fraction of messages', 0.1), number('afterMs', 'after', 'ms', 2_000)],
    byType: true,
  }),
  ofMessages('hold', 'Hold', 'Alt+H', 'Holds each message until you deliver, drop or duplicate it.', {
    byType: true,
  }),

  ofConnections(
    'corrupt',
    'Corrupt',
    'Alt+X',
    'Flips a bit in transit. The receiver must reject the frame.',
    {
      fields: [share('fraction of messages', 0.05)],
    },
  ),
  ofConnections('reset', 'Reset', 'Alt+T', 'Resets the connection repeatedly.', {
    fields: [number('everyMs', 'every', 'ms', 1_000)],
  }),
  ofConnections(
    'half-open',
    'Half-open',
    'Alt+E',
    'The receiver loses the connection, and the sender does not notice.',
  ),
  ofConnections('slice', 'Slice', 'Alt+I', 'Data arrives in small slices, with gaps between them.', {
    fields: [number('bytes', 'slices of', 'bytes', 16), number('gapMs', 'gaps of', 'ms', 5)],
  }),
  ofConnections(
    'slow-close',
    'Close late',
    'Alt+W',
    'A node notices late that its peer has closed the connection.',
    {
      fields: [number('ms', 'delay', 'ms', 3_000)],
    },
  ),
];

const BY_TYPE = new Map<string, FaultCatalogueEntry>(FAULT_CATALOGUE.map((one) => [one.type, one]));

/**
 * Returns the catalogue entry of a fault type, or undefined if the UI does not offer it (for example, a type
 * from an external trace).
 */
export function findFaultCatalogueEntry(type: string): FaultCatalogueEntry | undefined {
  return BY_TYPE.get(type);
}

export function getFaultScope({ group }: Pick<FaultCatalogueEntry, 'group'>): FaultScope {
  return group === 'Messages' || group === 'Connections' ? 'links' : 'node';
}

/**
 * Full titles for the faults whose short title does not read naturally when the suffix for its group is
 * appended.
 */
const FULL_TITLES: Partial<Record<FaultType, string>> = {
  partition: 'Cut links',
  loss: 'Message loss',
  rate: 'Limit the rate of links',
  clog: 'Clog links',
  'half-open': 'Leave connections half-open',
  'slow-close': 'Close connections late',
};
const TITLE_SUFFIXES: Record<FaultGroup, string> = {
  Process: '',
  Clock: ' the clock',
  Disk: '',
  Messages: ' messages',
  Connections: ' connections',
};

/**
 * Returns a title that makes sense without its group heading, such as `Delay messages` or `Step the clock`.
 */
export function getFullFaultTitle({ group, title, type }: FaultCatalogueEntry): string {
  return FULL_TITLES[type] ?? `${title}${TITLE_SUFFIXES[group]}`;
}

/**
 * The list titles for the variants of the kill and pause faults that have options. The titles distinguish
 * them from the plain Kill and Pause buttons, which act immediately.
 */
const LIST_TITLES: Partial<Record<FaultType, string>> = {
  kill: 'Kill at a crash point',
  pause: 'Pause for a set time',
};

export function getFaultListTitle({ title, type }: FaultCatalogueEntry): string {
  return LIST_TITLES[type] ?? title;
}

/**
 * Returns true if the user can set a duration for this fault type. Other faults are instantaneous, or last
 * until the node is restarted.
 */
export function hasConfigurableDuration(type: FaultType): boolean {
  return type !== 'clock-step' && !takesNodeDown({ type });
}

/** The names that other tools use for a fault. */
const SYNONYMS: Partial<Record<FaultType, string>> = {
  kill: 'crash',
  pause: 'freeze hang suspend GC',
  partition: 'network split isolate disconnect blackhole',
  'full-disk': 'fill ENOSPC out of space',
  'bit-rot': 'flip corruption',
  'failing-sync': 'fsync',
  'lying-disk': 'lie fsync',
  'stale-disk': 'restore old copy backup',
  corrupt: 'packet corruption',
  loss: 'drop messages network packet loss',
  delay: 'network latency jitter lag slow',
  duplicate: 'packet duplication',
  rate: 'bandwidth throttle',
  'slow-disk': 'slow writes fsync latency',
  'clock-step': 'skew',
  'clock-drift': 'skew',
};

/** Returns the words under which a search finds a fault. */
export function getFaultKeywords(fault: FaultCatalogueEntry): string {
  return `${getFullFaultTitle(fault)} ${fault.type} ${SYNONYMS[fault.type] ?? ''}`;
}
