/** The one sentence with which every screen, report and export names the changed rules of a run. */
import { formatTimestamp } from '../../text/time-format.ts';
import type { ChangedRulesField, RunRule } from '../model/run-rules.ts';

/** A scenario can set `timeout` any number of times. */
const LISTED_MAX = 12;

/** Returns undefined for a run with the standard rules. */
export function describeChangedRules({ changedRules = [] }: ChangedRulesField): string | undefined {
  if (changedRules.length === 0) return undefined;
  const isOne = new Set(changedRules.map(({ name }) => name)).size === 1;
  const listed = changedRules.slice(0, LISTED_MAX).map(formatRunRule);
  if (changedRules.length > LISTED_MAX) listed.push(`and ${changedRules.length - LISTED_MAX} more`);
  return `This run uses ${isOne ? 'a changed rule' : 'changed rules'}: ${listed.join('; ')}.`;
}

/** Like {@link describeChangedRules}, for a list of sentences. */
export function listChangedRuleNotes(run: ChangedRulesField): string[] {
  const sentence = describeChangedRules(run);
  return sentence === undefined ? [] : [sentence];
}

function formatRunRule({ name, expression, fromNs }: RunRule): string {
  const from = fromNs === undefined ? '' : `from ${formatTimestamp(fromNs, 3)}, `;
  return `${from}${name} = ${expression.trim().replaceAll(/\s+/g, ' ')}`;
}
