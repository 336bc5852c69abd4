/** The faults that the UI offers, with their titles, targets and editable parameters. */
import { DEATH_POINTS, DOWN_TYPES } from '../../../src-main/api/index.ts';
import type { Distribution, FaultType } from '../../../src-main/api/index.ts';

/** The fault groups, in display order. */
export const FAULT_GROUPS = ['Process', 'Clock', 'Disk', 'Messages', 'Connections'] as const;
export type FaultGroup = (typeof FAULT_GROUPS)[number];
export type FaultScope = 'node' | 'links';

/**
 * A form field for a fault parameter. `name` is the key in the fault's schema. An optional field that is left
 * empty is not sent.
 */
export type FaultField =
  | { kind: 'number'; name: string; label: string; unit: string; value: number | null; optional?: true }
  /** Displayed as a percentage and stored as a fraction from 0 to 1. */
  | { kind: 'share'; name: string; label: string; value: number | null; optional?: true }
  | { kind: 'distribution'; name: string; label: string; value: Distribution }
  | { kind: 'choice'; name: string; label: string; none: string; choices: readonly string[] };

export interface FaultEntry {
  type: FaultType;
  group: FaultGroup;
  title: string;
  /** A one-line description of the fault's effect. */
  does: string;
  fields: readonly FaultField[];
  /** True if the fault can be limited to certain message types. */
  byType: boolean;
  key: string;
}

const number = (name: string, label: string, unit: string, value: number): FaultField => ({
  kind: 'number',
  name,
  label,
  unit,
  value,
});
const share = (label: string, value: number): FaultField => ({ kind: 'share', name: 'share', label, value });
const nth: FaultField = {
  kind: 'number',
  name: 'nth',
  label: 'the time',
  unit: '',
  value: null,
  optional: true,
};

type Rest = Partial<Pick<FaultEntry, 'fields' | 'byType'>>;
const entry =
  (group: FaultGroup) =>
  (type: FaultType, title: string, key: string, does: string, rest: Rest = {}): FaultEntry => ({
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

export const FAULT_CATALOGUE: readonly FaultEntry[] = [
  ofProcess('kill', 'Kill', 'Alt+K', 'SIGKILL, now or at a point of its work.', {
    fields: [
      { kind: 'choice', name: 'point', label: 'at', none: 'now', choices: DEATH_POINTS },
      { ...nth, label: 'the time it comes there' },
    ],
  }),
  ofProcess('stop', 'Stop', 'Alt+Q', 'Ends in order: writes what it has, says goodbye.'),
  ofProcess('pause', 'Pause', 'Alt+Z', 'Stands still with everything it holds (SIGSTOP).'),
  ofProcess(
    'cpu-stall',
    'Stall the processor',
    'Alt+B',
    'Its thread is busy with nothing, again and again.',
    {
      fields: [number('busyMs', 'busy for', 'ms', 200), number('everyMs', 'every', 'ms', 1_000)],
    },
  ),
  ofProcess('slow-apply', 'Stop applying', 'Alt+A', 'Its state machine takes in nothing new.'),

  ofClock('clock-step', 'Step', 'Alt+Shift+J', 'Its clock jumps, forward or back.', {
    fields: [number('byMs', 'by', 'ms', 5_000)],
  }),
  ofClock('clock-drift', 'Drift', 'Alt+Shift+D', 'Its clock runs too fast or too slow.', {
    fields: [number('rate', 'at', '× real time', 2)],
  }),
  ofClock('clock-strobe', 'Strobe', 'Alt+Shift+B', 'Its clock jumps to and fro.', {
    fields: [number('byMs', 'by', 'ms', 200), number('everyMs', 'every', 'ms', 100)],
  }),
  ofClock('clock-freeze', 'Freeze', 'Alt+Shift+F', 'Its clock stands still.'),

  ofDisk('slow-disk', 'Slow writes', 'Alt+Shift+W', 'Every write takes longer.', {
    fields: [{ kind: 'distribution', name: 'write', label: 'longer by', value: { kind: 'fixed', ms: 100 } }],
  }),
  ofDisk('failing-sync', 'Fail a sync', 'Alt+Shift+S', 'A sync fails, and the process ends with it.', {
    fields: [{ ...nth, label: 'the sync from now' }],
  }),
  ofDisk('full-disk', 'Fill the disk', 'Alt+Shift+U', 'Only so much more can be written.', {
    fields: [number('bytesLeft', 'bytes left', '', 0)],
  }),
  ofDisk(
    'lying-disk',
    'Lie about syncs',
    'Alt+Shift+Y',
    'Says synced what is not: a loss of power takes it away.',
  ),
  ofDisk('power-loss', 'Lose power', 'Alt+Shift+P', 'Dies after a write; what was not synced is gone.', {
    fields: [
      { kind: 'share', name: 'kept', label: 'of the unsynced, stays', value: null, optional: true },
      { ...nth, label: 'the write from now' },
    ],
  }),
  ofDisk('bit-rot', 'Flip a bit', 'Alt+Shift+R', 'Killed; while it is down a bit of its log flips.', {
    fields: [
      {
        kind: 'choice',
        name: 'file',
        label: 'in',
        none: 'its log',
        choices: ['log', 'wal', 'state', 'snapshot'],
      },
      { kind: 'number', name: 'seed', label: 'place, by seed', unit: '', value: null, optional: true },
    ],
  }),
  ofDisk(
    'stale-disk',
    'Restore an old copy',
    'Alt+Shift+C',
    'Killed; it comes back on the last copy of its disk.',
  ),
  ofDisk('wiped-disk', 'Wipe the disk', 'Alt+Shift+E', 'Killed; it comes back with nothing.'),

  ofMessages('partition', 'Cut', 'Alt+C', 'Nothing passes.'),
  ofMessages('delay', 'Delay', 'Alt+D', 'Messages come later.', {
    fields: [
      {
        kind: 'distribution',
        name: 'delay',
        label: 'by',
        value: { kind: 'normal', meanMs: 200, deviationMs: 40 },
      },
    ],
    byType: true,
  }),
  ofMessages('loss', 'Lose', 'Alt+L', 'Some messages never come.', {
    fields: [share('of', 0.2)],
    byType: true,
  }),
  ofMessages('duplicate', 'Double', 'Alt+U', 'Some messages come twice.', {
    fields: [share('of', 0.2)],
    byType: true,
  }),
  ofMessages('reorder', 'Reorder', 'Alt+O', 'Some messages wait, and later ones pass them.', {
    fields: [share('of', 0.3), number('byMs', 'waiting', 'ms', 200)],
    byType: true,
  }),
  ofMessages('rate', 'Limit the rate', 'Alt+R', 'No more bytes a second than this.', {
    fields: [number('bytesPerSecond', 'to', 'bytes/s', 2_000)],
  }),
  ofMessages('clog', 'Clog', 'Alt+G', 'Nothing passes until it ends; then everything does, in order.', {
    byType: true,
  }),
  ofMessages('replay', 'Replay', 'Alt+Y', 'Old messages come again, much later.', {
    fields: [share('of', 0.1), number('afterMs', 'after', 'ms', 2_000)],
    byType: true,
  }),
  ofMessages('hold', 'Hold', 'Alt+H', 'Each waits until you deliver, drop or double it.', { byType: true }),

  ofConnections(
    'corrupt',
    'Corrupt',
    'Alt+X',
    'A bit flips on the way; the receiver must refuse the frame.',
    {
      fields: [share('of the frames', 0.05)],
    },
  ),
  ofConnections('reset', 'Reset', 'Alt+T', 'The connection breaks, again and again.', {
    fields: [number('everyMs', 'every', 'ms', 1_000)],
  }),
  ofConnections(
    'half-open',
    'Half-open',
    'Alt+E',
    'The receiver has forgotten the connection; the sender does not know.',
  ),
  ofConnections('slice', 'Slice', 'Alt+I', 'Bytes come in slices with gaps between them.', {
    fields: [number('bytes', 'slices of', 'bytes', 16), number('gapMs', 'gaps of', 'ms', 5)],
  }),
  ofConnections('slow-close', 'Close late', 'Alt+W', 'That the other end has closed is noticed late.', {
    fields: [number('ms', 'by', 'ms', 3_000)],
  }),
];

const BY_TYPE = new Map<string, FaultEntry>(FAULT_CATALOGUE.map((one) => [one.type, one]));

/**
 * Returns the catalogue entry of a fault type, or undefined if the UI does not offer it (for example, a type
 * from an external trace).
 */
export function faultEntry(type: string): FaultEntry | undefined {
  return BY_TYPE.get(type);
}

export function scopeOf({ group }: Pick<FaultEntry, 'group'>): FaultScope {
  return group === 'Messages' || group === 'Connections' ? 'links' : 'node';
}

/** Full titles for faults whose title and group do not combine into a natural phrase. */
const FULL_TITLES: Partial<Record<FaultType, string>> = {
  partition: 'Cut links',
  rate: 'Limit the rate of links',
  clog: 'Clog links',
  'half-open': 'Leave connections half-open',
  'slow-close': 'Close connections late',
};
const AFTER: Record<FaultGroup, string> = {
  Process: '',
  Clock: ' the clock',
  Disk: '',
  Messages: ' messages',
  Connections: ' connections',
};

/**
 * Returns a title that makes sense without its group heading, such as `Delay messages` or `Step the clock`.
 */
export function fullTitle({ group, title, type }: FaultEntry): string {
  return FULL_TITLES[type] ?? `${title}${AFTER[group]}`;
}

/**
 * Titles that distinguish the configurable kill and pause from the immediate Kill and Pause buttons next to
 * them.
 */
const WITH_HOW: Partial<Record<FaultType, string>> = { kill: 'Kill at a point…', pause: 'Pause for a time…' };

export function titleWithHow({ title, type }: FaultEntry): string {
  return WITH_HOW[type] ?? title;
}

/**
 * Returns true if a fault takes a duration. The others are instantaneous, or last until the node is
 * restarted.
 */
export function hasLength(type: FaultType): boolean {
  return type !== 'clock-step' && !DOWN_TYPES.some((down) => down === type);
}
