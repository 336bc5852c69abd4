/** A lint rule: quorums are counted by `trace/model/quorums.ts`, and not by hand or with the replicas' functions. */
import type { Rule } from 'eslint';
import type { BinaryExpression, ImportSpecifier, Node } from 'estree';

/** A number of nodes, such as `info.nodes.length` or `voters`. */
const NODE_COUNT =
  /(nodes|voters|members|servers|peers|replicas|acceptors|disks)(\.(length|size))?(?![.\w])|nodeCount|clusterSize/i;
/** A majority of anything. */
const HALF_PLUS_ONE = /(\/ 2|>> 1)\) \+ 1\b/;
const COMPARISONS = ['<', '<=', '>', '>='];
const REPLICA_FUNCTIONS = /^(majoritySize|isQuorum|resolveQuorumSizes|getHighestValueReachedByQuorum)$/;
const REMEDY = 'Use trace/model/quorums.ts, which knows learners, joint configurations and flexible quorums.';

function isNumber(node: Node, value: number): boolean {
  return node.type === 'Literal' && node.value === value;
}

/** Returns the whole calculation or comparison of which the node is a part. */
function findCalculation(node: Rule.Node): Rule.Node {
  const { parent } = node;
  const isRounded =
    parent?.type === 'CallExpression' &&
    parent.callee.type === 'MemberExpression' &&
    parent.callee.object.type === 'Identifier' &&
    parent.callee.object.name === 'Math';
  return parent && (parent.type === 'BinaryExpression' || isRounded) ? findCalculation(parent) : node;
}

export const countedQuorums: Rule.RuleModule = {
  create: (context) => ({
    BinaryExpression(node: BinaryExpression & Rule.NodeParentExtension) {
      const { operator, left, right } = node;
      const halves = (operator === '/' && isNumber(right, 2)) || (operator === '>>' && isNumber(right, 1));
      const doubles = operator === '*' && (isNumber(left, 2) || isNumber(right, 2));
      if (!halves && !doubles) return;
      const whole = findCalculation(node);
      if (doubles && !(whole.type === 'BinaryExpression' && COMPARISONS.includes(whole.operator))) return;
      const text = context.sourceCode.getText(whole);
      if (NODE_COUNT.test(text) || HALF_PLUS_ONE.test(text))
        context.report({ node, message: `Do not compute a majority here. ${REMEDY}` });
    },
    'ImportDeclaration[source.value=/consensus/] > ImportSpecifier'(node: ImportSpecifier) {
      if (node.imported.type === 'Identifier' && REPLICA_FUNCTIONS.test(node.imported.name))
        context.report({ node, message: `Only replicas count with this function. ${REMEDY}` });
    },
  }),
};
