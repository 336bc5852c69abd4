/** Searches for the questions of _Why?_, exercises, experiments and claims. The expected results are model-labelled. */
import { describe, expect, it } from 'vitest';
import { listScenarioSummaries } from '../../../src-main/lab/content/scenario-list.ts';
import { listWhyEntries } from '../../../src-main/scenarios/incidents/why-entry.ts';
import { searchHelp } from '../../../src-renderer/features/help/search-index.ts';
import { findScenarioGroups, QUESTIONS } from '../../../src-renderer/features/runs/scenario-search.ts';
import { index } from './help-index.ts';

/** Each query is followed by the questions that answer it. */
const QUERIES = [
  ['Why does a server need to remember who it voted for after a reboot?', 'persist-vote'],
  ["What goes wrong if the term isn't saved to stable storage?", 'persist-term'],
  ['Why do Raft clusters usually have 3 or 5 servers?', 'odd-number'],
  ['Is a 2 node cluster any use?', 'odd-number', 'lost-majority'],
  ['Can a Raft cluster keep working with only a minority alive?', 'lost-majority'],
  ['How does Raft avoid split votes?', 'random-timeouts'],
  ['What happens when the heartbeat interval is longer than the election timeout?', 'short-timeout'],
  ['Should I reset the election timeout when I reject a RequestVote?', 'reset-timer'],
  ['How does Raft prevent split brain?', 'two-leaders', 'persist-vote'],
  ['What does the old leader do when the partition heals?', 'two-leaders', 'uncommitted-entry'],
  ['How can a candidate with a stale log be prevented from winning?', 'longest-log'],
  ['Why compare the last log term before the log length when voting?', 'longest-log'],
  ["How does a follower detect that its log diverges from the leader's?", 'log-check'],
  ['Why do we need matchIndex if we already have nextIndex?', 'next-and-match-index'],
  [
    'An old AppendEntries arrives out of order, should the follower delete entries after it?',
    'keep-matching-entries',
  ],
  ['Does a follower have to fsync the log before acking?', 'persist-entries'],
  ['Can an entry that was never committed be overwritten?', 'uncommitted-entry'],
  ['Leader committed and replied to the client, then died. Is the write lost?', 'leader-dies-after-commit'],
  ["I don't understand Figure 8 in the Raft paper", 'old-term-commit'],
  ['An entry is replicated on a majority, how can it still be overwritten?', 'old-term-commit'],
  ['What is the purpose of the blank entry at the start of a term?', 'no-op'],
  ['Why is lastApplied volatile?', 'commit-index'],
  ['Can followers serve reads?', 'local-reads'],
  ['Why do read-only requests need a round of heartbeats?', 'local-reads'],
  ['How does Raft get exactly-once semantics?', 'retried-command'],
  ['What if a client times out and resends the same request to the new leader?', 'retried-command'],
  ['Why is InstallSnapshot needed?', 'snapshot'],
  ['How does a follower that is far behind catch up after log compaction?', 'snapshot'],
  ['What problem does PreVote solve?', 'pre-vote'],
  ["Why would a leader step down if it can't reach a majority?", 'check-quorum'],
  ['Why is joint consensus needed for membership changes?', 'joint-consensus'],
  ['Is it safe to add two servers at once?', 'joint-consensus'],
  ['Does Raft tolerate malicious nodes?', 'lying-node'],
  ['What is the point of the prepare phase?', 'two-phases'],
  ['Why does an acceptor have to reject proposals with a lower number?', 'keep-promise'],
  ["Why can't the proposer just use its own value?", 'adopt-reported-value'],
  ['If the promises contain different values, which one does the proposer pick?', 'highest-ballot'],
  ['Can an acceptor change its mind after accepting?', 'accept-twice'],
  ['Once consensus is reached in Paxos, can a later proposer override it?', 'chosen-stays'],
  ['What happens if the proposer fails in the middle of phase 2?', 'proposer-dies'],
  ['What if two proposers use the same ballot number?', 'unique-ballots'],
  ['What happens if an acceptor restarts and forgets its promise?', 'acceptor-disk'],
  ['Can an acceptor accept a proposal it never saw a prepare for?', 'accept-raises-promise'],
  ['How do the other nodes know which value was decided in Paxos?', 'learner'],
  ['Is Paxos guaranteed to terminate?', 'livelock'],
  ['Do Paxos quorums have to be majorities?', 'flexible-quorums'],
  ['How does a stable leader make Paxos faster?', 'multi-paxos'],
  ['What does a new Multi-Paxos leader do about holes in the log?', 'gaps'],
  ['Is Raft just Multi-Paxos?', 'paxos-and-raft'],
  ['What state must be persisted in Paxos?', 'acceptor-disk'],
  ['What state must be persisted in Raft?', 'persist-vote', 'persist-term', 'persist-entries'],
  ['Why no-op in Paxos?', 'gaps'],
  ['Could a node vote for two different candidates in one term if it crashes in between?', 'persist-vote'],
  ["Why can't a restarted server just start again from term 0?", 'persist-term'],
  ['Is a six node cluster more fault tolerant than five?', 'odd-number'],
  ['why is an even number of etcd members discouraged', 'odd-number'],
  ["3 of my 5 raft nodes are down, why can't the other two elect a leader?", 'lost-majority'],
  ['Why not use the same fixed election timeout on every server?', 'random-timeouts'],
  ['What happens when two candidates get the same number of votes?', 'random-timeouts'],
  ['Why must broadcastTime be much less than electionTimeout?', 'short-timeout'],
  ['Which RPCs should restart the election timer?', 'reset-timer'],
  ['Can a leader in the minority partition still commit writes?', 'two-leaders'],
  ['What does "at least as up-to-date" mean in RequestVote?', 'longest-log'],
  ['Why not simply elect the server with the most log entries?', 'longest-log'],
  ['What is the log matching property for?', 'log-check'],
  ['Why is nextIndex initialized to the end of the log but matchIndex to 0?', 'next-and-match-index'],
  ['Why only delete conflicting entries instead of everything after prevLogIndex?', 'keep-matching-entries'],
  ['Is it OK to keep the Raft log in memory only?', 'persist-entries'],
  [
    'The leader appended an entry but crashed before replicating it. What happens to it?',
    'uncommitted-entry',
  ],
  [
    'How does the new leader know an entry was committed if the old leader never sent leaderCommit?',
    'leader-dies-after-commit',
    'commit-index',
  ],
  ['Why does the commit rule require log[N].term == currentTerm?', 'old-term-commit'],
  ['Why does etcd write an empty entry after winning an election?', 'no-op'],
  ["After a restart commitIndex is 0, isn't that a problem?", 'commit-index'],
  ['How can a Raft leader return stale data?', 'local-reads'],
  ['What is ReadIndex and why is it needed?', 'local-reads'],
  ['Why do clients need to attach serial numbers to commands?', 'retried-command'],
  ['How are duplicate requests detected after a failover?', 'retried-command'],
  ['What if the leader has already discarded the entries a follower needs?', 'snapshot'],
  ['An isolated follower keeps incrementing its term and then forces the leader to step down', 'pre-vote'],
  ['What is CheckQuorum for?', 'check-quorum'],
  ['How can changing the cluster configuration lead to two disjoint majorities?', 'joint-consensus'],
  ["Can I wipe a member's data dir and bring it back with the same ID?", 'lost-disk'],
  ['Is Raft Byzantine fault tolerant?', 'lying-node'],
  ["Why isn't one round enough in Paxos?", 'two-phases'],
  ['What exactly does an acceptor promise?', 'keep-promise'],
  ['Why does a promise include the previously accepted value?', 'adopt-reported-value', 'highest-ballot'],
  ['Why pick the highest-numbered accepted proposal rather than the most common one?', 'highest-ballot'],
  ["Why don't acceptors just accept the first value they receive and stop?", 'accept-twice'],
  ['Can Paxos decide two different values?', 'chosen-stays'],
  ['A proposer got its value to one acceptor and then went down. Is the value lost?', 'proposer-dies'],
  ['How do proposers generate distinct sequence numbers?', 'unique-ballots'],
  ['Do Paxos acceptors need stable storage?', 'acceptor-disk'],
  ['Should the accept handler also update minProposal?', 'accept-raises-promise'],
  ['Does an acceptor know that a value has been chosen?', 'learner'],
  [
    'A majority of acceptors hold the same value but with different proposal IDs, is it decided?',
    'same-ballot',
  ],
  ['What if proposers keep preempting each other with higher prepares?', 'livelock'],
  ['Can the phase 2 quorum be smaller than the phase 1 quorum?', 'flexible-quorums'],
  ['How is Multi-Paxos different from basic Paxos?', 'multi-paxos'],
  ['Can Paxos commit slots out of order?', 'gaps'],
  ['Why would I choose Raft over Paxos?', 'paxos-and-raft'],
  ['How does Paxos get around FLP?', 'livelock'],
  ['How many failures can a cluster of 2f+1 servers survive?', 'odd-number', 'lost-majority'],
];

const findFirst = (typed: string): string | undefined => searchHelp(index, typed, 1)[0]?.id;

describe('the first result in Help', () => {
  it.each(['change a rule', 'can I try my own commit rule?', 'custom variant of Raft'])(
    'for "%s" is Change a rule',
    (typed) => {
      expect(findFirst(typed)).toContain('change-a-rule');
    },
  );

  // A new question can change a few ranks without making the search worse.
  it('answers at least 85% of the questions about Raft and Paxos', () => {
    const misses = QUERIES.filter(
      ([typed, ...answers]) => !answers.some((name) => findFirst(typed) === `question:why/${name}`),
    );
    expect(misses.length, misses.join('; ')).toBeLessThanOrEqual(0.15 * QUERIES.length);
  });

  it('is the question whose title was typed', () => {
    const misses = listWhyEntries().filter(({ name, title }) => findFirst(title) !== `question:${name}`);
    expect(misses.map(({ title }) => title)).toEqual([]);
  });

  it.each([
    ['persist-vote', 'votedFor', 'voted_for', 'VOTEDFOR', 'voted for'],
    ['commit-index', 'commitIndex', 'commit_index', 'commitindex', 'commit index'],
    ['next-and-match-index', 'nextIndex', 'next index', 'match_index'],
    ['log-check', 'prevLogTerm', 'prev_log_term', 'prev log index'],
    ['no-op', 'no-op', 'noop'],
    ['learner', 'learner', 'Learners'],
  ])('is %s for a name from the papers, however it is written', (name, ...spellings) => {
    expect(spellings.map(findFirst)).toEqual(spellings.map(() => `question:why/${name}`));
  });

  it.each([
    ['What state must be persistent in Raft?', /^question:why\/persist-/],
    ['What state must be persistent in Paxos?', /^question:why\/acceptor-disk/],
    ['proposal number', /^question:why\/.*ballot/],
    ['a node that lost its disk', /^question:why\/lost-disk/],
    ['Can a benchmark hide a stalled leader?', /^experiment:coordinated-omission/],
    ['Does a slow follower delay the leader?', /^claim:slow-follower/],
    ['Pick the right survivor', /^exercise:/],
  ])('fits: %s', (typed, expected) => {
    expect(findFirst(typed)).toMatch(expected);
  });

  it.each([
    ['can a lagging candidat win the eleciton?', 'can a lagging candidate win the election?'],
    ['what does an aceptor promsie', 'what does an acceptor promise'],
    ['what if the master is partitioned?', 'what if the leader is partitioned?'],
    ['When does a leader abdicate?', 'When does a leader step down?'],
  ])('is the same with a typing error or a synonym: %s', (typed, usual) => {
    expect(findFirst(typed)).toMatch(/^question:/);
    expect(findFirst(typed)).toBe(findFirst(usual));
  });

  it('is a question although a section has many of the words of a long sentence', () => {
    expect(findFirst('Which rule keeps a Raft cluster correct during a network partition?')).toMatch(
      /^question:/,
    );
  });

  it.each([
    'Can I check my own Raft library with this?',
    'why was there no leader',
    'export a trace',
    'install on mac',
    'kill the leader',
    'restart a node',
    'take a snapshot',
    'start a paxos cluster',
    'How do I partition the network?',
    'Which election timeout should I use?',
    'why is my cluster slow',
    'What is the CAP theorem?',
    'Why is the sky blue?',
  ])('is no demonstration for a task or for another subject: %s', (typed) => {
    expect(searchHelp(index, typed, 1)[0]?.demonstration).toBeUndefined();
  });
});

describe('All scenarios', () => {
  const { scenarios } = listScenarioSummaries();
  const find = (typed: string): string[] =>
    findScenarioGroups(scenarios, typed, null).flatMap((group) => group.scenarios.map(({ name }) => name));

  it('lists each question once', () => {
    expect(scenarios.filter(({ group }) => group === QUESTIONS).map(({ name }) => name)).toEqual(
      listWhyEntries().map(({ name }) => name),
    );
  });

  it.each([
    ['vote-not-durable', 'bugs/vote-not-durable'],
    ['votedFor', 'why/persist-vote'],
    ['voted_for', 'why/persist-vote'],
    ['persist', 'why/persist-term'],
    ['no-op', 'why/no-op'],
    ['gap', 'why/gaps'],
    ['split brain', 'why/two-leaders'],
  ])('finds %s', (typed, name) => {
    expect(find(typed)).toContain(name);
  });

  it.each([
    ['Is there a reason for the jitter in the election timer?', 'why/random-timeouts'],
    ['what does an aceptor promsie', 'why/keep-promise'],
  ])('ranks the questions if no scenario has every word: %s', (typed, name) => {
    expect(find(typed)[0]).toBe(name);
  });

  it('finds nothing for another subject or another protocol', () => {
    expect(find('Why is the sky blue?')).toEqual([]);
    expect(findScenarioGroups(scenarios, 'livelock proposer', 'raft')).toEqual([]);
  });
});
