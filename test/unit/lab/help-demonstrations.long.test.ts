/** Searches for the questions of _Why?_, exercises, experiments and claims. The expected results are model-labelled. */
import { describe, expect, it } from 'vitest';
import { listScenarioSummaries } from '../../../src-main/lab/content/scenario-list.ts';
import { listWhyEntries } from '../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { addGlossaryTerms } from '../../../src-renderer/features/help/glossary-synonyms.ts';
import { findOtherProtocol } from '../../../src-renderer/features/help/missing-subject.ts';
import { findMissingSubject, searchHelp } from '../../../src-renderer/features/help/search-index.ts';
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
  ['Why does the leader have to copy an entry to a majority?', 'majority-copies'],
  ['What is the FLP theorem?', 'livelock'],
  ['Why must sequence numbers be unique in Paxos?', 'unique-ballots'],
  ['Why does a client command need a sequence number?', 'retried-command'],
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

/** Questions that describe a situation with names and numbers. */
const SITUATIONS = [
  [
    'S2 gave its vote to S1 in term 4 and then lost power. When it boots again S3 asks for a vote in term 4. What stops it from saying yes?',
    'persist-vote',
  ],
  [
    'In lab 2A I never set votedFor back to -1 and the second election hangs. At which point am I supposed to do that?',
    'clear-vote',
  ],
  ['If a follower voted for A in term 3 and then B asks for term 4, can it vote for B?', 'clear-vote'],
  [
    'My candidate is already in term 6 when a yes from term 5 finally shows up. Can I use it?',
    'late-replies',
  ],
  [
    'What should the leader do with an AppendEntries response that belongs to an older request?',
    'late-replies',
  ],
  ['We went from 3 to 9 etcd members hoping for better performance but puts got slower. Why?', 'more-nodes'],
  [
    'If every write has to go through a single leader how does Raft scale to thousands of machines?',
    'more-nodes',
  ],
  [
    "Paxos looks just like 2PC to me, prepare and then commit. What's actually different?",
    'two-phase-commit',
  ],
  ['Why does Spanner need two phase commit if it already has Paxos?', 'two-phase-commit'],
  ["Why does the Consul documentation recommend 3 or 5 servers, what's wrong with 4?", 'odd-number'],
  [
    'We have two data centers and want to put 2 masters in each. Is that worse than having three in total?',
    'odd-number',
  ],
  [
    "I killed two out of my three Vault servers and now the remaining one says no leader. Shouldn't it take over?",
    'lost-majority',
    'two-nodes',
  ],
  [
    'How is the majority computed when some servers are down, from the live servers or from all of them?',
    'lost-majority',
  ],
  ['With only server A and server B, A dies. B keeps campaigning forever. Is this expected?', 'two-nodes'],
  [
    'What if A and B both time out at exactly the same moment in a 4 node cluster and each gets 2 votes?',
    'random-timeouts',
  ],
  [
    'Our disks sometimes take 2 seconds and we see lots of leader elections with a 1000ms election timeout',
    'short-timeout',
  ],
  ['Can Raft be used over a WAN with high latency, say between Europe and Australia?', 'short-timeout'],
  [
    'The students guide says to only restart the timer if you grant the vote. Why does it matter?',
    'reset-timer',
  ],
  [
    "Figure 2 lists currentTerm as persistent. Couldn't a rebooted server just learn it from the others?",
    'persist-term',
  ],
  [
    "5 nodes, A is leader. The network splits in {A,B} and {C,D,E}, C gets elected. Now there are two leaders, and clients write to both. Isn't that inconsistent?",
    'two-leaders',
  ],
  [
    'Leader L1 is frozen for 30 s by GC, L2 is elected. L1 wakes up and sends heartbeats. What do the followers do?',
    'old-leader-returns',
    'uncommitted-entry',
  ],
  [
    'S1 has log [1,1,1,1] and S2 has [1,2]. Which one is more up to date and who gets the vote?',
    'longest-log',
  ],
  [
    'My app sends a SET to node 2, but node 1 is the leader. Should node 2 pass it along or return an error?',
    'follower-request',
  ],
  ['How do clients know which IP to talk to in a Raft cluster?', 'follower-request'],
  [
    "What's the difference between nextIndex and matchIndex, they seem redundant to me",
    'next-and-match-index',
  ],
  [
    'Follower has entries 1..10 and gets an AppendEntries with prevLogIndex=4 and entries 5,6 that match. Should 7 to 10 be thrown away?',
    'keep-matching-entries',
  ],
  [
    'fsync is killing my throughput. If the data is on three machines anyway can I ack before it hits the disk?',
    'persist-entries',
  ],
  [
    'Client sends x=5, leader writes it in its log and gets it to 1 of 4 followers, then crashes. Will x=5 be there in the end?',
    'uncommitted-entry',
  ],
  [
    "The client was told the request failed but after the election the new leader committed it anyway. Isn't this a violation?",
    'unknown-outcome',
    'uncommitted-entry',
  ],
  [
    'The leader has applied the command and answered the client. When do the followers apply it?',
    'commit-notice',
  ],
  [
    'How do followers know that a majority has stored the entry if they never talk to each other?',
    'commit-notice',
  ],
  ['Why does a freshly elected leader append an entry with no command in it?', 'no-op'],
  [
    "Why aren't commitIndex and lastApplied persisted? Won't commands be executed twice after a reboot?",
    'commit-index',
  ],
  [
    "Why can't the leader just return the value for a GET from its own map, it has the latest data by definition?",
    'local-reads',
  ],
  ['Can I spread read traffic over the followers to take load off the leader?', 'local-reads'],
  ["TiKV uses lease read. What if the leader's clock runs slower than the others?", 'lease-clocks'],
  [
    'Client sends "add 10 dollars", leader commits it and dies before answering. The client tries again with the new leader. Is the money added twice?',
    'retried-command',
  ],
  [
    'A follower was off for a week and the leader has compacted the log since. How does it get up to speed?',
    'snapshot',
  ],
  ['Does the Raft log just keep growing until the disk is full?', 'snapshot'],
  [
    'If the leader is disconnected from all other nodes, will it stay leader forever?',
    'check-quorum',
    'two-leaders',
  ],
  ['I added a 4th member with 50 GB to sync and the cluster stopped taking writes for a while', 'new-node'],
  ["I don't get section 6. Why can't we switch directly from {A,B,C} to {A,B,C,D,E}?", 'joint-consensus'],
  [
    'One of our pods lost its persistent volume and came back empty with the same name. Is this safe?',
    'lost-disk',
  ],
  ["What prevents an attacker's node from claiming a huge term and taking over the cluster?", 'lying-node'],
  [
    "Why can't a proposer skip straight to sending its value? What does the first round buy us?",
    'two-phases',
  ],
  ['With 5 acceptors, how many can be dead before Paxos stops working?', 'acceptor-fails'],
  ['A1 promised n=5 to P2 and now gets accept(3, "foo") from P1. Why must it say no?', 'keep-promise'],
  ['P1 sends prepare(4) but the acceptors have already seen 9. What does P1 do next?', 'rejected-proposer'],
  [
    'I want to propose "bar" but one acceptor tells me it accepted "foo". Why do I have to propose "foo"? When does my value ever get in?',
    'adopt-reported-value',
  ],
  [
    'The proposer gets back (2, X), (2, X) and (3, Y). Does it go with X, which has more votes, or Y?',
    'highest-ballot',
  ],
  [
    'Acceptor B has accepted (1, red). Now it gets accept (2, blue). Is it allowed to take blue?',
    'accept-twice',
  ],
  [
    'Three of five acceptors accepted V. Then a new proposer comes with a higher number and value W. Can W win?',
    'chosen-stays',
  ],
  [
    'If Paxos can only ever agree on one value, how is it useful for a database where values change?',
    'many-values',
  ],
  [
    'What happens if the proposer crashes after sending accept to only one of three acceptors?',
    'proposer-dies',
  ],
  [
    'How do proposers on different machines come up with proposal numbers that never collide without coordinating?',
    'unique-ballots',
  ],
  ['Does an acceptor have to write to disk before every response? What if it reboots?', 'acceptor-disk'],
  ['What if the promise from acceptor C gets lost on the way back?', 'lost-messages'],
  ['After the acceptors accept, how does anybody find out that consensus was reached?', 'learner'],
  [
    'In a Paxos key value store, can I read from just one replica or do I need to ask a majority?',
    'paxos-reads',
  ],
  ['A has (1,x), B has (3,x), C has (2,y). Is x chosen since two of three have it?', 'same-ballot'],
  [
    "P1 prepares 1, P2 prepares 2, P1's accept fails so it prepares 3, P2's accept fails so it prepares 4, and so on. Does this ever end?",
    'livelock',
  ],
  ['Why can Multi-Paxos leave out the prepare after the first time?', 'multi-paxos'],
  ['The new leader knows commands 1-134, 138 and 139. What does it do about 135 to 137?', 'gaps'],
  [
    'What are the real differences between Raft and Paxos, apart from being easier to understand?',
    'paxos-and-raft',
  ],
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

  it.each([
    ['Node 3 has slot 7 but not slot 6, may it execute slot 7?', 'gaps'],
    ['We run across continents with 200 ms ping and the leader changes all the time', 'short-timeout'],
    ['I have five machines and three of them burned down, can the other two go on?', 'lost-majority'],
    ['what happens when the log gets too big', 'snapshot'],
    ['how is a leader elected', 'random-timeouts'],
    ['What if a vote arrives after the election is over?', 'late-replies'],
    ['When do I reset votedFor?', 'clear-vote'],
    ['Is Paxos just 2PC?', 'two-phase-commit'],
    ['Do more servers give more throughput?', 'more-nodes'],
  ])('for "%s" is %s', (typed, name) => {
    expect(findFirst(typed)).toBe(`question:why/${name}`);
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

describe('a question that describes a situation', () => {
  it('has its answer among the first three results in at least 80% of the cases', () => {
    const misses = SITUATIONS.filter(
      ([typed, ...answers]) =>
        !searchHelp(index, typed, 3).some(({ id }) => answers.includes(id.replace('question:why/', ''))),
    );
    expect(misses.length, misses.join('; ')).toBeLessThanOrEqual(0.2 * SITUATIONS.length);
  });

  it('fits the same demonstrations whatever its nodes and slots are called', () => {
    const [first, ...others] = [
      'Node 3 lacks slot 4. May node 3 execute slot 5?',
      'Node 12 lacks slot 700. May node 12 execute slot 701?',
      'Node B lacks slot i. May node B execute slot j?',
      'Node S2 lacks slot 2. May node S2 execute slot 3?',
    ].map((typed) => index.demonstrations.search(typed));
    expect(first[0].demonstration.name).toBe('why/gaps');
    for (const found of others) expect(found).toEqual(first);
  });
});

describe('the words of the protocols', () => {
  const find = (typed) => searchHelp(index, typed, 8).map(({ id }) => id);

  it.each(['what is a sequence number', 'round in paxos', 'proposal numbers'])(
    'find the ballot for %s',
    (typed) => {
      expect(find(typed)).toContainEqual(expect.stringMatching(/#.*ballot/));
    },
  );

  it('keep their other meanings', () => {
    for (const typed of ['rounds of an election', 'one round trip in Paxos'])
      expect(addGlossaryTerms(index.synonyms, typed)).toBe(typed);
  });

  it('do not match a word that only has the same stem', () => {
    expect(find('what is leader completeness')).not.toContain('command-line#tab-completion');
  });
});

describe('a subject that Help does not have', () => {
  it.each([
    ['What is the difference between Raft and ZAB?', 'ZAB'],
    ['How does Fast Paxos save a round trip?', 'Fast Paxos'],
    ['how does epaxos order commands', 'epaxos'],
    ['What is the CAP theorem?', 'CAP theorem'],
    ['Paxos vs Snowflake', 'Snowflake'],
    ['How does hashgraph differ from consensus?', 'hashgraph'],
    ['What is a flotilla in Raft?', 'flotilla'],
  ])('is named, and no demonstration comes first: %s', (typed, subject) => {
    expect(findMissingSubject(index, typed)).toBe(subject);
    expect(searchHelp(index, typed, 1)[0]?.demonstration).toBeUndefined();
  });

  it('is no protocol that the manual describes', () => {
    expect([...index.sections.values()].flatMap(({ text }) => findOtherProtocol(text) ?? [])).toEqual([]);
  });

  it('is not reported for a question that Help answers', () => {
    const answered = [
      ...[...QUERIES, ...SITUATIONS].map(([typed]) => typed),
      ...listWhyEntries().flatMap(({ title, wordings }) => [title, ...wordings]),
      ...Array.from(index.sections.values(), ({ title }) => title),
      'How fast is Paxos?',
      'What is an aceptor?',
      'What is a quor',
      'What is the rationale for the no-op?',
      'Alice and Bob both think that they are the leader',
    ];
    expect(answered.filter((typed) => findMissingSubject(index, typed) !== undefined)).toEqual([]);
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
    expect(find('How does Fast Paxos save a round trip?')).toEqual([]);
    expect(findScenarioGroups(scenarios, 'livelock proposer', 'raft')).toEqual([]);
  });
});
