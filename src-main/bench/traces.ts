/**
 * Measures how fast a trace is recorded, opened and queried, using a long simulated run, the real recorder
 * and fresh reader processes.
 */
import { mkdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { ChildProcessReaper } from '../processes/reaper.ts';
import { quantile, sortAscending } from '../runtime/quantile.ts';
import { removeFolder } from '../runtime/busy-files.ts';
import { TraceReaderProcess } from '../trace-tasks/reader-process.ts';
import { TraceVerifier } from '../trace-tasks/verification.ts';
import { createSeededRandom } from '../node/random.ts';
import { generateLongSchedule, runLongSchedule } from '../simulation/long-run.ts';
import { SimulatedEventSpoolWriter } from './simulated-spools.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import { TraceRecording } from '../trace/recorder/recording.ts';
import { createRunHeader } from '../scenarios/header.ts';
import {
  queryTimelineTimeRange,
  generateTimeRanges,
  type ZoomLevelQueryLatency,
} from './timeline-queries.ts';

interface TraceBenchPlan {
  events: number;
  seed: number;
  /** An existing folder for the spools (the per-process event files from which the trace is built). */
  folder: string;
  /** The path of the trace to create. */
  file: string;
}

export interface TraceBenchResult {
  /** The number of recorded events. */
  events: number;
  /** The size of the trace file. */
  fileBytes: number;
  bytesPerEvent: number;
  /**
   * The events recorded per second, from reading the per-process event files until the trace is closed. This includes
   * building indexes and summary tables, and the fsync.
   */
  recordEventsPerSecond: number;
  /**
   * The events recorded per second of CPU time, which other load affects less. This is a lower bound for the rate on
   * an idle machine.
   */
  recordEventsPerProcessorSecond: number;
  /** The time from starting a reader process to its first response, as the best of three attempts. */
  openMs: number;
  /**
   * The 95th percentile latency of querying the cluster state at 100 random times. Each query starts from a stored
   * state snapshot that has not been read before.
   */
  stateAtMsP95: number;
  /** The 95th percentile latency of the Timeline queries, at the slowest zoom level. */
  windowQueryMsP95: number;
  /**
   * The time for all Timeline queries of one view, at eight zoom levels from the whole run down to 20 µs, and 20
   * random positions each. It ends when the responses arrive, before they are parsed.
   */
  zooms: ZoomLevelQueryLatency[];
  /**
   * The rate at which an external trace is verified, in millions of bytes per second, including process
   * startup.
   */
  verifyMBPerSecond: number;
}

type Answers = Pick<TraceBenchResult, 'stateAtMsP95' | 'windowQueryMsP95' | 'zooms'>;

const READERS = 3;
const STATES = 100;

/**
 * Creates the trace and measures it.
 *
 * @param onProgress Receives progress messages.
 */
export async function benchmarkTrace(
  plan: TraceBenchPlan,
  onProgress: (text: string) => void,
): Promise<TraceBenchResult> {
  const spoolFolder = path.join(plan.folder, 'spools');
  mkdirSync(spoolFolder);
  onProgress(`Simulating a run of ${plan.events} events.`);
  writeSpools(plan, spoolFolder);
  onProgress('Recording the trace.');
  const recorded = await record(plan, spoolFolder);
  removeFolder(spoolFolder);
  onProgress('Querying the trace.');
  const reaper = new ChildProcessReaper();
  try {
    const openMs = await measureOpening(plan.file, reaper);
    const asked = await measureAnswers(plan, reaper);
    onProgress('Verifying the trace.');
    const verifyMBPerSecond = await measureVerification(plan.file, recorded.fileBytes, reaper);
    return { ...recorded, openMs, ...asked, verifyMBPerSecond };
  } finally {
    reaper.close();
  }
}

function writeSpools({ seed, events }: TraceBenchPlan, folder: string): void {
  const spools = new SimulatedEventSpoolWriter(folder, true);
  runLongSchedule(generateLongSchedule(seed, events), events, (event) => spools.take(event));
  spools.close();
}

async function record(
  { seed, events, file }: TraceBenchPlan,
  spoolFolder: string,
): Promise<Omit<TraceBenchResult, 'openMs' | 'verifyMBPerSecond' | keyof Answers>> {
  const { options, voters } = generateLongSchedule(seed, 1);
  const header = createRunHeader({
    title: `A simulated run of ${events} events`,
    profile: 'simulation',
    options,
    nodes: voters.length,
    seed,
  });
  const startedMs = performance.now();
  const processor = process.cpuUsage();
  const recording = TraceRecording.make(file, spoolFolder, header);
  await recording.close('complete', 'the run reached its target length');
  const { user, system } = process.cpuUsage(processor);
  const seconds = (performance.now() - startedMs) / 1000;
  const fileBytes = statSync(file).size;
  return {
    events: recording.events,
    fileBytes,
    bytesPerEvent: Math.round(fileBytes / recording.events),
    recordEventsPerSecond: Math.round(recording.events / seconds),
    recordEventsPerProcessorSecond: Math.round(recording.events / ((user + system) / 1e6)),
  };
}

async function measureOpening(file: string, reaper: ChildProcessReaper): Promise<number> {
  let best = Infinity;
  for (let reader = 0; reader < READERS; reader++) {
    const startedMs = performance.now();
    const trace = await TraceReaderProcess.open(file, reaper);
    await trace.query('info', {});
    best = Math.min(best, performance.now() - startedMs);
    await trace.close();
  }
  return round(best);
}

/**
 * Measures how fast the trace is verified.
 *
 * @throws If the trace that was just recorded is damaged.
 */
async function measureVerification(file: string, bytes: number, reaper: ChildProcessReaper): Promise<number> {
  const startedMs = performance.now();
  const problems = await new TraceVerifier(file, reaper, () => undefined).ended;
  const seconds = (performance.now() - startedMs) / 1000;
  if (problems?.length !== 0)
    throw new Error(`${file} is damaged: ${problems?.join('; ') ?? 'not verified'}.`);
  return round(bytes / 1e6 / seconds);
}

async function measureAnswers({ seed, file }: TraceBenchPlan, reaper: ChildProcessReaper): Promise<Answers> {
  const random = createSeededRandom(seed);
  const trace = await TraceReaderProcess.open(file, reaper);
  try {
    const info: TraceInfo = await trace.query('info', {});
    const states: number[] = [];
    for (let asked = 0; asked < STATES; asked++) {
      const atNs = Math.floor(random() * info.durationNs);
      const startedMs = performance.now();
      await trace.query('stateAt', { atNs });
      states.push(performance.now() - startedMs);
    }
    const zooms: ZoomLevelQueryLatency[] = [];
    for (const { spanNs, windows } of generateTimeRanges(info.durationNs, random)) {
      const took: number[] = [];
      for (const window of windows) {
        const startedMs = performance.now();
        await queryTimelineTimeRange(trace, window, info.durationNs);
        took.push(performance.now() - startedMs);
      }
      zooms.push({
        spanNs,
        samples: took.length,
        p50Ms: roundedQuantile(took, 0.5),
        p95Ms: roundedQuantile(took, 0.95),
      });
    }
    return {
      stateAtMsP95: roundedQuantile(states, 0.95),
      windowQueryMsP95: Math.max(...zooms.map(({ p95Ms }) => p95Ms)),
      zooms,
    };
  } finally {
    await trace.close();
  }
}

function roundedQuantile(values: readonly number[], share: number): number {
  return values.length === 0 ? 0 : round(quantile(sortAscending(values), share));
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}
