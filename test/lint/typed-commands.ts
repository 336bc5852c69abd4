/**
 * Lint rule: a message must show a command in a form that the user can type. An installed lab has no npm
 * scripts and no `lab` command, so use `formatCliCommand()`, which returns the right form.
 */
import type { Rule } from 'eslint';

const COMMANDS = 'run|serve|trace|check|check-history|doctor|simulate|bench|experiment|fork|schema';
const CHECKOUT_COMMAND = new RegExp(
  `\\bnpm (?:start|test|ci|install|run)\\b|(?<!the |this |a )\\blab (?:${COMMANDS})(?![\\w-])`,
);

/** True if `node` is in the first branch of `isSourceCheckout() ? … : …`. */
function isInCheckoutBranch(node: Rule.Node): boolean {
  for (let at = node; at.type !== 'Program'; at = at.parent) {
    const { parent } = at;
    if (parent.type !== 'ConditionalExpression' || parent.consequent !== at) continue;
    const { test } = parent;
    if (
      test.type === 'CallExpression' &&
      test.callee.type === 'Identifier' &&
      test.callee.name === 'isSourceCheckout'
    )
      return true;
  }
  return false;
}

interface TemplateVisitors {
  defineTemplateBodyVisitor?(
    template: Record<string, (node: { value: string } & Rule.Node) => void>,
    script: Rule.RuleListener,
  ): Rule.RuleListener;
}

export const typedCommands: Rule.RuleModule = {
  meta: {
    type: 'problem',
    schema: [],
    messages: {
      cannotType:
        'Users of an installed lab cannot type "{{words}}". Use formatCliCommand(), or show it only if isSourceCheckout() is true.',
    },
  },
  create(context) {
    function check(node: Rule.Node, text: string): void {
      const words = CHECKOUT_COMMAND.exec(text)?.[0];
      if (words !== undefined && !isInCheckoutBranch(node))
        context.report({ node, messageId: 'cannotType', data: { words } });
    }
    const script: Rule.RuleListener = {
      Literal: (node) => typeof node.value === 'string' && check(node, node.value),
      TemplateElement: (node) => check(node, node.value.raw),
    };
    const services = context.sourceCode.parserServices as TemplateVisitors;
    const inTemplate = (node: { value: string } & Rule.Node) => {
      const words = CHECKOUT_COMMAND.exec(node.value)?.[0];
      if (words !== undefined) context.report({ node, messageId: 'cannotType', data: { words } });
    };
    return (
      services.defineTemplateBodyVisitor?.({ VText: inTemplate, VLiteral: inTemplate }, script) ?? script
    );
  },
};
