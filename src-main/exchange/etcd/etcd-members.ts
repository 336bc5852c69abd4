/** Tracks the active configuration of a node in an etcd trace, and emits events when it changes. */
import type { Configuration, LogIndex, NodeId } from '../../consensus/replica.ts';
import type { EventPayload } from '../../trace/model/events.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { fromEtcdId } from '../../formats/etcd-raft/etcd-mapping.ts';
import type { EtcdConf, EtcdLine } from '../../formats/etcd-raft/etcd-mapping.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** A configuration with a string key for comparisons. */
interface Known {
  readonly text: string;
  readonly configuration: Configuration;
}

export class EtcdMembers {
  #inForce: Known | undefined;
  #applied: Known | undefined;
  /** The log index of the active configuration. */
  #index: LogIndex = 0;
  /** The voters of the configuration change that the previous line announced, if any. */
  #coming: readonly string[] | undefined;

  /** Resets the state for a node start. Returns the initial configuration, if the line has one. */
  start({ conf }: EtcdLine): Configuration | undefined {
    this.#inForce = knownOf(conf);
    this.#applied = this.#inForce;
    this.#index = 0;
    this.#coming = undefined;
    return this.#inForce?.configuration;
  }

  /** The number of votes needed to elect a leader. */
  get majority(): number {
    return getQuorumSize(this.#inForce?.configuration.voters.length ?? 0, MAJORITY);
  }

  /** True if the node is a voter. Without a known configuration, every node is assumed to be one. */
  votes(node: NodeId): boolean {
    if (this.#inForce === undefined) return true;
    const { voters, outgoing } = this.#inForce.configuration;
    return voters.includes(node) || outgoing.includes(node);
  }

  /**
   * Returns the configuration events for a line. etcd activates a configuration when it is applied, and logs
   * `ApplyConfChange` just before that. Other systems, which activate a configuration as soon as it is
   * appended, report it in the extra `adopted` field. etcd does not log the index of the configuration entry.
   */
  changes({ name, conf, prop, state, log, other }: EtcdLine): EventPayload[] {
    this.#coming = name === 'ApplyConfChange' ? newConfOf(prop) : undefined;
    const applied = knownOf(conf);
    const adopted = knownOf(adoptedIn(prop));
    const events = this.#adopt(
      adopted ?? applied,
      adopted === undefined ? state.commit : (other?.adoptedAt ?? log),
    );
    if (applied === undefined || applied.text === this.#applied?.text) return events;
    this.#applied = applied;
    const index = applied.text === this.#inForce?.text ? this.#index : state.commit;
    events.push({ kind: 'configuration', stage: 'committed', index, configuration: applied.configuration });
    return events;
  }

  /**
   * Called at the end of the trace. Activates the configuration that the last line announced with
   * `ApplyConfChange`, unless the line described only half of a joint configuration.
   */
  end(commit: LogIndex): EventPayload[] {
    const coming = this.#coming === undefined ? undefined : knownOf([this.#coming, []]);
    if (coming === undefined || coming.text === this.#inForce?.text) return [];
    const before = this.#inForce?.configuration.voters ?? [];
    const { configuration } = coming;
    const changed = [
      ...before.filter((node) => !configuration.voters.includes(node)),
      ...configuration.voters.filter((node) => !before.includes(node)),
    ];
    if (before.length > 0 && changed.length > 1) return [];
    return [
      ...this.#adopt(coming, commit),
      { kind: 'configuration', stage: 'committed', index: commit, configuration },
    ];
  }

  #adopt(known: Known | undefined, index: LogIndex): EventPayload[] {
    if (known === undefined || known.text === this.#inForce?.text) return [];
    this.#inForce = known;
    this.#index = index;
    return [{ kind: 'configuration', stage: 'adopted', index, configuration: known.configuration }];
  }
}

/**
 * Converts an etcd configuration. Returns undefined if it has no voters, because the node does not know the
 * membership yet.
 */
function knownOf(conf: EtcdConf | undefined): Known | undefined {
  if (conf === undefined || conf[0].length === 0) return undefined;
  const [voters, outgoing] = conf.map((ids) => ids.map(fromEtcdId).sort(compareNodeIds));
  const configuration = {
    voters: voters ?? [],
    outgoing: outgoing ?? [],
    learners: [],
    learnersNext: [],
    autoLeave: false,
    storage: {},
  };
  return { text: JSON.stringify([voters, outgoing]), configuration };
}

function newConfOf(prop: EtcdLine['prop']): string[] | undefined {
  const { newconf } = (prop?.['cc'] ?? {}) as { newconf?: unknown };
  return isIds(newconf) ? newconf : undefined;
}

function adoptedIn(prop: EtcdLine['prop']): EtcdConf | undefined {
  const adopted = prop?.['adopted'];
  if (!Array.isArray(adopted)) return undefined;
  const [voters, outgoing] = adopted as unknown[];
  return isIds(voters) && isIds(outgoing) ? [voters, outgoing] : undefined;
}

function isIds(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((id) => typeof id === 'string' && /^[\w-]{1,31}$/.test(id));
}
