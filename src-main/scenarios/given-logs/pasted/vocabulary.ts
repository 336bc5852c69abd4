/**
 * The words that may be skipped. A word belongs here only if no sentence of its kind can change a verdict with it, so
 * there is no word for a failure, an exception, a comparison or another quorum.
 */

export function toWordSet(words: string): ReadonlySet<string> {
  return new Set(words.trim().split(/\s+/));
}

/** These join the facts of a sentence, or introduce the question. */
export const INERT_WORDS = toWordSet(`
  a an the this that these those is are be been being has have having s its it their they and but of in on at as for to with by from which where whose
  there here we you i our your my me us please now currently current just still so follows following below above given shown
  consider assume assuming suppose imagine look let note recall hint say see thanks thank hi hello help
  raft paxos basic classic standard ordinary plain single decree synod consensus protocol algorithm distributed replicated replication
  cluster system systems group setup configuration situation scenario example state states status role name id total size
  server servers node nodes replica replicas peer peers machine machines process processes member members acceptor acceptors log logs
  run runs running use uses using consists consisting made up called named labeled labelled like contain contains hold holds store stores
  both got paper voter voters kv service hey anyone someone professor prof past
  exam final midterm quiz homework assignment exercise exercises problem question questions practice sheet tutorial lecture course
  spring summer fall autumn winter semester election elections safety
`);

/** One of these shows that a sentence explains the notation, and states nothing about the nodes. */
export const PRESENTING_WORDS = toWordSet(`
  show shows shown showing list lists listed give gives given written denote denotes represent represents indicate indicates mean means
  figure table diagram picture notation format form below following follows these
`);

/** These show it too, but only if the sentence also names a part of the data, such as a term. */
export const ITEM_WORDS = toWordSet(
  'box boxes cell cells square squares number numbers digit digits pair pairs',
);

/** Only a sentence that explains the notation may have these, or those that its protocol adds. */
export const LEGEND_WORDS = toWordSet('each every what inside respectively contents content was were');

/** A question that is asked with these, or with those that its protocol adds, has no premise. */
export const QUESTION_WORDS = toWordSet(`
  who whom what why how when whether can could may might must will would should shall do does did was were cannot not no or t
  any anything something nothing anyone all each every either one ones many much them such then next new later future ever already yet eventually again
  possible impossible possibly legal illegal valid invalid correct right wrong consistent reachable allowed safe safely guaranteed certain certainly definitely sure necessarily
  happen happened occur occurred arise reach reached exist become becomes became get gets got receive receives know known tell conclude about
  explain justify briefly brief short answer answers reason reasons reasoning work give list determine decide describe show circle mark select choose identify
  indicate find write check apply applies true false yes sentence sentences execution history sequence events lead leads led outcome result majority
  option options statement statements someone somebody anybody please verify confirm understand think put take takes taken need needs needed
  make makes made try tries trying able enough succeed succeeds successfully successful stand chance eligible qualify qualifies happens do doing done
  go ahead possibility possibilities case cases way ways set sets order out up always never necessary required forced free allowed permitted
  violate violates violated rule rules property invariant really actually exactly considered regarded argue prove discuss outline sketch compute
  calculate tick cross draw fill provide detail details words few than among between agreed agreement too well earliest over some time point moment also
`);

/** A choice of an answer has only these words, names, numbers and values. */
export const CHOICE_WORDS = toWordSet(
  'yes no true false none all both neither only any and or of the above them nothing either value possible impossible',
);

/** Headings, marks and page numbers. */
export const HEADING_PHRASE = new RegExp(
  [
    String.raw`\b(?:question|exercise|problem|task|part|section|chapter|figure|fig\.?|table|example|page|slide|lecture|week|quiz|exam|homework|hw|assignment|sheet|lab|aufgabe|frage|exercice|ejercicio|pregunta|esercizio) ?#?(?:\d+(?:\.\d+)*[a-z]?|[ivx]+)\b(?: ?\([a-z]\))?(?: of \d+)?`,
    String.raw`(?<=^\W*|\d{4},? )q ?\d+[a-z]?(?=[.:)]| ?[([]\d|\s*$)|^\W*q[:.](?= *\p{L})|^\s*\d+ ?(?:of|/) ?\d+\s*$|^sep=.$`,
    String.raw`\b\d+(?:\.\d)? ?(?:points?|pts?|marks?|punkte|minutes|min)\b(?: each)?`,
    String.raw`\b(?:cs|cse|cos|comp|ece|eecs|csci|inf) ?-?\d{3,4}[a-z]?\b|(?<=(?:spring|summer|fall|autumn|winter|exam|midterm|final|quiz),? )20\d\d\b`,
  ].join('|'),
  'giu',
);

/** The assumptions that the answers make anyway, and the stock phrases of a question. */
export const STOCK_PHRASE = new RegExp(
  [
    String.raw`no (?:other |further )?messages? (?:(?:is|are) )?(?:still )?in (?:flight|transit)`,
    String.raw`no (?:membership|configuration) changes?|no (?:snapshots?|log compaction|byzantine (?:faults|failures))`,
    String.raw`messages (?:can|may) be (?:(?:lost|delayed|dropped|duplicated|reordered)(?:,? (?:or |and )?|\b))+`,
    String.raw`(?:a )?quorums? (?:is|are) (?:(?:a|any|simple) )*majorit(?:y|ies)|majority quorums`,
    String.raw`all (?:(?:the|of) )*(?:\w+ )?(?:servers|nodes|acceptors|replicas) are (?:up|running|alive|reachable|connected)`,
    String.raw`only (?:the )?terms?(?: numbers?)? (?:is|are) (?:shown|given|listed)|(?:the )?commands are (?:omitted|not shown)|key[ -]value store`,
    String.raw`(?:each|every) (?:row|line) (?:is|shows|lists|represents) (?:(?:the (?:log|state) of|an?|one) )+(?:server|node|acceptor|log)\b|one (?:server|node|acceptor|log) per (?:row|line)`,
    String.raw`(?<=what is |which is )the only`,
    String.raw`(?:oldest|earliest) (?:entry |entries )?first|from left to right|ind(?:ex|ice)e?s starts? (?:at|from) 1\b|(?<=are |have )all\b`,
    String.raw`if (?:so|not|yes|no|(?:there are )?any)(?=[,)])|up[ -]to[ -]date(?=.*\?)|good luck|(?:at )?(?:some|this|one) (?:point|moment)(?: in time)?`,
  ]
    .map((phrase) => String.raw`\b(?:${phrase})`)
    .join('|'),
  'gi',
);
