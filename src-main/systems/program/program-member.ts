import type { Readable } from 'node:stream';
import type { NodeId } from '../../consensus/replica.ts';
import type { ChildExit } from '../../processes/child.ts';
import type { GroupSize } from '../../processes/group-size.ts';
import { isRecord } from '../../text/records.ts';
import type { ProgramMistake } from '../../trace/model/events.ts';
import type { MemberPipes, Wire } from '../wire/external-system.ts';
import { AwakeTimer } from '../../runtime/sleep/awake-timer.ts';
import { ErrorExcerpt, listExcerptTexts } from './error-excerpt.ts';
import { FloodGuard, type OutputStream } from './flood-guard.ts';
import { LineReader, type LineLimits } from './line-reader.ts';
import { formatLine, parseLine, type ProgramMessage } from './protocol.ts';

/** What outlives a restart: how much of a member's standard error the trace has taken. */
export interface ErrorOutputBudget {
  bytes: number;
}

type MessageHandler = (message: ProgramMessage, line: Buffer) => void;

const MB = 1_000_000;
export const OUTPUT_LIMITS = { lineBytes: 4 * MB, linesPerSecond: 10_000 };
export const UNREAD_BYTES_MAX = 4 * MB;
const ERROR_LIMITS = { lineBytes: 4_000, linesPerSecond: Infinity };
export const ERROR_BYTES_MAX = 20 * MB;
/** What an event costs in the trace besides its text. */
const EVENT_BYTES = 200;
const LAST_LINES_KEPT = 20;
const QUOTED_LENGTH_MAX = 1_000;
/** Each kind of mistake is recorded at most this often per process. */
const MISTAKES_RECORDED_MAX = 20;
const INIT_MS_MAX = 10_000;
/**
 * A complete message may wait this many intervals for its newline. One long interval would not do, because it
 * also expires when the machine stalls, just before the newline is read.
 */
const NEWLINE_WAIT = { intervals: 5, intervalMs: 200 };
const INIT_CLIENT = 'c0';
/** As in Maelstrom. Some programs take an id of 0 for a missing one. */
const INIT_ID = 1;

/** One process of a user's program. It records what the program writes to standard error and does wrong. */
export class ProgramMember {
  readonly id: NodeId;
  /** True once the program has answered `init`. */
  isReady = false;
  readonly #wire: Wire;
  readonly #pipes: MemberPipes;
  readonly #handle: MessageHandler;
  readonly #output: LineReader;
  readonly #errors: LineReader;
  readonly #budget: ErrorOutputBudget;
  readonly #excerpt = new ErrorExcerpt(LAST_LINES_KEPT);
  readonly #mistakes = new Map<ProgramMistake, number>();
  readonly #init = Promise.withResolvers<undefined>();
  readonly #newlineTimer: NodeJS.Timeout;
  readonly #guard = new FloodGuard();
  /** Why the lab has killed the program, if it flooded the machine. */
  #flood: string | undefined;
  #silentIntervals = 0;
  #omittedLines = 0;
  #lastMistake: string | undefined;

  constructor(id: NodeId, wire: Wire, pipes: MemberPipes, budget: ErrorOutputBudget, handle: MessageHandler) {
    this.id = id;
    this.#wire = wire;
    this.#pipes = pipes;
    this.#budget = budget;
    this.#handle = handle;
    this.#output = this.#readLines('standard output', pipes.output, OUTPUT_LIMITS, (line, isCut) =>
      this.#readOutput(line, isCut),
    );
    this.#errors = this.#readLines('standard error', pipes.errors, ERROR_LIMITS, (line, isCut) =>
      this.#readError(line, isCut),
    );
    this.#newlineTimer = setTimeout(() => this.#checkNewline(), NEWLINE_WAIT.intervalMs);
    pipes.output.on('data', () => {
      this.#silentIntervals = 0;
      this.#newlineTimer.refresh();
    });
  }

  /** True if the program has left so much input unread that more would be dropped. Records that as a mistake. */
  get isClogged(): boolean {
    if (this.#pipes.unreadBytes() <= UNREAD_BYTES_MAX) return false;
    this.recordMistake('not-reading', 'does not read its standard input, so messages for it are dropped');
    return true;
  }

  get group(): number {
    return this.#pipes.group;
  }

  /** Stops the program if it has too many processes or threads. */
  checkSize(size: GroupSize): void {
    this.#stopIfFlooding(this.#guard.checkSize(size));
  }

  /** See {@link FloodGuard.grant}. */
  grantOutput(ms: number): void {
    this.#guard.grant(ms);
  }

  /** Sends `init`, and resolves when the program has answered. Rejects with an explanation if it does not. */
  async initialize(members: readonly NodeId[], isRestart: boolean): Promise<void> {
    const body = { type: 'init', msg_id: INIT_ID, node_id: this.id, node_ids: members };
    this.#wire.write(this.id, formatLine({ src: INIT_CLIENT, dest: this.id, body }));
    const timer = new AwakeTimer(() => this.#failInit(this.#explainSilence(isRestart)), INIT_MS_MAX);
    await this.#init.promise.finally(() => timer.cancel());
  }

  /** @param what A predicate whose subject is the member. */
  recordMistake(about: ProgramMistake, what: string, line?: Buffer): void {
    const times = (this.#mistakes.get(about) ?? 0) + 1;
    this.#mistakes.set(about, times);
    if (times > MISTAKES_RECORDED_MAX) return;
    const text = `${this.id} ${what}`;
    const quoted = line?.toString('utf8', 0, QUOTED_LENGTH_MAX);
    this.#lastMistake = quoted === undefined ? text : `${text}: ${quoted}`;
    this.#wire.record(this.id, {
      kind: 'mistake',
      about,
      text,
      ...(quoted !== undefined && { line: quoted }),
      via: 'wire',
    });
  }

  /** Records the end of the process. Returns an explanation if it flooded, or exited before it answered `init`. */
  finish({ code, signal }: ChildExit, wasAsked: boolean): string | undefined {
    clearTimeout(this.#newlineTimer);
    this.#init.resolve(undefined);
    if (this.#errors.unfinished.length > 0) this.#readError(this.#errors.unfinished, false);
    if (this.#omittedLines > 0) {
      const text = `${this.id} wrote ${this.#omittedLines} more lines to standard error, which the trace has no room for`;
      this.#wire.record(this.id, { kind: 'notice', about: 'output-omitted', text, via: 'wire' });
    }
    if (this.#flood !== undefined)
      return this.isReady ? `${this.id} ${this.#flood}` : this.#withLastLines(`${this.id} ${this.#flood}.`);
    if (wasAsked) return undefined;
    const how = `exited with ${signal ?? `code ${code}`}`;
    this.recordMistake('exited', `${how}, although the lab did not stop it`);
    return this.isReady ? undefined : this.#withLastLines(`${this.id} ${how} before it answered init.`);
  }

  #readLines(
    stream: OutputStream,
    input: Readable,
    limits: LineLimits,
    handle: (line: Buffer, isCut: boolean) => void,
  ): LineReader {
    return new LineReader(
      input,
      limits,
      (line, isCut) => {
        if (this.#flood === undefined) handle(line, isCut);
      },
      (lines, bytes) =>
        this.#stopIfFlooding(this.#guard.countOutput(stream, lines, bytes, performance.now())),
    );
  }

  #stopIfFlooding(excess: string | undefined): void {
    if (excess === undefined || this.#flood !== undefined) return;
    this.#pipes.kill();
    this.#flood = `was stopped because it ${excess}`;
    this.recordMistake('flood', this.#flood);
  }

  #readOutput(line: Buffer, isCut: boolean): void {
    if (isCut)
      return this.recordMistake(
        'too-long',
        `wrote a line of more than ${OUTPUT_LIMITS.lineBytes / MB} MB`,
        line,
      );
    const text = line.toString();
    if (text.trim() === '') return;
    const message = parseLine(text);
    if (message === 'too-deep')
      return this.recordMistake('not-a-message', 'wrote a message that is nested too deeply', line);
    if (typeof message === 'string') return this.recordMistake(message, LINE_MISTAKES[message], line);
    const { dest, body } = message;
    if (this.isReady || dest !== INIT_CLIENT) return this.#handle(message, line);
    if (!isRecord(body) || body['type'] !== 'init_ok' || body['in_reply_to'] !== INIT_ID)
      return this.#failInit(
        `must answer init with the type "init_ok" and "in_reply_to": ${INIT_ID}, but wrote: ${text.slice(0, QUOTED_LENGTH_MAX)}`,
      );
    this.isReady = true;
    this.#init.resolve(undefined);
  }

  #readError(line: Buffer, isCut: boolean): void {
    const text = line.toString().replace(/\r$/, '') + (isCut ? '…' : '');
    this.#excerpt.add({ text });
    this.#budget.bytes += line.length + EVENT_BYTES;
    if (this.#budget.bytes > ERROR_BYTES_MAX) this.#omittedLines++;
    else this.#wire.record(this.id, { kind: 'said', text, via: 'log' });
  }

  #checkNewline(): void {
    const { unfinished } = this.#output;
    const parsed = parseLine(unfinished.toString());
    // Part of a message is not a mistake, because the program may have been paused while it was writing.
    if (typeof parsed === 'string' && parsed !== 'joined') return;
    if (this.#wire.isPaused(this.id) || ++this.#silentIntervals < NEWLINE_WAIT.intervals) {
      this.#newlineTimer.refresh();
      return;
    }
    const what = 'wrote a message without a newline after it. End every message with "\\n"';
    this.recordMistake('no-newline', what, unfinished);
    if (!this.isReady) this.#failInit(`${what}.`);
  }

  #explainSilence(isRestart: boolean): string {
    const silent = `did not answer init within ${INIT_MS_MAX / 1000} s`;
    const { length } = this.#output.unfinished;
    if (length > 0)
      return `${silent}. It wrote ${length} bytes without a newline. End every message with "\\n".`;
    if (this.#lastMistake !== undefined) return `${silent}. ${this.#lastMistake}`;
    const advice = isRestart
      ? 'It had answered at its first start, so check how it loads its saved state.'
      : 'Check that it flushes standard output after every message.';
    return `${silent}, and wrote nothing to standard output. ${advice}`;
  }

  #failInit(what: string): void {
    this.#init.reject(new Error(this.#withLastLines(`${this.id} ${what}`)));
  }

  #withLastLines(sentence: string): string {
    const lines = listExcerptTexts(this.#excerpt.list());
    if (lines.length === 0) return sentence;
    return [sentence, 'Its standard error ends with:', ...lines.map((line) => `  ${line}`)].join('\n');
  }
}

const LINE_MISTAKES = {
  'not-json': 'wrote a line to standard output that is not JSON. Write debugging output to standard error',
  joined: 'wrote two messages on one line. Write each message and its newline in one call, under a lock',
  'not-a-message': 'wrote a line that is not an object with "src", "dest" and "body"',
} as const;
