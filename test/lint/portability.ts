/**
 * Finds test code that cannot work on macOS or Windows and has no guard. It follows the helpers that a test uses.
 * A guard compares `process.platform` with a name, directly in `skipIf`, `runIf`, an `if` or a conditional expression.
 */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import ts from 'typescript';
import { importsOf } from './graph.ts';

const PLATFORMS = ['darwin', 'win32'];

interface PlatformNeed {
  readonly what: string;
  /** The platforms that reach the code and lack what it needs. */
  readonly failsOn: readonly string[];
}

/** Each pattern matches the source text of a string with its quotes, or the start of a property or a method call. */
const FEATURES: readonly (PlatformNeed & { readonly pattern: RegExp })[] = [
  { what: '/proc', failsOn: PLATFORMS, pattern: /(?:['"`]|\bcat )\/proc\b/ },
  { what: 'a shell', failsOn: ['win32'], pattern: /['"`]#!\/|['`](?:\/bin\/)?(?:ba)?sh[' ]|\/[\w-]+\.sh'/ },
  { what: 'SIGSTOP', failsOn: ['win32'], pattern: /'SIG(?:STOP|CONT)'/ },
];

/** Returns the platforms on which `condition` can have the given value. */
function narrow(
  platforms: readonly string[],
  condition: ts.Node | undefined,
  value: boolean,
): readonly string[] {
  // Both sides of a true `&&` are true, and both sides of a false `||` are false.
  if (
    condition &&
    ts.isBinaryExpression(condition) &&
    condition.operatorToken.getText() === (value ? '&&' : '||')
  )
    return narrow(narrow(platforms, condition.left, value), condition.right, value);
  const [, operator, name] = /^process\.platform ([=!]==) '(\w+)'$/.exec(condition?.getText() ?? '') ?? [];
  if (operator === undefined) return platforms;
  const mustMatch = (operator === '===') === value;
  return platforms.filter((platform) => (platform === name) === mustMatch);
}

const leavesEarly = (node: ts.Node): node is ts.IfStatement =>
  ts.isIfStatement(node) && /^\{?\s*(?:return\b|(?:\w+\.)?skip\()/.test(node.thenStatement.getText());

/** Returns those of `platforms` that the guards of the node's parent let through to the node. */
function applyGuards(platforms: readonly string[], node: ts.Node): readonly string[] {
  const { parent } = node;
  if (ts.isIfStatement(parent)) return narrow(platforms, parent.expression, node === parent.thenStatement);
  if (ts.isConditionalExpression(parent))
    return narrow(platforms, parent.condition, node === parent.whenTrue);
  if (ts.isBlock(parent))
    return parent.statements
      .filter(({ end }) => end <= node.pos)
      .filter(leavesEarly)
      .reduce((left, { expression }) => narrow(left, expression, false), platforms);
  // Follow a chain such as `it.skipIf(…).each(…)(…)` back to its guard.
  for (
    let link = parent;
    ts.isCallExpression(link) || ts.isPropertyAccessExpression(link);
    link = link.expression
  ) {
    if (!ts.isCallExpression(link) || !ts.isPropertyAccessExpression(link.expression)) continue;
    const { text } = link.expression.name;
    if (text === 'skipIf' || text === 'runIf') return narrow(platforms, link.arguments[0], text === 'runIf');
  }
  return platforms;
}

function listDeclaredNames(statement: ts.Statement): string[] {
  if (ts.isVariableStatement(statement))
    return statement.declarationList.declarations.map(({ name }) => name.getText());
  const isNamed = ts.isFunctionDeclaration(statement) || ts.isClassDeclaration(statement);
  return isNamed && statement.name ? [statement.name.text] : [];
}

const callsOnImport = (statement: ts.Statement): boolean =>
  ts.isVariableStatement(statement) &&
  statement.declarationList.declarations.some(
    ({ initializer }) => initializer && ts.isCallExpression(initializer),
  );

const isPropertyName = (node: ts.Node): boolean =>
  (ts.isPropertyAssignment(node.parent) || ts.isPropertyAccessExpression(node.parent)) &&
  node.parent.name === node;

/** Returns the text that the patterns are tested on. It leaves out nested code, which may have guards of its own. */
function getOwnText(node: ts.Node): string {
  if (ts.isStringLiteral(node) || ts.isTemplateLiteralToken(node)) return node.getText();
  if (ts.isPropertyAssignment(node) && ts.isIdentifier(node.name)) return `${node.name.text}: `;
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return '';
  return `.${node.expression.name.text}(${node.arguments.length > 0 ? '…' : ''})`;
}

interface FileNeeds {
  /** What each top-level declaration needs. The code that uses it must have the guard. */
  readonly declared: ReadonlyMap<string, readonly PlatformNeed[]>;
  /** One message for each unguarded need in the other statements, such as tests and hooks. */
  readonly problems: readonly string[];
}

const NO_NEEDS: FileNeeds = { declared: new Map(), problems: [] };

/** @param imported The needs of the declarations in the helpers that the file imports. */
function analyse(file: string, text: string, imported: FileNeeds['declared']): FileNeeds {
  const features = FEATURES.filter(({ pattern }) => pattern.test(text));
  if (features.length === 0 && imported.size === 0) return NO_NEEDS;
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest, true);
  const declarations = new Map(
    source.statements.flatMap((statement) => listDeclaredNames(statement).map((name) => [name, statement])),
  );
  const declared = new Map<string, readonly PlatformNeed[]>();

  function getNeedsOfName(name: string): readonly PlatformNeed[] {
    const statement = declarations.get(name);
    if (statement === undefined) return imported.get(name) ?? [];
    if (!declared.has(name)) {
      // The placeholder ends the search in a declaration that names itself.
      declared.set(name, []);
      declared.set(name, findNeeds(statement, PLATFORMS));
    }
    return declared.get(name) ?? [];
  }

  function getOwnNeeds(node: ts.Node): readonly PlatformNeed[] {
    if (ts.isIdentifier(node)) return getNeedsOfName(node.text);
    const own = getOwnText(node);
    return features.filter(({ pattern }) => pattern.test(own));
  }

  function findNeeds(node: ts.Node, platforms: readonly string[]): (PlatformNeed & { line: number })[] {
    if (ts.isImportDeclaration(node) || ts.isTypeNode(node) || isPropertyName(node)) return [];
    const needs = getOwnNeeds(node).map(({ what, failsOn }) => ({
      what,
      failsOn: failsOn.filter((platform) => platforms.includes(platform)),
      line: source.getLineAndCharacterOfPosition(node.getStart()).line + 1,
    }));
    node.forEachChild((child) => void needs.push(...findNeeds(child, applyGuards(platforms, child))));
    return needs.filter(({ failsOn }) => failsOn.length > 0);
  }

  for (const name of declarations.keys()) getNeedsOfName(name);
  const problems = source.statements
    .filter((statement) => listDeclaredNames(statement).length === 0 || callsOnImport(statement))
    .flatMap((statement) => findNeeds(statement, PLATFORMS))
    .map(({ what, failsOn, line }) => `${file}:${line} needs ${what}, and fails on ${failsOn.join(' and ')}`);
  return { declared, problems: [...new Set(problems)] };
}

/** Returns one message for each unguarded use in the test files and their helpers. Paths are relative to `root`. */
export function findUnportableCode(root: string, testFiles: readonly string[]): string[] {
  const analysed = new Map<string, FileNeeds>();
  function getNeedsOfFile(file: string): FileNeeds {
    if (!analysed.has(file)) {
      analysed.set(file, NO_NEEDS);
      const imported = importsOf(root, file)
        .flatMap(({ target = '' }) =>
          /^test\/.*\.ts$/.test(target) ? [...getNeedsOfFile(target).declared] : [],
        )
        .filter(([, needs]) => needs.length > 0);
      analysed.set(file, analyse(file, readFileSync(path.join(root, file), 'utf8'), new Map(imported)));
    }
    return analysed.get(file) ?? NO_NEEDS;
  }
  for (const file of testFiles) getNeedsOfFile(file);
  return [...analysed.values()].flatMap(({ problems }) => problems);
}
