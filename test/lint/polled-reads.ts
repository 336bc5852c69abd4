/**
 * Rejects an assertion on a value that was read from the page only once, because the page may not show the result yet.
 * The rule follows the subject of `expect` through the variables and functions of the same file. It allows
 * `const result = await page.evaluate(…)`, for a script that must run only once, such as an accessibility scan.
 */
import type { Rule } from 'eslint';

/** Playwright's reading methods, and the harness function that only reads. */
const READS = [
  'allInnerTexts',
  'allTextContents',
  'boundingBox',
  'count',
  'evaluate',
  'evaluateAll',
  'getAttribute',
  'innerHTML',
  'innerText',
  'inputValue',
  'isChecked',
  'isDisabled',
  'isEditable',
  'isEnabled',
  'isHidden',
  'isVisible',
  'readCursorSeconds',
  'textContent',
  'title',
  'url',
];
/** A function that calls one of these waits for its own result. */
const POLLS = ['poll', 'until', 'waitForFunction'];

function getCalledName(node: Rule.Node): string {
  if (node.type !== 'CallExpression') return '';
  const name = node.callee.type === 'MemberExpression' ? node.callee.property : node.callee;
  return name.type === 'Identifier' ? name.name : '';
}

export const polledReads: Rule.RuleModule = {
  create(context) {
    const { sourceCode } = context;

    const listChildren = (node: Rule.Node): Rule.Node[] =>
      (sourceCode.visitorKeys[node.type] ?? []).flatMap((key) => Reflect.get(node, key)).filter(Boolean);
    const calls = (node: Rule.Node | undefined, names: readonly string[]): boolean =>
      node !== undefined &&
      (names.includes(getCalledName(node)) || listChildren(node).some((child) => calls(child, names)));

    /** Returns the initial value of the variable, or the function, that an identifier refers to. */
    function findDefinition(node: Rule.Node): Rule.Node | undefined {
      if (node.type !== 'Identifier') return undefined;
      const { references } = sourceCode.getScope(node);
      const definition = references.find(({ identifier }) => identifier === node)?.resolved?.defs[0];
      return (definition?.type === 'FunctionName' ? definition.node : definition?.node.init) ?? undefined;
    }

    function readsOnce(node: Rule.Node | undefined, seen = new Set<Rule.Node>()): boolean {
      if (node === undefined || seen.has(node)) return false;
      seen.add(node);
      if (READS.includes(getCalledName(node))) return true;
      if (POLLS.includes(getCalledName(node))) return false;
      if (node.type === 'CallExpression' && calls(findDefinition(node.callee as Rule.Node), POLLS))
        return false;
      const definition = findDefinition(node);
      if (definition?.type === 'AwaitExpression' && calls(definition, ['evaluate'])) return false;
      return [definition, ...listChildren(node)].some((next) => readsOnce(next, seen));
    }

    return {
      'CallExpression:matches([callee.name=expect], [callee.object.name=expect][callee.property.name=soft])'(
        node: Rule.Node & { arguments: Rule.Node[] },
      ) {
        if (readsOnce(node.arguments[0]))
          context.report({
            node,
            message: 'This value is read from the page only once. Read it inside expect.poll.',
          });
      },
    };
  },
};
