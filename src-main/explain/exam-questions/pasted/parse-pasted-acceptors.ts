/** Reads the states or the steps of acceptors as people type or paste them, and says what was read. */
import { checkWhole } from '../../../scenarios/given-logs/pasted/check-whole.ts';
import { completeCluster, refuseFact } from '../../../scenarios/given-logs/pasted/cluster-size.ts';
import {
  checkSize,
  describeSkipped,
  PasteError,
  quote,
  quoteWhole,
  readPasted,
} from '../../../scenarios/given-logs/pasted/lines.ts';
import { readRemarks, type Fact } from '../../../scenarios/given-logs/pasted/remarks.ts';
import { NAME_CHARS_MAX } from '../../../scenarios/given-logs/pasted/words.ts';
import { shortenMiddle, spellCount, spellNumber } from '../../../text/words.ts';
import {
  ACCEPTOR_STEPS_MAX,
  ACCEPTORS_MAX,
  NO_BALLOT,
  type AcceptorLabels,
  type AcceptorState,
  type Ballot,
  type Step,
} from '../acceptors.ts';
import type { StepRows } from '../judge-steps.ts';
import { numberBallots, type BallotNumbering, type TypedBallot } from './number-ballots.ts';
import { checkFacts, PAXOS_GRAMMAR } from './read-remarks.ts';
import { readState } from './read-state.ts';
import { areSteps, findValueMarker, readSteps } from './read-steps.ts';
import { readMissingState, selectAcceptors, type AcceptorSelection } from './select-acceptors.ts';

export type PastedAcceptors = AcceptorLabels & {
  /** Says what was read, and what was skipped. Empty if the text is blank. */
  readonly account: string;
} & (
    | { readonly form: 'states'; readonly states: readonly AcceptorState[] }
    | { readonly form: 'messages'; readonly rows: StepRows; readonly asked: readonly Ballot[] }
  );

const LIMITS = `It can have up to ${ACCEPTORS_MAX} acceptors with ${ACCEPTOR_STEPS_MAX} steps each.`;

/** Returns the acceptors, or sentences that name the first problem. A text without an acceptor has no names. */
export function parsePastedAcceptors(text: string): PastedAcceptors | { readonly problem: string } {
  return readPasted(text, LIMITS, (lines) => {
    const selection = selectAcceptors(lines);
    const { rows, remarks, header } = selection;
    checkSize(remarks, LIMITS);
    checkAcceptors(selection);
    if (rows.length === 0) {
      const unread = describeSkipped(remarks.map((remark) => remark.text));
      return {
        form: 'states',
        states: [],
        names: [],
        formatBallot: String,
        account: unread && `No acceptor was found. ${unread}`,
      };
    }
    // Steps have their own order, so other columns can only describe states.
    const pasted =
      (selection.columns?.join() ?? 'ballot,value') === 'ballot,value' && areSteps(rows)
        ? readMessages(selection)
        : readStates(selection);
    const parts = [
      header,
      ...rows.flatMap(({ name, body, verb }) => [name, verb, body]),
      ...remarks.map((remark) => remark.text),
    ];
    checkWhole(lines, parts, PAXOS_GRAMMAR.examples);
    return pasted;
  });
}

function readStates(selection: AcceptorSelection): PastedAcceptors {
  const { rows, columns } = selection;
  const typed = rows.map(({ number, body }) =>
    readMissingState(body) ? undefined : readState(number, body, columns),
  );
  const values = typed.flatMap((one) => one?.accepted?.value ?? []);
  const { names, facts, skipped } = readCluster(
    selection,
    typed.map((one) => one === undefined),
    values,
  );
  const ballots = rows.flatMap(({ number }, at) =>
    [typed[at]?.accepted?.ballot, typed[at]?.promised].flatMap((text) =>
      text ? { line: number, text } : [],
    ),
  );
  checkPairs(
    ballots,
    typed.flatMap((one) => one?.accepted?.ballot ?? []),
  );
  const numbering = numberBallots([...ballots, ...listNextBallots(facts)]);
  const { toBallot, formatBallot } = numbering;
  const states = names.map((_, at): AcceptorState => {
    const { promised, accepted } = typed[at] ?? {};
    return {
      ...(typed[at] === undefined && { isUnknown: true }),
      ...(promised !== undefined && { promised: promised === null ? NO_BALLOT : toBallot(promised) }),
      ...(accepted && { accepted: { ballot: toBallot(accepted.ballot), value: accepted.value } }),
    };
  });
  const steps = states.flatMap(({ promised = NO_BALLOT, accepted }) => [
    { ballot: promised },
    ...(accepted ? [accepted] : []),
  ]);
  checkNextBallots(facts, steps, numbering);
  const unknown = states.filter(({ isUnknown }) => isUnknown).length;
  const details = [
    `Read the ${states.length === 1 ? 'state' : 'states'} of ${spellCount(states.length, 'acceptor')}`,
    unknown > 0 && `${spellNumber(unknown)} of them unknown`,
    values.some((value) => /^\d+$/.test(value)) && 'with numbers as values',
  ];
  return {
    form: 'states',
    states,
    names,
    formatBallot,
    account: describeReading(details, numbering, skipped),
  };
}

function readMessages(selection: AcceptorSelection): PastedAcceptors {
  const hasMarker = findValueMarker(selection.rows.map(({ body }) => body));
  // A row lists everything that its acceptor granted, so one that only crashed has no steps.
  const typed = selection.rows.map(({ number, body }) =>
    readSteps(number, readMissingState(body) === 'absent' ? '' : body, hasMarker),
  );
  const values = typed.flatMap(({ steps }) => steps.flatMap(({ value }) => value ?? []));
  const { names, facts, skipped } = readCluster(
    selection,
    typed.map(() => false),
    values,
  );
  if (names.length > typed.length)
    throw new PasteError(
      selection.rows.at(-1)?.number ?? 1,
      `the text mentions ${spellCount(names.length, 'acceptor')}, but lists the steps of ${spellNumber(typed.length)}. Write one line for each acceptor.`,
    );
  const ballots = selection.rows.flatMap(({ number }, at) =>
    [...(typed[at]?.steps.map(({ ballot }) => ballot) ?? []), ...(typed[at]?.asked ?? [])].map((text) => ({
      line: number,
      text,
    })),
  );
  const numbering = numberBallots([...ballots, ...listNextBallots(facts)]);
  const { toBallot, formatBallot } = numbering;
  const rows = typed.map(({ steps }) =>
    steps.map(({ ballot, value }) => ({ ballot: toBallot(ballot), ...(value !== undefined && { value }) })),
  );
  checkNextBallots(facts, rows.flat(), numbering);
  const account = describeReading(
    [`Read ${spellCount(rows.flat().length, 'step')} of ${spellCount(rows.length, 'acceptor')}`],
    numbering,
    [...skipped, ...typed.flatMap((row) => row.skipped)],
  );
  const asked = [...new Set(typed.flatMap((row) => row.asked.map(toBallot)))];
  return { form: 'messages', rows, asked, names, formatBallot, account };
}

/** Returns the names of all acceptors, including those that only a remark counts. */
function readCluster(
  { rows, remarks }: AcceptorSelection,
  isUnknown: readonly boolean[],
  values: readonly string[],
): { names: string[]; facts: Fact[]; skipped: string[] } {
  const listed = rows.map(({ name }, at) =>
    shortenMiddle(/^\d*$/.test(name) ? `A${name || at + 1}` : name, NAME_CHARS_MAX),
  );
  const read = readRemarks(remarks, listed, PAXOS_GRAMMAR, values);
  const { names, facts } = completeCluster(listed, read.facts, {
    noun: 'acceptor',
    prefix: 'A',
    sizeMax: ACCEPTORS_MAX,
  });
  const hasSize = read.facts.some(({ kind }) => kind === 'size' || kind === 'member');
  const replies = rows
    .filter(({ verb }) => /repl|respon|answer/.test(verb))
    .map(({ number, name, verb, body }) => ({ number, text: `${name} ${verb}${body}` }))
    .map((source) => ({ kind: 'reply', value: '', nodes: [], source }));
  checkFacts(
    [...facts, ...replies],
    names.map((_, at) => isUnknown[at] ?? true),
    hasSize,
  );
  // A known acceptor counts whether or not it is down.
  const down = facts.filter(
    ({ kind, nodes }) => kind === 'absent' && nodes.some((node) => isUnknown[node] === false),
  );
  return { names, facts, skipped: [...read.skipped, ...down.map(({ source }) => source.text)] };
}

function checkAcceptors({ rows }: AcceptorSelection): void {
  const tooMany = rows[ACCEPTORS_MAX];
  if (tooMany)
    throw new PasteError(
      tooMany.number,
      `there are ${rows.length} acceptors, but the limit is ${ACCEPTORS_MAX}.`,
    );
  const twice = rows.find((row) => row.name !== '' && rows.find(({ name }) => name === row.name) !== row);
  if (twice)
    throw new PasteError(
      twice.number,
      `${quote(twice.name)} appears a second time. Write one line for each acceptor.`,
    );
}

/** In `promise (2, A)`, the pair may be a ballot and its value, unless the accepted ballots are pairs too. */
function checkPairs(ballots: readonly TypedBallot[], accepted: readonly string[]): void {
  const pair = ballots.find(({ text }) => /^\(\d+,(?:\d+|\p{L})\)$/u.test(text));
  if (pair && accepted.length === 0)
    throw new PasteError(
      pair.line,
      `${quoteWhole(pair.text)} may be a promised ballot or an accepted proposal. Write a ballot as in “promised 2.1”, and a proposal as in “accepted (2, x)”.`,
    );
}

function listNextBallots(facts: readonly Fact[]): TypedBallot[] {
  return facts.flatMap(({ kind, value, source }) =>
    kind === 'nextBallot' ? { line: source.number, text: value } : [],
  );
}

/** The answer is for a proposer that no acceptor rejects. */
function checkNextBallots(
  facts: readonly Fact[],
  steps: readonly Step[],
  { toBallot }: BallotNumbering,
): void {
  for (const fact of facts.filter(({ kind }) => kind === 'nextBallot'))
    if (steps.some(({ ballot, value }) => ballot + Number(value !== undefined) > toBallot(fact.value)))
      refuseFact(fact, 'is not about a new, highest ballot, and the lab answers only for such a ballot.');
}

function describeReading(
  details: readonly (string | false)[],
  { hasRounds }: BallotNumbering,
  skipped: readonly string[],
): string {
  const all = [...details, hasRounds && 'with each ballot as a round and then a proposer'];
  return `${all.filter(Boolean).join(', ')}. ${describeSkipped(skipped)}`.trim();
}
