/**
 * Imports a Jepsen or Maelstrom history: the clients' requests and results, and the actions of the nemesis. A
 * history has no information about the cluster itself.
 */
import { formatCliCommand } from '../../runtime/command-text.ts';
import { CAS_MISMATCH_ERROR, type EventId, type EventPayload } from '../../trace/model/events.ts';
import type { HistoryFormat } from '../../formats/model/exchange-formats.ts';
import { toCanonicalEdn, EdnKeyword } from '../../formats/history/edn.ts';
import type { Edn } from '../../formats/history/edn.ts';
import { deriveFaults } from './history-faults.ts';
import type { FaultTransition, NemesisOp } from './history-faults.ts';
import {
  isCasMismatch,
  isPair,
  isTransaction,
  hasKeyInValue,
  ednToPlainText,
  extractKey,
} from '../../formats/history/history-line.ts';
import type { HistoryOp } from '../../formats/history/history-line.ts';
import { readHistoryOps } from '../../formats/history/history-source.ts';
import { HistoryTimes } from './history-times.ts';
import { createImportedHeader } from '../../formats/importing/imported-header.ts';
import type { ImportedRun, ImportJob } from '../../formats/importing/import-job.ts';
import { createLineError } from '../../formats/files/json-line.ts';
import type { NumberedLine } from '../../formats/files/lines.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { isClientOp, InvocationMatcher } from '../../formats/history/invocation-matcher.ts';
import { SourceClock } from '../../formats/importing/source-clock.ts';

const TEXT_LENGTH_MAX = 65_536;
/** The largest value that is stored verbatim. The limit keeps an event below its maximum size of 4 MiB. */
export const WRITTEN_BYTES_MAX = 3 * 1024 * 1024;
const JSON_BYTES_MAX = 6;
const PROCESSES_MAX = 1_000_000;
/** The limit on nemesis operations, which are held in memory until their faults are derived. */
const NEMESIS_MAX = 100_000;
/** The key used for a single-register history, which has no keys. */
const ONLY_KEY = 'register';

type Invocation = Extract<EventPayload, { kind: 'invoke' }>;

const CALLS: ReadonlyMap<string, Invocation['call']> = new Map([
  ['read', 'get'],
  ['get', 'get'],
  ['r', 'get'],
  ['write', 'put'],
  ['put', 'put'],
  ['set', 'put'],
  ['w', 'put'],
  ['delete', 'delete'],
  ['del', 'delete'],
  ['cas', 'cas'],
]);

interface Open {
  readonly operation: string;
  readonly event: EventId;
  readonly call: Invocation['call'];
  /** True if the call is not a key-value operation. */
  readonly isOther: boolean;
}

/** Facts about the whole history, collected in a first pass. */
export interface HistorySurvey {
  /** True if values are `[key value]` pairs. */
  readonly hasKeys: boolean;
  /** The fault starts and ends, keyed by position in the history. */
  readonly faults: ReadonlyMap<number, readonly FaultTransition[]>;
  readonly times: HistoryTimes;
  /** The number of operations. */
  readonly ops: number;
}

/**
 * Imports a client history.
 *
 * @throws ExchangeError that gives the file, line and column of any invalid input.
 */
export function importHistory(job: ImportJob, format: HistoryFormat): ImportedRun {
  const { progress } = job;
  const survey = surveyHistory({ ...job, progress: (done, total) => progress(done / 2, total) }, format);
  const clock = new SourceClock(job.spools);
  const recorder = new HistoryRecorder(job, survey, clock);
  const secondPass: ImportJob = { ...job, progress: (done, total) => progress((total + done) / 2, total) };
  for (const { op, line } of readJobOps(secondPass, format)) {
    if (op.timeNs === undefined) clock.line(op.seconds);
    else clock.lineAt(op.timeNs, op.seconds);
    recorder.record(op, line);
  }
  clock.record('lab', { kind: 'run-stopped', reason: 'end of the history' });
  job.spools.close();
  const header = createImportedHeader(job, {
    format,
    protocol: 'unknown',
    nodes: [],
    startedAt: clock.startedAt,
    lines: survey.ops,
    hasTimestamps: clock.timed,
    notes: {
      times: clock.timed
        ? 'taken from the lines'
        : 'none: the lines have no timestamps, so they are placed 1 ms apart',
      unknown: ['nodes', 'messages', 'terms', 'logs'],
    },
  });
  return { header, status: 'complete', reason: 'imported', noted: [] };
}

/** Reads the operations. There is more than one input only if each client wrote a separate history file. */
export function* readJobOps(
  { file, inputs, progress }: ImportJob,
  format: HistoryFormat,
): Generator<{ readonly op: HistoryOp; readonly line: NumberedLine }, undefined> {
  yield* readHistoryOps([file, ...inputs.slice(1).map((other) => other.file)], format, progress);
}

/**
 * Runs the first pass over a history.
 *
 * @throws ExchangeError if the history is invalid or has no operations.
 */
export function surveyHistory(job: ImportJob, format: HistoryFormat): HistorySurvey {
  const { file } = job;
  const nemesis: NemesisOp[] = [];
  const times = new HistoryTimes();
  let hasKeys = true;
  let at = 0;
  for (const { op, line } of readJobOps(job, format)) {
    times.advance(op);
    const call = CALLS.get(op.f);
    if (!isClientOp(op)) nemesis.push({ op, at });
    // Decide from the key-value calls whether the history's values are `[key value]` pairs. Skip deletes,
    // whose argument is always just a key, and calls on other data types, whose values have other formats.
    else if (op.type === 'invoke' && call !== undefined && call !== 'delete') hasKeys &&= hasKeyInValue(op);
    if (nemesis.length > NEMESIS_MAX)
      throw createLineError(
        file,
        line.number,
        `the history has more than ${NEMESIS_MAX} nemesis operations`,
        'Shorten the history.',
      );
    at++;
  }
  if (at === 0)
    throw new ExchangeError(
      `${file} contains no history operations. Choose another file, or specify its format with "${formatCliCommand('trace import')} --format".`,
    );
  return { hasKeys, faults: deriveFaults(nemesis), times, ops: at };
}

/** Converts the operations of a history to events. */
export class HistoryRecorder {
  readonly #job: ImportJob;
  readonly #survey: HistorySurvey;
  readonly #clock: SourceClock;
  readonly #translateTarget: (target: string) => string;
  readonly #processes: InvocationMatcher<Open>;
  /** The number of operations that each process has started. */
  readonly #begun = new Map<string, number>();
  #ops = 0;

  /** @param translateTarget Returns the name that a fault's node or link has in the run. */
  constructor(
    job: ImportJob,
    survey: HistorySurvey,
    clock: SourceClock,
    translateTarget = (target: string): string => target,
  ) {
    this.#job = job;
    this.#survey = survey;
    this.#clock = clock;
    this.#translateTarget = translateTarget;
    this.#processes = new InvocationMatcher(job.file);
  }

  /** Records the next operation at the current time of the clock. */
  record(op: HistoryOp, { number }: NumberedLine): void {
    if (!isClientOp(op)) this.#nemesis(op);
    else if (op.type === 'invoke') this.#invoke(op, number);
    else this.#complete(op, number);
    this.#ops++;
  }

  #invoke(op: HistoryOp, line: number): void {
    const { process, f, key, value } = op;
    if (this.#begun.size >= PROCESSES_MAX)
      throw createLineError(
        this.#job.file,
        line,
        'the history has too many processes',
        'Shorten the history.',
      );
    const client = `c${process}`;
    const begun = (this.#begun.get(process) ?? 0) + 1;
    this.#begun.set(process, begun);
    const operation = `${client}/${begun}`;
    const call = callOf(op, this.#survey.hasKeys, line, this.#job.file);
    const written = { f, ...(key === undefined ? {} : { key }), ...writtenValue(value) };
    const stale = op.isStale === true ? ({ stale: true } as const) : {};
    const event = this.#clock.record('load', {
      kind: 'invoke',
      operation,
      client,
      ...call,
      ...stale,
      written,
    });
    const isOther = !CALLS.has(f) && onlyStep(value) === undefined;
    this.#processes.begin(op, line, { operation, event, call: call.call, isOther });
  }

  #complete(op: HistoryOp, line: number): void {
    const begun = this.#processes.end(op, line);
    if (begun === undefined) return;
    const { operation, event, call, isOther } = begun.note;
    const outcome = op.type === 'info' ? 'unknown' : (op.type as 'ok' | 'fail');
    const gives = outcome === 'ok' && (call === 'get' || (isOther && op.value !== null));
    const value = gives ? { value: resultOf(this.#survey.hasKeys ? extractKey(op) : op) } : {};
    const isMismatch = isCasMismatch(op);
    const said = isMismatch ? CAS_MISMATCH_ERROR : errorOf(op);
    const error = said === undefined ? {} : { error: said.slice(0, TEXT_LENGTH_MAX) };
    const isUnequal = isMismatch ? ({ isUnequal: true } as const) : {};
    const written = { ...writtenValue(op.value), ...isUnequal };
    this.#clock.record(
      'load',
      { kind: 'complete', operation, outcome, ...value, attempts: 1, ...error, written },
      event,
    );
  }

  /** Records a nemesis request and the faults derived from it. */
  #nemesis({ process, type, f, value }: HistoryOp): void {
    for (const moment of this.#survey.faults.get(this.#ops) ?? [])
      this.#clock.record(
        'lab',
        moment.kind === 'fault-started'
          ? { ...moment, targets: moment.targets.map(this.#translateTarget) }
          : moment,
      );
    if (type !== 'invoke') return;
    const said = value === null ? {} : { value: ednToPlainText(value).slice(0, TEXT_LENGTH_MAX) };
    const command = { kind: f.slice(0, 60), ...said };
    this.#clock.record('lab', { kind: 'operator', command, origin: process.slice(0, 40) });
  }
}

function errorOf({ type, value, error }: HistoryOp): string | undefined {
  return error ?? (type !== 'ok' && value instanceof EdnKeyword ? value.name : undefined);
}

function callOf(
  written: HistoryOp,
  hasKeys: boolean,
  line: number,
  file: string,
): Pick<Invocation, 'call' | 'key' | 'value' | 'expected'> {
  const step = onlyStep(written.value);
  if (step !== undefined) {
    const [does, object, value] = step;
    const [call, at] = [CALLS.get(ednToPlainText(does)), { key: ednToPlainText(object) }];
    if (call === 'get') return { call, ...at };
    return value === null ? { call: 'delete', ...at } : { call: 'put', ...at, value: toLimitedText(value) };
  }
  const { f, key, value } = hasKeys ? extractKey(written) : written;
  const call = CALLS.get(f);
  switch (call) {
    case 'get':
      return { call, key: key ?? ONLY_KEY };
    case 'put':
      return { call, key: key ?? ONLY_KEY, value: toLimitedText(value) };
    case 'delete':
      return { call, key: key ?? ednToPlainText(value) };
    case 'cas': {
      if (!isPair(value))
        throw createLineError(
          file,
          line,
          'the value of a cas is not a pair',
          'Write it as [old new], or [key [old new]].',
        );
      const [expected, next] = value;
      return { call, key: key ?? ONLY_KEY, value: toLimitedText(next), expected: toLimitedText(expected) };
    }
    // An operation that is not a key-value call is shown as a write, with the call's name as the key.
    case undefined:
      return { call: 'put', key: f.slice(0, 256), value: toLimitedText(written.value) };
  }
}

/**
 * Returns the step of a transaction that consists of a single register read or write, or undefined for any
 * other value.
 */
function onlyStep(value: Edn): readonly [does: Edn, object: Edn, value: Edn] | undefined {
  if (!isTransaction(value) || value.length !== 1) return undefined;
  const [does = null, object = null, found = null] = value[0] ?? [];
  const call = CALLS.get(ednToPlainText(does));
  return call === 'get' || call === 'put' ? [does, object, found] : undefined;
}

function writtenValue(edn: Edn): { readonly value?: string } {
  const value = toCanonicalEdn(edn);
  const isShort = value.length * JSON_BYTES_MAX < WRITTEN_BYTES_MAX;
  return isShort || Buffer.byteLength(JSON.stringify(value)) < WRITTEN_BYTES_MAX ? { value } : {};
}

/**
 * Converts a value to text of limited length. `nil` becomes undefined, which means that the key has no value.
 */
function toLimitedText(edn: Edn): string | undefined {
  return edn === null ? undefined : ednToPlainText(edn).slice(0, TEXT_LENGTH_MAX);
}

function resultOf({ value }: HistoryOp): string | null {
  const step = onlyStep(value);
  return toLimitedText(step === undefined ? value : step[2]) ?? null;
}
