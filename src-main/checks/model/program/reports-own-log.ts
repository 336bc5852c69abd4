import { UNKNOWN_TERM } from '../log-runs.ts';
import type { InvariantRule, RuleContext, RuleHandlers } from '../rule.ts';
import { describeKeptEntry, describeLogEnd, type KeptEntries } from './kept-entries.ts';
import type { Leaderships } from './leaderships.ts';
import type { ObtainableEntries } from './obtainable-entries.ts';
import { INDEX_TOLERANCE, type SentMessages, type VoteRequest } from './sent-messages.ts';

/** Checks that the last entry in a vote request can be the end of the candidate's log (Raft §5.4.1). */
export class ReportsOwnLogRule implements InvariantRule {
  readonly id = 'reports-own-log';
  checked = 0;
  readonly follows;
  readonly on: RuleHandlers;
  readonly #watch: RuleContext;
  readonly #kept: KeptEntries;
  readonly #obtainable: ObtainableEntries;

  constructor(
    watch: RuleContext,
    messages: SentMessages,
    leaderships: Leaderships,
    kept: KeptEntries,
    obtainable: ObtainableEntries,
  ) {
    this.#watch = watch;
    this.#kept = kept;
    this.#obtainable = obtainable;
    this.follows = [messages, leaderships, kept, obtainable];
    this.on = {
      send: () => {
        const request = messages.latest;
        if (request?.type !== 'RequestVote' || !obtainable.isKnown(request.from)) return;
        if (leaderships.find(request.from, request.term)?.firstRequest !== request.sent) return;
        if (request.last > 0 && request.lastTerm === UNKNOWN_TERM) return;
        this.#checkNotTooRecent(request);
        this.#checkNotTooOld(request);
      },
    };
  }

  #checkNotTooRecent(request: VoteRequest): void {
    const { from, term, last, lastTerm, sent } = request;
    this.checked++;
    const obtained = this.#obtainable.findLast(from, lastTerm);
    if (last === 0 || (obtained !== undefined && last <= obtained + INDEX_TOLERANCE)) return;
    const contradiction =
      obtained === undefined
        ? 'it has neither received nor created an entry of that term. A vote request must carry the term of the last entry, not the current term'
        : `it has received the entries of that term only up to ${obtained}. A follower must not append an entry twice when an AppendEntries is repeated`;
    const sentence = `${from} asks for votes in term ${term} with a log that ${describeLogEnd(request)}, but ${contradiction}`;
    this.#watch.findings.report(this.id, sentence, sent, []);
  }

  #checkNotTooOld(request: VoteRequest): void {
    const { from, term, last, lastTerm, sent } = request;
    const kept = this.#kept.find(from);
    // A thread may send a request that it built before the node followed the leader of that term.
    if (kept === undefined || kept.leadership.term >= term) return;
    this.checked++;
    if (
      lastTerm > kept.term ||
      (last + INDEX_TOLERANCE >= kept.index && (lastTerm === kept.term || last === 0))
    )
      return;
    const requirement =
      last >= kept.index
        ? 'A follower must delete a conflicting entry and all entries after it'
        : 'A node must keep every committed entry, and a vote request must name the last entry of its log';
    const sentence = `${describeKeptEntry(from, kept)}, but asks for votes in term ${term} with a log that ${describeLogEnd(request)}. ${requirement}`;
    this.#watch.findings.report(this.id, sentence, sent, kept.proof);
  }
}
