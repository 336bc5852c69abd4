/** Makes runs and reports in the test's own process. */
import { mkdirSync, readFileSync } from 'node:fs';
import { writeReport } from '../../../src-main/report/write-report.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import type { ReportRequest } from '../../../src-main/exchange/exchange-messages.ts';
import { REPORT_SECTION_NAMES } from '../../../src-main/formats/model/report-formats.ts';
import { FRESH_ID, type ExchangeFolder } from '../exchange/exchange-helpers.ts';

/** Simulates a scenario, by default of three nodes, and returns its trace. */
export async function simulate(folder: ExchangeFolder, fields: object, group?: number): Promise<string> {
  const cluster = { nodes: 3, profile: 'raft-paper' };
  const text = JSON.stringify({
    format: 'quorum-lab/scenario',
    version: 1,
    title: 'A run',
    cluster,
    ...fields,
  });
  const scenario = parseScenario('scenario.yaml', text);
  const { protocol, options } = resolveClusterSetup(scenario, {});
  const header = createRunHeader({
    title: scenario.title,
    protocol,
    nodes: scenario.cluster.nodes,
    profile: scenario.cluster.profile,
    options,
    seed: 5,
    bug: scenario.bug,
    scenario: text,
  });
  const place = { folder: folder.file('run'), traceFile: folder.file('qlab') };
  mkdirSync(place.folder);
  await recordSimulatedScenario({ scenario, header, options, bug: scenario.bug, group, ...place });
  return place.traceFile;
}

export async function report(folder: ExchangeFolder, traceFile: string, more: Partial<ReportRequest> = {}) {
  const out = folder.file('report');
  const asked = { traceFile, out, part: `${out}.part`, force: false, freshId: FRESH_ID, redact: false };
  const { summary } = await writeReport(
    { ...asked, format: 'html', sections: REPORT_SECTION_NAMES, ...more },
    () => undefined,
  );
  const text = readFileSync(out, 'utf8');
  const images = [...text.matchAll(/svg\+xml;base64,([^"]+)/g)].map(([, data = '']) =>
    Buffer.from(data, 'base64').toString(),
  );
  return { ...summary, text, images };
}

/** Returns what `quorum-lab diagnose` gets from its child process: the summary, and a scenario if one is requested. */
export function diagnose(folder: ExchangeFolder, traceFile: string, reproduce?: ReportRequest['reproduce']) {
  const asked = { traceFile, part: folder.file('part'), force: false, freshId: FRESH_ID, redact: false };
  return writeReport({ ...asked, format: 'markdown', sections: [], out: null, reproduce }, () => undefined);
}
