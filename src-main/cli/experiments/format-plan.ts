/** Prints a plan: the recommendation, a table for each layout, and what the numbers rest on. */
import type { Plan, PlanRow } from '../../experiments/model/plan.ts';
import {
  describeWriteLatency,
  formatFatalZones,
  formatLayoutHeading,
  formatPlanHeading,
  formatRowRemarks,
  formatTimers,
  listPlanColumns,
} from '../../explain/plan/describe-plan.ts';
import { wrapWithPrefix } from '../wrap-lines.ts';
import { formatTextTable } from '../table.ts';

const WIDTH = 110;

export function formatPlan(plan: Plan, showsDetails: boolean): string {
  const { rows, warnings, assumptions, modelError } = plan;
  return [
    ...formatRecommendation(plan),
    formatBullets('Warnings', warnings),
    ...[...Map.groupBy(rows, ({ isGivenLayout }) => isGivenLayout).values()].map((some) =>
      formatRows(plan, some),
    ),
    `Error of the model\n${wrap(modelError.summary, '  ')}`,
    ...(showsDetails
      ? [
          formatBullets('Comparisons with real servers', modelError.comparisons),
          formatBullets('Assumptions', assumptions),
        ]
      : ['--details adds the assumptions, and each comparison with real servers.']),
  ]
    .filter((section) => section !== '')
    .join('\n\n');
}

function formatRecommendation(plan: Plan): string[] {
  const { caveats, decision, setting, effects, explanation } = plan.recommendation;
  return [
    ...caveats.map((caveat) => wrap(caveat, '')),
    `${formatPlanHeading(plan)}\n${wrap(decision, '  ')}`,
    ...(setting === null ? [] : [setting.text.replaceAll(/^/gm, '    '), wrap(setting.instructions, '  ')]),
    formatBullets('What to expect', effects),
    `Why\n${wrap(explanation, '  ')}`,
  ];
}

function formatRows(plan: Plan, rows: readonly PlanRow[]): string {
  const [first] = rows;
  if (first === undefined) return '';
  const columns = listPlanColumns({ ...plan, rows }, first.zones.length > 1 ? first.zones : []);
  const heading = ['', 'Setting', ...columns.map(({ title }) => title), ''];
  const cells = rows.map((row) => {
    const isRecommended = plan.rows.indexOf(row) === plan.recommendation.row;
    return [
      isRecommended ? '*' : ' ',
      row.flags,
      ...columns.map((column) => column.format(row)),
      formatRowRemarks(row, isRecommended),
    ];
  });
  return [
    formatLayoutHeading(plan, first),
    wrap(`Write latency: ${describeWriteLatency(rows)}`, '  '),
    `  Zones whose loss stops the cluster: ${formatFatalZones(first.fatalZones)}`,
    formatTextTable([heading, ...cells]),
    ...rows.flatMap(({ timers, problems }) =>
      problems.map((problem) => wrap(`Unsuitable, ${formatTimers(timers)}: ${problem}`, '  ')),
    ),
  ].join('\n');
}

function formatBullets(title: string, sentences: readonly string[]): string {
  return sentences.length === 0
    ? ''
    : [title, ...sentences.map((sentence) => wrap(sentence, '  - '))].join('\n');
}

function wrap(text: string, prefix: string): string {
  return wrapWithPrefix(text, prefix, WIDTH);
}
