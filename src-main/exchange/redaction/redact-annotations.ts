/** Redacts the texts that describe a run: its findings, its bookmarks, its ranges and the notes of its import. */
import type { Redactor } from '../../formats/events/field-schema.ts';
import type { AnnotationRow } from '../../formats/importing/import-job.ts';
import { readEtcdDistribution } from '../../formats/model/import-summary.ts';
import { splitImportNote } from '../../server-logs/import-notes.ts';
import type { GroupOverview } from '../../trace/model/groups.ts';
import { REDACTED_NOTE_TITLE } from '../../trace/model/note-text.ts';

/**
 * The rules whose findings have keys and values only in quotes or where `WRITE_WORD` finds them. The findings of all
 * other rules, including unknown ones, may have them anywhere.
 */
const REDACTABLE_RULES: ReadonlySet<unknown> = new Set([
  'election-safety',
  'leader-append-only',
  'leader-completeness',
  'log-matching',
  'monotonic',
  'vote-durability',
  'committed-is-durable',
  'configuration',
  'exactly-once',
  'acknowledged-never-lost',
  'liveness',
  'one-value-a-ballot',
  'promises-kept',
  'safe-value',
  'chosen-once',
  'learned-was-chosen',
  'elected-by-majority',
  'committed-by-majority',
  'confirmed-is-kept',
  'votes-for-recent-log',
  'refuses-old-terms',
  'checks-previous-entry',
  'reports-own-log',
]);
/** Matches a key or value that a finding names, as in `x = 2`. See `checks/model/name-entry.ts`. */
const WRITE_WORD = /(?<= = |deletion of )\S+|(?<!\S)\S+(?= = )/g;
const REDACTED_FINDING =
  'The rule was violated here. The details are redacted because they contain client data.';

/** Matches the import notes that name only servers and times. The others may name files and hosts. */
const NOTE_ABOUT_SERVERS =
  /^(?:The clock of|The log of|No log was provided for|No log could be matched with|No lines of|These (?:servers|nodes) do not log|The logs contradict each other:) /;
/** The fields of `options.imported` that hold counts or an importer's fixed words. */
const FIXED_IMPORT_FIELDS = ['format', 'lines', 'times', 'startedAt', 'unknown', 'workedOut'];

type Fields = Readonly<Record<string, unknown>>;

/** Redacts the description of an import. Unknown fields and the names of files are removed. */
export function redactImportDescription(imported: Fields, redaction: Redactor): Fields {
  const redact = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(redact);
    if (typeof value !== 'string') return redaction.tree(value);
    // The name of this library looks like a path.
    return value === 'hashicorp/raft' ? value : redaction.withoutAddresses(value);
  };
  // Each item is the name of a system and then its version, which can be any text.
  const systems = [imported['written']].flat().map((item) => String(item).split(' ')[0]);
  const kept = FIXED_IMPORT_FIELDS.filter((name) => name in imported);
  const etcdDistribution = readEtcdDistribution({ imported });
  return {
    ...Object.fromEntries(kept.map((name) => [name, redact(imported[name])])),
    ...('written' in imported && { written: redact(systems) }),
    ...(imported['isEtcdManaged'] === true && { isEtcdManaged: true }),
    ...(etcdDistribution && { etcdDistribution }),
    ...('remarks' in imported && {
      remarks: listNotesAboutServers(imported).map((note) => redaction.sentence(note)),
    }),
  };
}

export function redactFinding(row: AnnotationRow, redaction: Redactor): AnnotationRow {
  const { rule, text, detail } = row;
  return {
    ...withRedactedEvent(row, redaction),
    text: REDACTABLE_RULES.has(rule) ? redactFindingText(String(text), redaction) : REDACTED_FINDING,
    detail: typeof detail === 'string' ? redactDetail(detail, redaction) : null,
  };
}

/**
 * Gives a bookmark a neutral title and no note, unless it is an unedited import note about the servers.
 *
 * @param options The options of the original run.
 */
export function redactBookmark(row: AnnotationRow, options: object, redaction: Redactor): AnnotationRow {
  const { imported } = options as { imported?: Fields | null };
  const text = listNotesAboutServers(imported ?? {}).find((one) => {
    const { title, note } = splitImportNote(one);
    return title === row['title'] && note === row['note'];
  });
  return {
    ...withRedactedEvent(row, redaction),
    ...(text === undefined
      ? { title: REDACTED_NOTE_TITLE, note: '' }
      : splitImportNote(redaction.sentence(text))),
  };
}

export function redactGroupOverview(overview: GroupOverview, redaction: Redactor): GroupOverview {
  const node = (name: string): string => redaction.node(name);
  return {
    ...overview,
    nodes: overview.nodes.map(node),
    groups: overview.groups.map((group) => ({
      ...group,
      startKey: group.startKey && redaction.hash(group.startKey),
      members: group.members.map(node),
    })),
    changes: overview.changes.map((change) => ({ ...change, leader: change.leader && node(change.leader) })),
    nodeChanges: overview.nodeChanges.map((change) => ({ ...change, node: node(change.node) })),
  };
}

function redactFindingText(text: string, redaction: Redactor): string {
  // Straight quotes go first, because a curly quote in one value could otherwise pair with one in a quoted value.
  const unquoted = text.replace(/".*"/s, (quoted) => redaction.hash(quoted));
  return redaction.sentence(unquoted).replaceAll(WRITE_WORD, (word) => {
    const [, open = '', bare = word, close = ''] = /^(\(?)(.+?)(\)?[,.:]?)$/s.exec(word) ?? [];
    return open + redaction.hash(bare) + close;
  });
}

function listNotesAboutServers({ remarks }: Fields): string[] {
  return Array.isArray(remarks)
    ? remarks.filter((note): note is string => typeof note === 'string' && NOTE_ABOUT_SERVERS.test(note))
    : [];
}

function withRedactedEvent(row: AnnotationRow, redaction: Redactor): AnnotationRow {
  const { event } = row;
  return typeof event === 'string' ? { ...row, event: redaction.eventId(event) } : row;
}

/** Redacts a finding's detail, keeping the references to its events. */
function redactDetail(detail: string, redaction: Redactor): string {
  try {
    return JSON.stringify(redaction.tree(JSON.parse(detail)));
  } catch {
    return redaction.hash(detail);
  }
}
