/** `quorum-lab check`: checks every rule on a trace, and whether its client history is linearizable. */
import { toRunVerdict } from '../../checks/model/run-verdict.ts';
import type { CheckProgress, FindingWithEvidence } from '../../checks/model/verdict.ts';
import { formatWholePercent } from '../../text/amounts.ts';
import { checkTraceFile } from '../../trace-tasks/check-trace-file.ts';
import { migrateTrace } from '../../trace-tasks/migration.ts';
import { TraceReaderProcess } from '../../trace-tasks/reader-process.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { writeFindings } from '../../trace-tasks/trace-writer.ts';
import { fileNeedsMigration } from '../../trace/reader/check-trace-file.ts';
import { isCompressedTrace } from '../../trace/reader/compressed-header.ts';
import { readModelFlags, type ModelFlags } from './model-flags.ts';
import { printHints, print, printJson, UsageError, showStatus } from '../output.ts';
import { withTraceFile } from './trace-file.ts';
import { VERDICT_CELLS } from '../verdict-colours.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { formatCheck } from './format-check.ts';
import { resolveInput } from './piped-inputs.ts';

interface CheckFlags extends ModelFlags {
  write?: true;
  details?: true;
  json?: true;
}

export async function check(trace: string, { write, details, json, ...model }: CheckFlags): Promise<number> {
  const file = resolveInput(trace);
  if (write && file === '-')
    throw new UsageError('--write cannot change standard input. Specify a trace file, or omit --write.');
  if (write && isCompressedTrace(file))
    throw new UsageError(
      `--write: ${file} is a compressed trace, which cannot be changed. Export it to a .qlab file and check that file, or omit --write.`,
    );
  const reaper = new ChildProcessReaper();
  try {
    const options = { onProgress: showProgress, foreign: true, asked: readModelFlags(model) };
    const found = await withTraceFile(file, (traceFile) => checkTraceFile(traceFile, reaper, options)).catch(
      (error: Error) => {
        throw new UsageError(error.message, { cause: error });
      },
    );
    const verdict = toRunVerdict(found);
    const { ok, violations, findings } = verdict;
    if (write) await saveFindings(file, findings, reaper);
    if (json) printJson<'check'>({ trace: file, ok, violations, ...found });
    else {
      print(formatCheck(found, verdict, details), VERDICT_CELLS);
      if (file !== '-') printHints([`To view the trace: ${formatCliCommand(`serve "${trace}"`)}`]);
    }
    return ok ? 0 : 1;
  } finally {
    reaper.close();
  }
}

function showProgress({ phase, share }: CheckProgress): void {
  showStatus(`${phase === 'rules' ? 'rules' : 'linearizability'}: ${formatWholePercent(share)}`);
}

async function saveFindings(
  file: string,
  found: readonly FindingWithEvidence[],
  reaper: ChildProcessReaper,
): Promise<void> {
  const reader = await TraceReaderProcess.open(file, reaper, { foreign: true });
  try {
    const { runId } = await reader.query('info', {});
    const findings = found.filter(({ isRecorded }) => !isRecorded);
    // Findings can only be written to a trace in the current format.
    if (findings.length > 0 && fileNeedsMigration(file)) await migrateTrace(file, file, reaper);
    await writeFindings(file, runId, findings, reaper);
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error });
  } finally {
    await reader.close();
  }
}
