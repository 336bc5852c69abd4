/** Finds the hashicorp/raft servers that started with a configuration that does not list them. */
import { lacksVote, type Milestone, type Revision } from './milestones.ts';

/** The first heartbeat timeout expires within this time of a start, even though Vault triples it. */
const FIRST_TIMEOUT_US = 31_000_000;

/**
 * Any non-voter logs that it lacks a vote when it loses its leader. The server is unlisted only if it does so right
 * after its start, and its configuration has only voters.
 */
export function findUnlistedServers(milestones: readonly Milestone[]): Revision[] {
  return milestones.flatMap((at, index): Revision[] => {
    const [start, listed] = [milestones[index - 2], milestones[index - 1]?.fact];
    if (!lacksVote(at.fact) || start?.fact.kind !== 'start' || listed?.kind !== 'members') return [];
    const { voters, learners } = listed.members;
    return voters.length > 0 && learners.length === 0 && at.atUs - start.atUs <= FIRST_TIMEOUT_US
      ? [{ at, warning: { kind: 'complaint', about: 'unlisted-server' } }]
      : [];
  });
}
