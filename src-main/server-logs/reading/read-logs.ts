/** Turns the input files into the logs of single servers, each in time order. */
import { statSync } from 'node:fs';
import type { InputFile } from '../../formats/files/input-file.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';
import type { LineLoss } from '../../trace/model/logged-warnings.ts';
import type { LogFact } from '../facts/facts.ts';
import type { FactLine, ServerLog } from './server-log.ts';
import { namesWriterInRaftLines, SUPPORTED_SERVERS } from '../facts/log-system.ts';
import { moveStartsToHeaders } from './file-headers.ts';
import { addHostKills, type LogOfProcess } from './host-kills.ts';
import { TimeSteps } from './line-order.ts';
import type { LineSelection, LineStore } from './line-store.ts';
import { chooseStreams, type ChosenStream } from './choose-streams.ts';
import type { LineStream } from './line-stream.ts';
import { scanFile, type ScannedFile } from './scan-file.ts';
import { createMixedLinesError, splitByServer } from './split-servers.ts';

/** What was found in one input file. */
export interface FileReading {
  readonly input: InputFile;
  /** The number of lines that were read. */
  readonly lines: number;
  readonly logs: readonly ServerLog[];
  /** The reason why the file has no logs, or why some of its lines were left out, as a sentence. */
  readonly problem: string | undefined;
}

/** The limit on the parts into which one program's lines are split. */
const PARTS_MAX = 200;
/** The share of the time that goes into parsing the files. The rest is spent on the stored lines. */
const SCAN_SHARE = 0.7;
const ALIASES_MAX = 1_000;

/**
 * Reads all files. A file without server logs is skipped, as long as another file has some.
 *
 * @throws ExchangeError if no file has a server log, or if a file that the user named is unusable.
 */
export function readServerLogs(
  inputs: readonly InputFile[],
  store: LineStore,
  progress: (done: number, total: number) => void,
): FileReading[] {
  const sizes = inputs.map(({ file }) => statSync(file, { throwIfNoEntry: false })?.size ?? 0);
  const total = sizes.reduce((sum, size) => sum + size, 0);
  store.watchReads((share) => progress(total * (SCAN_SHARE + share * (1 - SCAN_SHARE)), total));
  let done = 0;
  const scans = inputs.map((input, at) => {
    const before = done;
    done += sizes[at] ?? 0;
    if (input.problem !== undefined) return { input, lines: 0, logs: [], problem: input.problem };
    try {
      return scanFile(input, store, (bytes) => progress((before + bytes) * SCAN_SHARE, total));
    } catch (error) {
      if (input.isNamed || !(error instanceof ExchangeError)) throw error;
      return { input, lines: 0, logs: [], problem: error.message.replaceAll(input.file, input.label) };
    }
  });
  const files = scans.filter((scan) => 'streams' in scan);
  const chosen = Map.groupBy(chooseStreams(files), ({ stream }) => stream);
  if (chosen.size === 0) throw new ExchangeError(explainNoLogs(files, inputs));
  const clocks = [...chosen.keys()].map(({ clock }) => clock);
  for (const clock of clocks) clock.takeYearFrom(clocks);
  const parts = new Map(
    files.map((file) => [
      file,
      file.streams.flatMap((stream) => chosen.get(stream) ?? []).map((own) => toPart(own, store)),
    ]),
  );
  for (const [file, own] of parts) countUnusedLines(file, own, store);
  const trend = [...parts.values()].flat().reduce((sum, { steps }) => sum + steps.trend, 0);
  const processes: LogOfProcess[] = [];
  const readings = scans.map((scan) =>
    'streams' in scan ? splitFile(scan, parts.get(scan) ?? [], trend, store, processes) : scan,
  );
  const withKills = addHostKills(
    files.flatMap(({ kills }) => kills),
    processes,
  );
  return readings.map((one) => ({ ...one, logs: one.logs.map((log) => withKills.get(log) ?? log) }));
}

/** The lines that one program wrote to one stream. */
interface StreamPart {
  readonly stream: LineStream;
  readonly selection: LineSelection;
  readonly steps: TimeSteps;
}

function toPart({ stream, program, layouts }: ChosenStream, store: LineStore): StreamPart {
  const selection: LineSelection = { stream: stream.id, ...program, layouts, order: 'oldest first' };
  return { stream, selection, steps: new TimeSteps(store.readTimes(selection)) };
}

function countUnusedLines(
  { input, streams }: ScannedFile,
  parts: readonly StreamPart[],
  { ledger }: LineStore,
): void {
  for (const stream of streams) {
    const own = parts.filter((part) => part.stream === stream);
    const unused = own.reduce((left, { steps }) => left - steps.count, stream.lines);
    const [, sample] =
      [...stream.samples].find(([layout]) => (layout & (own[0]?.selection.layouts ?? 0)) === 0) ?? [];
    if (unused > 0) ledger.noteLoss(explainUnused(stream), input.label, sample, unused);
  }
}

function explainUnused({ isUntimed, isLog, program, writer }: LineStream): LineLoss {
  if (isUntimed) return (program ?? writer) ? 'untimed' : 'unformatted';
  return isLog ? 'unattributed' : 'unformatted';
}

/** @param processes Receives each log, with the clues to its process. */
function splitFile(
  file: ScannedFile,
  parts: readonly StreamPart[],
  trend: number,
  store: LineStore,
  processes: LogOfProcess[],
): FileReading {
  const { input, lines } = file;
  let problem = parts.length === 0 ? explainSkipped(file) : undefined;
  const logs = parts.flatMap(({ stream, selection: unordered, steps }) => {
    const { system, product } = unordered;
    // Nothing tells the writers of an unknown system apart, so their lines are sorted into one log.
    const order = system === 'unknown' && steps.hasStepBack ? 'unordered' : steps.detectOrder(trend);
    const selection = { ...unordered, order };
    const split = splitByServer(store.readWriters(selection));
    const selections: LineSelection[] =
      split.kind === 'consecutive'
        ? split.ranges.map((range) => ({ ...selection, range }))
        : split.writers.map((writer) => ({ ...selection, writer }));
    // Lines that do not name their server cannot be attributed.
    if ((split.kind === 'interleaved' && !namesWriterInRaftLines(system)) || selections.length > PARTS_MAX)
      throw createMixedLinesError(input.label);
    if (split.kind === 'interleaved') {
      store.ledger.noteLoss('unattributed', input.label, undefined, split.unattributed);
      problem = `${input.label} mixes the lines of several nodes. Lines that do not name their node, such as shutdown messages, were left out.`;
    }
    const aliases =
      split.kind === 'interleaved' ? collectAliases(store.readLines(selection, input.label)) : [];
    const own = selections.map((one): ServerLog => ({
      file: input.label,
      host: stream.host,
      system,
      product,
      distributionClues: system === 'etcd' ? [...stream.distributionClues] : [],
      isUntimed: stream.isUntimed,
      lines() {
        const stored = store.readLines(one, input.label);
        const dated = system === 'CockroachDB' ? moveStartsToHeaders(stored) : stored;
        return aliases.length === 0 ? dated : prependFacts(aliases, dated);
      },
    }));
    processes.push(...own.map((log) => ({ log, clues: stream })));
    return own;
  });
  return { input, lines, logs, problem };
}

/** A line that names members is valid for all servers, even if it is unknown which of them wrote it. */
function collectAliases(lines: Iterable<FactLine>): LogFact[] {
  const aliases = new Map<string, LogFact>();
  for (const { facts } of lines)
    for (const fact of facts)
      if (fact.kind === 'alias' && aliases.size < ALIASES_MAX) aliases.set(JSON.stringify(fact), fact);
  return [...aliases.values()];
}

/** Adds facts to the first line. */
function* prependFacts(facts: readonly LogFact[], lines: Iterable<FactLine>): Generator<FactLine> {
  let isPending = true;
  for (const line of lines) {
    yield isPending ? { ...line, facts: [...facts, ...line.facts] } : line;
    isPending = false;
  }
}

function explainSkipped({ input: { label }, streams, unsupported, kills }: ScannedFile): string {
  if (kills.length > 0)
    return `${label} is the log of a host. It was only searched for kills of the nodes, whose own logs are needed too.`;
  if (streams.some(({ isUntimed, program, writer }) => isUntimed && (program ?? writer)))
    return `${label} has no timestamps, so only its warnings are listed. Export the log with timestamps, for example with "journalctl -o short-iso-precise".`;
  return unsupported === undefined
    ? `${label} contains no log lines from ${SUPPORTED_SERVERS}.`
    : `${label} is a log of ${unsupported}, which cannot be imported. You can import logs from ${SUPPORTED_SERVERS}.`;
}

function explainNoLogs(files: readonly ScannedFile[], inputs: readonly InputFile[]): string {
  const kill = files.flatMap(({ kills }) => kills).at(-1)?.source;
  if (kill !== undefined && files.every(({ unsupported }) => unsupported === undefined))
    return `${kill.file} is the log of a host, so add the nodes' own logs. Its last kill of a process is in line ${kill.line}: ${replaceUnprintable(kill.text)}`;
  const other = files.find(({ unsupported }) => unsupported !== undefined);
  const given = [...new Set(inputs.map(({ label }) => label.split('/')[0]))].slice(0, 3).join(', ');
  if (other === undefined && files.some(({ streams }) => streams.some(({ isLog }) => isLog)))
    return `No line of ${given} was understood, so nothing was imported. You can import logs from ${SUPPORTED_SERVERS}.`;
  const telling = other ?? (inputs.length === 1 ? files[0] : undefined);
  if (telling !== undefined) return explainSkipped(telling);
  const unread = inputs.find(({ problem }) => problem !== undefined)?.problem;
  if (unread !== undefined) return unread;
  return `No file in ${given} is a client history or contains log lines from ${SUPPORTED_SERVERS}.`;
}
