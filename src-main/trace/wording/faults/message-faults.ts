import type { MessageFaultType } from '../../model/faults/fault-schema.ts';
import type { FaultDescriptions } from './fault-description.ts';
import { numberField, shareField } from './form-fields.ts';
import { describePartition, formatPartitionNoun } from './partition-phrases.ts';
import { describeDelayDistribution, percent, phrase } from './phrase.ts';
import { isWanDelay, prefixed, together } from './recorded-parameters.ts';

export const MESSAGE_FAULTS: FaultDescriptions<MessageFaultType> = {
  partition: {
    keywords: ['partition', 'block', 'split'],
    examples: [
      'isolate: leader',
      'partition: { groups: [[n1, n2], [rest]] } # "rest" is all other nodes',
      'partition: { isolate: leader }',
      'partition: { halves: random } # two random halves',
      'partition: { ring: majority } # each node reaches a different majority',
      'partition: { oneWay: { from: n1, to: n2 } } # n2 can still send to n1',
      'partition: { bridge: n3 } # only n3 reaches both halves',
      'partition: { links: [n1>n2] }',
    ],
    suggestion: 'partition: { isolate: leader }',
    variants: [
      ['isolate: leader', 'disconnect', 'cut off', 'isolation'],
      ['partition: { groups: [[leader], [rest]] }', 'groups'],
      ['partition: { halves: random }', 'halves'],
      ['partition: { ring: majority }', 'ring', 'majority ring'],
      ['partition: { bridge: follower }', 'bridge'],
      ['partition: { links: from leader }', 'one way'],
    ],
    title: 'Cut',
    fullTitle: 'Cut links',
    searchWords: 'network split isolate disconnect blackhole',
    key: 'Alt+C',
    does: 'Blocks all messages.',
    fields: [],
    // A partition of single links is described by its targets.
    size: (read) => (read.text('shape') === 'links' ? '' : read.text('shape').replace(/^groups /, '')),
    describe: ({ shape }) => (shape === undefined ? 'partition' : phrase`partition (${shape})`),
    noun: formatPartitionNoun,
    clause: describePartition,
  },
  delay: {
    keywords: ['delay', 'latency', 'jitter', 'lag', 'slow network'],
    examples: ['delay: { on: all, by: 20ms }', 'delay: { wan: { n1: virginia, n2: ireland } }'],
    title: 'Delay',
    searchWords: 'network latency jitter lag slow',
    key: 'Alt+D',
    does: 'Messages arrive late.',
    fields: [
      {
        kind: 'distribution',
        name: 'delay',
        label: 'delay',
        value: { kind: 'normal', meanMs: 200, deviationMs: 40 },
      },
    ],
    size: (read) => read.distribution('delay'),
    describe: ({ delay }) => phrase`delay of ${describeDelayDistribution(delay)}`,
    noun: ({ on, size, messages }, fault) => {
      const amount = size === '' ? '' : isWanDelay(fault) ? ` like that from ${size}` : ` of ${size}`;
      return ['a', `delay${amount}${messages === 'messages' ? '' : ` for ${messages}`}${on}`];
    },
    clause: ({ who, size, messages }, fault) =>
      isWanDelay(fault)
        ? `messages on ${who} had the delay from ${size}`
        : size && `${messages} on ${who} were delayed by ${size}`,
  },
  loss: {
    keywords: ['loss', 'drop', 'lose'],
    examples: ['loss: { on: to n2, share: 10% }'],
    suggestion: 'loss: { on: all, share: 10% }',
    title: 'Loss',
    fullTitle: 'Message loss',
    searchWords: 'drop messages network packet loss',
    key: 'Alt+L',
    does: 'Some messages never arrive.',
    fields: [shareField(0.2)],
    size: (read) => read.percent('share'),
    describe: ({ share }) => phrase`loss of ${percent(share)}`,
    noun: ({ on, size, messages }) =>
      messages === 'messages'
        ? ['', `${size} message loss${on}`.trim()]
        : ['the', `loss of ${size === '' || size === '100%' ? '' : `${size} of the `}${messages}${on}`],
    clause: ({ who, size, messages }) => size && `${size} of the ${messages} on ${who} were lost`,
  },
  duplicate: {
    keywords: ['duplicate', 'duplication'],
    examples: ['duplicate: { on: all, share: 10% }'],
    title: 'Duplicate',
    searchWords: 'packet duplication',
    key: 'Alt+U',
    does: 'Some messages arrive twice.',
    fields: [shareField(0.2)],
    size: (read) => read.percent('share'),
    describe: ({ share }) => phrase`duplication of ${percent(share)}`,
    noun: ({ on, messages }) => ['', `duplication of ${messages}${on}`],
    clause: ({ who, size, messages }) => size && `${size} of the ${messages} on ${who} were duplicated`,
  },
  reorder: {
    keywords: ['reorder'],
    examples: ['reorder: { on: all, share: 10%, by: 50ms }'],
    title: 'Reorder',
    key: 'Alt+O',
    does: 'Some messages are delayed, so later ones overtake them.',
    fields: [shareField(0.3), numberField('byMs', 'delayed by', 'ms', 200)],
    size: (read) => together(read.percent('share'), prefixed('by', read.ms('byMs'))),
    describe: ({ share, byMs }) => phrase`reordering of ${percent(share)} by ${byMs} ms`,
    noun: ({ on, messages }) => ['', `reordering of ${messages}${on}`],
    clause: ({ who, messages }) => `${messages} on ${who} were reordered`,
  },
  rate: {
    keywords: ['rate', 'rate limit', 'bandwidth', 'throttle'],
    examples: ['rate: { on: of n3, bytesPerSecond: 10000 }'],
    suggestion: 'rate: { on: all, bytesPerSecond: 10000 }',
    title: 'Limit the rate',
    fullTitle: 'Limit the rate of links',
    searchWords: 'bandwidth throttle',
    key: 'Alt+R',
    does: 'Limits the bandwidth, in bytes per second.',
    fields: [numberField('bytesPerSecond', 'limit', 'bytes/s', 2_000)],
    size: (read) => read.with('bytesPerSecond', ' bytes/s'),
    describe: ({ bytesPerSecond }) => phrase`rate limit of ${bytesPerSecond} bytes per second`,
    noun: ({ on }) => ['a', `bandwidth limit${on}`],
    clause: ({ who, size }) => size && `the bandwidth on ${who} was limited to ${size}`,
  },
  clog: {
    keywords: ['clog'],
    examples: ['clog: { on: from n1 }'],
    title: 'Clog',
    fullTitle: 'Clog links',
    key: 'Alt+G',
    does: 'Queues messages until the fault ends, then delivers them in order.',
    describe: () => 'clog',
    noun: ({ on, messages }) => ['the', `holding of ${messages}${on}`],
    clause: ({ who, messages }) => `${messages} on ${who} were held back`,
  },
  replay: {
    keywords: ['replay'],
    examples: ['replay: { on: all, share: 10%, after: 1s }'],
    title: 'Replay',
    key: 'Alt+Y',
    does: 'Old messages are delivered again, much later.',
    fields: [shareField(0.1), numberField('afterMs', 'after', 'ms', 2_000)],
    size: (read) => together(read.percent('share'), prefixed('after', read.ms('afterMs'))),
    describe: ({ share, afterMs }) => phrase`replay of ${percent(share)} after ${afterMs} ms`,
    noun: ({ on, messages }) => ['a', `replay of old ${messages}${on}`],
    clause: ({ who, messages }) => `old ${messages} on ${who} were delivered again`,
  },
  hold: {
    keywords: ['hold'],
    examples: ['hold: { on: from leader, messages: AppendEntries }'],
    suggestion: 'hold: { on: from leader }',
    title: 'Hold',
    key: 'Alt+H',
    does: 'Holds each message until you deliver, drop or duplicate it.',
    describe: () => 'hold',
    noun: ({ on, messages }) => ['the', `holding of ${messages}${on}`],
    clause: ({ who, messages }) => `${messages} on ${who} were held back`,
  },
};
