/** Names recorded faults within a sentence, in plain words. */
import { formatList } from '../../text/words.ts';
import type { FaultType } from '../model/faults/fault.ts';
import { getFaultName } from '../model/faults/inferred.ts';
import { findPartitionGroups, formatIsolation } from '../model/faults/links.ts';
import { compareNodeIds } from '../model/state/reducer.ts';
import { formatFailpoint } from './failpoint-phrases.ts';
import { formatFaultTargets } from './fault-targets.ts';
import { formatAffectedMessages, formatFaultSize, isWanDelay, type FaultSummary } from './fault-titles.ts';

interface Words {
  /** The nodes or the links after `on`, and after `of`. Both are empty if the fault has no recorded target. */
  readonly on: string;
  readonly of: string;
  readonly isOne: boolean;
  readonly size: string;
  readonly messages: string;
}

/** The article for a fault that has not been mentioned, and the rest of the phrase. */
type Noun = readonly [article: '' | 'a' | 'an' | 'the', phrase: string];

const NOUNS: Readonly<Record<FaultType, (words: Words, fault: FaultSummary) => Noun>> = {
  partition: formatPartition,
  delay: ({ on, size, messages }, fault) => {
    const amount = size === '' ? '' : isWanDelay(fault) ? ` like that from ${size}` : ` of ${size}`;
    return ['a', `delay${amount}${messages === 'messages' ? '' : ` for ${messages}`}${on}`];
  },
  loss: ({ on, size, messages }) =>
    messages === 'messages'
      ? ['', `${size} message loss${on}`.trim()]
      : ['the', `loss of ${size === '' || size === '100%' ? '' : `${size} of the `}${messages}${on}`],
  duplicate: ({ on, messages }) => ['', `duplication of ${messages}${on}`],
  corrupt: ({ on, messages }) => ['', `corruption of ${messages}${on}`],
  reorder: ({ on, messages }) => ['', `reordering of ${messages}${on}`],
  replay: ({ on, messages }) => ['a', `replay of old ${messages}${on}`],
  rate: ({ on }) => ['a', `bandwidth limit${on}`],
  clog: ({ on, messages }) => ['the', `holding of ${messages}${on}`],
  hold: ({ on, messages }) => ['the', `holding of ${messages}${on}`],
  reset: ({ on }) => ['', `connection resets${on}`],
  'half-open': ({ on }) => ['', `half-open connections${on}`],
  slice: ({ on }) => ['', `fragmentation of messages${on}`],
  'slow-close': ({ on }) => ['', `late closing of connections${on}`],
  kill: ({ of }, { parameters }) => ['the', `kill${of}${formatFailpoint(parameters)}`],
  stop: ({ of }) => ['the', `shutdown${of}`],
  pause: ({ of }, fault) => ['a', `${getFaultName(fault) === 'stall' ? 'stall' : 'pause'}${of}`],
  'cpu-stall': ({ on }) => ['', `CPU stalls${on}`],
  'slow-apply': ({ on }) => ['a', `stalled state machine${on}`],
  'clock-step': ({ on }) => ['a', `clock jump${on}`],
  'clock-strobe': ({ on }) => ['', `repeated clock jumps${on}`],
  'clock-drift': ({ on }) => ['', `clock drift${on}`],
  'clock-freeze': ({ on, isOne }) => (isOne ? ['a', `frozen clock${on}`] : ['', `frozen clocks${on}`]),
  'slow-disk': ({ on, isOne }) => (isOne ? ['a', `slow disk${on}`] : ['', `slow disks${on}`]),
  'slow-restore': ({ on }) => ['', `slow snapshot restores${on}`],
  'failing-sync': ({ on }) => ['a', `failed sync${on}`],
  'full-disk': ({ on }) => ['a', `full disk${on}`],
  'lying-disk': ({ on }) => ['', `ignored syncs${on}`],
  'power-loss': ({ on }) => ['a', `power loss${on}`],
  'bit-rot': ({ on }) => ['', `disk corruption${on}`],
  'stale-disk': ({ on }) => ['an', `old copy of the disk${on}`],
  'wiped-disk': ({ on }) => ['a', `wiped disk${on}`],
};

/** Returns a phrase such as `a delay of 600 ms on all links`. */
export function formatFaultNoun(fault: FaultSummary): string {
  return toNoun(fault).join(' ').trim();
}

/** Returns a phrase such as `the delay of 600 ms on all links`. */
export function formatDefiniteFaultNoun(fault: FaultSummary): string {
  return `the ${toNoun(fault)[1]}`;
}

/** Returns the phrase without an article and without the targets, such as `delay of 600 ms`. */
export function formatFaultKind(fault: Omit<FaultSummary, 'targets'>): string {
  return toNoun({ ...fault, targets: [] })[1];
}

function toNoun(fault: FaultSummary): Noun {
  const { type, targets } = fault;
  const who = targets.some((target) => target.includes('>'))
    ? formatFaultTargets(targets)
    : formatList(targets);
  const words = {
    on: who && ` on ${who}`,
    of: who && ` of ${who}`,
    isOne: targets.length <= 1,
    size: formatFaultSize(fault),
    messages: formatAffectedMessages(fault),
  };
  if (Object.hasOwn(NOUNS, type)) return NOUNS[type as FaultType](words, fault);
  // Another tool, or a server's log, can name a fault that the lab does not have.
  return type === 'crash' ? ['a', `crash${words.of}`] : ['a', `${getFaultName(fault)} fault${words.on}`];
}

function formatPartition({ on, messages }: Words, fault: FaultSummary): Noun {
  if (messages !== 'messages') return ['the', `blocking of ${messages}${on}`];
  const isolated = listIsolatedNodes(fault);
  if (isolated) return ['the', `isolation of ${formatList(isolated)}`];
  const [smaller, larger, third] = listPartitionParts(fault);
  return smaller && larger && !third
    ? ['a', `partition of ${formatList(smaller)} from ${formatList(larger)}`]
    : ['a', `partition${on}`];
}

/** Returns the nodes that a partition was made to isolate, or undefined for any other partition. */
export function listIsolatedNodes(fault: FaultSummary): string[] | undefined {
  const shape = formatFaultSize(fault);
  const ends = listLinkEnds(fault);
  const nodes = shape.split(' ').filter((word) => ends.includes(word));
  return nodes.length > 0 && shape === formatIsolation(nodes) ? nodes : undefined;
}

/** Returns the parts that cannot reach each other, smallest first. Empty if the links cut no such parts. */
export function listPartitionParts(fault: FaultSummary): string[][] {
  const parts = findPartitionGroups(fault.targets, listLinkEnds(fault)) ?? [];
  return parts.length > 1 ? parts.sort((a, b) => a.length - b.length) : [];
}

function listLinkEnds({ targets }: FaultSummary): string[] {
  return [...new Set(targets.flatMap((link) => link.split('>')))].sort(compareNodeIds);
}
