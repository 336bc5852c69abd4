/** Reads what the remarks on Paxos acceptors say. */
import { refuseFact, type PlacedFact } from '../../../scenarios/given-logs/pasted/cluster-size.ts';
import { toPhrases, type Grammar } from '../../../scenarios/given-logs/pasted/remarks.ts';
import { toWordSet } from '../../../scenarios/given-logs/pasted/vocabulary.ts';
import { COUNT, DOWN, parseCount, UNKNOWN, UP } from '../../../scenarios/given-logs/pasted/words.ts';
import { BALLOT, SILENT, VALUE } from './words.ts';

const REPLY = 'repl(?:y|ies|ied)|respon(?:ds?|ded|ses?)|answer(?:s|ed)';
const SOME = String.raw`(?: of them| (?:of the )?acceptors)?`;
const PROPOSER_ID = String.raw`(?: P\d*\b)?`;

export const PAXOS_GRAMMAR: Grammar = {
  phrases: toPhrases([
    String.raw`(?:the )?(?:other|remaining) (?:(?<absent>${COUNT}) ?)?(?:acceptors? )?(?:(?:are|is|have|has) )?(?:${SILENT}|${DOWN}|${UNKNOWN})|the others (?:are |have )?(?:${SILENT}|${DOWN}|${UNKNOWN})`,
    String.raw`(?<absent>${COUNT})${SOME} (?:(?:are|is|have|has) )?(?:${SILENT}|${DOWN}|${UNKNOWN})`,
    String.raw`(?<absent_>)(?:then )?(?:${SILENT}|${DOWN})|(?<unknown>${UNKNOWN})|${UP}`,
    String.raw`(?:only )?(?<replies>${COUNT})${SOME} (?:have |has )?(?:${REPLY}|promises)(?: to (?:a|the|its) prepare(?! ?[(\d]))?`,
    String.raw`out of(?= (?:${COUNT}) acceptors)|(?:can )?(?:only )?(?<reply>reach(?:es)?)`,
    String.raw`(?:(?:receiv(?:es|ed)|gets|got|collect(?:s|ed)) (?:back )?)(?:(?:the|these|following) )*(?:(?<replies>${COUNT}) )?(?<reply>${REPLY}|promises)(?: from (?:only )?(?<replies_>${COUNT})(?! of (?:the )?(?:${COUNT}))${SOME})?`,
    String.raw`(?<reply>hears?|heard|contacts|${REPLY})(?: back)?(?: from (?:only )?(?<replies>${COUNT})(?! of (?:the )?(?:${COUNT}))${SOME})?`,
    String.raw`(?:(?:starts|begins|sends|issues|picks|chooses|tries) (?:(?:a|an|the|new) )*)?(?:prepare(?: request| message)?(?: (?:with|for))?(?: (?:ballot|n))?|ballot|round|proposal(?: number)?|\bn)(?: number)?[ (=]+(?<nextBallot>${BALLOT})(?<=(?:propos|prepare|starts|begins|sends|issues|picks|chooses|tries).*|^ ?(?:ballot|round|proposal number) [\w.]+)`,
    String.raw`(?:wants|wishes|would like) to propose (?:(?:the|its|own|value) )*(?:${VALUE})|(?:own|preferred|initial) value (?:is )?(?:${VALUE})`,
    String.raw`(?:${COUNT}) (?:proposers?|learners?)`,
    String.raw`(?<![(<[.])(?:(?:new|next|another) )?proposer(?!\.\w)${PROPOSER_ID}|(?:starts|begins) (?:a new (?:ballot|round)|phase (?:1|one))|arrives|comes along`,
    String.raw`(?:ballots?|proposal numbers?) (?:are|is) (?:(?:a|pairs?|of|written|as) )*\(?round(?: number)?(?:, ?|\.| and )(?:(?:proposer|server|node|process)(?:[ _]?id)?|p?id)`,
    String.raw`(?:slot|instance|log entry) \d+(?=:?$)`,
  ]),
  legendWords: toWordSet(`
    accepted accept accepts promised promise promises prepare prepares proposal proposals ballot ballots value values highest last latest
    message messages request requests granted order
  `),
  questionWords: toWordSet(`
    value values chosen choose decided learned learnt learn propose proposes proposed proposer proposers proposal proposals send sends sent carry adopt pick
    accept accepts accepted promise promises promised prepare ballot ballots round number phase quorum quorums step steps message messages request requests
    hears contacts reply replies respond responds own different other another second first decision decide agree issue issues
  `),
  examples: '“There are five acceptors” or “A3 is down”',
};

/**
 * Refuses the facts that do not fit the rows. The others change no verdict: an acceptor that is down keeps its state,
 * and the answer lists what a proposer must send for each quorum that can reply.
 *
 * @param isUnknown For each acceptor, whether the question leaves out its state.
 */
export function checkFacts(
  facts: readonly PlacedFact[],
  isUnknown: readonly boolean[],
  hasSize: boolean,
): void {
  const unknown = isUnknown.filter(Boolean).length;
  for (const fact of facts) {
    const { kind, value, nodes } = fact;
    const isReply = kind === 'reply' || kind === 'replies';
    if (isReply && nodes.length === 0 && !hasSize && unknown === 0)
      refuseFact(
        fact,
        'is about replies, but the text does not say how many acceptors there are. Add a sentence such as “There are five acceptors”.',
      );
    if (
      isReply &&
      (nodes.some((node) => isUnknown[node]) ||
        (kind === 'replies' && parseCount(value) > isUnknown.length - unknown))
    )
      refuseFact(fact, 'counts a reply that has no line.');
    if (kind === 'unknown' && (nodes.length === 0 || nodes.some((node) => !isUnknown[node])))
      refuseFact(fact, 'does not fit the lines of the acceptors. Write “?” for a state that is unknown.');
    if (
      kind === 'absent' &&
      nodes.length === 0 &&
      (unknown === 0 || (value !== '' && parseCount(value) !== unknown))
    )
      refuseFact(fact, 'does not say which acceptor it is about. Name it, as in “A3 is down”.');
    if (
      kind === 'nextBallot' &&
      nodes.length > 0 &&
      !facts.some((one) => one.source === fact.source && one.kind === 'reply')
    )
      refuseFact(fact, 'may be a step of an acceptor. Write it on the line of that acceptor.');
  }
}
