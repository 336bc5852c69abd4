/** Decides which streams of lines are the logs of servers, from the strongest evidence that the files have. */
import type { LoggingProgram } from '../facts/line-writer.ts';
import { ALL_LAYOUTS, type Layouts } from './line-layouts.ts';
import { mayBeSameProgram, type LineStream } from './line-stream.ts';
import type { ScannedFile } from './scan-file.ts';

export interface ChosenStream {
  readonly stream: LineStream;
  readonly program: LoggingProgram;
  readonly layouts: Layouts;
}

const UNKNOWN_PROGRAM: LoggingProgram = { system: 'unknown', product: undefined };
/** A log without timestamps is preferred only if it has this many times the lines of those that have them. */
const UNTIMED_FACTOR = 10;
/** The warnings of further streams are listed without a member. */
const UNKNOWN_STREAMS_MAX = 9;

/** Returns nothing if no file is a log that can be imported. */
export function chooseStreams(files: readonly ScannedFile[]): ChosenStream[] {
  const streams = files.flatMap((file) => file.streams);
  const timed = findServers(streams.filter(({ isUntimed }) => !isUntimed));
  // Without times, the lines of two logs cannot be put in order.
  const [untimed] = findServers(sortLongestFirst(streams.filter(({ isUntimed }) => isUntimed)));
  const timedLines = timed.reduce((sum, { stream }) => sum + stream.lines, 0);
  if (untimed !== undefined && untimed.stream.lines > UNTIMED_FACTOR * timedLines) return [untimed];
  if (timed.length > 0) return [...timed, ...files.flatMap((file) => assumeServer(file, timed))];
  if (files.some(({ unsupported }) => unsupported !== undefined)) return [];
  const logs = sortLongestFirst(files.flatMap((file) => (file.kills.length > 0 ? [] : file.streams))).filter(
    ({ isLog }) => isLog,
  );
  if (!logs.some(({ isUnderstood }) => isUnderstood)) return [];
  const dated = logs.filter(({ isUntimed }) => !isUntimed);
  return (dated.length > 0 ? dropUnnamed(dated, files) : logs.slice(0, 1))
    .slice(0, UNKNOWN_STREAMS_MAX)
    .map((stream) => ({ stream, program: UNKNOWN_PROGRAM, layouts: ALL_LAYOUTS }));
}

/** A log without a known message counts unless other logs show that the import is about another program. */
function findServers(streams: readonly LineStream[]): ChosenStream[] {
  const identified = streams.flatMap((stream) => stream.listPrograms());
  const isWanted = (writer: LoggingProgram): boolean =>
    identified.length === 0 || identified.some((program) => mayBeSameProgram(program, writer));
  return streams.flatMap((stream) => {
    const { writer, layouts } = stream;
    const programs = stream.listPrograms();
    if (programs.length === 0 && writer !== undefined && isWanted(writer)) programs.push(writer);
    return programs.map((program) => ({ stream, program, layouts }));
  });
}

/** A file that the user named, such as a rotated log, is a server's if it has the layout of the servers' lines. */
function assumeServer(
  { input, streams, unsupported, kills }: ScannedFile,
  servers: readonly ChosenStream[],
): ChosenStream[] {
  const [first] = servers;
  if (first === undefined || !input.isNamed || unsupported !== undefined || kills.length > 0) return [];
  if (streams.some(({ program, writer }) => program ?? writer)) return [];
  const layouts = servers.reduce((all, server) => all | (server.layouts & listLayouts(server.stream)), 0);
  const stream = sortLongestFirst(streams).find(
    (own) => !own.isUntimed && (listLayouts(own) & layouts) !== 0,
  );
  return stream ? [{ stream, program: { system: first.program.system, product: undefined }, layouts }] : [];
}

/** Keeps the first stream of each host in each file, because the others would have no name of their own. */
function dropUnnamed(streams: readonly LineStream[], files: readonly ScannedFile[]): LineStream[] {
  const labels = new Map(files.flatMap((file) => file.streams.map((stream) => [stream, file.input.label])));
  const byHost = Map.groupBy(streams, (stream) => `${labels.get(stream)} ${stream.host}`);
  return [...byHost.values()].flatMap((own) => own.slice(0, 1));
}

function listLayouts({ samples }: LineStream): Layouts {
  return [...samples.keys()].reduce((all, layout) => all | layout, 0);
}

function sortLongestFirst(streams: readonly LineStream[]): LineStream[] {
  return streams.toSorted((a, b) => b.lines - a.lines);
}
