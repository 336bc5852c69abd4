/** `quorum-lab diagnose`: says what went wrong in a run and why, from a trace or anything that can be imported. */
import { v7 as uuid } from 'uuid';
import type { IncidentSummary } from '../../formats/model/incidents.ts';
import type { Reproduction } from '../../formats/model/reproduction.ts';
import type { ReportRequest } from '../../exchange/exchange-messages.ts';
import { listRemedies } from '../../explain/remedies/list-remedies.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { startReport } from '../../trace-tasks/exchange-process.ts';
import { showTaskProgress, runHelperProcess } from '../helper-process.ts';
import { printHints, print, printJson } from '../output.ts';
import {
  listScenarioHints,
  formatScenarioOutcome,
  readScenarioFlags,
  writeScenario,
  type ScenarioFlags,
} from './diagnose-scenario.ts';
import { formatDiagnosis, listDiagnosisHints } from './format-diagnosis.ts';
import { formatRemedies, offerRemedies } from './format-remedies.ts';
import { listInputNotes, withInputTrace, type InputFlags } from './import-files.ts';
import { withPipedInputs } from './piped-inputs.ts';
import { withTraceReader } from './trace-file.ts';
import { MISSING_EVENTS_NOTE, pickMissingEventsFlag } from '../../trace/model/missing-events.ts';

interface DiagnoseFlags extends InputFlags, ScenarioFlags {
  redact?: boolean;
  steps?: boolean;
  json?: boolean;
}

interface Diagnosis {
  readonly summary: IncidentSummary;
  /** Not redacted. It only selects the layout. */
  readonly info: TraceInfo;
  readonly reproduction: Reproduction | undefined;
}

/** Returns the exit code, which is 1 if a scenario was requested and there is none. */
export async function diagnose(inputs: readonly string[], flags: DiagnoseFlags): Promise<number> {
  const { redact = false, json = false } = flags;
  const wanted = readScenarioFlags(flags, inputs);
  const { summary, info, imported, reproduction } = await withPipedInputs(inputs, (files) =>
    withInputTrace(files, flags, async (file, outcome) => ({
      ...(await summarize(file, redact, wanted?.incident)),
      imported: outcome,
    })),
  );
  const notes = imported === undefined ? [] : listInputNotes(imported, redact);
  if (info.isMissingEvents) notes.unshift(MISSING_EVENTS_NOTE);
  const scenario = wanted && writeScenario(wanted, summary, reproduction);
  const remedies = listRemedies(summary.incidents);
  if (json)
    printJson<'diagnose'>({
      redacted: redact,
      notes,
      ...pickMissingEventsFlag(info),
      ...summary,
      remedies,
      scenario,
    });
  else {
    const blocks = [
      formatDiagnosis(summary, info, notes),
      flags.steps && formatRemedies(remedies),
      scenario && formatScenarioOutcome(scenario),
    ];
    print(blocks.filter(Boolean).join('\n\n'));
    printHints([
      ...(flags.steps ? [] : offerRemedies(remedies)),
      ...(scenario ? listScenarioHints(scenario) : listDiagnosisHints(summary, info)),
    ]);
  }
  return scenario?.file === null ? 1 : 0;
}

function summarize(file: string, redact: boolean, reproduce: ReportRequest['reproduce']): Promise<Diagnosis> {
  const request = {
    foreign: true,
    format: 'markdown',
    sections: [],
    redact,
    out: null,
    force: false,
    reproduce,
  } as const;
  return withTraceReader(file, async (reader, _, traceFile) => {
    const { summary, reproduction } = await runHelperProcess((reaper) =>
      startReport({ ...request, traceFile, freshId: uuid() }, reaper, showTaskProgress),
    );
    return { summary, reproduction, info: await reader.query('info', {}) };
  });
}
