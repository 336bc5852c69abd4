/** Finds the first decision in which two runs of the same steps differ, and says what each rule does there. */
import type { ChangedRules } from '../../consensus/changed-rules/catalog.ts';
import { formatList } from '../../text/words.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getQuorumSize, MAJORITY_QUORUMS, type Quorums } from '../../trace/model/quorums.ts';
import type { Decision, DecisionOf, Holder, Value } from './decisions.ts';

export interface Difference {
  /** Both runs have this many decisions in common. */
  readonly at: number;
  /** The decision, from whichever run made it first. */
  readonly decision: Decision;
  /** What the node knew. */
  readonly situation: string;
  /** What each rule does. */
  readonly verdicts: string;
}

export interface RuleContext {
  readonly words: ProtocolVocabulary;
  readonly rules: ChangedRules;
  readonly quorums: Quorums;
}

type Sentences = readonly [situation: string, verdicts: string];

export function findDifference(
  changed: readonly Decision[],
  standard: readonly Decision[],
  context: RuleContext,
): Difference | undefined {
  let at = 0;
  while (at < changed.length && identify(changed[at]) === identify(standard[at])) at++;
  const [own, other] = [changed[at], standard[at]];
  // The runs were identical so far. If one decision is earlier, the other run lacks it. A refusal has the most facts.
  const isSimultaneous = own?.atNs === other?.atNs;
  const isOwn = isSimultaneous
    ? other?.kind !== 'reject'
    : (own?.atNs ?? Infinity) < (other?.atNs ?? Infinity);
  const decision = isOwn ? own : other;
  if (decision === undefined) return undefined;
  const rival = isSimultaneous && own?.kind === other?.kind ? other : undefined;
  const [situation, verdicts] = describe(decision, isOwn, rival, context);
  return { at, decision, situation, verdicts };
}

function identify(decision: Decision | undefined): string {
  if (decision === undefined) return '';
  const { kind, node, owner, term } = decision;
  const values = 'values' in decision ? decision.values.map((value) => [value.index, value.term]) : [];
  return JSON.stringify([kind, node, owner, term, values, 'isGranted' in decision && decision.isGranted]);
}

/**
 * @param isOwn True if the run with the changed rule made the decision, and false if the standard run did.
 * @param rival What the standard rule decided instead, if it is a decision of the same kind.
 */
function describe(
  decision: Decision,
  isOwn: boolean,
  rival: Decision | undefined,
  context: RuleContext,
): Sentences {
  if (decision.kind === 'vote') return describeVote(decision, decision.isGranted === isOwn, context);
  if (decision.kind === 'win') return describeWin(decision, isOwn, context);
  if (decision.kind === 'reject') return describeRejection(decision, !isOwn, context);
  if (decision.kind === 'propose' && rival?.kind === 'propose')
    return describeAdoption(decision, rival, context);
  if (decision.kind === 'commit')
    return describeCommit(decision, isOwn, rival?.kind === 'commit' ? rival : undefined, context);
  if (decision.kind === 'campaign' && context.rules.timeout !== undefined)
    return [
      '',
      `With your timeout, ${decision.node} starts its election ${isOwn ? 'earlier' : 'later'} than with the standard one.`,
    ];
  if (decision.kind === 'read')
    return [`A client reads from ${decision.node}.`, contrast(isOwn, 'lets it answer', 'makes it wait')];
  return ['', `From here on, ${decision.node} acts differently with your rule than with the standard rule.`];
}

/** @param object What the first verb refers to. The second one gets a pronoun. */
function contrast(isYes: boolean, yes: string, no: string, object?: string): string {
  const [own, standard] = isYes ? [yes, no] : [no, yes];
  return object === undefined
    ? `Your rule ${own}, and the standard rule ${standard}.`
    : `Your rule ${own} ${object}, and the standard rule ${standard} it.`;
}

/** Returns a phrase such as "ends with x=red (entry 2, term 1)". */
export function describeLogEnd(log: Holder['log']): string {
  const last = log.get(Math.max(...log.keys()));
  return last === undefined ? 'is empty' : `ends with ${last.name} (entry ${last.index}, term ${last.term})`;
}

function describePromised(promised: number, asked: number, { words }: RuleContext): string {
  if (promised === 0) return 'has promised nothing';
  return promised === asked
    ? 'has promised this ballot'
    : `has promised the ${promised > asked ? 'higher' : 'lower'} ${words.named(promised)}`;
}

function describeVote(
  { node, owner, term, log, candidate, promised }: DecisionOf<'vote'>,
  isGranted: boolean,
  context: RuleContext,
): Sentences {
  const { words } = context;
  const situation = words.promised
    ? `${owner} asks ${node}, which ${describePromised(promised, term, context)}, for a promise for ${words.named(term)}.`
    : `${owner} asks ${node} for a vote in term ${term}. The log of ${owner} ${describeLogEnd(candidate)}, and that of ${node} ${describeLogEnd(log)}.`;
  return [situation, contrast(isGranted, 'grants', 'refuses', `the ${words.vote}`)];
}

function describeWin(
  { node, term, voters, nodes }: DecisionOf<'win'>,
  isOwn: boolean,
  { words, quorums }: RuleContext,
): Sentences {
  const needed = getQuorumSize(nodes, (isOwn ? MAJORITY_QUORUMS : quorums).elect);
  const from = voters.length === 1 ? 'its own' : `from ${formatList(voters.map((voter) => voter.node))}`;
  return [
    `${node} has ${voters.length} of ${nodes} ${words.votes} in ${words.named(term)} (${from}).`,
    isOwn
      ? `That is enough for your rule, and the standard rule needs ${needed}.`
      : `Your rule needs ${needed}, and for the standard rule that is enough.`,
  ];
}

function describeRejection(
  { node, owner, term, log, promised, body }: DecisionOf<'reject'>,
  isAccepted: boolean,
  context: RuleContext,
): Sentences {
  const { prevLogIndex = 0, prevLogTerm } = body;
  const held = log.get(prevLogIndex);
  const { named, promised: isPaxos } = context.words;
  const accepted = [...log.values()].at(-1);
  const earlier =
    accepted && context.rules.accept?.includes('accepted')
      ? ` and has accepted ${accepted.name} in ${named(accepted.ballot)}`
      : '';
  const situation = isPaxos
    ? `The Accept of ${owner} for ${named(term)} reaches ${node}, which ${describePromised(promised, term, context)}${earlier}.`
    : held === undefined
      ? `${owner} asks ${node} to append at the start of its log.`
      : `${owner} asks ${node} to continue after entry ${prevLogIndex}, which has term ${prevLogTerm} on ${owner}. On ${node}, that entry is ${held.name} from term ${held.term}.`;
  return [situation, contrast(isAccepted, 'accepts', 'rejects', 'the message')];
}

function describeAdoption(
  own: DecisionOf<'propose'>,
  standard: DecisionOf<'propose'>,
  { words }: RuleContext,
): Sentences {
  const index = own.values[0]?.index ?? 0;
  const reports = own.voters.flatMap(({ node, log }) => {
    const value = log.get(index);
    const verb = node === own.node ? `${node} itself has` : `${node} reports`;
    return value ? `${verb} ${value.name} from ${words.named(value.ballot)}` : `${verb} nothing`;
  });
  return [
    `For slot ${index}, ${formatList(reports)}.`,
    `Your rule proposes ${own.values[0]?.name}, and the standard rule proposes ${standard.values[0]?.name}, which has the highest ballot.`,
  ];
}

function describeCommit(
  decision: DecisionOf<'commit'>,
  isOwnFirst: boolean,
  rival: DecisionOf<'commit'> | undefined,
  context: RuleContext,
): Sentences {
  const lastOf = ({ values }: DecisionOf<'commit'>): Value => values.reduce((_, value) => value);
  // If both rules commit, they differ in the one that commits more.
  const isOwn = rival === undefined ? isOwnFirst : lastOf(decision).index > lastOf(rival).index;
  const further = rival === undefined || isOwn ? decision : rival;
  const { node, owner, term, copies, body, nodes } = further;
  const { name, index, term: entryTerm } = lastOf(further);
  const { words, quorums } = context;
  if (node !== owner) {
    const matched = (body.prevLogIndex ?? 0) + (body.entries?.count ?? 0);
    return [
      `${node} has ${name} as entry ${index}. It hears from ${owner} that ${describePrefix(body.leaderCommit ?? 0)} committed. That message ${matched < index ? 'does not show' : 'shows'} that ${owner} has the same entry ${index}.`,
      isOwn
        ? `Your rule commits ${name} on ${node}, and the standard rule does not.`
        : `Your rule does not commit ${name} on ${node}, and the standard rule does.`,
    ];
  }
  const needed = getQuorumSize(nodes, (isOwn ? MAJORITY_QUORUMS : quorums).commit);
  const count = `${copies} of ${nodes} nodes ${copies === 1 ? 'has' : 'have'}`;
  const situation = `${node} knows that ${count} ${words.promised ? 'accepted ' : ''}${name}`;
  const commits = words.promised ? 'counts it as chosen' : 'commits it';
  if (copies < needed) return [`${situation}.`, contrast(isOwn, commits, `needs ${needed}`)];
  if (entryTerm === term || words.promised) return [`${situation}.`, contrast(isOwn, commits, 'waits')];
  return [
    `${situation}, which is from term ${entryTerm}, while it leads term ${term}.`,
    contrast(isOwn, commits, isOwn ? `waits for an entry of term ${term}` : 'waits'),
  ];
}

function describePrefix(last: number): string {
  return last === 0 ? 'no entry is' : last === 1 ? 'entry 1 is' : `entries 1 to ${last} are`;
}
