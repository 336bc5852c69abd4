/**
 * Writes the events of a simulated run to spool files (per-process event logs) as real processes would, with
 * a new file after each restart.
 */
import type { TraceEvent } from '../trace/model/events.ts';
import { formatEventId } from '../trace/model/events.ts';
import { SpoolWriter } from '../trace/spool/writer.ts';

/** The maximum number of events in one frame (batch) of a spool file. */
const FRAME_EVENTS_MAX = 1_000;

interface OpenSpool {
  writer: SpoolWriter;
  incarnation: number;
  waiting: number;
  step: number;
}

export class SimulatedEventSpoolWriter {
  readonly #folder: string;
  readonly #framePerTurn: boolean;
  readonly #open = new Map<string, OpenSpool>();

  /**
   * @param framePerTurn If true, writes one frame per iteration of a node's main loop, as real processes do.
   *   Otherwise, writes as few frames as possible.
   */
  constructor(folder: string, framePerTurn = false) {
    this.#folder = folder;
    this.#framePerTurn = framePerTurn;
  }

  /** Appends an event to the spool file of the process that recorded it. Throws if the write fails. */
  take(event: TraceEvent): void {
    const { source, incarnation, seq, atNs, step, cause, ...payload } = event;
    const spool = this.#spool(source, incarnation);
    if (spool.waiting >= FRAME_EVENTS_MAX || (this.#framePerTurn && spool.step !== step)) {
      spool.waiting = 0;
      spool.writer.flush();
    }
    spool.step = step;
    spool.waiting++;
    const head = spool.writer.record(payload, step, cause, atNs);
    if (head.seq !== seq) throw new Error(`${formatEventId(event)} would be spooled as number ${head.seq}`);
  }

  close(): void {
    for (const { writer } of this.#open.values()) writer.close();
  }

  /**
   * Returns the spool (per-process event file) for the given incarnation, that is, one lifetime of the
   * process. If the process has restarted, the previous incarnation's file is closed first.
   */
  #spool(source: string, incarnation: number): OpenSpool {
    const known = this.#open.get(source);
    if (known?.incarnation === incarnation) return known;
    known?.writer.close();
    const writer = new SpoolWriter({ folder: this.#folder, source, incarnation, originNs: 0n });
    const spool = { writer, incarnation, waiting: 0, step: 0 };
    this.#open.set(source, spool);
    return spool;
  }
}
