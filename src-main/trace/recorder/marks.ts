/**
 * Maintains the `mark` table, which holds the timeline markers. Events are grouped by time interval, node and
 * marker kind, and each row describes the first event of one group.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventId, Nanoseconds, TraceEvent } from '../model/events.ts';
import type { BallotOutcomeMarker } from '../model/lane-marks.ts';
import type { TimelineMarkerKind } from '../model/timeline-rows.ts';
import { COARSE_SLOT_WIDTHS_NS } from '../schema.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';

interface Mark {
  node: NodeId;
  kind: TimelineMarkerKind | BallotOutcomeMarker;
  atNs: Nanoseconds;
  event: EventId;
  text: string;
}

export class TimelineMarkerWriter {
  #waiting: Mark[] = [];
  readonly #write: SqliteStatement;

  constructor(database: SqliteDatabase) {
    const earlier = '(excluded.at_ns, excluded.event) < (at_ns, event)';
    this.#write = database.prepare(
      `INSERT INTO mark (slot_ns, slot, node, kind, count, at_ns, event, text) VALUES (?, ?, ?, ?, 1, ?, ?, ?)
      ON CONFLICT (slot_ns, slot, node, kind) DO UPDATE SET count = count + 1,
        text = iif(${earlier}, excluded.text, text), event = iif(${earlier}, excluded.event, event),
        at_ns = min(at_ns, excluded.at_ns)`,
    );
  }

  add(kind: Mark['kind'], { source: node, atNs }: TraceEvent, event: EventId, text: string): void {
    this.#waiting.push({ node, kind, atNs, event, text });
  }

  flush(): void {
    for (const { node, kind, atNs, event, text } of this.#waiting) {
      for (const widthNs of COARSE_SLOT_WIDTHS_NS)
        this.#write.run(widthNs, Math.floor(atNs / widthNs), node, kind, atNs, event, text);
    }
    this.#waiting = [];
  }
}
