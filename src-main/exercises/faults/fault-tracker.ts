/** Tracks the faults that the current objective needs, and decides where a student continues after ending one early. */
import type { NodeId } from '../../consensus/replica.ts';
import { listBlockedLinks } from '../../scenarios/performing/healthy-nodes.ts';
import { formatList } from '../../text/words.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { isNodeDown, type NodeState } from '../../trace/model/state/state.ts';
import type { AttemptState } from '../attempt.ts';
import { getActionName } from '../checkpoints.ts';
import { readDraft } from '../draft/read-draft.ts';
import type { Exercise } from '../exercise-fields.ts';
import { describeFaultChange } from '../instructions.ts';
import { includesFault, listKeptFaults, listLastingFaults, type KeptFault } from './kept-faults.ts';
import { countToleratedFailures } from '../../trace/model/quorums.ts';

/** The indexes of the current objective and of its next checkpoint. */
export type Position = readonly [objective: number, moment: number];

interface Needs {
  readonly required: readonly KeptFault[];
  /** If the next action only ends faults, these are the ones. */
  readonly toEnd: readonly KeptFault[];
}

const NO_NEEDS: Needs = { required: [], toEnd: [] };
const ENDING_ACTIONS: readonly unknown[] = ['restart', 'resume', 'heal', 'partition'];
const UNREPEATABLE_ACTIONS: readonly unknown[] = ['add', 'promote', 'remove'];
const ENDINGS = { down: 'restarted', paused: 'resumed', 'cut off': 'reconnected' } as const;

export class FaultTracker {
  readonly #objectives: Exercise['objectives'];
  /** True for a draft, whose `keeps` list every fault. This affects only the instructions. */
  readonly #keepsAll: boolean;
  readonly #attempt: AttemptState;
  readonly #getPosition: () => Position;
  /** For each objective, what it needs before its action and after it. */
  readonly #needsByObjective: readonly (readonly [Needs, Needs])[];
  /** The needed faults that have taken effect. An action is recorded before its fault starts. */
  #started: readonly KeptFault[] = [];
  /** The faults that are left from the objectives that the student must repeat, with node ids. */
  #abandoned: readonly KeptFault[] = [];
  /** The nodes at the start. A partition does not block the links of a node that is added later. */
  #initialNodes: readonly NodeState[] | undefined;

  constructor(exercise: Exercise, attempt: AttemptState, getPosition: () => Position) {
    const { objectives } = exercise;
    this.#keepsAll = objectives.some(({ keeps }) => keeps) && readDraft(exercise) !== undefined;
    this.#objectives = objectives.filter(({ bonus }) => !bonus);
    this.#attempt = attempt;
    this.#getPosition = getPosition;
    this.#needsByObjective = this.#objectives.map(({ keeps }, at) => [
      this.#findNeedsBefore(at),
      { required: listKeptFaults(keeps), toEnd: [] },
    ]);
  }

  /** Returns a setback if the event ends a needed fault. `repeatFrom` is the index of the objective to go back to. */
  take(event: TraceEvent): { reason: string; repeatFrom: number | undefined } | undefined {
    this.#initialNodes ??= this.#attempt.state.nodes.filter(({ status }) => status !== 'absent');
    const { required, toEnd } = this.#needs;
    this.#started = [...required, ...toEnd].filter(
      (fault) => includesFault(this.#started, fault) || this.#isActive(fault),
    );
    this.#abandoned = this.#abandoned.filter((fault) => this.#isActive(fault));
    // Heal all ends the faults one by one, and no state in between may complete a step.
    const healsAll = event.kind === 'operator' && (event.command as { kind?: unknown }).kind === 'heal';
    const remains = (fault: KeptFault): boolean => !healsAll && this.#isActive(fault);
    const lost = this.#started.find((fault) =>
      required.includes(fault) ? !remains(fault) : this.#isKilledWhilePaused(fault),
    );
    if (lost === undefined) return undefined;
    const repeatFrom = this.#findObjectiveToRepeat(remains);
    if (repeatFrom !== undefined) this.#abandon(repeatFrom);
    this.#started = [];
    return { reason: this.#describeLoss(lost, repeatFrom), repeatFrom };
  }

  /** A needed fault that is not active. Nothing counts until it is. */
  get missing(): KeptFault | undefined {
    const { required, toEnd } = this.#needs;
    return [...required, ...toEnd.filter((fault) => !includesFault(this.#started, fault))].find(
      (fault) => !this.#isActive(fault),
    );
  }

  /** If the next action only ends faults, whether they have ended, by whichever control. Otherwise undefined. */
  get hasEnded(): boolean | undefined {
    const { toEnd } = this.#needs;
    if (toEnd.length === 0) return undefined;
    return (
      !this.#hasFaultToEnd &&
      toEnd.every((fault) => fault.state === 'cut off' || this.#findNode(fault)?.status === 'running')
    );
  }

  /** The instruction that takes the place of the objective's own. It is empty while a node is starting. */
  get instruction(): string | undefined {
    const { missing } = this;
    if (missing !== undefined) return describeFaultChange(this.#resolve(missing), 'start');
    const wanted = this.#listFaults(this.#lastActed);
    const extra = [...this.#abandoned, ...this.#listPossibleFaults(wanted)].find(
      (fault) => this.#isActive(fault) && !includesFault(wanted, fault),
    );
    if (extra !== undefined) return `first ${describeFaultChange(extra, 'end')}`;
    return this.hasEnded === undefined || this.#hasFaultToEnd ? undefined : '';
  }

  /** The index of the latest objective whose action is done. */
  get #lastActed(): number {
    const [objective, moment] = this.#getPosition();
    return moment === 0 ? objective - 1 : objective;
  }

  get #needs(): Needs {
    const [objective, moment] = this.#getPosition();
    return this.#needsByObjective[objective]?.[moment === 0 ? 0 : 1] ?? NO_NEEDS;
  }

  get #hasFaultToEnd(): boolean {
    // Replacing a partition with another one does not heal the network.
    const isHealing = this.#getAction(this.#getPosition()[0]) === 'heal';
    return this.#needs.toEnd.some((fault) =>
      isHealing && fault.state === 'cut off'
        ? listBlockedLinks(this.#attempt.state.faults).length > 0
        : this.#isActive(fault),
    );
  }

  #findNeedsBefore(at: number): Needs {
    const [before, after] = [this.#objectives[at - 1]?.keeps, this.#objectives[at]?.keeps];
    if (!ENDING_ACTIONS.includes(this.#getAction(at))) return { required: listKeptFaults(before), toEnd: [] };
    const required = listLastingFaults(before, after);
    const startsFault =
      listKeptFaults(after).length > required.length ||
      (this.#getAction(at) === 'partition' && !after?.cutOff);
    const toEnd = startsFault
      ? []
      : listKeptFaults(before).filter((fault) => !includesFault(required, fault));
    return { required, toEnd };
  }

  /**
   * Finds the latest objective whose earlier faults remain. They must leave a quorum, because only then does the
   * cluster return to the state that the objective expects. A membership change cannot be repeated, so after one the
   * student stays at the current objective and restores the fault on the same node.
   */
  #findObjectiveToRepeat(remains: (fault: KeptFault) => boolean): number | undefined {
    const [current] = this.#getPosition();
    const size = this.#initialNodes?.length ?? 0;
    for (let at = this.#lastActed; at >= 0; at--) {
      if (UNREPEATABLE_ACTIONS.includes(this.#getAction(at))) return at === current ? undefined : current;
      const faults = listKeptFaults(this.#objectives[at - 1]?.keeps);
      const impaired = new Set(faults.flatMap(({ nodes }) => nodes));
      if (faults.every(remains) && impaired.size <= countToleratedFailures(size, this.#attempt.quorums))
        return at;
    }
    return 0;
  }

  /** Lists the faults that a student can add to single nodes, as by starting the next step too soon. */
  #listPossibleFaults(wanted: readonly KeptFault[]): KeptFault[] {
    if (!this.#keepsAll) return [];
    // A removed node has stopped, but was not killed.
    const members = this.#attempt.state.nodes.filter(({ status }) =>
      ['running', 'paused', 'killed'].includes(status),
    );
    const connected = members.filter(
      ({ id }) => !wanted.some(({ state, nodes }) => state === 'cut off' && nodes.includes(id)),
    );
    return [
      ...members.map(({ id, status }): KeptFault => ({
        state: status === 'paused' ? status : 'down',
        nodes: [id],
      })),
      // Isolating one of the last two nodes cuts off the other too, so the state does not show which one it was.
      ...(connected.length > 2 ? connected : []).map(({ id }): KeptFault => ({
        state: 'cut off',
        nodes: [id],
      })),
    ];
  }

  #abandon(repeatFrom: number): void {
    const wanted = this.#listFaults(repeatFrom - 1);
    const left = this.#listFaults(this.#lastActed)
      .map((fault): KeptFault => (this.#isKilledWhilePaused(fault) ? { ...fault, state: 'down' } : fault))
      .filter((fault) => !includesFault(wanted, fault));
    this.#abandoned = [...this.#abandoned, ...left];
  }

  #listFaults(objective: number): KeptFault[] {
    return listKeptFaults(this.#objectives[objective]?.keeps).map((fault) => this.#resolve(fault));
  }

  #describeLoss(fault: KeptFault, repeatFrom: number | undefined): string {
    const [current] = this.#getPosition();
    const { nodes, state } = this.#resolve(fault);
    const what = this.#isKilledWhilePaused(fault)
      ? `You killed ${formatList(nodes)}, but`
      : `You ${ENDINGS[state]} ${formatList(nodes)} too early:`;
    const next =
      (repeatFrom ?? current) < current
        ? `Continue from step ${(repeatFrom ?? 0) + 1}.`
        : 'Repeat the fault.';
    return `${what} step ${current + 1} needs ${nodes.length === 1 ? 'that node' : 'those nodes'} to be ${state}. ${next}`;
  }

  #isActive(fault: KeptFault): boolean {
    if (fault.state === 'cut off') return this.#isCutOff(this.#resolve(fault).nodes);
    const node = this.#findNode(fault);
    return node !== undefined && (fault.state === 'down' ? isNodeDown(node) : node.status === 'paused');
  }

  #isCutOff(side: readonly NodeId[]): boolean {
    const links = listBlockedLinks(this.#attempt.state.faults);
    const isBlocked = (other: NodeId): boolean =>
      side.every((node) => links.includes(`${node}>${other}`) && links.includes(`${other}>${node}`));
    const others = this.#initialNodes?.filter(({ id }) => !side.includes(id)) ?? [];
    // A node that was removed has stopped, and is not part of later partitions.
    return (
      links.length > 0 &&
      others.every(
        ({ id, status }) =>
          isBlocked(id) || (isNodeDown({ status }) && !links.some((link) => link.startsWith(`${id}>`))),
      )
    );
  }

  #isKilledWhilePaused(fault: KeptFault): boolean {
    return fault.state === 'paused' && this.#isActive({ ...fault, state: 'down' });
  }

  #findNode(fault: KeptFault): NodeState | undefined {
    const [node] = this.#resolve(fault).nodes;
    return this.#attempt.state.nodes.find(({ id }) => id === node);
  }

  #resolve({ state, nodes }: KeptFault): KeptFault {
    return { state, nodes: nodes.map((node) => this.#attempt.named.get(node) ?? node) };
  }

  #getAction(objective: number): string | undefined {
    return getActionName(this.#objectives[objective]?.moments[0]);
  }
}
