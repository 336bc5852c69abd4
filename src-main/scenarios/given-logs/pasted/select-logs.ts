/** Decides for each row whether it is a log, the indexes of the entries, or text. */
import { listAnswerChoices } from './answer-choices.ts';
import { PasteError } from './lines.ts';
import { ENTRY, hasOnlyEntries, isKnownText, isMarkedEmpty, type Row } from './rows.ts';
import {
  countsUp,
  getNamePattern,
  INDEX_TITLE,
  isNodeName,
  LOG_TITLE,
  NAME_TITLE,
  ROLE_NAME,
  VARIABLE,
} from './words.ts';

export interface Selection {
  /** They may have words that are not terms. */
  readonly logs: readonly Row[];
  readonly indexes: readonly Row[];
  readonly skipped: readonly Row[];
  /** The skipped rows that are the choices of an answer. */
  readonly choices: readonly Row[];
}

/** As in `S1 has term 3`, whose number is not an entry. */
const STATEMENT_ON_VARIABLE = /\S (?:(?:current ?)?term|commit ?index)(?: is| of)?$/i;

export function selectLogs(pasted: readonly Row[]): Selection {
  const rows = joinNamesAndEntries(joinSingleCells(moveNumbersIntoNames(pasted)));
  const indexes = rows.filter((row) => isRowOfIndexes(row, rows));
  const others = rows.filter((row) => !indexes.includes(row));
  const choices = listAnswerChoices(others);
  const candidates = others.filter((row) => !choices.includes(row));
  const logs = candidates.filter((row) => isLog(row, candidates));
  return { logs, indexes, choices, skipped: others.filter((row) => !logs.includes(row)) };
}

/** In "Follower 1 5 8" and "Follower 2 5 6", the first numbers count the followers. */
function moveNumbersIntoNames(rows: readonly Row[]): Row[] {
  return rows.map((row) => {
    const alike = rows.filter(({ name, hasColon }) => name === row.name && !hasColon);
    const firsts = alike.map(({ body }) => /^ (\d+)\b(?!\.)/.exec(body)?.[1] ?? '');
    if (!/\p{L}$/u.test(row.name) || row.hasColon || !countsUp(firsts) || Number(firsts[0]) > 2) return row;
    const [number, ...words] = row.words;
    return { ...row, name: `${row.name} ${number}`, body: row.body.replace(/\d+/, ''), words };
  });
}

/** Text from a PDF can have one cell per line. Without names between them, such lines are logs of one entry. */
function joinSingleCells(rows: readonly Row[]): Row[] {
  const isCell = (row: Row | undefined): boolean => row?.name === '' && row.words.length === 1;
  if (rows.filter((row, at) => isBareName(row, rows) && isCell(rows[at + 1])).length < 2) return [...rows];
  const joined: Row[] = [];
  for (const [at, row] of rows.entries()) {
    const last = isCell(row) && isCell(rows[at - 1]) ? joined.pop() : undefined;
    joined.push(
      last ? { ...last, body: `${last.body} ${row.body}`, words: [...last.words, ...row.words] } : row,
    );
  }
  return joined;
}

/** Gives a name on its own line the entries below it, which may be labelled `log` among other variables. */
function joinNamesAndEntries(rows: readonly Row[]): Row[] {
  const joined = [...rows];
  for (const [at, row] of rows.entries()) {
    if (!isBareName(row, rows) && !(row.words.length === 0 && INDEX_TITLE.test(row.name))) continue;
    const below = rows.slice(at + 1);
    const end = below.findIndex(
      ({ name }) => ![LOG_TITLE, INDEX_TITLE, VARIABLE].some((one) => one.test(name)),
    );
    const block = below.slice(0, end < 0 ? undefined : end);
    const titled = block.filter(({ name }) => LOG_TITLE.test(name));
    const entries =
      titled.find(({ name }) => !/^term$/i.test(name)) ??
      titled[0] ??
      (below[0]?.name === '' ? below[0] : undefined);
    if (entries === undefined || entries.words.length === 0 || !joined.includes(entries)) continue;
    const variables = block.filter(
      (one) => one !== entries && !INDEX_TITLE.test(one.name) && joined.includes(one),
    );
    const remark = [row.remark, entries.remark, ...variables.map(({ text }) => text.trim())]
      .filter(Boolean)
      .join(', ');
    joined.splice(joined.indexOf(row), 1, { ...entries, name: row.name, hasColon: true, remark });
    for (const other of [entries, ...variables]) joined.splice(joined.indexOf(other), 1);
  }
  return joined;
}

/** True for a name without entries, in a text whose other names have none beside them either. */
function isBareName(row: Row, rows: readonly Row[]): boolean {
  if (row.name === '' || row.words.length > 0 || row.lacksLog || isKnownText(row)) return false;
  const series = listSeries(row, rows);
  return !series.some(hasOnlyEntries) && (series.length > 0 || isNodeName(row.name));
}

/** The indexes have a title such as `Index`, or count up above or below logs that are named unlike them. */
function isRowOfIndexes(row: Row, rows: readonly Row[]): boolean {
  if (!hasOnlyEntries(row)) return false;
  if (INDEX_TITLE.test(row.name) || INDEX_TITLE.test(row.remark.replaceAll(/^\W+|\W+$/g, ''))) return true;
  const others = listOtherLogs(row, rows);
  const isOutside =
    others.every(({ number }) => number > row.number) || others.every(({ number }) => number < row.number);
  const isTitle =
    NAME_TITLE.test(row.name) ||
    (/^[ijkn]$/.test(row.name) && row.number < (others[0]?.number ?? 0)) ||
    others.every(({ name }) => name.startsWith(`${row.name} `));
  return (
    countsUp(row.words) &&
    isOutside &&
    others.length > 0 &&
    others.every(
      ({ name, words }) => name !== '' && words.filter((word) => ENTRY.test(word)).length <= row.words.length,
    ) &&
    (row.name === '' || (isTitle && !others.some(({ name }) => name === row.name)))
  );
}

function isLog(row: Row, rows: readonly Row[]): boolean {
  const { name, words, hasColon } = row;
  if (VARIABLE.test(name) || (STATEMENT_ON_VARIABLE.test(name) && !ROLE_NAME.test(name))) return false;
  if (row.lacksLog) return !isKnownText(row);
  const hasSeries = listSeries(row, rows).some(
    (one) => hasOnlyEntries(one) || isMarkedEmpty(one) || one.lacksLog,
  );
  const isNamedLikeLog = !isKnownText(row) && (hasSeries || ROLE_NAME.test(name));
  const isNode = isNamedLikeLog || (!isKnownText(row) && isNodeName(name));
  const others = listOtherLogs(row, rows);
  const isAmongNamed = others.some((other) => other.name !== '');
  // A word alone is a heading, but `Bob:` and `S2` are empty logs.
  if (words.length === 0)
    return isNamedLikeLog && isAmongNamed && (hasColon || getNamePattern(name) !== 'word');
  if (isMarkedEmpty(row))
    return name === '' || isNode || (hasColon && !isKnownText(row) && !name.includes(' '));
  if (!hasOnlyEntries(row)) return mayBeFaultyLog(row, isNode, isAmongNamed);
  return name === '' || isNode || isOddlyNamedLog(row, others);
}

/** Judges a row of numbers whose name is like no other: it may be a log, or a heading such as "Aufgabe 3". */
function isOddlyNamedLog(row: Row, others: readonly Row[]): boolean {
  const { name, words, hasColon } = row;
  const isSingle = words.filter((word) => ENTRY.test(word)).length === 1;
  const isWord = !name.includes(' ');
  if (isSingle && (isKnownText(row) || /^term$/i.test(name) || !/^\d+$/.test(words.join('')))) return false;
  if (!hasColon && (isSingle || isKnownText(row))) return others.length === 0 && (isWord || !isSingle);
  const isBesideSeries = others.some(
    (other) => /[#@]/.test(getNamePattern(other.name)) && listSeries(other, others).length > 0,
  );
  if (isBesideSeries) throw new PasteError(row.number, describeUnclearName(name));
  return true;
}

export function describeUnclearName(name: string): string {
  return `it is not clear whether “${name}” is a node. If so, name it like the others. If not, delete this line.`;
}

/** True if a row that has other words than terms should be refused as a log, instead of skipped as a sentence. */
function mayBeFaultyLog(row: Row, isNode: boolean, isAmongNamed: boolean): boolean {
  const { name, text, body, words, hasColon } = row;
  if (/\?\s*$/.test(text) && /\p{L}{3}/u.test(text) && !hasColon) return false;
  if (!isKnownText(row) && /(?<![\p{L}\d.])\d+[\s,;|]+\d+(?![\p{L}\d])/u.test(body)) return true;
  const isTerse = words.some((word) => ENTRY.test(word)) && !/\p{L}{3}/u.test(body);
  if (name === '') return isTerse && !isAmongNamed;
  return isNode && (hasColon ? !ROLE_NAME.test(name) || /(?<!\p{L})\d/u.test(body) : isTerse);
}

/** Returns the other rows whose names differ from this one only in a number or a letter. */
function listSeries(row: Row, rows: readonly Row[]): Row[] {
  const pattern = getNamePattern(row.name);
  return rows.filter(
    (other) =>
      other !== row &&
      other.name !== '' &&
      !isKnownText(other) &&
      !LOG_TITLE.test(other.name) === !LOG_TITLE.test(row.name) &&
      getNamePattern(other.name) === pattern &&
      (pattern !== 'word' || other.hasColon === row.hasColon),
  );
}

/** Returns the other rows that are probably logs with entries. */
function listOtherLogs(row: Row, rows: readonly Row[]): Row[] {
  return rows.filter((other) => other !== row && hasOnlyEntries(other) && !isKnownText(other));
}
