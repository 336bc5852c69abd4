/** Prints a plan: the recommendation, a table of settings, and what the numbers rest on. */
import type { Plan, PlanRow } from '../../experiments/model/plan.ts';
import { PLAN_SYSTEM_NAMES, type PlanZone } from '../../experiments/model/plan-request.ts';
import {
  describeWriteLatency,
  formatFatalZones,
  formatLayout,
  formatLayoutHeading,
  formatRowRemarks,
  formatTimers,
  listPlanColumns,
} from '../../explain/plan/describe-plan.ts';
import { formatAnswer, formatBullets, wrapSentences } from '../format-answer.ts';
import type { Printout } from '../output.ts';
import { formatTextTable } from '../table.ts';
import { pluralize } from '../../text/words.ts';

export function formatPlan(plan: Plan, showsDetails: boolean): Printout {
  const { caveats, decision, setting, effects, explanation, row } = plan.recommendation;
  const system = PLAN_SYSTEM_NAMES[plan.system];
  const recommended = plan.rows[row ?? -1];
  const shown = plan.rows.filter(
    (one) =>
      one.isGivenLayout === (recommended?.isGivenLayout ?? true) ||
      (one.isGivenLayout && (one.isRequested || one.isDefault)),
  );
  const keepsDefaults =
    recommended?.isDefault &&
    recommended.isGivenLayout &&
    shown.every((one) => one.isDefault || !one.isRequested);
  // A faster row above the recommended one raises the question why it was not chosen.
  const isBrief =
    keepsDefaults === true &&
    plan.stallMs === null &&
    shown[0] === recommended &&
    caveats.length === 0 &&
    !showsDetails;
  const text = formatAnswer({
    sentences: [
      recommended ? decision : `No setting of ${system} can be recommended. ${decision}`,
      ...caveats,
      effects.join(' '),
    ],
    table: formatTable(plan, shown),
    caveats: [
      ...(isBrief ? [] : [explanation]),
      ...plan.warnings,
      ...listProblems(
        shown.filter(
          ({ isRequested, problems }) => isRequested && !effects.join().includes(problems.join(' ')),
        ),
      ),
      ...(recommended && recommended.failoverMs.p99 === null
        ? [
            `The failover times are rough, because a row has only ${pluralize(recommended.trials, 'simulated crash', 'simulated crashes')}.`,
          ]
        : []),
      `The plan rests on a model of ${system} without CPU starvation, packet loss or jitter.`,
      ...(setting === null || isBrief ? [] : [setting.instructions]),
    ],
    details: showsDetails ? formatDetails(plan) : [],
    next:
      setting === null
        ? []
        : ['The recommended setting is:', ...setting.text.split('\n').map((line) => `    ${line}`)],
  });
  const hint =
    'Add --details for each zone, another cluster size, the assumptions and the error of the model.';
  return { text, hints: showsDetails ? [] : [hint] };
}

function formatDetails(plan: Plan): string[] {
  const { rows, assumptions, modelError } = plan;
  return [
    ...[...Map.groupBy(rows, ({ isGivenLayout }) => isGivenLayout).values()].map((some) =>
      formatLayoutDetails(plan, some),
    ),
    wrapSentences(['Error of the model', modelError.summary]),
    formatBullets('Comparisons with real systems', modelError.comparisons),
    formatBullets('Assumptions', assumptions),
  ];
}

function formatLayoutDetails(plan: Plan, rows: readonly PlanRow[]): string {
  const [first] = rows;
  if (first === undefined) return '';
  return [
    formatBullets(formatLayoutHeading(plan, first), [
      `Write latency: ${describeWriteLatency(rows)}`,
      `Zones whose loss stops the cluster: ${formatFatalZones(first.fatalZones)}`,
      ...listProblems(rows),
    ]),
    formatTable(plan, rows, first.zones.length > 1 ? first.zones : []),
  ].join('\n');
}

/** @param zones The zones that get a column for the failover from a leader there. */
function formatTable(plan: Plan, rows: readonly PlanRow[], zones: readonly PlanZone[] = []): string {
  const hasOneLayout = new Set(rows.map(({ isGivenLayout }) => isGivenLayout)).size === 1;
  const columns = [
    ...(hasOneLayout ? [] : [{ title: 'Nodes', format: (row: PlanRow) => formatLayout(row.zones) }]),
    {
      title: plan.system === 'etcd' ? 'Heartbeat/timeout' : 'Setting',
      format: (row: PlanRow) => formatTimers(row.timers),
    },
    ...listPlanColumns({ ...plan, rows }, zones),
    {
      title: '',
      format: (row: PlanRow) => formatRowRemarks(row, plan.rows.indexOf(row) === plan.recommendation.row),
    },
  ];
  return formatTextTable([
    columns.map(({ title }) => title),
    ...rows.map((row) => columns.map((column) => column.format(row))),
  ]);
}

function listProblems(rows: readonly PlanRow[]): string[] {
  return [
    ...new Set(
      rows.flatMap(({ timers, problems }) =>
        problems.map((problem) => `The setting ${formatTimers(timers)} is unsuitable. ${problem}`),
      ),
    ),
  ];
}
