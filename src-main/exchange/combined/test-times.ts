/** Reads the wall-clock times of a Jepsen test from its folder name, `test.edn` and `jepsen.log`. */
import { isJepsenLogLine, readLoggedSeconds } from '../../formats/history/history-log.ts';
import type { InputFile } from '../../formats/files/input-file.ts';
import { readLines } from '../../formats/files/lines.ts';
import { parseLogTimestamp, roundToZone, ZONE_MAX_US } from '../../formats/files/logged-time.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { getFileName } from './run-files.ts';

/**
 * All times are in microseconds since 1970. A local time is one that `jepsen.log` gives without a time zone,
 * read as if it were UTC.
 */
export interface TestTimes {
  /** The start of the test. Jepsen then sets up the servers, and only afterwards starts the history's clock. */
  readonly startUs: number | undefined;
  /** The local time at which the history's clock started. */
  readonly localOriginUs: number | undefined;
  /** The local time of the first operation. */
  readonly localFirstOpUs: number | undefined;
  /** The time from the first line of `jepsen.log` until the history began. */
  readonly setupUs: number | undefined;
  /** Local time minus UTC. */
  readonly zoneUs: number | undefined;
}

const LINE_BYTES_MAX = 64 * 1024 * 1024;
/** Matches `20260501T100000.000Z`, as in a folder name, and `2026-05-01T12:00:00.000+02:00`. */
const ZONED_TIME = /(\d{4})-?(\d\d)-?(\d\d)T(\d\d):?(\d\d):?(\d\d(?:\.\d+)?)(Z|[+-]\d\d:?\d\d)/;
/** Matches the start time in a test map, which may be printed as a string or as a tagged object. */
const START_TIME = /:start-time\s[^"]{0,100}(?:"0x[0-9a-f]+"\s*)?"([^"]{15,40})"/;
const ORIGIN_MESSAGE = 'Relative time begins now';

/** @param files The files that came with the history. Missing and unreadable files give no times. */
export function readTestTimes(history: InputFile, files: readonly InputFile[]): TestTimes {
  const readFile = (name: string): FileTimes => {
    const [input, ...namesakes] = files.filter((one) => getFileName(one) === name);
    return input === undefined || namesakes.length > 0 ? {} : readFileTimes(input.file);
  };
  const log = readFile('jepsen.log');
  const folders = [history.label.split('/').at(-2), history.file.split(/[\\/]/).at(-2)];
  const startUs =
    readFile('test.edn').startUs ??
    log.startUs ??
    folders.map(parseZonedTime).find((atUs) => atUs !== undefined);
  const beginUs = log.firstOpUs ?? log.originUs;
  return {
    startUs,
    localOriginUs: log.originUs,
    localFirstOpUs: log.firstOpUs,
    setupUs: beginUs === undefined ? undefined : beginUs - (log.firstLineUs ?? beginUs),
    zoneUs: inferZone(log.firstLineUs, startUs),
  };
}

interface FileTimes {
  startUs?: number | undefined;
  firstLineUs?: number | undefined;
  originUs?: number | undefined;
  firstOpUs?: number | undefined;
}

/** Reads a file up to its first operation. */
function readFileTimes(file: string): FileTimes {
  const times: FileTimes = {};
  let previous = '';
  try {
    for (const { text } of readLines(file, { lineBytesMax: LINE_BYTES_MAX, replacesNoBreakSpaces: true })) {
      // A pretty-printed map may have the value on the line after its key.
      times.startUs ??= parseZonedTime(START_TIME.exec(`${previous} ${text}`)?.[1]);
      previous = text.slice(-100);
      const seconds = readLoggedSeconds(text);
      if (seconds === undefined) continue;
      const atUs = Math.round(seconds * 1e6);
      times.firstLineUs ??= atUs;
      if (text.includes(ORIGIN_MESSAGE)) times.originUs = atUs;
      if (isJepsenLogLine(text)) return { ...times, firstOpUs: atUs };
    }
  } catch (error) {
    if (!(error instanceof ExchangeError)) throw error;
  }
  return times;
}

/** The log begins when the test starts, so the difference between the two times is the log's time zone. */
function inferZone(firstLineUs: number | undefined, startUs: number | undefined): number | undefined {
  if (firstLineUs === undefined || startUs === undefined) return undefined;
  const zoneUs = roundToZone(firstLineUs - startUs);
  return Math.abs(zoneUs) <= ZONE_MAX_US ? zoneUs : undefined;
}

function parseZonedTime(text: string | undefined): number | undefined {
  const ns = parseLogTimestamp(ZONED_TIME.exec(text ?? '')?.[0].replace(ZONED_TIME, '$1-$2-$3T$4:$5:$6$7'));
  return ns === undefined ? undefined : Number(ns / 1_000n);
}
