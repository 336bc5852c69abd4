/** Reads one file into the line store: unwraps each line, extracts its facts and adds it to its stream. */
import { posix } from 'node:path';
import type { InputFile } from '../../formats/files/input-file.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { SOURCE_TEXT_LENGTH_MAX } from '../../trace/model/source-lines.ts';
import { readKilledProcess } from '../facts/host-warnings.ts';
import { isFromClientLibrary } from '../facts/line-writer.ts';
import { recognizeLine } from '../facts/log-system.ts';
import { guessSystem } from '../facts/program-clues.ts';
import { nameLogs } from '../servers/log-names.ts';
import { BannerReader } from './banner-reader.ts';
import type { HostKill } from './host-kills.ts';
import type { LineStore } from './line-store.ts';
import { hasTimestamp, LineStream, type ScannedLine } from './line-stream.ts';
import { recognizeUnsupportedSystem, UNSUPPORTED_LINES_MAX } from './other-systems.ts';
import type { LogRecord } from './log-record.ts';
import { readLogRecords } from './records.ts';
import { unwrapRecord, YEARLESS_ORIGIN, type UnwrappedLine } from './unwrap.ts';

export interface ScannedFile {
  readonly input: InputFile;
  readonly streams: readonly LineStream[];
  /** The number of records, which are usually lines. */
  readonly lines: number;
  /** The name of an unsupported system that wrote lines of the file. */
  readonly unsupported: string | undefined;
  /** The kills that a kernel or a supervisor logged in the file. */
  readonly kills: readonly HostKill[];
}

/** The limit on hosts and programs in one file. Beyond it, a new stream must begin with an identifying line. */
const STREAMS_MAX = 2_000;
/** The limits that keep memory use independent of the length of a file. The latest kills are kept. */
const KILLS_MAX = 2_000;
const WAITING_MAX = 20;
const HOST_PROGRAM = /\b(?:kernel|systemd|kubelet)\b/;
const STOPPING_VAULT = /^Stopping "?(?:(?:vault|openbao)\.service|HashiCorp Vault(?! Agent))/;
const BANNER_LINE = /^(?:==> |[A-Z][\w ]{1,30}:(?: |$))/;
/** Matches the rows of a value that hclog writes on several lines. */
const VALUE_ROW = /^(?:\|.*|\w+=|)$/;
/** Ends the key of a stream without timestamps. */
const UNTIMED_KEY = ' (no time)';

/** @throws ExchangeError if the file cannot be read or is not text. */
export function scanFile(
  input: InputFile,
  store: LineStore,
  progress: (bytesRead: number) => void,
): ScannedFile {
  const scanner = new FileScanner(input, store);
  for (const record of readLogRecords(input.file, progress)) scanner.read(record);
  return scanner.finish();
}

class FileScanner {
  readonly #input: InputFile;
  readonly #store: LineStore;
  readonly #streams = new Map<string, LineStream>();
  readonly #banners = new BannerReader();
  readonly #kills: HostKill[] = [];
  /** Exit messages before the first timestamp. Nomad and Vault print theirs before their buffered log lines. */
  #waiting: ScannedLine[] = [];
  #lastTimedKey: string | undefined;
  #lines = 0;
  #unsupported: string | undefined;

  constructor(input: InputFile, store: LineStore) {
    this.#input = input;
    this.#store = store;
  }

  read(record: LogRecord): void {
    const { ledger } = this.#store;
    const { label } = this.#input;
    this.#lines++;
    if (record.isHeading) {
      ledger.lines++;
      return;
    }
    if (record.isCut) ledger.noteLoss('cut', label, record);
    const unwrapped = unwrapRecord(record);
    // Vault's version is followed by the time of its build, which looks like the end of a wrapper.
    this.#banners.read(toKey(record, ''), record.cleanText ?? record.text);
    const other = this.#lines <= UNSUPPORTED_LINES_MAX ? recognizeUnsupportedSystem(record.text) : undefined;
    this.#unsupported ??= other;
    if (unwrapped === undefined || other !== undefined) {
      ledger.add(label, record, unwrapped?.line);
      if (unwrapped === undefined) this.#addFrame(record);
      else ledger.noteLoss('unattributed', label, record);
      return;
    }
    const { line, wrapper } = unwrapped;
    const key = toKey(record, wrapper.origin);
    const program = this.#streams.get(key)?.program;
    const recognized = isFromClientLibrary(line)
      ? undefined
      : recognizeLine(line, program?.system ?? guessSystem(wrapper.origin));
    this.#banners.read(key, line.message);
    const announced = this.#banners.getServer(key);
    const known = recognized && this.#banners.addVersion(key, recognized);
    if (known === undefined && isDecoration(unwrapped, announced !== undefined)) {
      ledger.add(label, record, undefined);
      return;
    }
    const pattern = ledger.add(label, record, line, known?.facts);
    if (program === undefined) this.#readHostLine(record, unwrapped);
    const scanned = { record, unwrapped, known, pattern, announced };
    if (hasTimestamp(unwrapped)) this.#addTimed(key, scanned);
    else this.#addUntimed(key, scanned);
  }

  finish(): ScannedFile {
    this.#stopWaiting();
    const streams = [...this.#streams.values()];
    const servers = streams.filter(({ program, writer }) => program ?? writer);
    nameAfterSections(servers.length > 0 ? servers : streams);
    return {
      input: this.#input,
      streams,
      lines: this.#lines,
      unsupported: this.#unsupported,
      kills: this.#kills,
    };
  }

  #readHostLine(record: LogRecord, unwrapped: UnwrappedLine): void {
    const kill = readHostKill(record, unwrapped, this.#input.label);
    if (kill !== undefined && this.#kills.push(kill) > KILLS_MAX) this.#kills.shift();
    const { line, wrapper } = unwrapped;
    if (!wrapper.origin.endsWith('systemd') || !STOPPING_VAULT.test(line.message)) return;
    for (const stream of this.#streams.values()) if (stream.host === wrapper.host) stream.expectShutdown();
  }

  #addFrame(record: LogRecord): void {
    const key = toKey(record, '');
    (this.#streams.get(key) ?? this.#streams.get(key + UNTIMED_KEY))?.addFrame(
      record.cleanText ?? record.text,
    );
  }

  #addTimed(key: string, line: ScannedLine): void {
    this.#lastTimedKey = key;
    const stream = this.#openStream(key, line);
    if (stream?.lines !== 0) {
      stream?.add(line);
      return;
    }
    const earlier = this.#waiting.filter((waiting) => getKey(waiting) === key);
    this.#waiting = this.#waiting.filter((waiting) => !earlier.includes(waiting));
    stream.add(line, earlier);
  }

  #addUntimed(key: string, line: ScannedLine): void {
    const { isExitMessage, syntax } = line.unwrapped;
    // Any other line may be quoted from another time, as in the prose of a bug report.
    const previous = isExitMessage || syntax === 'json' ? this.#findPreviousStream(key, line) : undefined;
    if (previous !== undefined) previous.add(line);
    else if (isExitMessage && !line.unwrapped.line.isFatal && this.#waiting.length < WAITING_MAX)
      this.#waiting.push(line);
    else {
      this.#stopWaiting();
      this.#openStream(key + UNTIMED_KEY, line)?.add(line);
    }
  }

  /** The report of a crash does not show the format of its program, so it belongs to the lines before it. */
  #findPreviousStream(key: string, { unwrapped }: ScannedLine): LineStream | undefined {
    const yearless = this.#streams.get(key + YEARLESS_ORIGIN);
    if (unwrapped.wrapper.origin === '' && this.#lastTimedKey === key + YEARLESS_ORIGIN) return yearless;
    return this.#streams.get(key) ?? yearless;
  }

  #stopWaiting(): void {
    for (const line of this.#waiting.splice(0)) this.#openStream(getKey(line) + UNTIMED_KEY, line)?.add(line);
  }

  /** Returns undefined, and counts the line as lost, if the file has too many streams. */
  #openStream(key: string, line: ScannedLine): LineStream | undefined {
    const open = this.#streams.get(key);
    if (open !== undefined) return open;
    const { label } = this.#input;
    if (this.#streams.size >= STREAMS_MAX && line.known?.isIdentifying !== true) {
      this.#store.ledger.noteLoss('over-limit', label, line.record);
      return undefined;
    }
    if (this.#streams.size >= 2 * STREAMS_MAX)
      throw new ExchangeError(`${label} has lines from too many hosts. Export the logs of one cluster.`);
    const stream = new LineStream(this.#store, this.#input, line);
    this.#streams.set(key, stream);
    return stream;
  }
}

/** Such a line has only the time of its wrapper, which is later than that of the buffered log lines around it. */
function isDecoration({ syntax, isExitMessage, line }: UnwrappedLine, isInBanner: boolean): boolean {
  if (syntax !== 'bare' || isExitMessage || line.part !== '' || line.level !== undefined) return false;
  return VALUE_ROW.test(line.message) || (isInBanner && BANNER_LINE.test(line.message));
}

function toKey({ section }: LogRecord, origin: string): string {
  return section === undefined ? origin : `${section.key}\n${origin}`;
}

function getKey({ record, unwrapped }: ScannedLine): string {
  return toKey(record, unwrapped.wrapper.origin);
}

/** Gives each section the name that its source would get as a separate file. */
function nameAfterSections(streams: readonly LineStream[]): void {
  const sections = streams.flatMap((stream) =>
    stream.source === undefined ? [] : { stream, file: stream.source, host: undefined },
  );
  const names = nameLogs(sections, (a, b) => posix.dirname(a.file) === posix.dirname(b.file));
  for (const [{ stream }, name] of names) stream.host ??= name;
}

function readHostKill(
  { number, text }: LogRecord,
  { wrapper }: UnwrappedLine,
  file: string,
): HostKill | undefined {
  const { stamp, origin } = wrapper;
  const killed = stamp && readKilledProcess(text);
  if (stamp === undefined || killed === undefined) return undefined;
  // The output of `dmesg` names no program, and so no host either.
  const host = HOST_PROGRAM.test(origin) ? wrapper.host : undefined;
  const source = { file, line: number, text: text.slice(0, SOURCE_TEXT_LENGTH_MAX) };
  return { ...killed, host: host === origin ? undefined : host, stamp, source };
}
