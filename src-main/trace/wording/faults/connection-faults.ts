import type { TransportFaultType } from '../../model/faults/fault-schema.ts';
import type { FaultDescriptions } from './fault-description.ts';
import { numberField, shareField } from './form-fields.ts';
import { percent, phrase } from './phrase.ts';
import { prefixed, together } from './recorded-parameters.ts';

export const CONNECTION_FAULTS: FaultDescriptions<TransportFaultType> = {
  corrupt: {
    keywords: ['corrupt'],
    examples: ['corrupt: { on: all, share: 1% }'],
    title: 'Corrupt',
    searchWords: 'packet corruption',
    key: 'Alt+X',
    does: 'Flips a bit in transit. The receiver must reject the frame.',
    fields: [shareField(0.05)],
    size: (read) => read.percent('share'),
    describe: ({ share }) => phrase`corruption of ${percent(share)} of frames`,
    noun: ({ on, messages }) => ['', `corruption of ${messages}${on}`],
    clause: ({ who, size, messages }) => size && `${size} of the ${messages} on ${who} were corrupted`,
  },
  reset: {
    keywords: ['reset'],
    examples: ['reset: { on: all, every: 500ms }'],
    title: 'Reset',
    key: 'Alt+T',
    does: 'Resets the connection repeatedly.',
    fields: [numberField('everyMs', 'every', 'ms', 1_000)],
    size: (read) => prefixed('every', read.ms('everyMs')),
    describe: ({ everyMs }) => phrase`connection reset every ${everyMs} ms`,
    noun: ({ on }) => ['', `connection resets${on}`],
    clause: ({ who, size }) => `the connections on ${who} were reset ${size}`,
  },
  'half-open': {
    keywords: ['halfOpen'],
    examples: ['halfOpen: { on: to n2 }'],
    title: 'Half-open',
    fullTitle: 'Leave connections half-open',
    key: 'Alt+E',
    does: 'The receiver loses the connection, and the sender does not notice.',
    describe: () => 'half-open connection',
    noun: ({ on }) => ['', `half-open connections${on}`],
    clause: ({ who }) => `the connections on ${who} were half-open`,
  },
  slice: {
    keywords: ['slice'],
    examples: ['slice: { on: all, bytes: 10, gap: 1ms }'],
    title: 'Slice',
    key: 'Alt+I',
    does: 'Data arrives in small slices, with gaps between them.',
    fields: [numberField('bytes', 'slices of', 'bytes', 16), numberField('gapMs', 'gaps of', 'ms', 5)],
    size: (read) => together(read.with('bytes', ' bytes'), prefixed('gaps', read.ms('gapMs'))),
    describe: ({ bytes, gapMs }) => phrase`slices of ${bytes} bytes, ${gapMs} ms apart,`,
    noun: ({ on }) => ['', `fragmentation of messages${on}`],
    clause: ({ who }) => `messages on ${who} arrived in small pieces`,
  },
  'slow-close': {
    keywords: ['slowClose'],
    examples: ['slowClose: { on: all, by: 2s }'],
    title: 'Close late',
    fullTitle: 'Close connections late',
    key: 'Alt+W',
    does: 'A node notices late that its peer has closed the connection.',
    fields: [numberField('ms', 'delay', 'ms', 3_000)],
    size: (read) => read.ms('ms'),
    describe: ({ ms }) => phrase`connection close delayed by ${ms} ms`,
    noun: ({ on }) => ['', `late closing of connections${on}`],
    clause: ({ who }) => `the connections on ${who} closed late`,
  },
};
