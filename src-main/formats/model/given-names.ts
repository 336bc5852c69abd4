/** The names that a user gives to the members in server logs. The import makes them the members' display names. */
import type { NodeId } from '../../consensus/replica.ts';
import { isDisplayName } from '../../trace/model/display-names.ts';
import { isNode } from '../../trace/model/events.ts';

export const GIVEN_NAME_LENGTH_MAX = 64;

export interface NameRequest {
  readonly node: NodeId;
  readonly name: string;
  /** The node's id or address in the logs. It overrides `node`, which can change when logs are added. */
  readonly ref?: string;
}

/** A request that an import has matched to a member. */
export interface GivenName extends Required<NameRequest> {
  /** The display name that the node would have otherwise. */
  readonly originalName: string;
}

/**
 * Returns why the names cannot be used, or undefined if they can.
 *
 * @param originalNames The names of all members according to the logs.
 */
export function findNameProblem(
  requests: readonly NameRequest[],
  originalNames: ReadonlyMap<NodeId, string>,
): string | undefined {
  const names = new Map([...originalNames, ...requests.map(({ node, name }) => [node, name] as const)]);
  for (const { node, name } of requests) {
    if (!originalNames.has(node)) return `This run has no node ${node}.`;
    if (!isNode(name)) return `The name “${name}” is reserved by the lab. Choose another name.`;
    // These characters separate the members in a list and the ends of a link.
    if (!isDisplayName(name) || /[,>]/.test(name))
      return `The name for ${originalNames.get(node)} cannot contain a comma, “>” or a control character.`;
    if ([...names].some(([other, taken]) => other !== node && (taken === name || other === name)))
      return `“${name}” is the name or id of another node. Choose another name.`;
  }
  return undefined;
}
