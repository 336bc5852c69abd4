/** Identifies Raft messages by their field names. */
import type { Term } from '../../../consensus/replica.ts';
import type { RaftFieldName, RaftNames, RaftTypeName } from '../../../node/node-messages.ts';
import { isRawNumber } from '../../../text/exact-json.ts';
import { formatValue, isJsonObject } from '../program-values.ts';

/** A `msg_id` or `in_reply_to`, as a number or as JSON. An empty string stays empty, because it means no id. */
export type RequestKey = number | string;

/** A Raft message with the program's own index numbering. */
type RecognizedMessage = { readonly term: Term } & (
  | {
      readonly type: 'AppendEntries';
      readonly key: RequestKey | undefined;
      readonly prevLogIndex: number;
      readonly prevLogTerm: Term | undefined;
      readonly leaderCommit: number | undefined;
      readonly entries: readonly unknown[];
    }
  | {
      readonly type: 'RequestVote';
      readonly key: RequestKey | undefined;
      readonly isPre: boolean;
      readonly lastLogIndex: number;
      readonly lastLogTerm: Term | undefined;
    }
  | {
      readonly type: 'AppendEntriesReply' | 'RequestVoteReply';
      readonly answers: RequestKey | undefined;
      readonly isPre: boolean;
      readonly isYes: boolean;
    }
  | { readonly type: 'InstallSnapshot'; readonly lastIndex: number | undefined }
  | { readonly type: 'InstallSnapshotReply' }
  /** It has a term, but none of the other fields. */
  | { readonly type: 'other' }
);

export type RecognizedAs<Type> = RecognizedMessage & { readonly type: Type };

type Fields = readonly (readonly [name: string, value: unknown])[];

/** The usual name of each field, and the normalised names that are accepted for it. */
const DEFAULT_NAMES: Readonly<Record<RaftFieldName, readonly [usual: string, accepted: RegExp]>> = {
  term: ['term', /^(?:current|leader|candidate)?term$/],
  prevLogIndex: ['prev_log_index', /^prev(?:ious)?(?:log)?(?:index|idx)?$/],
  prevLogTerm: ['prev_log_term', /^prev(?:ious)?(?:log)?term$/],
  entries: ['entries', /entries$|^entry$/],
  leaderCommit: ['leader_commit', /^(?!.*term).*commit/],
  success: ['success', /^(?:suc+es+(?:ful)?|ok)$/],
  lastLogIndex: ['last_log_index', /^last(?:log)?(?:index|idx)$/],
  lastLogTerm: ['last_log_term', /^last(?:log)?term$/],
  voteGranted: ['vote_granted', /grant|^vote$/],
};
const PRE_VOTE = /^pre(?!v(?!ote))|prevote/;
const PRE_VOTE_FLAG = /^(?:is)?pre(?:vote)?$/;
const SNAPSHOT_INDEX = /^(?:lastincluded|(?:last)?snapshot(?:last)?)(?:index|idx)$/;
const REPLY_TYPE = /(?:res|resp|response|result|reply|ok|ack)$/;
const NAME_LENGTH_MAX = 64;
const FIELDS_MAX = 64;
/** Larger numbers are not read, so that sums of indexes stay exact. */
const NUMBER_MAX = 2 ** 48;

export class MessageRecognizer {
  readonly #names: RaftNames;
  readonly #mapped: ReadonlyMap<string, readonly string[]>;

  constructor(names: RaftNames = {}) {
    this.#names = names;
    this.#mapped = new Map(
      Object.entries(names.fields ?? {}).map(([field, name]) => [field, [name].flat().map(normalize)]),
    );
  }

  /** Says by which fields each message is recognised. */
  describeFields(types: readonly RaftTypeName[]): string {
    const name = (field: RaftFieldName): string =>
      [this.#names.fields?.[field] ?? DEFAULT_NAMES[field][0]].flat().join('/');
    const marks: Record<RaftTypeName, string> = {
      RequestVote: name('lastLogIndex'),
      RequestVoteReply: `a boolean ${name('voteGranted')}`,
      AppendEntries: name('prevLogIndex'),
      AppendEntriesReply: `a boolean ${name('success')}`,
    };
    return `${name('term')} together with ${types.map((type) => `${marks[type]} (${type})`).join(', or ')}`;
  }

  /** Returns undefined if the body has no term. */
  recognize(body: unknown): RecognizedMessage | undefined {
    if (!isJsonObject(body)) return undefined;
    const fields = listFields(body);
    const term = this.#find(fields, 'term', isTerm);
    if (term === undefined) return undefined;
    // Without a type, the body may be an object with one field that is named after the type.
    const label = normalize(typeof body['type'] === 'string' ? body['type'] : (fields[0]?.[0] ?? ''));
    const key = readKey(body['msg_id']);
    const answers = readKey(body['in_reply_to']);
    const prevLogIndex = this.#find(fields, 'prevLogIndex', isIndex);
    const lastLogIndex = this.#find(fields, 'lastLogIndex', isIndex);
    const leaderCommit = this.#find(fields, 'leaderCommit', isIndex);
    const granted = this.#find(fields, 'voteGranted', isBoolean);
    const success = this.#find(fields, 'success', isBoolean);
    const isPre =
      PRE_VOTE.test(label) || fields.some(([name, is]) => is === true && PRE_VOTE_FLAG.test(name));
    const snapshotIndex = fields.find(([name]) => SNAPSHOT_INDEX.test(name))?.[1];

    const inferType = (): RecognizedMessage['type'] => {
      const isReply = Boolean(answers) || REPLY_TYPE.test(label);
      const hasIndex = (prevLogIndex ?? lastLogIndex) !== undefined;
      if (label.includes('snapshot')) return isReply ? 'InstallSnapshotReply' : 'InstallSnapshot';
      // One structure for all messages has every field, so only the mapping file can tell them apart.
      if (granted !== undefined) return success !== undefined && hasIndex ? 'other' : 'RequestVoteReply';
      if (success !== undefined) return label.includes('vote') ? 'RequestVoteReply' : 'AppendEntriesReply';
      if (isReply) return 'other';
      if (prevLogIndex !== undefined) return 'AppendEntries';
      if (snapshotIndex !== undefined) return 'InstallSnapshot';
      const hasEntries = this.#find(fields, 'entries', Array.isArray) !== undefined;
      return hasIndex && !hasEntries && (leaderCommit === undefined || label.includes('vote'))
        ? 'RequestVote'
        : 'other';
    };

    // A message that is named by its type may omit fields that are zero or false.
    const type = this.#findNamedType(body['type']) ?? inferType();
    switch (type) {
      case 'AppendEntries':
        return {
          type,
          term,
          key,
          prevLogIndex: prevLogIndex ?? 0,
          leaderCommit,
          prevLogTerm: this.#find(fields, 'prevLogTerm', isTerm),
          entries: this.#findEntries(fields),
        };
      case 'RequestVote':
        return {
          type,
          term,
          key,
          isPre,
          lastLogIndex: lastLogIndex ?? 0,
          lastLogTerm: this.#find(fields, 'lastLogTerm', isTerm),
        };
      case 'RequestVoteReply':
        return { type, term, answers, isPre, isYes: granted ?? success ?? false };
      case 'AppendEntriesReply':
        return { type, term, answers, isPre: false, isYes: success ?? false };
      case 'InstallSnapshot':
        return { type, term, lastIndex: isIndex(snapshotIndex) ? snapshotIndex : lastLogIndex };
      default:
        return { type, term };
    }
  }

  /** Returns the term that a log entry names. */
  readEntryTerm(entry: unknown): Term | undefined {
    if (!isJsonObject(entry)) return undefined;
    const term = entry['term'];
    return isTerm(term) ? term : this.#find(listOwnFields(entry), 'term', isTerm);
  }

  #findNamedType(type: unknown): RaftTypeName | undefined {
    const named = Object.entries(this.#names.types ?? {}).find(([, own]) => own === type);
    return named?.[0] as RaftTypeName | undefined;
  }

  #findEntries(fields: Fields): readonly unknown[] {
    const named = this.#find(fields, 'entries', isEntryList);
    if (named === undefined) return fields.map(([, value]) => value).find(Array.isArray) ?? [];
    return Array.isArray(named) ? named : named === null ? [] : [named];
  }

  #find<T>(fields: Fields, field: RaftFieldName, is: (value: unknown) => value is T): T | undefined {
    const mapped = this.#mapped.get(field);
    const [, accepted] = DEFAULT_NAMES[field];
    for (const [name, value] of fields)
      if (is(value) && (mapped === undefined ? accepted.test(name) : mapped.includes(name))) return value;
    return undefined;
  }
}

/** Lists the fields of an object, followed by those of the objects directly inside it. */
export function listFields(object: Readonly<Record<string, unknown>>): Fields {
  const own = listOwnFields(object);
  return [...own, ...own.flatMap(([, value]) => (isJsonObject(value) ? listOwnFields(value) : []))];
}

function listOwnFields(object: Readonly<Record<string, unknown>>): Fields {
  return Object.keys(object)
    .slice(0, FIELDS_MAX)
    .map((name) => [normalize(name), object[name]]);
}

function normalize(name: string): string {
  return name.slice(0, NAME_LENGTH_MAX).toLowerCase().replaceAll(/[_-]/g, '');
}

function readKey(value: unknown): RequestKey | undefined {
  if (typeof value === 'number' || value === '') return value;
  const isKey = isRawNumber(value) || (typeof value === 'string' && value.length <= NAME_LENGTH_MAX);
  return isKey ? formatValue(value) : undefined;
}

function isIndex(value: unknown): value is number {
  return typeof value === 'number' && Number.isInteger(value) && Math.abs(value) <= NUMBER_MAX;
}

function isTerm(value: unknown): value is Term {
  return isIndex(value) && value >= 0;
}

/** A program may also send a single entry, or null for none. */
function isEntryList(value: unknown): value is object | null {
  return typeof value === 'object' && !isRawNumber(value);
}

function isBoolean(value: unknown): value is boolean {
  return typeof value === 'boolean';
}
