/** The flag `--rule name=expression`. */
import {
  CHANGEABLE_RULE_NAMES,
  isChangeableRuleName,
  type ChangedRules,
} from '../../consensus/changed-rules/catalog.ts';
import { findRuleMistake } from '../../consensus/changed-rules/changed-rules.ts';
import { EXPRESSION_LENGTH_MAX } from '../../consensus/changed-rules/expression.ts';
import { suggestOrList } from '../../text/nearest-name.ts';
import { UsageError } from '../output.ts';

/** Later flags override earlier ones. Throws {@link UsageError} that points at the first mistake. */
export function readRuleFlags(flags: readonly string[]): ChangedRules {
  return Object.fromEntries(flags.map(readRuleFlag));
}

function readRuleFlag(flag: string): [name: string, expression: string] {
  const [, name, text] = /^\s*(\w+)\s*=(?!=)(.*)$/s.exec(flag) ?? [];
  if (name === undefined || text === undefined)
    throw new UsageError(
      `--rule: expected name=expression, such as "commit=true". The rules are ${CHANGEABLE_RULE_NAMES.join(', ')}.`,
    );
  if (!isChangeableRuleName(name))
    throw new UsageError(
      `--rule: unknown rule "${name}". ${suggestOrList(name, CHANGEABLE_RULE_NAMES, 'rules')}`,
    );
  const expression = text.trim();
  const mistake = findRuleMistake(name, expression);
  if (mistake === undefined) return [name, expression];
  const { offset, hint } = mistake;
  const pointer =
    expression.length > EXPRESSION_LENGTH_MAX
      ? ''
      : `\n  ${expression.replaceAll(/\s/g, ' ')}\n  ${' '.repeat(offset)}^`;
  throw new UsageError(`--rule ${name} has a mistake at character ${offset + 1}: ${hint}.${pointer}`);
}
