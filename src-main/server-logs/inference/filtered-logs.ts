/** Recognises a log that may have passed through grep, and restores the facts that its remaining lines imply. */
import type { LogFact } from '../facts/facts.ts';
import type { FactLine, ServerLog } from '../reading/server-log.ts';
import { findUndecidedCandidacies } from './undecided-candidacies.ts';
import { BECOMES_FOLLOWER } from './unlogged-step-downs.ts';

/** The words that people search for. A complete log soon has a line with none of them. */
const SEARCH_WORDS =
  /lead|elect|raft|term|vote|became|entering|candidate|follower|warn|error|fail|fatal|panic|seal/i;
/** Many lines of a complete log have this word, so it shows a search only if every line has it. */
const COMMON_SEARCH_WORD = /peer/i;
const SAMPLED_LINES_MAX = 1_000;
/** etcd's Raft library logs its configuration and its role within this time before it logs its start. */
const START_LINES_US = 50_000;

const BEGIN: LogFact = { kind: 'begin' };
const START: LogFact = { kind: 'start', term: undefined, applied: undefined, last: undefined };
const BECOMES_LEADER: LogFact = { kind: 'role', to: 'leader', term: undefined };

export class FilterDetector {
  #lines = 0;
  #hasOtherLines = false;
  #lacksCommonWord = false;
  #isBeginning = false;
  #lacksStart = false;

  take(line: FactLine): void {
    // Reading a text is slow, and a log may begin with any number of warnings.
    const isSampled =
      this.#lines++ < SAMPLED_LINES_MAX || (line.facts.length === 0 && line.pattern === undefined);
    if (!this.#hasOtherLines && isSampled) this.#hasOtherLines = !SEARCH_WORDS.test(line.source.text);
    if (!this.#lacksCommonWord && isSampled)
      this.#lacksCommonWord = !COMMON_SEARCH_WORD.test(line.source.text);
    for (const fact of line.facts) {
      if (fact.kind === 'begin' || fact.kind === 'start') this.#isBeginning = fact.kind === 'begin';
      else if (this.#isBeginning && provesStart(fact)) this.#lacksStart = true;
    }
  }

  get mayBeFiltered(): boolean {
    return this.#lacksStart || !this.#hasOtherLines || !this.#lacksCommonWord;
  }
}

/** Returns the log with the starts and victories whose own lines are missing, or undefined if it has them all. */
export function addImpliedFacts(log: ServerLog): ServerLog | undefined {
  const implied = new Map([
    ...findImpliedStarts(log),
    ...findImpliedUnseals(log),
    ...findImpliedVictories(log),
    ...findImpliedStepDowns(log),
    ...findUndecidedCandidacies(log),
  ]);
  if (implied.size === 0) return undefined;
  return {
    ...log,
    hasImpliedFacts: true,
    *lines() {
      let index = 0;
      for (const line of log.lines()) {
        const facts = implied.get(index++);
        yield facts === undefined ? line : { ...line, facts };
      }
    },
  };
}

/** The position of a line in its log, and all its facts. */
type CompletedLine = [index: number, facts: LogFact[]];

/** Supplies the start of a Raft node if only that of its process is logged, and the reverse. */
function* findImpliedStarts(log: ServerLog): Generator<CompletedLine> {
  let index = -1;
  let begun: CompletedLine | undefined;
  let burst: { readonly atUs: number; readonly first: CompletedLine } | undefined;
  for (const { atUs, facts } of log.lines()) {
    index++;
    if (burst === undefined || atUs - burst.atUs > START_LINES_US)
      burst = { atUs, first: [index, [BEGIN, ...facts]] };
    if (facts.some(({ kind }) => kind === 'begin')) begun = [index, [...facts, START]];
    const isStart = facts.some(({ kind }) => kind === 'start');
    if (!isStart && !facts.some(provesStart)) continue;
    if (!isStart && begun !== undefined) yield begun;
    if (isStart && begun === undefined && log.system === 'etcd') yield burst.first;
    [begun, burst] = [undefined, undefined];
  }
}

/** Vault starts its Raft node before it reports that it is unsealed. */
function* findImpliedUnseals(log: ServerLog): Generator<CompletedLine> {
  if (log.product !== 'Vault') return;
  let index = -1;
  let isSealed = false;
  for (const { facts, source } of log.lines()) {
    index++;
    if (facts.some((fact) => fact.kind === 'stop' && fact.seal === 'done')) isSealed = true;
    else if (facts.some(({ kind }) => kind === 'start')) isSealed = false;
    else if (isSealed && source.text.includes('vault is unsealed')) {
      isSealed = false;
      yield [index, [...facts, START]];
    }
  }
}

/** A candidate of hashicorp/raft that counts a majority or replicates entries has become the leader. */
function* findImpliedVictories(log: ServerLog): Generator<CompletedLine> {
  if (log.system !== 'hashicorp/raft') return;
  let index = -1;
  let isCandidate = false;
  let victory: CompletedLine | undefined;
  for (const { facts } of log.lines()) {
    index++;
    for (const fact of facts) {
      if (fact.kind === 'role' || fact.kind === 'start') {
        const role = fact.kind === 'role' ? fact.to : 'follower';
        if (victory !== undefined && role !== 'leader') yield victory;
        [isCandidate, victory] = [role === 'candidate', undefined];
      } else if (isCandidate && fact.kind === 'follower') victory ??= [index, [BECOMES_LEADER, ...facts]];
      else if (isCandidate && fact.kind === 'status' && fact.quorum !== undefined)
        victory ??= [index, [...facts, BECOMES_LEADER]];
    }
  }
  if (victory !== undefined) yield victory;
}

/** A server that met a higher term, and logs no role before its next start, became a follower then. */
function* findImpliedStepDowns(log: ServerLog): Generator<CompletedLine> {
  if (log.system !== 'hashicorp/raft') return;
  let index = -1;
  let outranked: CompletedLine | undefined;
  for (const { facts } of log.lines()) {
    index++;
    for (const fact of facts) {
      if (fact.kind === 'start' && outranked !== undefined) yield outranked;
      if (fact.kind === 'start' || fact.kind === 'role') outranked = undefined;
      else if (fact.kind === 'because' && fact.isOutranked)
        outranked ??= [index, [...facts, BECOMES_FOLLOWER]];
    }
  }
}

/** True for the facts that only a Raft node that has started can log. */
function provesStart(fact: LogFact): boolean {
  if (fact.kind === 'role') return fact.to !== 'follower';
  return fact.kind === 'leader' || fact.kind === 'ask' || fact.kind === 'cast' || fact.kind === 'follower';
}
