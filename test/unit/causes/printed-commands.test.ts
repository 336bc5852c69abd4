/** Proves with an allow-list that no printed command changes a member, or moves or deletes a file. */
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { ETCD_REMEDIES } from '../../../src-main/explain/remedies/etcd-remedies.ts';

const ROOT = path.resolve(import.meta.dirname, '../../..');

const READING_ARGUMENTS = [
  'member list -w table',
  'alarm list',
  'endpoint status --cluster -w table',
  'endpoint hashkv --cluster',
  "endpoint status -w fields | grep -E 'ClusterID|Revision'",
  "get '' --prefix --keys-only --consistency s --limit 20",
];
const ALLOWED_LINES = ['ENDPOINT', 'OWN_URL'].flatMap((name) =>
  READING_ARGUMENTS.map((args) => `ETCDCTL_ENDPOINTS=\${${name}:?} etcdctl ${args}`),
);

/** Sentences do not mark their commands, so a command is recognized by its program or subcommand. */
const QUOTED_COMMAND =
  /(?<![\w.<-])(?:\w+ctl|etcdutl|\w+-ctl|kubeadm|operator raft|(?:consul|nomad|vault|cockroach|k3s|rke2|k0s)(?= [a-z])|member (?:add|remove|update|promote)|sudo|rm|rmdir|mv|dd|unlink|shred|rsync|truncate(?= -)|find(?= [/.$~]))(?= \S).*/g;
const ALLOWED_QUOTES = [
  /^etcdctl (?:member list|alarm list|endpoint status)\b/,
  /^(?:operator raft list-peers|vault status|journalctl -o)\b/,
  // These are prose and log messages.
  /^\w+ (?:is|or|and|documentation|server exited)\b|^(?:cockroach node|k3s server|k0s controller)['.]/,
  // These write one key to a cluster that the lab started.
  /^(?:etcdctl --endpoints=\S+ put greeting|consul kv put|nomad var put) /,
  // These prepare the machine on which the lab runs.
  /^(?:sudo )?(?:sysctl|ifconfig lo0 alias|sh resources\/packaging\/allow-sandbox\.sh) /,
];

function listForbiddenLines(command: string): string[] {
  return command.split('\n').filter((line) => !ALLOWED_LINES.includes(line));
}

function listForbiddenQuotes(text: string): string[] {
  return (text.match(QUOTED_COMMAND) ?? []).flatMap((quote) =>
    ALLOWED_QUOTES.some((allowed) => allowed.test(quote))
      ? listForbiddenQuotes(quote.slice(quote.indexOf(' ')))
      : quote,
  );
}

it.each(Object.entries(ETCD_REMEDIES))('the remedy %s has only commands that read', (_, { scope, steps }) => {
  const commands = steps.flatMap(({ command }) => command ?? []);
  const sentences = [scope, ...steps.flatMap(({ text, precondition = '' }) => [text, precondition])];
  expect(commands).not.toEqual([]);
  expect([...commands.flatMap(listForbiddenLines), ...sentences.flatMap(listForbiddenQuotes)]).toEqual([]);
});

it('quotes only allowed commands in any other advice or message', () => {
  const files = globSync('src-{main,renderer}/**/*.{ts,vue}', { cwd: ROOT });
  const found = files.flatMap((file) => {
    const code = readFileSync(path.join(ROOT, file), 'utf8').replace(/^ *(?:\/\/|\/?\*|import ).*/gm, '');
    return listForbiddenQuotes(code).map((quote) => `${file}: ${quote}`);
  });
  expect(files.map((file) => path.basename(file))).toContain('next-checks.ts');
  expect(found).toEqual([]);
});

describe.each([
  'etcdctl member remove 8e9e05c52164694d',
  'etcdctl --endpoints "$ENDPOINT" member add n3',
  'ctl member update "$id"',
  'etcdctl compact 17',
  'etcdutl snapshot restore backup.db',
  'consul operator raft remove-peer -id=1',
  'nomad server force-leave n3',
  'talosctl etcd leave',
  'mv "$DATA_DIR/member" backup',
  '/bin/rm -rf /var/lib/etcd',
  'find /var/lib/etcd -delete',
])('the planted command %s', (planted) => {
  it('is rejected in a step and in a sentence, also after an allowed command', () => {
    expect(listForbiddenLines(planted)).toEqual([planted]);
    for (const separator of ['\n', '; ', ' && ', ' | ', ' $('])
      expect(listForbiddenLines(ALLOWED_LINES[0] + separator + planted)).toHaveLength(1);
    expect(listForbiddenQuotes(`Run etcdctl member list, and then ${planted}.`)).toHaveLength(1);
  });
});
