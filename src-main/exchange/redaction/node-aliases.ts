/** Replaces the node names of other systems, which are often host names, with numbered aliases. */
import type { NodeId } from '../../consensus/replica.ts';
import { isNode } from '../../trace/model/events.ts';
import { getImportFormat } from '../../trace/model/coverage/imported.ts';
import type { TraceConnection } from '../../trace/reader/connection.ts';
import { queryFaults } from '../../trace/reader/queries/faults.ts';
import { queryTraceInfo } from '../../trace/reader/queries/overview.ts';

const GENERATED_NODE = /^n\d{1,4}$/;
/** Matches the words that show that a preceding "a" is the name of a node, and not the article. */
const AFTER_NODE_NAME =
  /^(?:$|[^ ]| (?:is|was|were|has|had|does|did|could|contains|starts|ends|appears?|and|or|as|at|in|of|to|for|with|\w+ed)\b)/;

export class NodeAliases {
  readonly #aliases = new Map<NodeId, NodeId>();
  readonly #prefix: string;
  /** The generated names, such as `n1`, that are kept. */
  readonly #kept: ReadonlySet<NodeId>;
  readonly #keepsGenerated: boolean;
  #count = 0;
  #pattern: RegExp | undefined;

  /**
   * Numbers the nodes of a trace in order, so that every export of it uses the same aliases.
   *
   * @param prefix The text before the number of an alias.
   */
  constructor(trace: TraceConnection, prefix: string) {
    const { nodes, options } = queryTraceInfo(trace);
    // The faults of a history may target hosts that are not nodes of the run.
    const targets = queryFaults(trace).faults.flatMap((fault) =>
      fault.targets.flatMap((one) => one.split('>')),
    );
    // In server logs, even `n1` is the name of a real server.
    this.#keepsGenerated = getImportFormat(options) !== 'server-logs';
    this.#prefix = prefix;
    this.#kept = new Set([...nodes, ...targets].filter((name) => this.#isKept(name)));
    for (const name of [...nodes, ...targets]) this.of(name);
    // Stored sentences call a node by its display name.
    for (const [node, name] of trace.displayNames) this.#aliases.set(name, this.of(node));
  }

  /** Returns the alias of a node, and assigns one if the name is new. */
  of(name: NodeId): NodeId {
    let alias = this.find(name);
    if (alias !== undefined) return alias;
    do alias = `${this.#prefix}${++this.#count}`;
    while (this.#kept.has(alias));
    this.#aliases.set(name, alias);
    this.#pattern = undefined;
    return alias;
  }

  /** Returns the alias of a known node, or the name itself if it needs none. Undefined for any other text. */
  find(name: string): NodeId | undefined {
    return this.#isKept(name) ? name : this.#aliases.get(name);
  }

  /** True if the name is an alias, or needs none. */
  isRedacted(name: string): boolean {
    return this.#isKept(name) || [...this.#aliases.values()].includes(name);
  }

  /** Replaces the names of the known nodes in a sentence. */
  replaceIn(text: string): string {
    if (this.#aliases.size === 0) return text;
    // Try the longest names first, because one name may be a prefix of another.
    this.#pattern ??= new RegExp(
      `(?<![\\w-])(?:${[...this.#aliases.keys()]
        .sort((a, b) => b.length - a.length)
        .map((name) => name.replaceAll(/[^\w-]/g, '\\$&'))
        .join('|')})(?![\\w-])`,
      'g',
    );
    return text.replaceAll(this.#pattern, (name, at: number) =>
      name === 'a' && !AFTER_NODE_NAME.test(text.slice(at + 1)) ? name : this.of(name),
    );
  }

  #isKept(name: string): boolean {
    return name === '' || !isNode(name) || (this.#keepsGenerated && GENERATED_NODE.test(name));
  }
}
