/** The options of `raft-node.ts`: styles in which it stays correct, and the mistakes that the stages must find. */

/** The ways to number a log, besides the paper's. */
export const NUMBERINGS = [
  'from-0',
  'placeholder-at-1',
  'length-in-votes',
  'length-in-votes-and-commits',
  'from-0-with-lengths',
  'from-0-never-negative-in-votes',
  'length-in-appends',
] as const;
export type Numbering = (typeof NUMBERINGS)[number];

export const VARIANTS = [
  ...NUMBERINGS,
  'pre-vote',
  'check-quorum',
  'no-op',
  'read-index',
  'batching',
  'one-entry-per-message',
  'empty-heartbeats',
  'fast-backtracking',
  'reordered-sends',
  'no-in-reply-to',
  'no-forwarding',
  'short-timeouts',
  'paper-timeouts',
  'long-timeouts',
] as const;
export type Variant = (typeof VARIANTS)[number];

/** Together, these correct programs have every variant. */
export const CORRECT_PROGRAMS: readonly (readonly Variant[])[] = [
  ['paper-timeouts'],
  ...NUMBERINGS.map((numbering) => [numbering]),
  ['short-timeouts', 'fast-backtracking', 'no-forwarding'],
  ['pre-vote', 'no-op', 'read-index', 'empty-heartbeats', 'length-in-votes'],
  ['pre-vote', 'check-quorum', 'no-op', 'one-entry-per-message', 'paper-timeouts'],
  ['batching', 'reordered-sends', 'no-in-reply-to', 'placeholder-at-1'],
  ['long-timeouts', 'batching'],
];

export interface ExpectedFailure {
  readonly stage: string;
  /** Matches the first finding, as `rule: text`, or else the stage's reason. It must also match each cause. */
  readonly says: RegExp;
  /** The variant without which the mistake has no effect. */
  readonly needs?: Variant;
}

/** The messages do not show what a node has applied, so several mistakes have only this symptom. */
const MISSED_WRITE = /^linearizability.*missed a committed write/;

export const MISTAKES = {
  // Maelstrom’s protocol
  'wrong-echo': { stage: 'echo', says: /must answer echo with the same/ },
  // Figure 2, State
  'saves-nothing': { stage: 'remembers', says: /did not save|kept nothing/ },
  'saves-late': { stage: 'remembers', says: /did not save its log/ },
  'forgets-term': { stage: 'remembers', says: /did not save its term/ },
  'forgets-vote': { stage: 'remembers', says: /did not save its term and vote/ },
  'forgets-log': { stage: 'remembers', says: /did not save its log/ },
  'voter-saves-nothing': { stage: 'remembers', says: /did not save its term and vote/ },
  'candidate-saves-nothing': { stage: 'remembers', says: /did not save its term/ },
  'leader-saves-nothing': { stage: 'remembers', says: /did not save its log/ },
  'hangs-after-restart': { stage: 'remembers', says: /did not answer init.*loads its saved state/ },
  'keeps-match-index': { stage: 'second-term', says: /reset matchIndex|earlier term/ },
  // Figure 2, AppendEntries RPC
  'accepts-old-term': { stage: 'deposed', says: /^refuses-old-terms.*AppendEntries/ },
  'no-prev-index-check': { stage: 'behind', says: /^checks-previous-entry/ },
  // If a late AppendEntries of the deposed leader reaches the node, it may have the entry, so the rule cannot accuse
  // it. The stage's last read then shows the mistake.
  'no-prev-term-check': {
    stage: 'conflicts',
    says: /^checks-previous-entry|^linearizability.*missed a committed write/,
  },
  'accepts-every-heartbeat': { stage: 'conflicts', says: MISSED_WRITE },
  'never-truncates': { stage: 'conflicts', says: /conflict/ },
  'keeps-entries-after-conflict': { stage: 'conflicts', says: /conflict/ },
  'always-truncates': { stage: 'late', says: /outdated AppendEntries/ },
  'appends-duplicates': { stage: 'late', says: /twice/ },
  'commits-past-request': {
    stage: 'conflicts',
    says: MISSED_WRITE,
    needs: 'empty-heartbeats',
  },
  // Figure 2, RequestVote RPC, and §5.4.1
  'votes-in-old-term': { stage: 'one-vote', says: /^refuses-old-terms.*vote/ },
  'votes-twice': { stage: 'one-vote', says: /had already voted/ },
  'does-not-record-vote': { stage: 'one-vote', says: /had already voted/ },
  'heartbeat-clears-vote': { stage: 'one-vote', says: /had already voted/ },
  'votes-for-any-log': { stage: 'behind', says: /^votes-for-recent-log/ },
  'compares-only-last-term': { stage: 'behind', says: /^votes-for-recent-log/ },
  'compares-only-length': { stage: 'conflicts', says: /^votes-for-recent-log/ },
  'accepts-term-or-length': { stage: 'conflicts', says: /^votes-for-recent-log/ },
  'needs-term-and-length': { stage: 'conflicts', says: /kept refusing to vote .* A shorter log/ },
  'refuses-equal-log': { stage: 'elects', says: /equal/ },
  'reports-current-term': { stage: 'behind', says: /^reports-own-log/ },
  'reports-commit-index': { stage: 'inherits', says: /last entry/ },
  // Figure 2, Rules for all servers
  'applies-only-last-entry': { stage: 'conflicts', says: MISSED_WRITE },
  'applies-uncommitted-entries': { stage: 'second-term', says: MISSED_WRITE },
  'ignores-term-in-replies': {
    stage: 'deposed',
    says: /kept sending AppendEntries.*higher term in any reply/,
  },
  'no-timer-after-leading': { stage: 'deposed', says: /heartbeats stopped.*no vote request/ },
  'stays-leader': { stage: 'deposed', says: /^elected-by-majority/ },
  'never-clears-vote': { stage: 'elects', says: /vote again in each new term/ },
  // Figure 2, Followers and Candidates
  'follower-never-times-out': { stage: 'elects', says: /sent no vote request/ },
  'no-timer-reset': { stage: 'elects', says: /reset its election timer/ },
  'leader-times-out': { stage: 'elects', says: /leader must stop its election timer/ },
  'refusal-restarts-timer': { stage: 'conflicts', says: /rightly refused .* restarting its election timer/ },
  'candidate-never-times-out': { stage: 'elects', says: /did not ask again/ },
  'retries-in-same-term': { stage: 'elects', says: /new term/ },
  'forgets-own-vote': { stage: 'one-vote', says: /already voted for itself/ },
  'does-not-count-own-vote': { stage: 'elects', says: /its own vote/ },
  'wins-with-minority': { stage: 'votes', says: /2 of the 3 votes/ },
  'counts-votes-twice': { stage: 'votes', says: /more than once/ },
  'counts-old-votes': { stage: 'votes', says: /During this election, it received a vote from/ },
  'keeps-earlier-votes': { stage: 'votes', says: /earlier/ },
  'counts-refusals': { stage: 'behind', says: /refus/ },
  // Figure 2, Leaders, and §5.4.2
  'no-heartbeats': { stage: 'elects', says: /must send heartbeats/ },
  'answers-before-commit': { stage: 'replicates', says: /only two of the five nodes/ },
  'commits-early': { stage: 'replicates', says: /only 2 of the 3 nodes/ },
  'does-not-count-itself': { stage: 'replicates', says: /With the leader itself, 3 of 5 nodes/ },
  'waits-for-all': { stage: 'replicates', says: /With the leader itself, 3 of 5 nodes/ },
  'never-backtracks': { stage: 'behind', says: /nextIndex/ },
  'match-index-from-own-log': { stage: 'late', says: /^committed-by-majority/ },
  'counts-old-replies': { stage: 'second-term', says: /earlier term/ },
  'commits-old-term': { stage: 'figure-8', says: /Figure 8/ },
  'checks-term-of-last-entry': { stage: 'old-entry', says: /^committed-by-majority.*Figure 8/ },
  'drops-uncommitted-entries': { stage: 'inherits', says: /^leader-append-only/ },
  // §8, Client interaction
  'new-leader-throws': { stage: 'inherits', says: /^The write .* did not succeed within 30 s/ },
  'forwards-to-itself': { stage: 'replicates', says: /kept forwarding client requests to itself/ },
  'ignores-cas': { stage: 'replicates', says: /^The compare-and-set .* did not succeed/ },
  'checks-cas-early': { stage: 'replicates', says: /^linearizability.*cas/ },
  'followers-read-locally': { stage: 'behind', says: /^linearizability/ },
  'reads-locally': { stage: 'deposed', says: /^linearizability.*leader/ },
  'reads-locally-when-idle': { stage: 'deposed', says: /^linearizability.*leader/ },
  'reads-before-own-commit': { stage: 'inherits', says: /^linearizability/, needs: 'read-index' },
  'fails-pending-writes': { stage: 'figure-8', says: /answered with error 11/ },
  'answers-by-index': {
    stage: 'conflicts',
    says: /result of (that|another) entry|must answer write with the type/,
  },
} as const satisfies Record<string, ExpectedFailure>;
export type Mistake = keyof typeof MISTAKES;
