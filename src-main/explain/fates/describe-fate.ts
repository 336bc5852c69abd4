/** Describes what became of one write or read, for the console, the Inspector, Latency and the terminal. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatDuration } from '../../text/time-format.ts';
import { capitalize, formatList, pluralize } from '../../text/words.ts';
import type { Fate, StaleRead, WriteFate } from '../../trace/model/fates/write-fate.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { formatValue, formatWrite, type WriteStyle } from '../../trace/wording/format-write.ts';

export interface FateWording {
  readonly words: ProtocolVocabulary;
  /** True if the run has ended. Only then may a text say "never". */
  readonly isFinal: boolean;
}

const NAMED_NODES_MAX = 7;

/** Returns the word for a fate, such as `chosen` for a committed write in Paxos. */
export function nameFate(fate: Fate, words: ProtocolVocabulary): string {
  if (fate === 'committed') return words.committed;
  return fate === 'not-stored' ? 'not stored' : fate;
}

export function getFateTone(fate: Fate): 'ok' | 'plain' | 'fault' {
  if (fate === 'committed') return 'ok';
  return fate === 'removed' || fate === 'lost' ? 'fault' : 'plain';
}

/** Returns the sentences that follow the name of a write's fate: where the write is, and what its client was told. */
export function describeFate(write: WriteFate, wording: FateWording): string {
  if (write.fate === 'committed') return describeCommitted(write, wording);
  return [describeUncommitted(write, wording), describeClient(write)].filter(Boolean).join(' ');
}

function describeCommitted(write: WriteFate, { words, isFinal }: FateWording): string {
  const { outcome } = write;
  const reply = {
    ok: `, and acknowledged after ${formatWait(write)}`,
    fail: write.tookEffect === false ? '' : `, although it was reported to the client as failed`,
    unknown: `, but the client does not know that: its call ended after ${formatWait(write)}`,
    open: isFinal ? ', but never acknowledged' : ', and not acknowledged yet',
  }[outcome];
  return `${describeHolders(write, words)}${reply}.${write.tookEffect === false ? ` ${describeNoEffect(write)}` : ''}`;
}

/** Returns a phrase such as `Stored on n1 and n2 (and appended in memory on n3)`. */
function describeHolders({ nodes, storedOn }: WriteFate, words: ProtocolVocabulary): string {
  const { onDisk, inMemory } = Object.groupBy(nodes, (node) =>
    storedOn.includes(node) ? 'onDisk' : 'inMemory',
  );
  const appended = `${words.appended} in memory on ${formatNodes(inMemory ?? [])}`;
  if (onDisk === undefined) return capitalize(appended);
  return `Stored on ${formatNodes(onDisk)}${inMemory === undefined ? '' : ` (and ${appended})`}`;
}

function describeNoEffect({ call }: WriteFate): string {
  return call === 'cas'
    ? 'It changed nothing, because the key did not have the expected value.'
    : 'It changed nothing, because the nodes took it for a repeated operation.';
}

function describeUncommitted(write: WriteFate, { words, isFinal }: FateWording): string {
  const { committed, value } = words;
  const { removedFrom, replacedBy } = write;
  const isReplaced = replacedBy?.isCommitted === true;
  const rival = `another ${value}${replacedBy?.label ? ` (${replacedBy.label})` : ''} ${isFinal ? 'was' : 'has been'} ${committed} in its place`;
  switch (write.fate) {
    case 'pending':
      return `${describeHolders(write, words)}, but ${isReplaced ? rival : `not ${committed}${isFinal ? '' : ' yet'}`}.`;
    case 'removed':
      return `It was ${isFinal ? 'never' : 'not'} ${committed}. ${describeRemoval(write, words)}.`;
    case 'not-stored':
      if (removedFrom.length > 0)
        return `It was ${words.appended} in memory on ${formatNodes(removedFrom)}, but was dropped before it reached a disk.`;
      return isFinal ? 'No node ever stored it.' : 'No node has stored it.';
    case 'lost': {
      const was = write.committedNs === null ? 'acknowledged' : committed;
      return `It was ${was}, but ${isReplaced ? rival : 'no log or snapshot has it now'}.`;
    }
    default:
      return `The trace does not show whether it was ${committed}.`;
  }
}

/** Returns a clause such as `n2 and n1 no longer have it, and n4's entry took its place`. */
function describeRemoval({ removedFrom, replacedBy }: WriteFate, words: ProtocolVocabulary): string {
  const gone = `${formatNodes(removedFrom)} no longer ${removedFrom.length === 1 ? 'has' : 'have'} it`;
  if (replacedBy === null) return gone;
  const owner = replacedBy.createdBy === null ? 'another' : `${replacedBy.createdBy}'s`;
  return `${gone}, and ${owner} ${words.value} took its place`;
}

function describeClient(write: WriteFate): string {
  const reason = write.error === null ? '' : ` (${write.error})`;
  switch (write.outcome) {
    case 'ok':
      return write.fate === 'lost' ? '' : `The client got a success reply after ${formatWait(write)}.`;
    case 'fail':
      return `The call failed after ${formatWait(write)}${reason}.`;
    case 'unknown':
      return `For the client, the outcome is unknown${reason}.`;
    case 'open':
      return '';
  }
}

/** Returns a sentence such as `It returned red, and missed lamp=green, which was committed 1.20 s earlier.` */
export function describeStaleRead(
  { result, invokedNs, missed }: StaleRead,
  words: ProtocolVocabulary,
  style: WriteStyle,
): string {
  const returned = result === null ? 'found no such key' : `returned ${formatValue(result)}`;
  const ago = formatDuration(invokedNs - (missed.committedNs ?? invokedNs));
  return `It ${returned}, and missed ${formatWrite(missed, style)}, which was ${words.committed} ${ago} earlier.`;
}

function formatNodes(nodes: readonly NodeId[]): string {
  return nodes.length > NAMED_NODES_MAX ? pluralize(nodes.length, 'node') : formatList(nodes);
}

function formatWait({ dueNs, completedNs }: WriteFate): string {
  return formatDuration((completedNs ?? dueNs) - dueNs);
}
