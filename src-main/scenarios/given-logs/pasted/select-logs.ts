/** Decides for each row whether it is a log, the indexes of the entries, or text. If that is unclear, it refuses. */
import { PasteError } from './lines.ts';
import { ENTRY, hasOnlyEntries, isMarkedEmpty, type Row } from './rows.ts';
import {
  countsUp,
  getNamePattern,
  HEADING,
  INDEX_TITLE,
  isNodeName,
  LOG_TITLE,
  NAME_TITLE,
  NOT_ONE_NODE,
  NUMBERED_NAME,
  ROLE_NAME,
  VARIABLE,
} from './words.ts';

export interface Selection {
  /** They may have words that are not terms. */
  readonly logs: readonly Row[];
  readonly indexes: readonly Row[];
  readonly skipped: readonly Row[];
}

export function selectLogs(pasted: readonly Row[]): Selection {
  const rows = joinNamesAndEntries(joinSingleCells(moveNumbersIntoNames(pasted)));
  const indexes = rows.filter((row) => isRowOfIndexes(row, rows));
  const others = rows.filter((row) => !indexes.includes(row));
  const logs = others.filter((row) => isLog(row, others));
  const skipped = others.filter((row) => !logs.includes(row));
  checkNames(logs, skipped);
  return { logs, indexes, skipped };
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
    const titled = below.slice(0, end < 0 ? undefined : end).filter(({ name }) => LOG_TITLE.test(name));
    const entries =
      titled.find(({ name }) => !/^term$/i.test(name)) ??
      titled[0] ??
      (below[0]?.name === '' ? below[0] : undefined);
    if (entries === undefined || entries.words.length === 0 || !joined.includes(entries)) continue;
    joined.splice(joined.indexOf(row), 1, { ...entries, name: row.name, hasColon: true });
    joined.splice(joined.indexOf(entries), 1);
    // Beside a log, "term" is the current term.
    for (const other of titled.filter((one) => one !== entries))
      joined.splice(joined.indexOf(other), 1, { ...other, name: 'currentTerm' });
  }
  return joined;
}

/** True for a name without entries, in a text whose other names have none beside them either. */
function isBareName(row: Row, rows: readonly Row[]): boolean {
  if (row.name === '' || row.words.length > 0 || isKnownText(row)) return false;
  const series = listSeries(row, rows);
  return !series.some(hasOnlyEntries) && (series.length > 0 || isNodeName(row.name));
}

/** The indexes have a title such as `Index`, or count up above or below logs that are named unlike them. */
function isRowOfIndexes(row: Row, rows: readonly Row[]): boolean {
  if (!hasOnlyEntries(row)) return false;
  if (INDEX_TITLE.test(row.name) || INDEX_TITLE.test(row.remark.replaceAll(/^\W+|\W+$/g, ''))) return true;
  const others = rows.filter((one) => one !== row && hasOnlyEntries(one) && !isKnownText(one));
  const isOutside =
    others.every(({ number }) => number > row.number) || others.every(({ number }) => number < row.number);
  const isTitle = NAME_TITLE.test(row.name) || others.every(({ name }) => name.startsWith(`${row.name} `));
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
  const numbers = words.filter((word) => ENTRY.test(word)).length;
  if (VARIABLE.test(name) || (INDEX_TITLE.test(name) && numbers === 0)) return false;
  const series = listSeries(row, rows).filter((one) => hasOnlyEntries(one) || isMarkedEmpty(one));
  const isNamedLikeLog = !HEADING.test(name) && (ROLE_NAME.test(name) || series.length > 0);
  const others = rows.filter((one) => one !== row && hasOnlyEntries(one) && !isKnownText(one));
  const isAmongNamed = others.some((other) => other.name !== '');
  if (words.length === 0)
    return name !== '' && isNamedLikeLog && isAmongNamed && (hasColon || getNamePattern(name) !== 'word');
  if (isMarkedEmpty(row))
    return (
      name === '' ||
      isNamedLikeLog ||
      isNodeName(row.name) ||
      (hasColon && !HEADING.test(name) && !name.includes(' '))
    );
  if (!hasOnlyEntries(row)) return mayBeFaultyLog(row, isNamedLikeLog, isAmongNamed);
  if (name === '' || isNamedLikeLog || (isNodeName(row.name) && !HEADING.test(name))) return true;
  if (
    numbers === 1 &&
    (!hasColon || !/^\d+$/.test(words.join('')) || isKnownText(row) || /^term$/i.test(name))
  )
    return others.length === 0 && !isKnownText(row) && !name.includes(' ');
  if (HEADING.test(name) && !hasColon && others.length > 0) return false;
  const isOdd = others.some(
    (other) => /[#@]/.test(getNamePattern(other.name)) && listSeries(other, others).length > 0,
  );
  if (isOdd && (!hasColon || name.includes(' ') || numbers === 1 || countsUp(words) || LOG_TITLE.test(name)))
    throw new PasteError(
      row.number,
      `it is not clear whether “${name}” is a node. If so, name it like the others. If not, delete this line.`,
    );
  return true;
}

/** True if a row that has other words than terms should be refused as a log, instead of skipped as a sentence. */
function mayBeFaultyLog(row: Row, isNamedLikeLog: boolean, isAmongNamed: boolean): boolean {
  const { name, text, body, words, hasColon } = row;
  if (/\?\s*$/.test(text) && /\p{L}{3}/u.test(text) && !hasColon) return false;
  if (!isKnownText(row) && /(?<![\p{L}\d.])\d+[\s,;|]+\d+(?![\p{L}\d])/u.test(body)) return true;
  const isTerse = words.some((word) => ENTRY.test(word)) && !/\p{L}{3}/u.test(body);
  if (name === '') return isTerse && !isAmongNamed;
  return (
    (isNamedLikeLog || isNodeName(row.name)) &&
    (hasColon ? !ROLE_NAME.test(name) || /(?<!\p{L})\d/u.test(body) : isTerse)
  );
}

function checkNames(logs: readonly Row[], skipped: readonly Row[]): void {
  const named = logs.filter(({ name }) => name !== '');
  const unnamed = logs.find((row) => row.name === '' && hasOnlyEntries(row));
  if (unnamed && named.some((row) => row !== logs[0]))
    throw new PasteError(
      unnamed.number,
      'this line has no name, unlike the other logs. Give it one, join it to its log, or delete it.',
    );
  const repeated = named.find(
    (row, at) =>
      !/^(?:follower|candidate|log|terms?)$/i.test(row.name) &&
      named.slice(0, at).some(({ name }) => name === row.name),
  );
  if (repeated)
    throw new PasteError(
      repeated.number,
      `“${repeated.name}” appears a second time. Write one line for each node, with its whole log.`,
    );
  const other = named.find(({ name }) => NOT_ONE_NODE.test(name.replace(/ \(.*/, '')));
  if (other)
    throw new PasteError(
      other.number,
      `“${other.name}” is not one node. Write one line for each node, with its whole log.`,
    );
  for (const { number, text } of skipped) {
    const name = NUMBERED_NAME.exec(text.trim())?.[0] ?? /^\s*(\p{L}\d+)\b/u.exec(text)?.[1] ?? '';
    const series = named.filter((row) => getNamePattern(row.name) === getNamePattern(name));
    if (series.length > 0 && !series.some((row) => row.name.startsWith(name)))
      throw new PasteError(
        number,
        `“${name}” has no log. Write its terms, or “${name}: []” if its log is empty.`,
      );
  }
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

function isKnownText({ name }: Row): boolean {
  return HEADING.test(name) || VARIABLE.test(name) || INDEX_TITLE.test(name);
}
