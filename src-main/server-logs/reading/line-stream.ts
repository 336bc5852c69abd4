/** Collects the lines of one file that have the same section and wrapper, and finds the program that wrote them. */
import type { InputFile } from '../../formats/files/input-file.ts';
import type { NumberedLine } from '../../formats/files/lines.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { SOURCE_TEXT_LENGTH_MAX } from '../../trace/model/source-lines.ts';
import { findDistributionClue, isFromEtcdHost, type DistributionClue } from '../facts/etcd-distribution.ts';
import { ENDING_WARNINGS, type LogFact } from '../facts/facts.ts';
import {
  findFrameWriter,
  findLineWriter,
  findTaggedWriter,
  type LoggingProgram,
} from '../facts/line-writer.ts';
import type { RecognizedLine } from '../facts/log-system.ts';
import { guessProduct, reportsServerExit } from '../facts/program-clues.ts';
import type { LineTime } from '../lines/log-line.ts';
import type { WrapperTimestamp } from '../lines/timestamps.ts';
import { hasServerFormat, isLogLine } from './detect-logs.ts';
import type { ProcessClues } from './host-kills.ts';
import { LineClock } from './line-clock.ts';
import { ALL_LAYOUTS, BARE_LAYOUT, getLayout, type Layouts } from './line-layouts.ts';
import type { LineStore } from './line-store.ts';
import type { LogRecord } from './log-record.ts';
import type { UnwrappedLine } from './unwrap.ts';
import { PROCESS_TAG } from './wrapper.ts';

export interface ScannedLine {
  readonly record: LogRecord;
  readonly unwrapped: UnwrappedLine;
  readonly known: RecognizedLine | undefined;
  /** The number of its message in the ledger, if it reports a problem. */
  readonly pattern: number | undefined;
  /** The server that printed a banner before the line. */
  readonly announced: LoggingProgram | undefined;
}

/** The limits that keep memory use independent of the length of a file. */
const COMPONENTS_MAX = 100;
const PIDS_MAX = 10_000;
/** The reports of one crash are at most this far apart. */
const ONE_CRASH_US = 1_000_000;
/** Lines without timestamps are placed this far apart. It keeps their order, and no rule takes it for a delay. */
const UNTIMED_STEP_US = 1;
/** In etcd 3.4, the Raft library has a logger and a layout of its own. */
const RAFT_LOGGER = /^raft\d{4}\//;

export class LineStream implements ProcessClues {
  readonly id: number;
  /** True if no line has a timestamp. */
  readonly isUntimed: boolean;
  /** The source of the section. */
  readonly source: string | undefined;
  readonly clock: LineClock;
  readonly pids = new Set<string>();
  /** The first line of each layout. */
  readonly samples = new Map<Layouts, NumberedLine>();
  host: string | undefined;
  tag: string | undefined;
  time: LineTime | undefined;
  wrapperStamp: WrapperTimestamp | undefined;
  /** The program that wrote the last identifying line. */
  program: LoggingProgram | undefined;
  /** The program that the callers, the components or a banner show, even if no message is known. */
  writer: LoggingProgram | undefined;
  lines = 0;
  /** True if a logger wrote at least one of the lines. */
  isLog = false;
  /** True if at least one line has facts, is in the format of a supported server, or reports the exit of one. */
  isUnderstood = false;
  readonly distributionClues = new Set<DistributionClue>();
  readonly #store: LineStore;
  readonly #origin: string;
  readonly #programs: LoggingProgram[] = [];
  readonly #components = new Set<string>();
  #ownLayouts: Layouts = 0;
  #isShutdownPending = false;
  #lastLayout: Layouts = BARE_LAYOUT;
  /** The fatal warnings of the latest crash, and its time. A dying process may report its end several times. */
  #crash: { readonly atUs: number; readonly reported: Set<ServerWarningKind> } | undefined;

  constructor(store: LineStore, { modifiedMs }: InputFile, { record, unwrapped }: ScannedLine) {
    this.#store = store;
    this.id = store.createStream();
    this.isUntimed = !hasTimestamp(unwrapped);
    this.source = record.section?.source;
    this.host = unwrapped.wrapper.host;
    this.#origin = unwrapped.wrapper.origin;
    if (unwrapped.wrapper.hasProcess) this.writer = findTaggedWriter(this.#origin);
    this.clock = new LineClock(modifiedMs, (shiftUs, isZoned) => {
      store.shift(this.id, shiftUs, isZoned);
      this.time &&= { ...this.time, atUs: this.time.atUs + shiftUs, isZoned };
    });
  }

  /**
   * The layouts of the server's own lines. A wrapper that names the origin leaves no doubt, and an unknown program
   * that embeds a Raft library may use any layout.
   */
  get layouts(): Layouts {
    return this.#origin !== '' || this.writer === undefined ? ALL_LAYOUTS : this.#ownLayouts;
  }

  /** Returns the supported programs that wrote identifying lines. */
  listPrograms(): LoggingProgram[] {
    return this.#programs.map(({ system, product }) => ({
      system,
      product:
        product ??
        guessProduct(system, this.#origin, [...this.#components]) ??
        (this.writer?.system === system ? this.writer.product : undefined),
    }));
  }

  /**
   * A line without a timestamp takes the time and the layout of the previous one.
   *
   * @param earlier Such lines that come before the first timestamp. They take the time of this line.
   */
  add(line: ScannedLine, earlier: readonly ScannedLine[] = []): void {
    const { unwrapped } = line;
    const ownTime = this.clock.next(unwrapped.stamp, unwrapped.wrapper.stamp);
    const time = ownTime ?? (this.isUntimed ? undefined : this.time) ?? this.#placeInOrder();
    this.time = time;
    if (ownTime !== undefined) this.wrapperStamp = unwrapped.wrapper.stamp;
    if (ownTime !== undefined || unwrapped.syntax !== 'bare') this.#lastLayout = getLayout(unwrapped);
    for (const untimed of earlier) this.#save(untimed, time, false);
    this.#save(line, time, ownTime === undefined && !this.isUntimed);
  }

  /** Reads a line of a stack trace, which may be all that shows which program crashed. */
  addFrame(text: string): void {
    if (this.writer !== undefined || this.program !== undefined || this.#crash === undefined) return;
    this.writer = findFrameWriter(text);
    if (this.writer !== undefined) this.#ownLayouts |= this.#lastLayout;
  }

  /** Notes that a supervisor is stopping the process. */
  expectShutdown(): void {
    this.#isShutdownPending = true;
  }

  #placeInOrder(): LineTime {
    return { atUs: (this.lines + 1) * UNTIMED_STEP_US, withinUs: 1, isZoned: true };
  }

  #save(line: ScannedLine, time: LineTime, hasEarlierTime: boolean): void {
    const { record, unwrapped, known, pattern } = line;
    const { number, text } = record;
    const layout = this.#lastLayout;
    this.lines++;
    if (unwrapped.syntax === 'bare') this.addFrame(unwrapped.line.message);
    this.isLog ||= isLogLine(unwrapped, text);
    this.isUnderstood ||=
      (known?.facts.length ?? 0) > 0 || hasServerFormat(unwrapped) || reportsServerExit(text);
    const clue = findDistributionClue(unwrapped.line, text, known);
    if (clue !== undefined) this.distributionClues.add(clue);
    if (!this.samples.has(layout))
      this.samples.set(layout, { number, text: structuredClone(text.slice(0, SOURCE_TEXT_LENGTH_MAX)) });
    if (this.#components.size < COMPONENTS_MAX) this.#components.add(unwrapped.line.part);
    if (this.writer === undefined || (this.#ownLayouts & layout) === 0) this.#noteWriter(line, layout);
    if (known?.isIdentifying === true && this.#origin !== '') this.#noteProcess(record);
    const named = known?.system && { system: known.system, product: known.product };
    const showsProduct = named?.product !== undefined && named.system === this.program?.system;
    if (
      named &&
      (known.isIdentifying || showsProduct || known.facts.some(({ kind }) => kind === 'version'))
    ) {
      this.#noteProgram(named);
      this.#ownLayouts |= layout;
    }
    const program = named === undefined || named.system === this.program?.system ? this.program : named;
    const isOwn = known !== undefined && (this.layouts & layout) !== 0;
    const facts = isOwn
      ? this.#reviseFatalWarnings(this.#dateShutdown(known.facts, hasEarlierTime), time.atUs, hasEarlierTime)
      : (known?.facts ?? []);
    this.#store.add({ stream: this.id, time, program, layout, facts, pattern, number, text });
  }

  #noteWriter({ record, unwrapped: { line, wrapper }, announced }: ScannedLine, layout: Layouts): void {
    const writer =
      findLineWriter(line) ?? (this.writer === undefined && line.level !== undefined ? announced : undefined);
    this.writer ??= writer;
    const isSameProcess = isFromEtcdHost(line) || RAFT_LOGGER.test(record.cleanText ?? '');
    if (writer === undefined ? !isSameProcess : writer.system !== this.writer?.system) return;
    // A container runtime also adds its timestamp to the text that the server prints without a logger.
    this.#ownLayouts |= wrapper.stamp === undefined ? layout : layout | BARE_LAYOUT;
  }

  #noteProcess({ text }: LogRecord): void {
    const [, tag, pid] = PROCESS_TAG.exec(text) ?? [];
    if (pid === undefined || this.pids.size >= PIDS_MAX) return;
    this.tag = tag;
    this.pids.add(pid);
  }

  #noteProgram(named: LoggingProgram): void {
    const { system, product } = named;
    if (this.program?.system === system && (product ?? this.program.product) === this.program.product) return;
    const programs = this.#programs;
    const at = programs.findIndex((program) => mayBeSameProgram(program, named));
    this.program = { system, product: product ?? programs[at]?.product };
    programs[at < 0 ? programs.length : at] = this.program;
  }

  /** Vault's shutdown message has no time, so the seal that follows it counts as the start of the shutdown. */
  #dateShutdown(facts: readonly LogFact[], isUntimed: boolean): readonly LogFact[] {
    const [fact] = facts;
    if (fact?.kind === 'begin' || fact?.kind === 'start') this.#isShutdownPending = false;
    if (fact?.kind !== 'stop') return facts;
    const wasPending = this.#isShutdownPending;
    this.#isShutdownPending = isUntimed;
    if (isUntimed) return [];
    return wasPending ? [{ kind: 'stop', signal: fact.signal }] : facts;
  }

  /** Drops the repeated reports of one crash, and marks a report that has only the time of the previous line. */
  #reviseFatalWarnings(facts: readonly LogFact[], atUs: number, isUntimed: boolean): readonly LogFact[] {
    if (!facts.some((fact) => fact.kind === 'complaint' && ENDING_WARNINGS.has(fact.about))) {
      if (this.#crash && facts.some(({ kind }) => kind === 'begin' || kind === 'start'))
        this.#crash = undefined;
      return facts;
    }
    if (this.#crash === undefined || Math.abs(atUs - this.#crash.atUs) > ONE_CRASH_US)
      this.#crash = { atUs, reported: new Set() };
    const { reported } = this.#crash;
    return facts.flatMap((fact): LogFact[] => {
      if (fact.kind !== 'complaint') return [fact];
      if (reported.has(fact.about)) return [];
      reported.add(fact.about);
      return [isUntimed ? { ...fact, isUntimed } : fact];
    });
  }
}

export function hasTimestamp({ stamp, wrapper }: UnwrappedLine): boolean {
  return stamp !== undefined || wrapper.stamp !== undefined;
}

export function mayBeSameProgram(a: LoggingProgram, b: LoggingProgram): boolean {
  return a.system === b.system && (a.product ?? b.product) === (b.product ?? a.product);
}
