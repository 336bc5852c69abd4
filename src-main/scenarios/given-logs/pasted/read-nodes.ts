/** Reads what the remarks on Raft logs say about the nodes. */
import { GIVEN_LOGS_MAX, GIVEN_TERM_MAX, toNodeId, type LogTerms } from '../given-logs.ts';
import { getLastEntry, type GivenNode, type LastEntry, type LogsQuestion } from '../given-nodes.ts';
import { checkParts, completeCluster, refuseFact, type PlacedFact } from './cluster-size.ts';
import { toPhrases, type Fact, type Grammar } from './remarks.ts';
import { toWordSet } from './vocabulary.ts';
import { DOWN, LAST_INDEX, LAST_TERM, UNKNOWN, UP } from './words.ts';

const IS = '(?: is| of| at)?[ :=]*';
const BOTH = String.raw`[ ,;]+(?:(?:and|in|at|with|from|of|has) )*`;
const LAST_ENTRY = String.raw`(?:last (?:log )?entry|ends?|ending)\b[^\d,]{0,24}?`;

export const RAFT_GRAMMAR: Grammar = {
  phrases: toPhrases([
    String.raw`(?:${LAST_ENTRY})?index${IS}(?<lastIndex>\d+)${BOTH}term${IS}(?<lastTerm>\d+)`,
    String.raw`(?:${LAST_ENTRY})?term${IS}(?<lastTerm>\d+)${BOTH}index${IS}(?<lastIndex>\d+)`,
    String.raw`${LAST_INDEX}${IS}(?<lastIndex>\d+)|(?<lastIndex_>\d+) entries`,
    String.raw`(?:${LAST_TERM}|${LAST_ENTRY}term)${IS}(?<lastTerm>\d+)`,
    String.raw`(?:current[ _]?)?term${IS}(?<term>\d+)`,
    String.raw`(?:commit(?:ted)?(?:[ _]?index)?|committed (?:up to|through)(?: index)?)${IS}(?<commitIndex>\d+)`,
    String.raw`(?:index|entry|entries (?:1 to|up to(?: index)?)) (?<commitIndex>\d+) (?:is|are) committed`,
    String.raw`(?:(?:last )?(?:log ?)?(?<order>index|term))(?: ?[,./:@] ?| and (?:the )?)(?:last )?(?:log ?)?(?!\k<order>)(?:index|term)`,
    String.raw`(?:only (?:the |its )?)?(?<onlyLast>last (?:log )?entr(?:y|ies))(?: of (?:each|every))?`,
    String.raw`(?<noLeader>no (?:current )?leader|all (?:\w+ ){0,2}are followers)|(?:new |leader )*election (?:starts|begins|is held)|leader election|(?:a )?new leader (?:must be|is to be) elected`,
    String.raw`(?:(?:new|elected|newly) )*(?<role>leader|follower|candidate)s?(?: for this term)?`,
    // A leader that has crashed led until then.
    String.raw`was(?= (?:the )?leader\b.*\b(?:${DOWN})\b)`,
    String.raw`(?<role>leads)|wants to (?:become|be) (?:the )?(?:new )?leader|(?:requests|asks for) votes|times out|(?:starts|calls) an election|${UP}`,
    `(?<isDown>${DOWN})|(?<unknown>${UNKNOWN})`,
  ]),
  legendWords: toWordSet('term terms entry entries created'),
  questionWords: toWordSet(`
    win wins won winner winners elect elected electable leader leaders candidate candidates follower followers vote votes voted voting grant grants
    accept accepts accepted reject rejects refuse refuses request requests requestvote term terms index indexes indices entry entries commit commits committed applied
    overwrite overwritten lost survive survives truncated most more first timeout time times runs last highest longest
  `),
  examples: '“S1 is down” or “S1 is the leader of term 3”',
};

/** What the line of a node gives. Both are absent if its log is unknown, or if a remark gives its last entry. */
export interface ListedNode {
  readonly log?: LogTerms;
  readonly last?: LastEntry;
}

export function readNodes(
  listed: readonly ListedNode[],
  labels: { readonly names: readonly string[]; readonly firstIndex: number },
  remarked: readonly Fact[],
): LogsQuestion {
  const cluster = completeCluster(labels.names, remarked, {
    noun: 'node',
    prefix: 'n',
    sizeMax: GIVEN_LOGS_MAX,
  });
  checkParts(cluster.facts);
  const facts = cluster.facts.flatMap((fact) => placeFact(fact, cluster.facts));
  const nodes = cluster.names.map((name, at) =>
    readNode(
      listed[at] ?? {},
      facts.filter(({ nodes: some }) => some.includes(at)),
      { name: name || toNodeId(at), firstIndex: labels.firstIndex },
    ),
  );
  const general = facts.filter((fact) => fact.nodes.length === 0);
  for (const fact of facts) checkFact(fact, nodes);
  const [term, commitIndex] = ['term', 'commitIndex'].map((kind) => findNumber(general, kind));
  return {
    names: cluster.names,
    firstIndex: labels.firstIndex,
    nodes: nodes.map((node) => (term === undefined ? node : { term, ...node })),
    ...(commitIndex !== undefined && { commitIndex }),
  };
}

/** A sentence on "the leader" is about the node that another remark calls so. */
function placeFact(fact: PlacedFact, facts: readonly PlacedFact[]): PlacedFact[] {
  const isLeader = ({ kind, value }: PlacedFact): boolean => kind === 'role' && /^lead/i.test(value);
  const role = facts.find(
    ({ kind, source, nodes }) => kind === 'role' && source === fact.source && nodes.length === 0,
  );
  if (fact.nodes.length > 0 || role === undefined) return [fact];
  const leaders = [...new Set(facts.filter(isLeader).flatMap(({ nodes }) => nodes))];
  if (leaders.length !== 1)
    refuseFact(fact, 'does not say which node is the leader. Name it, as in “S1 is the leader”.');
  if (fact.kind === 'role') return [];
  return [isLeader(role) ? { ...fact, nodes: leaders } : { ...fact, kind: 'unplaced' }];
}

function readNode(
  { log, last: pair }: ListedNode,
  facts: readonly PlacedFact[],
  { name, firstIndex }: { name: string; firstIndex: number },
): GivenNode {
  const [lastIndex, lastTerm, term, commitIndex] = ['lastIndex', 'lastTerm', 'term', 'commitIndex'].map(
    (kind) => findNumber(facts, kind),
  );
  const given =
    lastIndex !== undefined && lastTerm !== undefined ? { index: lastIndex, term: lastTerm } : pair;
  const last = log ? getLastEntry(log, firstIndex) : given;
  for (const fact of facts) {
    if (fact.kind === 'unknown' && last) refuseFact(fact, `contradicts the log of ${name}.`);
    if (fact.kind !== 'lastIndex' && fact.kind !== 'lastTerm') continue;
    if (last === undefined)
      refuseFact(fact, 'needs both the index and the term, as in “last index 6, last term 2”.');
    if (Number(fact.value) !== (fact.kind === 'lastIndex' ? last.index : last.term))
      refuseFact(fact, `contradicts the log of ${name}.`);
    if (last.term === 0 && last.index > 0)
      refuseFact(fact, 'has an entry of term 0, but the first term is 1.');
    if (!log && firstIndex !== 1)
      refuseFact(fact, 'cannot be compared with logs that do not start at index 1.');
  }
  const role = findValue(facts, 'role', (value) => value.toLowerCase().replace('leads', 'leader'));
  return {
    ...(log && { log }),
    ...(last && { last }),
    ...((role === 'leader' || role === 'candidate') && { role }),
    ...(term !== undefined && { term }),
    ...(commitIndex !== undefined && { commitIndex }),
    ...(facts.some(({ kind }) => kind === 'isDown') && { isDown: true }),
  };
}

function checkFact(fact: PlacedFact, nodes: readonly GivenNode[]): void {
  const { kind } = fact;
  const leaders = nodes.filter(({ role }) => role === 'leader');
  const isGeneral = ['term', 'commitIndex', 'order', 'onlyLast', 'noLeader'].includes(kind);
  if (!isGeneral && fact.nodes.length === 0)
    refuseFact(fact, 'does not say which node it is about. Name it, as in “S1 is down”.');
  if (kind === 'noLeader' && leaders.some(({ isDown }) => !isDown))
    refuseFact(fact, 'contradicts another remark.');
  if (
    kind === 'onlyLast' &&
    nodes.some(({ log }, at) => log?.length && (fact.nodes.length === 0 || fact.nodes.includes(at)))
  )
    refuseFact(
      fact,
      'needs the index and the term of each last entry, as in “S1: last index 6, last term 2”.',
    );
  if (
    kind === 'role' &&
    /^lead/i.test(fact.value) &&
    leaders.length > 1 &&
    leaders.some(({ term }) => term === undefined)
  )
    refuseFact(fact, 'is not clear, because the text has several leaders. Give the term of each.');
  if (kind === 'term' && leaders.length > 0 && Number(fact.value) > GIVEN_TERM_MAX)
    refuseFact(fact, `is above the limit of term ${GIVEN_TERM_MAX}.`);
}

function findNumber(facts: readonly PlacedFact[], kind: string): number | undefined {
  return findValue(facts, kind, Number);
}

/** Refuses a second value of one kind. */
function findValue<Value>(
  facts: readonly PlacedFact[],
  kind: string,
  parse: (text: string) => Value,
): Value | undefined {
  const [first, ...others] = facts.filter((fact) => fact.kind === kind);
  const value = first && parse(first.value);
  const other = others.find((fact) => parse(fact.value) !== value);
  return other ? refuseFact(other, 'contradicts another remark.') : value;
}
