/** Records the events of a finished run again, in rounds, as the recorder does while a run is live. */
import { mkdirSync } from 'node:fs';
import type { TraceEvent } from '../../src-main/trace/model/events.ts';
import {
  TraceRecording,
  type RecordingListener,
  type RecordingOptions,
} from '../../src-main/trace/recorder/recording.ts';
import { SpoolWriter } from '../../src-main/trace/spool/writer.ts';
import type { GeneratedRun } from './generate-run.ts';
import { Random } from './random.ts';

interface LiveRecordingOptions extends RecordingOptions {
  readonly listener?: RecordingListener;
  /** Called after each round, while the trace is still being recorded. */
  readonly onRound: (recording: TraceRecording, spoolFolder: string) => void;
}

/** True if the run can be recorded again. The recorder itself writes the event for a gap. */
export const canRecordLive = ({ plan, info }: GeneratedRun): boolean => plan !== undefined && info.gaps === 0;

/** Returns the new trace file. */
export async function recordLive(
  { files, plan, seed }: GeneratedRun,
  events: readonly TraceEvent[],
  { listener, onRound, ...options }: LiveRecordingOptions,
): Promise<string> {
  const [file, folder] = [files.file('qlab'), files.file('spool')];
  mkdirSync(folder);
  const recording = TraceRecording.start(file, folder, plan!.header, options);
  recording.listener = listener;
  const random = new Random(seed);
  const writers = new Map<string, SpoolWriter>();
  const finishRound = (): void => {
    for (const writer of writers.values()) writer.flush();
    while (!recording.round(true).caughtUp);
    onRound(recording, folder);
  };
  try {
    let roundEndNs = 0;
    for (const { source, incarnation, seq: _seq, atNs, step, cause, ...payload } of events) {
      if (atNs > roundEndNs) {
        finishRound();
        roundEndNs = atNs + random.integer(1e8, 9e8);
      }
      const name = `${source}/${incarnation}`;
      if (!writers.has(name))
        writers.set(name, new SpoolWriter({ folder, source, incarnation, originNs: 0n }));
      writers.get(name)!.record(payload, step, cause, atNs);
    }
    finishRound();
  } finally {
    for (const writer of writers.values()) writer.close();
    await recording.close('complete', null);
  }
  return file;
}
