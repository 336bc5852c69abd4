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

const FS = '/^(node:|original-)?fs(.promises)?$/';
/** `default` and `promises` contain the other functions. */
const FS_EXPORT = '/^((rename|rm|rmdir|unlink)(Sync)?|default|promises)$/';

/** Also matches every way to load the whole module, because lint cannot follow how the module is then used. */
export const BARE_RENAME_OR_DELETE: ForbiddenSyntax = {
  selector: [
    `ImportDeclaration[source.value=${FS}] > ImportSpecifier[imported.name=${FS_EXPORT}]`,
    `ImportDeclaration[source.value=${FS}] > :matches(ImportDefaultSpecifier, ImportNamespaceSpecifier)`,
    `ExportNamedDeclaration[source.value=${FS}] > ExportSpecifier[local.name=${FS_EXPORT}]`,
    `:matches(ExportAllDeclaration, ImportExpression, CallExpression) > Literal[value=${FS}]`,
  ].join(', '),
  message:
    'Rename and delete with runtime/busy-files.ts, which retries while a file is busy. Import other functions of node:fs by name.',
};

/** Creates a rule that reports every match. oxlint has no `no-restricted-syntax`. */
export function forbid({ selector, message }: ForbiddenSyntax): Rule.RuleModule {
  return { create: (context) => ({ [selector]: (node: Rule.Node) => context.report({ node, message }) }) };
}
