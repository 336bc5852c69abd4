/** The words by which the names of nodes, headings and the titles of columns are recognized. */

/** A longer name is shortened. */
export const NAME_CHARS_MAX = 20;

const NODE = 'server|node|peer|replica';
const ROLE = 'leader|follower|candidate|primary|backup|master';
const INDEX = '(?:(?:log|entry)[ _]?)?(?:[ií]nd(?:ex|ice|ek)\\p{L}*|idx|slot|pos(?:ition)?|#|索引|индекс)';

export const NODE_TITLE = '(?:[Aa]cceptor|[Ss]erver|[Nn]ode|[Rr]eplica|[Pp]eer|[Pp]rocess|[Pp]riest)';
/** The source of a pattern for a name inside other text, such as `A1`, `B` or `Server 2`. */
export const SHORT_NAME = String.raw`(?:${NODE_TITLE} ?#?(?:\d+|\p{Lu}\d*|\p{L}\d+| \p{L})|\p{L}{1,3}_?\d+|\p{Lu})(?![\p{L}\d])`;
export const LIST_MARKER = /^\(?(?:[a-z]|\d+|[ivx]+)[.)]\s+/i;

const NUMBER_WORDS = ['one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
/** The sources of patterns for the phrases of remarks. */
export const COUNT = String.raw`\d+|${NUMBER_WORDS.join('|')}`;
export const DOWN =
  '(?:(?:goes|went|gone) )?(?:down|offline)|crash(?:e[sd])?|fail(?:s|ed)|dead|die[sd]|unreachable|unavailable';
export const UP = 'alive|online|healthy';
export const UNKNOWN =
  'unknown|not (?:known|shown|given)|(?:know nothing|nothing is known|no information) about';
export const LAST_INDEX =
  '(?:last[ _]?(?:log[ _]?|entry )?(?:index|idx)|index of (?:the )?last entry|(?:log )?length)';
export const LAST_TERM = '(?:last[ _]?(?:log[ _]?|entry )?term|term of (?:the )?last entry)';

/** The number after one of these words belongs to the name, and is not an entry. */
export const NUMBERED_NAME = new RegExp(`^(?:${NODE}) ?#?\\d+\\b`, 'i');
/** A name that belongs to a log whatever the other logs are called. */
export const ROLE_NAME = new RegExp(
  `^(?:top|(?:(?:the|old|new|current) )*(?:${ROLE})(?: ?\\p{L}?\\d*| (?:for|of|in) (?:this )?term(?: \\d+)?))(?: \\(.*\\))?$`,
  'iu',
);
/** A name such as `S1`, `Node B` or `(c)`. */
export const NODE_NAME = new RegExp(
  `^(?:(?:${NODE}|[snprf])[ _-]?#?\\d+|(?:${NODE}) \\p{L}\\d*|\\(?\\p{L}\\)?)(?: \\(.*\\))?$`,
  'iu',
);
/** A name for a position in the logs, for a total, or for a number of nodes that cannot be counted. */
export const NOT_ONE_NODE = new RegExp(
  `^(?:index|entry|slot|term) ?\\d+$|\\b(?:(?:${NODE}|${ROLE}|other)s|rest|both|all|total|sum)\\b|\\w ?[,&/] ?\\w`,
  'i',
);
/** What may follow the entries of a log without brackets around it. */
export const STATUS = new RegExp(`\\s(?:${ROLE}|${DOWN}|${INDEX})\\s*$`, 'iu');

/** After a name with a colon, a remark starts at the first of these words. */
export const TRAILING_REMARK = new RegExp(
  String.raw`(?<=[\d\]_])(?:[\s,;|]| \p{Pd})+(?:${ROLE}|${DOWN}|${UP}|current|term|commit|last|voted|role|state|is|has|and (?:is|has)).*`,
  'iu',
);

export const INDEX_TITLE = new RegExp(`^${INDEX}$`, 'iu');
export const LOG_TITLE = /^(?:(?:raft|log|entry) )?(?:logs?|entries|terms?)(?: \(.*\))?$/i;
/** The title above the names of the nodes. */
export const NAME_TITLE = new RegExp(
  `^(?:(?:${NODE}|log|entry|name|id)s?(?:[ /\\\\_]+(?:id|index|name))?)$`,
  'i',
);

/** The start of a heading. Its number is not an entry. */
export const HEADING =
  /^(?:q\d*|question|exercise|problem|task|part|step|case|figure|fig|table|example|answer|solution|note|hint|page|slide|lecture|week|quiz|exam|homework|lab|points?|state|before|after|raft|logs|servers|nodes|majority|quorum|sep)\b/i;
/** A variable of Raft other than the log. */
export const VARIABLE =
  /^(?:(?:current|leader|next|match|commit(?:ted)?|last|prev)[ _]?(?:log[ _]?)?(?:term|index|applied|commit)|voted[ _]?for|commit(?:ted)?|role|commands?|cmds?|values?)(?:\[\])?$/i;

/** Stands for an empty log, or for an empty cell of a table. */
export const NO_ENTRY = /^(?:\p{Pd}+|_+|[.·∅Ø]|nan|null|nil|none)$/iu;
/** Says at the end of a line that the log is empty. */
export const EMPTY_LOG =
  /(?<!\p{L})[(<[]?(?:empty(?: log)?|no entries|none|leer|vide|vac[ií]o|空)[)>\]]?\.?[\s|,;]*$/iu;

/** Parses a match of `COUNT`. */
export function parseCount(text: string): number {
  return NUMBER_WORDS.indexOf(text.toLowerCase()) + 1 || Number(text);
}

export function isNodeName(name: string): boolean {
  return NODE_NAME.test(name) || ROLE_NAME.test(name);
}

/** Returns what the names of one series, such as `S1` and `S2`, have in common. */
export function getNamePattern(name: string): string {
  const pattern = name
    .replace(/ \(.*\)$/, '')
    .replaceAll(/\d+|(?<![\p{L}\d])\p{L}(?![\p{L}\d_-])/gu, (part) => (/\d/.test(part) ? '#' : '@'));
  return /^\p{L}+$/u.test(pattern) ? 'word' : pattern.toLowerCase();
}

/** True if there are at least two numbers, and each is one more than the one before it. */
export function countsUp(numbers: readonly (string | number)[]): boolean {
  return (
    numbers.length > 1 && numbers.every((one, at) => one !== '' && Number(one) === Number(numbers[0]) + at)
  );
}
