/** The syntax that lint rejects. */
import type { Rule } from 'eslint';

interface ForbiddenSyntax {
  readonly selector: string;
  readonly message: string;
}

const LITERAL = ':matches(ObjectExpression, ArrayExpression)';

export const LITERAL_SPREAD: ForbiddenSyntax = {
  selector: `SpreadElement > ${LITERAL}, SpreadElement > TSAsExpression > ${LITERAL}`,
  message: 'Write these items directly instead of spreading a literal. More lines are fine.',
};

export const DISABLED_TEST: ForbiddenSyntax = {
  selector: 'MemberExpression[object.name=/^(it|test|describe)$/][property.name=/^(only|skip|todo|fails)$/]',
  message: 'Every test must run. If a machine cannot run it, call context.skip(reason) in the test.',
};

/** Creates a rule that reports every match. oxlint has no `no-restricted-syntax`. */
export function forbid({ selector, message }: ForbiddenSyntax): Rule.RuleModule {
  return { create: (context) => ({ [selector]: (node: Rule.Node) => context.report({ node, message }) }) };
}
