import type { ClockFaultType } from '../../model/faults/fault-schema.ts';
import type { FaultDescriptions } from './fault-description.ts';
import { numberField } from './form-fields.ts';
import { phrase } from './phrase.ts';
import { prefixed, together } from './recorded-parameters.ts';

export const CLOCK_FAULTS: FaultDescriptions<ClockFaultType> = {
  'clock-step': {
    keywords: ['clockStep', 'jump', 'clock jump', 'skew', 'clock skew'],
    examples: ['clockStep: { node: n2, by: -2s }'],
    suggestion: 'clockStep: { node: leader, by: 2s }',
    title: 'Step',
    searchWords: 'skew',
    key: 'Alt+Shift+J',
    does: 'The clock jumps forwards or backwards.',
    fields: [numberField('byMs', 'jump by', 'ms', 5_000)],
    size: (read) => read.ms('byMs'),
    describe: ({ byMs }) => phrase`clock step of ${byMs} ms`,
    noun: ({ on }) => ['a', `clock jump${on}`],
    clause: ({ who, s, size }) => size && `the clock${s} of ${who} jumped by ${size}`,
  },
  'clock-drift': {
    keywords: ['clockDrift'],
    examples: ['clockDrift: { node: n2, rate: 1.1 }'],
    title: 'Drift',
    searchWords: 'skew',
    key: 'Alt+Shift+D',
    does: 'The clock runs too fast or too slow.',
    fields: [numberField('rate', 'speed', '× real time', 2)],
    size: (read) => read.with('rate', ' ×'),
    describe: ({ rate }) => phrase`clock running at ${rate}× real time`,
    noun: ({ on }) => ['', `clock drift${on}`],
    clause: ({ who, s, size }) => size && `the clock${s} of ${who} ran at ${size} normal speed`,
  },
  'clock-strobe': {
    keywords: ['clockStrobe'],
    examples: ['clockStrobe: { node: n2, by: 200ms, every: 1s }'],
    title: 'Strobe',
    key: 'Alt+Shift+B',
    does: 'The clock jumps back and forth.',
    fields: [numberField('byMs', 'jump by', 'ms', 200), numberField('everyMs', 'every', 'ms', 100)],
    size: (read) => together(read.ms('byMs'), prefixed('every', read.ms('everyMs'))),
    describe: ({ byMs, everyMs }) => phrase`clock strobe of ${byMs} ms every ${everyMs} ms`,
    noun: ({ on }) => ['', `repeated clock jumps${on}`],
    clause: ({ who, s }) => `the clock${s} of ${who} jumped back and forth`,
  },
  'clock-freeze': {
    keywords: ['clockFreeze'],
    examples: ['clockFreeze: all'],
    suggestion: 'clockFreeze: leader',
    title: 'Freeze',
    key: 'Alt+Shift+F',
    does: 'The clock stops.',
    describe: () => 'clock freeze',
    noun: ({ on, s }) => [s ? '' : 'a', `frozen clock${s}${on}`],
    clause: ({ who, s, was }) => `the clock${s} of ${who} ${was} frozen`,
  },
};
