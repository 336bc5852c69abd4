import { describe, expect, it } from 'vitest';
import { listMembers } from '../../../../src-main/consensus/members.ts';
import fc from '../../../support/fast-check.ts';
import { sized } from '../../../support/full-size.ts';
import { Network } from './network.ts';
import {
  performAction,
  EXTENDED_ACTIONS,
  extendedSetup,
  BASIC_ACTIONS,
  basicSetup,
  ACTIONS_WITH_WIPES,
} from './schedule.ts';

/** Restarts and reconnects every server, then runs until all members have converged. */
function recover(network: Network): void {
  network.isolated.clear();
  for (const server of network.servers) server.start();
  for (let round = 0; round < 600; round++) {
    network.settle(8);
    if (haveConverged(network)) return;
    network.fireNextTimer();
  }
  throw new Error(
    `the members did not converge: ${JSON.stringify(network.servers.map(({ replica }) => replica?.status))}`,
  );
}

function haveConverged(network: Network): boolean {
  // A removed leader may not know about its successor, so use the leader with the highest term.
  const leaders = network.servers.flatMap(({ replica }) =>
    replica?.status.role === 'leader' ? [replica.status] : [],
  );
  const leader = leaders.sort((left, right) => right.term - left.term)[0];
  // A leader rejects proposals during a leadership transfer.
  if (leader === undefined || leader.transferTo !== null) return false;
  const members = listMembers(leader.configuration.configuration);
  return network.servers.every(({ id, replica, machine }) => {
    if (!members.includes(id)) return true;
    if (replica === undefined) return false;
    const { lastHash, commitIndex, lastIndex, term } = replica.status;
    const caughtUp = commitIndex === lastIndex && machine.applied === lastIndex;
    return caughtUp && lastHash === leader.lastHash && term === leader.term;
  });
}

/** The number of spare servers that a membership change can add. */
const SPARE = 2;

describe('Figure 3 under random schedules with dropped, duplicated and reordered messages, slow writes and crashes', () => {
  it('Election Safety, Log Matching, Leader Completeness and State Machine Safety hold, and nothing committed is lost', async () => {
    let runs = 0;
    let elections = 0;
    let committed = 0;
    let truncations = 0;
    await fc.assert(
      fc.property(
        basicSetup,
        fc.array(fc.oneof(...BASIC_ACTIONS), { minLength: 60, maxLength: 400, size: 'max' }),
        ({ size, seed, ...options }, schedule) => {
          const network = new Network(size, { ...options, heartbeatMs: 50 }, seed);
          for (const step of schedule) performAction(network, step);
          runs += 1;
          elections += network.elections;
          committed += network.committedCount;
          truncations += network.truncations;
        },
      ),
      { numRuns: sized(150, 400) },
    );
    // Check that the schedules caused enough elections, commits and truncations to be meaningful.
    expect(elections / runs).toBeGreaterThan(2);
    expect(committed / runs).toBeGreaterThan(4);
    expect(truncations / runs).toBeGreaterThan(0.1);
  });

  it('the same properties hold and no read is stale with random options, snapshots, membership changes and wiped disks', async () => {
    let runs = 0;
    let installs = 0;
    let changes = 0;
    let reads = 0;
    await fc.assert(
      fc.property(
        extendedSetup,
        fc.array(fc.oneof(...ACTIONS_WITH_WIPES), { minLength: 60, maxLength: 400, size: 'max' }),
        ({ size, seed, ...options }, schedule) => {
          const network = new Network(size, { ...options, heartbeatMs: 50 }, seed, SPARE);
          for (const step of schedule) performAction(network, step);
          runs += 1;
          installs += network.installs;
          changes += network.changes;
          reads += network.reads;
        },
      ),
      { numRuns: sized(150, 400) },
    );
    expect(installs / runs).toBeGreaterThan(0.03);
    expect(changes / runs).toBeGreaterThan(0.1);
    expect(reads / runs).toBeGreaterThan(0.3);
  });

  it('after all faults are healed, every member applies the same log and a new command commits', async () => {
    await fc.assert(
      fc.property(
        extendedSetup,
        fc.array(fc.oneof(...EXTENDED_ACTIONS), { maxLength: 150, size: 'max' }),
        ({ size, seed, ...options }, schedule) => {
          const usable = { ...options, termStartNoOp: true, electionTimeoutMs: { min: 150, max: 300 } };
          const network = new Network(size, { ...usable, heartbeatMs: 50 }, seed, SPARE);
          for (const step of schedule) performAction(network, step);
          recover(network);
          const { leader } = network;
          if (leader === undefined) throw new Error('no leader');
          const before = network.committedCount;
          for (const each of network.servers)
            if (each.replica?.status.role === 'leader') network.propose(each, 1);
          recover(network);
          expect(network.committedCount).toBeGreaterThan(before);
        },
      ),
      { numRuns: 200 },
    );
  });

  it('every appended operation that was not reported as uncertain is applied exactly once after recovery', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 1, max: 5 }),
        fc.nat(),
        fc.array(fc.oneof(...BASIC_ACTIONS), { maxLength: 120, size: 'max' }),
        (size, seed, schedule) => {
          const network = new Network(
            size,
            { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50 },
            seed,
          );
          // Leave out crashes, because a crashed leader cannot tell its clients that the outcome of their
          // proposals is unknown.
          for (const step of schedule.filter(
            (step) => step.kind !== 'crash' && !(step.kind === 'stir' && step.crashes),
          ))
            performAction(network, step);
          recover(network);
          const ids = network.applied.flatMap(({ id }) => (id === undefined ? [] : [id]));
          expect(new Set(ids).size).toBe(ids.length);
          expect([...network.proposed].filter((id) => !ids.includes(id))).toEqual([]);
        },
      ),
      { numRuns: 200 },
    );
  });
});
