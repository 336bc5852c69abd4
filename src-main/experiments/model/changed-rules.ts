/** Quotes the changed rules of an experiment, so that no output is mistaken for one of the standard protocol. */
import { describeCondition, renameLabels } from './grid-point-names.ts';
import type { ExperimentResults, GridPointResults } from './results.ts';

type RuledPoint = Pick<GridPointResults, 'labels' | 'changedRules'>;
type Rule = NonNullable<RuledPoint['changedRules']>[number];

/** The heading of the column that a table or a CSV file gets if one of its configurations has a changed rule. */
export const CHANGED_RULES_COLUMN = 'changed rules';

/** Formats the rules of a grid point on one line. Empty if it has only standard rules. */
export function formatPointRules({ changedRules = [] }: Pick<RuledPoint, 'changedRules'>): string {
  return changedRules.map(formatRule).join('; ');
}

function formatRule({ name, expression }: Rule): string {
  return `${name} = ${expression.trim()}`;
}

/** Quotes each changed rule once, with the labels that tell its grid points from the others. */
export function describeExperimentRules(
  points: readonly RuledPoint[],
  names: ExperimentResults['names'],
): string[] {
  const uses = points.flatMap((point) => (point.changedRules ?? []).map((rule) => ({ point, rule })));
  const rules = [...Map.groupBy(uses, ({ rule }) => formatRule(rule))].map(([text, some]) => {
    const labels = Object.entries(some[0]?.point.labels ?? {}).filter(([name, value]) => {
      const isShared = ({ labels }: RuledPoint): boolean => labels[name] === value;
      const repeatsRule =
        String(value) === some[0]?.rule.expression || (name === 'rule' && value === 'changed');
      return !repeatsRule && some.every(({ point }) => isShared(point)) && !points.every(isShared);
    });
    return {
      text,
      where: describeCondition({ labels: renameLabels(Object.fromEntries(labels), names) }, 'for'),
    };
  });
  return [...Map.groupBy(rules, ({ where }) => where)].map(
    ([where, some]) =>
      `Changed ${some.length > 1 ? 'rules' : 'rule'}${where && ` ${where}`}: ${some.map(({ text }) => text).join('; ')}.`,
  );
}
