/**
 * Exports client calls and faults as a Jepsen history, with one EDN map per line.
 * Values are written as `[key value]` pairs, as in Jepsen's `independent` tests, but an imported history
 * keeps its original values.
 *
 * A Jepsen process runs one operation at a time and cannot be reused after an unknown outcome, so the client
 * then continues under a new process number.
 */
import { OutsideWriteTracker } from '../../trace/model/outside-writes.ts';
import { decodeCommand, isCommandDecodeFailure } from '../../consensus/kv/command.ts';
import { CAS_MISMATCH_ERROR, OUTSIDE_CHANGE_ERROR, type TraceEvent } from '../../trace/model/events.ts';
import { InheritedEntries } from '../../trace/inherited-entries.ts';
import { EdnKeyword, toKeywordOrString, writeEdn } from '../../formats/history/edn.ts';
import type { Edn } from '../../formats/history/edn.ts';
import { readEdn } from '../../formats/history/edn-reader.ts';
import type { TraceSource } from '../trace-source.ts';
import { NemesisTranslator } from './nemesis-translator.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import type { ExportOutput } from '../../formats/files/output-file.ts';

type Invoke = Extract<TraceEvent, { kind: 'invoke' }>;
type Complete = Extract<TraceEvent, { kind: 'complete' }>;

type Asked = Pick<Invoke, 'call' | 'key' | 'value' | 'expected' | 'written'>;

interface Op {
  /** A process number, or `:nemesis`. */
  readonly process: number | EdnKeyword;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: string;
  readonly value: Edn;
  readonly timeNs: number;
  readonly error: string | undefined;
  /** The key of an imported operation that had it in a field of its own. */
  readonly key?: string | undefined;
  /** Extra key-value pairs to add to the operation's EDN map. */
  readonly more?: readonly (readonly [string, Edn])[];
}

/** The limit on concurrent operations. Beyond it, the oldest are assumed never to complete. */
const OPEN_MAX = 100_000;

const FUNCTIONS: Readonly<Record<string, string>> = {
  get: 'read',
  put: 'write',
  cas: 'cas',
  delete: 'delete',
};
const NEMESIS = new EdnKeyword('nemesis');
const TYPES = { ok: 'ok', fail: 'fail', unknown: 'info' } as const;

export function writeJepsenHistory(from: TraceSource, output: ExportOutput): void {
  let index = 0;
  for (const { process, type, f, value, timeNs, error, key, more = [] } of historyOf(from)) {
    const map = new Map<string, Edn>([
      [':type', new EdnKeyword(type)],
      [':process', process],
      [':f', toKeywordOrString(f)],
      [':value', value],
      [':time', timeNs],
      [':index', index++],
    ]);
    if (error !== undefined) map.set(':error', error);
    if (key !== undefined) map.set(':key', key);
    for (const [name, entry] of more) map.set(`:${name}`, entry);
    output.write(`${writeEdn(map)}\n`);
  }
}

/**
 * A compare-and-set that reached the state machine can fail only because of a mismatch. It gets a fixed text, because
 * a history proves a mismatch only by its error, and the node's own message may have been redacted.
 */
function errorOf({ call }: Invoke, { outcome, index, error }: Complete): string | undefined {
  return call === 'cas' && outcome === 'fail' && index !== undefined ? CAS_MISMATCH_ERROR : error;
}

function* historyOf(from: TraceSource): Generator<Op> {
  const processes = new Processes();
  const open = new Map<string, { process: number; invoke: Invoke }>();
  const faults = new NemesisTranslator();
  const before = new InitialStoreWrites(from);
  for (const event of endChangedKeys(from)) {
    if (event.kind === 'invoke') yield* before.take(processes, event.atNs);
    else before.feed(event);
    if (event.kind === 'fault-started' || event.kind === 'fault-ended') {
      const action = faults.of(event);
      if (action === undefined) continue;
      const op = { process: NEMESIS, type: 'info', ...action, timeNs: event.atNs, error: undefined } as const;
      // A nemesis logs each action twice: when it is requested and when it is done.
      yield op;
      yield op;
    } else if (event.kind === 'invoke') {
      // Skip stale reads, because a Jepsen history cannot mark a read as allowed to be stale.
      if (event.stale === true) continue;
      const process = processes.take(event.client);
      open.set(event.operation, { process, invoke: event });
      if (open.size > OPEN_MAX) open.delete(open.keys().next().value ?? '');
      const { atNs: timeNs } = event;
      yield { process, type: 'invoke', ...nameOf(event), value: askedValue(event), timeNs, error: undefined };
    } else if (event.kind === 'complete') {
      const begun = open.get(event.operation);
      if (begun === undefined) continue;
      open.delete(event.operation);
      const { process, invoke } = begun;
      const type = TYPES[event.outcome];
      if (type !== 'info') processes.giveBack(invoke.client, process);
      const value = answeredValue(invoke, event);
      yield { process, type, ...nameOf(invoke), value, timeNs: event.atNs, error: errorOf(invoke, event) };
    }
  }
}

/** Yields the events, but ends the history of a key that an outside client changed with an unknown outcome. */
function* endChangedKeys(from: TraceSource): Generator<TraceEvent> {
  const outside = new OutsideWriteTracker(from.info.coverage, decodeCommand);
  const keysInFlight = new Map<string, string>();
  const endedKeys = new Set<string>();
  for (const event of from.events()) {
    outside.feed(event);
    if (event.kind === 'invoke' && event.stale !== true) {
      if (endedKeys.has(event.key)) continue;
      keysInFlight.set(event.operation, event.key);
    } else if (event.kind === 'complete') {
      const key = keysInFlight.get(event.operation);
      keysInFlight.delete(event.operation);
      if (key !== undefined && outside.findChange(key) !== undefined) {
        endedKeys.add(key);
        yield { ...event, outcome: 'unknown', error: OUTSIDE_CHANGE_ERROR };
        continue;
      }
    }
    yield event;
  }
}

function nameOf({ call, written }: Invoke): Pick<Op, 'f' | 'key'> {
  if (written === undefined) return { f: FUNCTIONS[call] ?? call };
  return { f: written.f, key: written.key };
}

function askedValue({ call, key, value, expected, written }: Asked): Edn {
  if (written?.value !== undefined) return readEdn(written.value).value;
  if (call === 'cas') return [key, [expected ?? null, value ?? null]];
  return [key, call === 'put' ? (value ?? null) : null];
}

function answeredValue(invoke: Invoke, { outcome, value = null, written }: Complete): Edn {
  if (written?.value !== undefined) return readEdn(written.value).value;
  return invoke.call === 'get' && outcome === 'ok' ? [invoke.key, value] : askedValue(invoke);
}

/** Generates the writes that produce the initial state of a forked run, whose store does not start empty. */
class InitialStoreWrites {
  readonly #sessions: boolean;
  #inherited: InheritedEntries | undefined = new InheritedEntries();

  constructor({ header }: TraceSource) {
    this.#sessions = (header.options as { clientSessions?: unknown }).clientSessions !== false;
  }

  feed(event: TraceEvent): void {
    this.#inherited?.feed(event);
  }

  /**
   * Yields writes that recreate the initial state of a forked run. They are yielded only once, before the
   * first client call. Uncommitted log entries become calls with an unknown outcome, because they may still
   * be committed.
   */
  *take(processes: Processes, timeNs: number): Generator<Op> {
    const inherited = this.#inherited;
    this.#inherited = undefined;
    if (inherited?.committed === undefined) return;
    const found = inherited.initialState(inherited.committed, this.#sessions);
    if (found === undefined)
      throw new ExchangeError(
        'The trace of this forked run does not contain its initial state, so its history could not be checked. Export it as ndjson, or export the originally recorded trace.',
      );
    const process = processes.take(BEFORE);
    for (const [key, value] of found.pairs) {
      const op = { process, f: 'write', value: [key, value], timeNs, error: undefined };
      yield { ...op, type: 'invoke' };
      yield { ...op, type: 'ok' };
    }
    processes.giveBack(BEFORE, process);
    for (const { data } of found.open) {
      const command = decodeCommand(data);
      if (isCommandDecodeFailure(command) || command.op === 'get') continue;
      const { op: call } = command;
      const asked = { ...command, call };
      const op = {
        process: processes.take(BEFORE),
        f: FUNCTIONS[call] ?? call,
        value: askedValue(asked),
        timeNs,
      };
      yield { ...op, type: 'invoke', error: undefined };
      yield { ...op, type: 'info', error: 'in flight when the run was forked' };
    }
  }
}

const BEFORE = 'before the fork';

/**
 * Assigns Jepsen process numbers to clients. A client with several operations in flight needs one process
 * number for each.
 */
class Processes {
  #count = 0;
  readonly #idle = new Map<string, number[]>();

  take(client: string): number {
    return this.#idle.get(client)?.pop() ?? this.#count++;
  }

  giveBack(client: string, process: number): void {
    const idle = this.#idle.get(client);
    if (idle === undefined) this.#idle.set(client, [process]);
    else idle.push(process);
  }
}
