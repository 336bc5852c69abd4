/**
 * The worker thread that writes the events of a long run while the main thread builds the other tables (see
 * `trace-builder.ts`). It exits when it is done.
 */
import { workerData } from 'node:worker_threads';
import { createDeferredIndexes, createTables, dropDeferredIndexes } from '../schema.ts';
import { EventTableWriter } from './event-rows.ts';
import { RecordingGapTracker, serializeGapEvent } from './gaps.ts';
import type { GapEvent } from './gaps.ts';
import { openDatabaseForBulkLoad } from './trace-builder.ts';
import type { EventWriterTask } from './trace-builder.ts';
import { extractColumnsFromJson, extractColumnsFromEvent } from './payload-facts.ts';
import { SpoolFolder } from './spool-folder.ts';

writeEvents(workerData as EventWriterTask);

function writeEvents({ file, spoolFolder, gapsSpooled }: EventWriterTask): void {
  const database = openDatabaseForBulkLoad(file);
  try {
    createTables(database);
    dropDeferredIndexes(database);
    database.transaction(() => insertEvents(new EventTableWriter(database), spoolFolder, gapsSpooled))();
    createDeferredIndexes(database);
  } finally {
    database.close();
  }
}

function insertEvents(rows: EventTableWriter, spoolFolder: string, gapsSpooled: boolean): void {
  const spools = new SpoolFolder(spoolFolder, new Map());
  const gaps = new RecordingGapTracker({ spooled: gapsSpooled });
  for (let caughtUp = false; !caughtUp;) {
    const round = spools.round(true);
    for (const spooled of round.events) {
      const gap = gaps.before(spooled, round.events);
      if (gap !== undefined) insertGap(rows, gap);
      rows.insert(spooled, spooled.cause, extractColumnsFromJson(spooled.json), spooled.json);
    }
    for (const progress of round.progress) gaps.passed(progress);
    caughtUp = round.caughtUp;
  }
  for (const gap of gaps.atEnds(spools.damagedEnds())) insertGap(rows, gap);
  rows.flush();
  spools.close();
}

function insertGap(rows: EventTableWriter, gap: GapEvent): void {
  rows.insert(gap, null, extractColumnsFromEvent(gap), serializeGapEvent(gap));
}
