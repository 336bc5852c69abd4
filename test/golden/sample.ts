/**
 * `npm run rewrite -- sample`: records the shipped sample run again on real processes, and replaces the old one.
 */
import { v7 as uuid } from 'uuid';
import { applyBookmarkChange } from '../../src-main/trace/bookmarks.ts';
import type { SqliteDatabase } from '../../src-main/trace/sqlite.ts';
import { recordSample } from './record-sample.ts';

/** Playback starts this long before the first leader is elected. */
const BEFORE_NS = 400_000_000;

interface Elected {
  readonly leader: string;
  readonly electedNs: number;
  readonly votes: number;
}

interface Story {
  readonly first: Elected;
  readonly second: Elected;
  readonly killedNs: number;
  readonly restartedNs: number;
  readonly endNs: number;
}

/**
 * Reads the times of the run's main events, such as the kill and the restart.
 *
 * @throws if the run would be a poor sample, for example because a busy machine caused extra elections
 */
function storyOf(database: SqliteDatabase): Story {
  const rows = <T>(sql: string): T[] => database.prepare(sql).all() as T[];
  const [kill, ...others] = rows<{ fromNs: number; toNs: number }>(
    'SELECT from_ns AS fromNs, to_ns AS toNs FROM fault',
  );
  const [first, second, ...more] = rows<Elected>(
    'SELECT leader, elected_ns AS electedNs, json_array_length(voters) AS votes FROM election ORDER BY number',
  );
  const [rivals] = rows<{ count: number }>(
    'SELECT count(*) AS count FROM election WHERE json_array_length(candidates) > 1',
  );
  const [run] = rows<{ endNs: number }>(
    "SELECT duration_ns AS endNs FROM run WHERE status = 'complete' AND gaps = 0",
  );
  if (!kill || !first || !second || !run || others.length + more.length > 0 || rivals?.count !== 0)
    throw new Error(
      'The run must have one crash, and two elections with one candidate each. Record it again on an idle machine.',
    );
  return { first, second, killedNs: kill.fromNs, restartedNs: kill.toNs, endNs: run.endNs };
}

/**
 * Returns the captions, which the window shows in turn during playback. Playback starts at the first caption
 * that has a time range.
 */
function captionsOf(story: Story): [atNs: number, title: string, note: string][] {
  const { first, second, killedNs, restartedNs } = story;
  return [
    [
      0,
      'Five nodes start',
      'There is no leader yet. The first node whose election timeout expires asks the others for their votes.',
    ],
    [
      first.electedNs,
      `${first.leader} leads five nodes`,
      'Each node is a separate process. The leader is about to be killed.',
    ],
    [
      killedNs,
      `${first.leader} is killed`,
      'The other nodes are not notified. They just stop receiving its heartbeats.',
    ],
    [
      second.electedNs,
      `${second.leader} is the new leader`,
      `Its election timeout expired first. It asked for votes and got ${second.votes} of 5.`,
    ],
    [restartedNs, `${first.leader} restarts`, 'It sees the newer term, becomes a follower and catches up.'],
  ];
}

function addCaptions(database: SqliteDatabase, story: Story): void {
  const range = { fromNs: story.first.electedNs - BEFORE_NS, toNs: story.endNs };
  for (const [atNs, title, note] of captionsOf(story))
    applyBookmarkChange(database, {
      kind: 'add',
      bookmark: {
        id: uuid(),
        atNs,
        event: null,
        title,
        note,
        ...(atNs === 0 ? { fromNs: null, toNs: null } : range),
        createdAt: new Date().toISOString(),
      },
    });
}

recordSample('leader-crash', (database) => addCaptions(database, storyOf(database))).ship();
