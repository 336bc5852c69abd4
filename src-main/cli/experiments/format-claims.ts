/** Formats the verdicts of `quorum-lab experiment claims`. */
import { formatUnansweredShare } from '../../experiments/model/caveats.ts';
import {
  CLAIMS_SOURCE_NOTICE,
  type ClaimMetric,
  type ClaimReport,
  type RealSystemReport,
} from '../../experiments/model/claim.ts';
import { formatConfidenceInterval } from '../../experiments/model/results.ts';
import { appendUnit } from '../../text/amounts.ts';
import { formatList, pluralizePlain } from '../../text/words.ts';
import { formatAnswer } from '../format-answer.ts';
import type { Printout } from '../output.ts';
import { formatTextTable } from '../table.ts';
import { formatMachineNoise } from './format-experiment-details.ts';

const VERDICTS: Readonly<Record<ClaimReport['verdict'], string>> = {
  holds: 'held',
  'holds only when': 'held only under a condition',
  'does not hold': 'did not hold',
  waits: 'could be tested only in part',
  unknown: 'could not be judged',
};

export function formatClaims(
  reports: readonly ClaimReport[],
  folder: string,
  showsDetails: boolean,
): Printout {
  const only = reports.length === 1 ? reports[0] : undefined;
  const counts = [...Map.groupBy(reports, ({ verdict }) => verdict)].map(
    ([verdict, { length }]) => `${length} ${VERDICTS[verdict]}`,
  );
  const reason = only?.when ?? only?.waitsFor;
  const text = formatAnswer({
    sentences: [
      only
        ? `The claim "${only.says}" ${VERDICTS[only.verdict]}${reason ? `: ${reason.replace(/\.$/, '')}` : ''}.`
        : `Of ${reports.length} claims, ${formatList(counts)}.`,
    ],
    table: only
      ? formatJudgedMetrics(only)
      : formatTextTable([['claim', 'verdict'], ...reports.map(({ id, verdict }) => [id, VERDICTS[verdict]])]),
    caveats: [
      ...new Set(
        reports.flatMap(({ id, measured }) =>
          measured.flatMap(({ warning }) => (warning === null ? [] : `${id}: ${warning}`)),
        ),
      ),
      showsDetails
        ? CLAIMS_SOURCE_NOTICE
        : "These are common claims, not the vendors' statements. They are judged on the lab's own nodes.",
    ],
    details: showsDetails ? reports.map(formatDetails) : [],
    next: [`Results: ${folder}`],
  });
  const hint = 'Add --details for every measurement, including those of real systems, and for the traces.';
  return { text, hints: showsDetails ? [] : [hint] };
}

/** Lists the measurements that decide the verdict. One that was taken at several settings has a row for each. */
function formatJudgedMetrics({ measured }: ClaimReport): string {
  const judged = Map.groupBy(
    measured.filter(({ wanted }) => wanted !== null),
    ({ text }) => text,
  );
  const rows = [...judged].flatMap(([text, metrics]) =>
    metrics.map((metric, at) => ({ title: at === 0 ? [text] : [], metric })),
  );
  if (rows.length === 0) return '';
  return formatTextTable([
    ['', 'measured', 'expected', '', 'setting'],
    ...rows.map(({ metric }) => [
      '',
      formatValue(metric),
      metric.wanted ?? '',
      formatMet(metric.met),
      metric.at,
    ]),
  ])
    .split('\n')
    .flatMap((line, at) => [...(rows[at - 1]?.title ?? []), line])
    .join('\n');
}

function formatValue({ value, unit, met }: Pick<ClaimMetric, 'value' | 'unit' | 'met'>): string {
  if (value === null) return met === null ? 'unknown' : 'timed out';
  return appendUnit(formatNumber(value), unit);
}

function formatNumber(value: number): string {
  return String(Number(value.toPrecision(4)));
}

function formatMet(met: boolean | null): string {
  return met === null ? 'unknown' : met ? 'met' : 'not met';
}

function formatDetails({
  id,
  says,
  where,
  verdict,
  when,
  waitsFor,
  comment,
  measured,
  realSystem,
  traces,
}: ClaimReport): string {
  const rest = verdict === 'waits' ? ` for ${waitsFor ?? ''}` : when === null ? '' : `: ${when}`;
  return [
    `${id}  ${verdict}${rest}`,
    `  ${says} (${where})`,
    ...measured.map((figure) => `  ${formatMeasurement(figure)}`),
    ...(realSystem === undefined ? [] : describeRealSystem(realSystem)),
    ...(comment === null ? [] : [`  ${comment}`]),
    ...(traces[0] === undefined
      ? []
      : [`  ${traces.length === 1 ? '1 trace:' : `${traces.length} traces, such as`} ${traces[0]}`]),
  ].join('\n');
}

function describeRealSystem({ name, version, measured, notes }: RealSystemReport): string[] {
  return [
    version === null
      ? `  Not measured on the real ${name}:`
      : `  On the real ${name} ${version} (not part of the verdict):`,
    ...[...measured.map(formatMeasurement), ...notes].map((line) => `    ${line}`),
  ];
}

function formatMeasurement({
  text,
  at,
  value,
  unit,
  from,
  to,
  engine,
  trials,
  wanted,
  met,
  noise,
  warning,
  unansweredShare,
}: ClaimMetric): string {
  const range = from === to ? '' : ` (${formatConfidenceInterval({ from, to }, formatNumber)})`;
  const judged = wanted === null ? '' : `; expected ${wanted}: ${formatMet(met)}`;
  return [
    `${text}${at === '' ? '' : `, ${at}`}: ${formatValue({ value, unit, met })}${range}${judged}`,
    unansweredShare ? `; ${formatUnansweredShare(unansweredShare)} of the writes got no answer` : '',
    ` [${pluralizePlain(trials, 'trial')}, ${engine}${noise === null ? '' : `; ${formatMachineNoise(noise)}`}]`,
    warning === null ? '' : ` ${warning}`,
  ].join('');
}
