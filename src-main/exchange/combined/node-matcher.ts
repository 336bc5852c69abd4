/** Translates the node names that a nemesis uses to the names of the servers in the logs. */
import type { NodeId } from '../../consensus/replica.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type { ClusterLogSummary } from '../../server-logs/servers/cluster-survey.ts';
import { getLogFileStem, shortenHost } from '../../server-logs/servers/log-names.ts';

type Cluster = Pick<ClusterLogSummary, 'nodes' | 'servers'>;

export class NodeMatcher {
  readonly #cluster: Cluster;
  readonly #matches = new Map<string, NodeId | undefined>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Translates a node, or a link such as `n1>n2`. A name that matches no server is kept. */
  translate(target: string): string {
    return target
      .split('>')
      .map((name) => {
        if (!this.#matches.has(name)) this.#matches.set(name, findNode(name, this.#cluster));
        return this.#matches.get(name) ?? name;
      })
      .join('>');
  }

  /** Returns notes on the names that were changed or could not be matched. */
  describe(): string[] {
    const matches = [...this.#matches].sort(([one], [other]) => compareNodeIds(one, other));
    const renamed = matches.flatMap(([name, node = name]) => (node === name ? [] : `${name} is ${node}`));
    const unmatched = matches.flatMap(([name, node]) => (node === undefined ? name : []));
    const notes: string[] = [];
    if (renamed.length > 0)
      notes.push(`The history and the logs use different node names. In this run, ${list(renamed)}.`);
    if (unmatched.length > 0)
      notes.push(
        `Some faults target nodes that the logs do not name: ${list(unmatched)}. To match them, put each node’s log in a folder that is named after it.`,
      );
    return notes;
  }
}

const LISTED_MAX = 12;

function list(items: readonly string[]): string {
  const more = items.length > LISTED_MAX ? ` and ${items.length - LISTED_MAX} more` : '';
  return `${items.slice(0, LISTED_MAX).join(', ')}${more}`;
}

/** Tries the folders of the logs first, because Jepsen names them after the nodes that the nemesis targets. */
function findNode(name: string, { nodes, servers }: Cluster): NodeId | undefined {
  const spellings = [name.toLowerCase(), shortenHost(name).toLowerCase()];
  const isName = (text: string | undefined): boolean => spellings.includes(text?.toLowerCase() ?? '');
  const findByLog = (namesOf: (log: { file: string; host: string | undefined }) => string[]): NodeId[] =>
    servers.filter(({ logs }) => logs.flatMap(namesOf).some(isName)).map(({ node }) => node);
  return [
    findByLog(({ file }) => file.split('/').slice(0, -1)),
    nodes.filter(isName),
    findByLog(({ file, host }) => [getLogFileStem(file), ...(host === undefined ? [] : [shortenHost(host)])]),
  ].find((found) => found.length === 1)?.[0];
}
