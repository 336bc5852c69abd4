/** Rearranges pasted lines so that each holds at most one acceptor, and all of it. */
import type { Line } from '../../../scenarios/given-logs/pasted/lines.ts';
import { splitStatements } from '../../../scenarios/given-logs/pasted/statements.ts';
import { DOWN, LIST_MARKER, SHORT_NAME, UP } from '../../../scenarios/given-logs/pasted/words.ts';
import { SILENT } from './words.ts';

export interface Statement extends Line {
  /** The comment, and what the line says about the acceptor besides its state. */
  readonly remark: string;
}

const STATUS = `(?:(?:but|and|then|is|has|now|currently) )*(?:${DOWN}|${UP}|${SILENT})`;
const COMMENT = /(?:^|\s)(?:#(?!\d)|\/\/|<-+ (?=\p{L}{2})).*/u;
const STATUS_REMARK = new RegExp(
  String.raw`(?<=[^:\s])(?: +[([]${STATUS}[)\]](?= ?:|\.?\s*$)|(?:[,;]| \p{Pd}| (?=but|and|then)) ?${STATUS}\.?\s*$)`,
  'iu',
);
const BULLET = /^[\s|]*(?:[*•▪◦-] +(?=\p{L}))?/u;
const QUOTED_CELL = /"([(<][^"]*[)>])"/g;
const NAMED_ITEM = new RegExp(`^${SHORT_NAME} ?(?::|= ?[([<{])`, 'u');
const BARE_NAME = new RegExp(`^${SHORT_NAME} ?:?$`, 'u');
const FIELD_LINE = /^(?:promise|accepted|minProposal|[nv]_?[pah]\b)[\w ]*[:=]/i;
const PAIR_OR_NOTHING = /[(<](?:[^()<>]|\([^()]*\))*[)>]|[^\s,;[\]]+/g;

export function listStatements(lines: readonly Line[]): Statement[] {
  const plain = splitStatements(lines).map(({ number, text }): Statement => {
    const [comment = ''] = COMMENT.exec(text) ?? [];
    const code = text.slice(0, text.length - comment.length);
    const [status = ''] = /[\d:]|none/.test(code.replace(/^\W*\w+/, ''))
      ? (STATUS_REMARK.exec(code) ?? [])
      : [];
    const bare = code.replace(status, '').replace(BULLET, '').replaceAll(QUOTED_CELL, '$1').trim();
    const item = bare.replace(LIST_MARKER, '');
    return {
      number,
      text: /^\d/.test(bare) && NAMED_ITEM.test(item) ? item : bare,
      remark: `${status} ${comment}`.trim(),
    };
  });
  return splitOnlyList(joinFields(plain));
}

/** Gives a name on its own line the fields below it. */
function joinFields(lines: readonly Statement[]): Statement[] {
  const joined: Statement[] = [];
  let isInBlock = false;
  for (const line of lines) {
    const block: Statement | undefined = isInBlock && FIELD_LINE.test(line.text) ? joined.pop() : undefined;
    joined.push(
      block
        ? { ...block, text: `${block.text} ${line.text}`, remark: `${block.remark} ${line.remark}` }
        : line,
    );
    isInBlock = block !== undefined || BARE_NAME.test(line.text);
  }
  return joined;
}

/** If nothing else can hold the acceptors, they are the items of a numbered list, or the pairs of one line. */
function splitOnlyList(lines: readonly Statement[]): Statement[] {
  const withPairs = lines.filter(({ text }) =>
    /[(<][^()<>,]*\d[^()<>,]*,|[(<][^()<>,]*, ?\d|^\w{1,3} ?[:=]|\b[pa]\d/i.test(text),
  );
  const [only, ...others] = withPairs;
  if (
    only &&
    withPairs.every(({ text }) => LIST_MARKER.test(text) && /^[(<]/.test(text.replace(LIST_MARKER, '')))
  )
    return lines.map((line) => ({ ...line, text: line.text.replace(LIST_MARKER, '') }));
  if (only === undefined || others.length > 0 || !/^\[? ?[(<]/.test(only.text)) return [...lines];
  return lines.flatMap((line) =>
    line === only ? (line.text.match(PAIR_OR_NOTHING) ?? []).map((text) => ({ ...line, text })) : line,
  );
}
