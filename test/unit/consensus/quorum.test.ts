import { describe, expect, it } from 'vitest';
import {
  isJointConfiguration,
  isQuorum,
  majoritySize,
  listMembers,
  listVoters,
} from '../../../src-main/consensus/members.ts';
import {
  changeConfiguration,
  EMPTY_CONFIGURATION,
  validateConfiguration,
  isChangeRejected,
  leaveJointConfiguration,
  readConfiguration,
  serializeConfiguration,
} from '../../../src-main/consensus/configuration.ts';
import {
  getElectionResult,
  getHighestValueReachedByQuorum,
  tallyVotes,
} from '../../../src-main/consensus/quorum.ts';
import type { Configuration, MembershipChange, NodeId } from '../../../src-main/consensus/replica.ts';
import fc from '../../support/fast-check.ts';

const NODES: readonly NodeId[] = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'];

function subset(minLength: number): fc.Arbitrary<NodeId[]> {
  return fc.subarray([...NODES], { minLength });
}

/** Any valid configuration, joint or not. */
const anyConfiguration: fc.Arbitrary<Configuration> = fc
  .record({
    voters: subset(1),
    outgoing: fc.oneof(fc.constant([] as NodeId[]), subset(1)),
    others: subset(0),
    demoted: subset(0),
    autoLeave: fc.boolean(),
    disks: subset(0),
  })
  .map(({ voters, outgoing, others, demoted, autoLeave, disks }) => {
    const joint = outgoing.length > 0;
    const configuration = {
      voters,
      outgoing,
      learners: others.filter((node) => !voters.includes(node) && !outgoing.includes(node)),
      learnersNext: demoted.filter((node) => outgoing.includes(node) && !voters.includes(node)),
      autoLeave: joint && autoLeave,
    };
    const members = listMembers({ ...configuration, storage: {} });
    const known = disks.filter((node) => members.includes(node));
    return { ...configuration, storage: Object.fromEntries(known.map((node) => [node, `disk of ${node}`])) };
  });

const anyChange: fc.Arbitrary<MembershipChange> = fc.oneof(
  fc.record({
    kind: fc.constantFrom('add-voter' as const, 'add-learner' as const),
    node: fc.constantFrom(...NODES),
  }),
  fc
    .record({
      kind: fc.constantFrom('add-voter' as const, 'add-learner' as const),
      node: fc.constantFrom(...NODES),
    })
    .map((change) => ({ ...change, storage: `disk of ${change.node}` })),
  fc.record({ kind: fc.constant('remove' as const), node: fc.constantFrom(...NODES) }),
);
const anyChanges = fc.array(anyChange, { maxLength: 4 });
const anyTransition = fc.constantFrom(
  'auto' as const,
  'simple' as const,
  'joint' as const,
  'joint-explicit' as const,
);

function subsetsOf(nodes: readonly NodeId[]): NodeId[][] {
  return nodes.reduce<NodeId[][]>((all, node) => [...all, ...all.map((each) => [...each, node])], [[]]);
}

/** The definition of a quorum (§5.2, §6), written independently of the code under test. */
function isQuorumOf({ voters, outgoing }: Configuration, heard: readonly NodeId[]): boolean {
  const half = (nodes: readonly NodeId[]): boolean =>
    nodes.length === 0 || nodes.filter((node) => heard.includes(node)).length * 2 > nodes.length;
  return half(voters) && half(outgoing);
}

function overlap(left: readonly NodeId[], right: readonly NodeId[]): boolean {
  return left.some((node) => right.includes(node));
}

/** Returns true if every quorum of `one` shares a server with every quorum of `other`. */
function quorumsOverlap(one: Configuration, other: Configuration): boolean {
  const left = subsetsOf(listVoters(one)).filter((heard) => isQuorumOf(one, heard));
  const right = subsetsOf(listVoters(other)).filter((heard) => isQuorumOf(other, heard));
  return left.every((some) => right.every((others) => overlap(some, others)));
}

describe('quorums', () => {
  it('§5.2, §6 match the definition for every set of servers', async () => {
    await fc.assert(
      fc.property(anyConfiguration, (configuration) => {
        for (const heard of subsetsOf(listVoters(configuration)))
          expect(isQuorum(configuration, (node) => heard.includes(node))).toBe(
            isQuorumOf(configuration, heard),
          );
      }),
    );
  });

  it('returns the highest value that a quorum has reached', async () => {
    await fc.assert(
      fc.property(
        anyConfiguration,
        fc.array(fc.nat({ max: 9 }), { minLength: 6, maxLength: 6 }),
        (configuration, values) => {
          const valueOf = (node: NodeId): number => values[NODES.indexOf(node)] ?? 0;
          const reached = (value: number): boolean =>
            isQuorumOf(
              configuration,
              NODES.filter((node) => valueOf(node) >= value),
            );
          const best = Math.max(...[0, ...values].filter(reached));
          expect(getHighestValueReachedByQuorum(configuration, valueOf, majoritySize)).toBe(best);
        },
      ),
    );
  });

  it('an election is won with a quorum, lost once a quorum is impossible, and pending otherwise', async () => {
    await fc.assert(
      fc.property(
        anyConfiguration,
        fc.array(fc.constantFrom(true, false, undefined), { minLength: 6, maxLength: 6 }),
        (configuration, answers) => {
          const votes = new Map<NodeId, boolean>();
          NODES.forEach((node, at) => {
            const answer = answers[at];
            if (answer !== undefined) votes.set(node, answer);
          });
          const granted = NODES.filter((node) => votes.get(node) === true);
          const possible = NODES.filter((node) => votes.get(node) !== false);
          const expected = isQuorumOf(configuration, granted)
            ? 'won'
            : isQuorumOf(configuration, possible)
              ? 'pending'
              : 'lost';
          expect(getElectionResult(configuration, votes, majoritySize)).toBe(expected);
          const { votes: scarcest, needed } = tallyVotes(configuration, votes, majoritySize);
          expect(scarcest >= needed).toBe(expected === 'won');
        },
      ),
    );
  });

  it('a majority is more than half', () => {
    expect([1, 2, 3, 4, 5, 6].map((size) => majoritySize(size))).toEqual([1, 2, 2, 3, 3, 4]);
  });
});

describe('changing the configuration', () => {
  /** A non-joint configuration, the requested changes and the kind of transition. */
  const anyStep = fc.record({
    from: anyConfiguration.map((each) => ({ ...each, outgoing: [], learnersNext: [], autoLeave: false })),
    changes: anyChanges,
    transition: anyTransition,
  });

  it('§6 quorums of consecutive configurations overlap, both when entering and when leaving a joint configuration', async () => {
    let joint = 0;
    let simple = 0;
    await fc.assert(
      fc.property(anyStep, ({ from, changes, transition }) => {
        const changed = changeConfiguration(from, changes, transition);
        if (isChangeRejected(changed)) return;
        expect(quorumsOverlap(from, changed.configuration)).toBe(true);
        if (!isJointConfiguration(changed.configuration)) {
          simple += 1;
          return;
        }
        joint += 1;
        const left = leaveJointConfiguration(changed.configuration);
        if (isChangeRejected(left)) throw new Error(left.refusal);
        expect(quorumsOverlap(changed.configuration, left.configuration)).toBe(true);
      }),
      // Most random changes are rejected: only about 70 in 1,000 produce a simple configuration.
      { numRuns: 2_000 },
    );
    expect(Math.min(joint, simple)).toBeGreaterThan(20);
  });

  it('never produces an invalid configuration or one without voters', async () => {
    await fc.assert(
      fc.property(anyStep, ({ from, changes, transition }) => {
        const changed = changeConfiguration(from, changes, transition);
        if (isChangeRejected(changed)) {
          expect(changed.refusal.length).toBeGreaterThan(0);
          return;
        }
        const { configuration } = changed;
        expect(validateConfiguration(configuration)).toBeUndefined();
        expect(configuration.voters.length).toBeGreaterThan(0);
        expect(overlap(configuration.learners, listVoters(configuration))).toBe(false);
      }),
    );
  });

  it('ends with the same members for every kind of transition', async () => {
    await fc.assert(
      fc.property(anyStep, ({ from, changes }) => {
        const ends = (['auto', 'joint', 'joint-explicit'] as const).map((transition) => {
          const changed = changeConfiguration(from, changes, transition);
          if (isChangeRejected(changed)) return changed;
          return isJointConfiguration(changed.configuration)
            ? leaveJointConfiguration(changed.configuration)
            : changed;
        });
        const withoutOrder = ends.map((end) => (isChangeRejected(end) ? end.refusal : end.configuration));
        expect(withoutOrder[1]).toEqual(withoutOrder[0]);
        expect(withoutOrder[2]).toEqual(withoutOrder[0]);
      }),
    );
  });

  it('auto makes a simple change if and only if at most one voter joins or leaves', async () => {
    await fc.assert(
      fc.property(anyStep, ({ from, changes }) => {
        const auto = changeConfiguration(from, changes, 'auto');
        const simple = changeConfiguration(from, changes, 'simple');
        if (isChangeRejected(auto)) {
          expect(isChangeRejected(simple)).toBe(true);
          return;
        }
        const moved = NODES.filter(
          (node) => from.voters.includes(node) !== auto.configuration.voters.includes(node),
        );
        expect(isJointConfiguration(auto.configuration)).toBe(moved.length > 1);
        expect(isChangeRejected(simple)).toBe(moved.length > 1);
        if (!isChangeRejected(simple)) expect(simple).toEqual(auto);
      }),
    );
  });

  it('keeps the disk ids of remaining members and drops those of removed members', async () => {
    await fc.assert(
      fc.property(anyStep, ({ from, changes, transition }) => {
        const changed = changeConfiguration(from, changes, transition);
        if (isChangeRejected(changed)) return;
        const left = isJointConfiguration(changed.configuration)
          ? leaveJointConfiguration(changed.configuration)
          : changed;
        if (isChangeRejected(left)) throw new Error(left.refusal);
        const members = listMembers(left.configuration);
        for (const node of members) {
          const given = changes.find((each) => each.node === node);
          const disk = given !== undefined && given.kind !== 'remove' ? given.storage : undefined;
          expect(left.configuration.storage[node]).toBe(disk ?? from.storage[node]);
        }
        expect(Object.keys(left.configuration.storage).filter((node) => !members.includes(node))).toEqual([]);
      }),
    );
  });

  it('rejects changes to a joint configuration, and rejects leaving a non-joint one', async () => {
    await fc.assert(
      fc.property(anyConfiguration, anyChanges, anyTransition, (configuration, changes, transition) => {
        if (isJointConfiguration(configuration))
          expect(isChangeRejected(changeConfiguration(configuration, changes, transition))).toBe(true);
        else
          expect(leaveJointConfiguration(configuration)).toEqual({
            refusal: 'the cluster is not in a joint configuration',
          });
      }),
    );
  });

  it('a configuration survives a serialization round trip', async () => {
    await fc.assert(
      fc.property(anyConfiguration, (configuration) => {
        expect(readConfiguration(serializeConfiguration(configuration))).toEqual(configuration);
      }),
    );
    expect(readConfiguration(EMPTY_CONFIGURATION)).toBe(EMPTY_CONFIGURATION);
    expect(() => readConfiguration('{')).toThrow('Invalid configuration: it is not valid JSON');
    expect(() => readConfiguration('null')).toThrow('Invalid configuration: it is not an object');
  });
});
