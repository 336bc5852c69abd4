/** `quorum-lab trace scenario` and `trace tour`, which write a YAML file from a trace. */
import { createScenarioFromRecording } from '../../lab/reruns/recorded-scenario.ts';
import { createTourFromBookmarks } from '../../lab/teaching/tour-file.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { writeOutput } from './text-output.ts';
import { reportTraceCaveats, withTraceReader } from './trace-file.ts';
import { assertReplaceable } from '../../formats/files/assert-replaceable.ts';

interface OutputFlags {
  out: string;
  force?: boolean;
}

export function saveScenario(file: string, flags: OutputFlags): Promise<void> {
  return save(file, flags, createScenarioFromRecording);
}

export function saveTour(file: string, flags: OutputFlags): Promise<void> {
  return save(file, flags, createTourFromBookmarks);
}

async function save(
  file: string,
  flags: OutputFlags,
  write: (query: TraceQueryFunction) => Promise<string>,
): Promise<void> {
  if (flags.out !== '-') assertReplaceable({ file: flags.out, inputs: [file], force: flags.force });
  await withTraceReader(file, async (reader) => {
    reportTraceCaveats(await reader.query('info', {}));
    const text = await write((query, params) => reader.query(query, params));
    if (flags.out === '-') process.stdout.write(text);
    else writeOutput('--out', flags.out, text);
  });
}
