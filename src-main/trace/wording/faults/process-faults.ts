import { FAILPOINT_NAMES } from '../../model/faults/failpoint-names.ts';
import type { ProcessFaultType } from '../../model/faults/fault-schema.ts';
import { getFaultName } from '../../model/faults/inferred.ts';
import { formatFailpoint } from '../failpoint-phrases.ts';
import type { FaultDescriptions } from './fault-description.ts';
import { numberField } from './form-fields.ts';
import { phrase, times } from './phrase.ts';
import { prefixed, together } from './recorded-parameters.ts';

export const PROCESS_FAULTS: FaultDescriptions<ProcessFaultType> = {
  kill: {
    keywords: ['kill', 'crash', 'fail', 'down', 'sigkill'],
    examples: ['kill: leader', 'kill: { node: leader, at: vote-before-write }'],
    variants: [
      [
        'kill: { node: leader, at: append-before-write }',
        'kill at a crash point',
        'kill at point',
        'crash point',
      ],
    ],
    title: 'Kill',
    listTitle: 'Kill at a crash point',
    searchWords: 'crash',
    key: 'Alt+K',
    does: 'Sends SIGKILL, now or at a chosen point in the node’s work.',
    fields: [
      { kind: 'choice', name: 'point', label: 'at', none: 'now', choices: FAILPOINT_NAMES },
      numberField('nth', 'on occurrence'),
    ],
    size: (read) => together(prefixed('at', read.text('point')), read.nth()),
    describe: ({ point, nth }) => (point === undefined ? 'kill' : phrase`kill at ${point}${times(nth)}`),
    noun: ({ of }, { parameters }) => ['the', `kill${of}${formatFailpoint(parameters)}`],
    clause: ({ who, was }, { parameters }) => `${who} ${was} killed${formatFailpoint(parameters)}`,
    pending: ({ who, was }, { parameters }) => `${who} ${was} set to crash${formatFailpoint(parameters)}`,
  },
  stop: {
    keywords: ['stop', 'shut down', 'graceful shutdown', 'terminate', 'sigterm'],
    examples: ['stop: n2'],
    title: 'Stop',
    key: 'Alt+Q',
    does: 'Shuts the node down gracefully, after it has written its pending data.',
    describe: () => 'stop',
    noun: ({ of }) => ['the', `shutdown${of}`],
    clause: ({ who, was }) => `${who} ${was} stopped`,
  },
  pause: {
    keywords: ['pause', 'pause for a set time', 'suspend', 'hang', 'sigstop'],
    examples: ['pause: n2'],
    title: 'Pause',
    listTitle: 'Pause for a set time',
    searchWords: 'freeze hang suspend GC',
    key: 'Alt+Z',
    does: 'Suspends the process with its state intact, as SIGSTOP does.',
    describe: () => 'pause',
    noun: ({ of }, fault) => ['a', `${getFaultName(fault) === 'stall' ? 'stall' : 'pause'}${of}`],
    clause: ({ who, was }) => `${who} ${was} paused`,
  },
  'cpu-stall': {
    keywords: ['cpuStall', 'stall', 'stall the CPU'],
    examples: ['cpuStall: { node: n2, busy: 50ms, every: 200ms }'],
    title: 'CPU stall',
    key: 'Alt+B',
    does: 'Periodically blocks the node’s thread with a busy loop.',
    fields: [numberField('busyMs', 'busy for', 'ms', 200), numberField('everyMs', 'every', 'ms', 1_000)],
    size: (read) => together(read.ms('busyMs'), prefixed('every', read.ms('everyMs'))),
    describe: ({ busyMs, everyMs }) => phrase`CPU stall of ${busyMs} ms every ${everyMs} ms`,
    noun: ({ on }) => ['', `CPU stalls${on}`],
    clause: ({ who, s, size }) => `the CPU${s} of ${who} stalled ${size}`,
  },
  'slow-apply': {
    keywords: ['slowApply', 'stop applying'],
    examples: ['slowApply: n2'],
    title: 'Slow apply',
    key: 'Alt+A',
    does: 'The state machine stops applying new entries.',
    describe: () => 'slow apply',
    noun: ({ on }) => ['a', `stalled state machine${on}`],
    clause: ({ who }) => `${who} stopped applying entries`,
  },
};
