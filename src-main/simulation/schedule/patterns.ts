/** Scripted fault sequences that reproduce well-known bugs, with random variation in timing and targets. */
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { Fault } from '../../trace/model/faults/fault.ts';
import { allLinks } from '../../trace/model/faults/links.ts';
import { between, faultAt, milliseconds, uniform, type FaultSetting } from './draw-faults.ts';
import type { Action, PlannedCommand, NodeRef } from './schedule.ts';

type Group = readonly NodeRef[];

/** Builds a sequence of actions, each timed relative to the previous one. */
class Story {
  readonly actions: Action[] = [];
  readonly #setting: FaultSetting;
  #atNs: Nanoseconds;

  constructor(setting: FaultSetting) {
    this.#setting = setting;
    this.#atNs = this.#time(0.05, 0.2);
  }

  /** Advances the time by `min` to `max` times the maximum election timeout. */
  wait(min: number, max: number): this {
    this.#atNs += this.#time(min, max);
    return this;
  }

  /** Partitions the groups from each other for `min` to `max` times the maximum election timeout. */
  part(groups: readonly Group[], min: number, max: number): this {
    const links = groups.flatMap((group, at) =>
      groups.slice(at + 1).flatMap((other) => between(group, other)),
    );
    return this.fault({ type: 'partition', links, shape: 'split' }, min, max);
  }

  kill(node: NodeRef, min: number, max: number): this {
    return this.fault({ type: 'kill', node }, min, max);
  }

  /**
   * Adds a fault that lasts `min` to `max` times the maximum election timeout. If it kills a node, the
   * duration counts from the node's death.
   */
  fault(fault: Fault, min: number, max: number): this {
    return this.#add(faultAt(this.#atNs, fault, this.#time(min, max)));
  }

  join(node: NodeRef): this {
    return this.#add({ atNs: this.#atNs, kind: 'join', node });
  }

  ask(command: PlannedCommand): this {
    return this.#add({ atNs: this.#atNs, kind: 'operator', command });
  }

  campaign(node: NodeRef): this {
    return this.ask({ kind: 'campaign', node });
  }

  #add(action: Action): this {
    this.actions.push(action);
    return this;
  }

  #time(min: number, max: number): Nanoseconds {
    return Math.round(this.#setting.timeoutNs * this.#setting.dice.between(min, max));
  }
}

/**
 * Figure 8 of the Raft paper. n1 leads and replicates only to n2. n5 then leads without reaching any node. n1
 * leads again and replicates its old entry to n3, which makes a majority. Finally, n5 returns with the newer
 * term in its log.
 */
export function figure8(setting: FaultSetting): Action[] {
  const story = new Story(setting).campaign('n1').wait(0.3, 0.8);
  story
    .part(
      [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
      0.4,
      0.7,
    )
    .wait(0.3, 0.5);
  story
    .kill('n1', 0.7, 1)
    .part([['n2'], ['n3', 'n4', 'n5']], 0.6, 0.9)
    .wait(0.05, 0.15);
  story.campaign('n5').wait(0.08, 0.2);
  story.part([['n5'], ['n1', 'n2', 'n3', 'n4']], 3, 4).wait(0.4, 0.7);
  story.kill('n5', 0.7, 1.2).wait(0.1, 0.4);
  story
    .part([['n4'], ['n1', 'n2', 'n3']], 0.8, 1.5)
    .campaign('n1')
    .wait(0.05, 0.1)
    .campaign('n1')
    .wait(0.1, 0.25);
  story
    .part([['n1'], ['n2', 'n3', 'n4']], 2, 3)
    .kill('n1', 2, 3)
    .wait(0.1, 0.4);
  for (let round = 0; round < 4; round++) story.campaign('n5').wait(0.1, 0.3);
  return story.actions;
}

/**
 * Kills the leader. Each voter then loses power before its vote is written, and restarts while the election
 * is still running.
 */
export function interruptedVotes(setting: FaultSetting): Action[] {
  const story = new Story(setting).wait(1.2, 2);
  for (let round = 0; round < 3; round++) {
    story.kill('@0', 2, 3);
    for (const node of setting.everybody.slice(1))
      story.fault({ type: 'power-loss', node, kept: 0 }, 0.005, 0.03);
    story.wait(2, 3);
  }
  return story.actions;
}

/** Makes several nodes start elections at once, while their messages are delayed and reordered. */
export function rivalCandidates(setting: FaultSetting): Action[] {
  const { dice, everybody, timeoutNs } = setting;
  const story = new Story(setting).wait(1.2, 2);
  const links = allLinks(everybody);
  const slowestNs = timeoutNs * dice.between(0.1, 0.3);
  story.actions.push(
    faultAt(0, { type: 'delay', links, delay: uniform(0, slowestNs) }, 8 * timeoutNs),
    faultAt(0, { type: 'reorder', links, share: 0.5, byMs: milliseconds(5 * slowestNs) }, 8 * timeoutNs),
  );
  for (let round = 0; round < 3; round++) {
    story.kill('@0', 1, 2).wait(0.3, 0.8);
    for (const node of dice.sample(everybody, 3)) story.campaign(node);
    story.wait(1.5, 2.5);
  }
  return story.actions;
}

/**
 * The single-server change bug (Ongaro, raft-dev, 2015-07-10). n1 adds n5 and replicates only to it. n2 then
 * leads and commits the removal of n1 with n3. Finally, n1 returns and wins with n4 and n5.
 */
export function competingChanges(setting: FaultSetting): Action[] {
  const story = new Story(setting).campaign('n1').join('n5').wait(0.5, 1);
  story
    .part(
      [
        ['n1', 'n5'],
        ['n2', 'n3', 'n4'],
      ],
      2,
      3,
    )
    .wait(0.02, 0.1);
  story.ask({
    kind: 'change-membership',
    changes: [{ kind: 'add-voter', node: 'n5' }],
    transition: 'simple',
  });
  story.wait(0.3, 0.6).campaign('n2').wait(0.1, 0.3);
  story.part([['n4'], ['n2', 'n3']], 2, 3).wait(0.01, 0.05);
  story.ask({ kind: 'change-membership', changes: [{ kind: 'remove', node: 'n1' }], transition: 'simple' });
  return story.wait(1, 2).campaign('n1').wait(0.3, 0.6).campaign('n1').actions;
}

/**
 * Isolates the leader n1 while its log grows. The other nodes go through several terms without writing
 * anything.
 */
export function leftBehindWithLongLog(setting: FaultSetting): Action[] {
  const story = new Story(setting).campaign('n1').wait(0.3, 1.5);
  story.part([['n1'], ['n2', 'n3']], 20, 20).wait(0.8, 1.5);
  for (let round = 0; round < 3; round++)
    story.ask({ kind: 'transfer-leadership', to: setting.dice.pick(['n2', 'n3']) }).wait(0.2, 0.5);
  return story.actions;
}

/** Isolates the old leader while a new leader accepts writes. */
export function readsAtOldLeader(setting: FaultSetting): Action[] {
  const { everybody } = setting;
  const [leader = '@0', ...others] = everybody;
  const story = new Story(setting).wait(1, 2);
  for (let round = 0; round < 2; round++)
    story
      .part([[leader], others], 2, 3)
      .wait(0.3, 0.6)
      .campaign('@1')
      .wait(2, 3);
  return story.actions;
}

/** n3 misses what n1 and n2 commit. n2 then loses its disk and is partitioned together with n3. */
export function wipedVoter(setting: FaultSetting): Action[] {
  const { dice, everybody } = setting;
  const rest = everybody.length === 3 ? ['n3'] : ['n3', 'n4'];
  const deciding = everybody.length === 3 ? ['n1', 'n2'] : ['n1', 'n2', 'n5'];
  const story = new Story(setting).campaign('n1').wait(0.3, 1);
  story.part([rest, deciding], 0.8, 1.2).wait(0.5, 0.8);
  const others = deciding.filter((node) => node !== 'n2');
  story.fault({ type: 'wiped-disk', node: 'n2' }, 0.02, 0.1).part([others, ['n2', ...rest]], 3, 4);
  return story.wait(0.5, 1).campaign(dice.pick(rest)).actions;
}

/**
 * Delays a leader's proposals to one node. That node misses the next leader's Prepare, follows it anyway, and
 * then receives the old leader's proposals.
 */
export function lateFromPredecessor(setting: FaultSetting): Action[] {
  const { dice, everybody, timeoutNs } = setting;
  const story = new Story(setting).wait(0.2, 0.5);
  for (let round = 0; round < 6; round++) {
    const [before = '@0', next = '@1', deaf = '@2'] = dice.sample(everybody, 3);
    const delay = uniform(timeoutNs * 0.4, timeoutNs * 0.7);
    story.campaign(before).wait(0.1, 0.3);
    story.fault({ type: 'delay', links: [`${before}>${deaf}`], delay }, 0.5, 0.6).wait(0.3, 0.5);
    story.fault({ type: 'partition', links: [`${next}>${deaf}`], shape: 'one-way' }, 0.05, 0.1);
    story.campaign(next).wait(0.6, 0.9);
  }
  return story.actions;
}

/**
 * Kills n1 just after its proposal is sent to the first peer. It restarts and becomes a candidate before
 * another node takes over.
 */
export function diesWhileProposing(setting: FaultSetting): Action[] {
  const { dice } = setting;
  const story = new Story(setting).wait(0.2, 0.5);
  for (let round = 0; round < 6; round++) {
    const nth = dice.whole(1, 4);
    story.campaign('n1').wait(0.05, 0.2);
    story.fault({ type: 'kill', node: 'n1', point: 'replicate-after-send', nth }, 0.01, 0.03).wait(0.3, 0.6);
  }
  return story.actions;
}
