/** The ways in which system loggers, container tools and log services wrap a server's lines. */

export interface WrittenLine {
  readonly atMs: number;
  readonly host: string;
  /** The server's own line. */
  readonly text: string;
}

interface TestWrapper {
  readonly name: string;
  readonly hasHost: boolean;
  /** True if the wrapper's timestamp identifies a point in time without any other evidence. */
  readonly isZoned: boolean;
  /** Returns the text of a file. `zoneMin` is the time zone of the machine that wrapped the lines. */
  wrap(lines: readonly WrittenLine[], zoneMin: number): string;
}

/** Formats a time as `2026-05-01T12:00:00.000`, in the given zone. */
export function formatLocal(atMs: number, zoneMin: number): string {
  return new Date(atMs + zoneMin * 60_000).toISOString().slice(0, -1);
}

export function formatZone(zoneMin: number, separator = ''): string {
  const parts = [Math.floor(Math.abs(zoneMin) / 60), Math.abs(zoneMin) % 60];
  return (zoneMin < 0 ? '-' : '+') + parts.map((part) => String(part).padStart(2, '0')).join(separator);
}

interface Fields extends WrittenLine {
  readonly utc: string;
  readonly local: string;
  readonly zoned: string;
  /** The day and the time of day, as syslog writes them. */
  readonly day: string;
  /** The line as a JSON string, and as a CSV value. */
  readonly json: string;
  readonly csv: string;
  readonly count: number;
}

function define(
  name: string,
  has: string,
  format: (line: Fields) => string,
  head = '',
  between = '\n',
  tail = '',
): TestWrapper {
  const toFields = (line: WrittenLine, count: number, zoneMin: number): Fields => {
    const local = formatLocal(line.atMs, zoneMin);
    return {
      ...line,
      count,
      local,
      utc: new Date(line.atMs).toISOString(),
      zoned: local + formatZone(zoneMin, ':'),
      day: `${local.slice(8, 10)} ${local.slice(11, 19)}`,
      json: JSON.stringify(line.text),
      csv: `"${line.text.replaceAll('"', '""')}"`,
    };
  };
  return {
    name,
    hasHost: has.includes('host'),
    isZoned: has.includes('zone'),
    wrap: (lines, zoneMin) =>
      `${head}${lines.map((line, count) => format(toFields(line, count, zoneMin))).join(between)}${tail}\n`,
  };
}

const CURSOR = `s=${'0a'.repeat(16)};i=1`;
const month = ({ local }: Fields, locale: string): string =>
  new Intl.DateTimeFormat(locale, { month: 'short', timeZone: 'UTC' }).format(new Date(`${local}Z`));
const journal = ({ atMs, host, text }: Fields): object => ({
  __REALTIME_TIMESTAMP: `${atMs}000`,
  _HOSTNAME: host,
  SYSLOG_IDENTIFIER: 'srv',
  MESSAGE: text,
});

export const WRAPPERS: readonly TestWrapper[] = [
  define('no wrapper', '', (l) => l.text),
  ...['en', 'fr', 'ru', 'zh'].map((locale) =>
    define(
      `journald (${locale})`,
      'host',
      (l) => `${month(l, locale)} ${l.day} ${l.host} srv[${l.count}]: ${l.text}`,
    ),
  ),
  define('journald with unknown month names', 'host', (l) => `Xyz ${l.day} ${l.host} srv[8]: ${l.text}`),
  define('journald without a host', '', (l) => `${month(l, 'en')} ${l.day} srv[8]: ${l.text}`),
  define('journald short-iso', 'host zone', (l) => `${l.zoned} ${l.host} srv[8]: ${l.text}`),
  define(
    'journald short-full',
    'host',
    (l) => `Fri ${l.local.slice(0, 10)} ${l.local.slice(11, 19)} CEST ${l.host} srv[8]: ${l.text}`,
  ),
  define(
    'journald short-unix',
    'host zone',
    (l) => `${(l.atMs / 1_000).toFixed(6)} ${l.host} srv[8]: ${l.text}`,
  ),
  define('journald short-monotonic', 'host', (l) => `[ ${l.count}.000001] ${l.host} srv[8]: ${l.text}`),
  define('journald json', 'host zone', (l) => JSON.stringify(journal(l))),
  define('journald json-pretty', 'host zone', (l) => JSON.stringify(journal(l), null, '\t')),
  define('journald json-seq', 'host zone', (l) => `\u001e${JSON.stringify(journal(l))}`),
  define('journald json-sse', 'host zone', (l) => `data: ${JSON.stringify(journal(l))}\n`),
  define(
    'journald export',
    'host zone',
    (l) => `__CURSOR=${CURSOR}\n__REALTIME_TIMESTAMP=${l.atMs}000\nMESSAGE=${l.text}\n_HOSTNAME=${l.host}\n`,
  ),
  define(
    'journald verbose',
    'host',
    (l) =>
      `Fri ${l.local.replace('T', ' ')} CEST [${CURSOR}]\n    _HOSTNAME=${l.host}\n    MESSAGE=${l.text}`,
  ),
  define('syslog (RFC 5424)', 'host zone', (l) => `<30>1 ${l.zoned} ${l.host} srv 8 - - ${l.text}`),
  define('CRI', 'zone', (l) => `${l.utc} std${l.count % 2 === 0 ? 'err' : 'out'} F ${l.text}`),
  define('Docker’s JSON file', 'zone', (l) =>
    JSON.stringify({ log: `${l.text}\n`, stream: 'stderr', time: l.utc }),
  ),
  define('docker compose', 'host zone', (l) => `${l.host}  | ${l.utc} ${l.text}`),
  define('kubectl --prefix', 'host', (l) => `[pod/${l.host}/server] ${l.text}`),
  define('kubectl --timestamps', 'zone', (l) => `${l.utc}     ${l.text}`),
  define('talosctl', 'host', (l) => `${l.host}: ${l.text}`),
  define(
    'k0s',
    'host',
    (l) =>
      `${month(l, 'en')} ${l.day} ${l.host} k0s[9]: time="${l.local.slice(0, 19).replace('T', ' ')}" level=info msg=${l.json} component=etcd`,
  ),
  define('CloudWatch CSV', 'zone', (l) => `${l.atMs},${l.csv}`, 'timestamp,message\r\n', '\r\n'),
  define('Splunk CSV', 'host zone', (l) => `${l.csv},"${l.zoned}",${l.host}`, '"_raw","_time",host\n'),
  define('CSV with semicolons', 'host zone', (l) => `${l.host};${l.utc};${l.csv}`, '\ufeffHost;Time;Line\n'),
  define('CSV without a header', 'zone', (l) => `${l.utc},${l.csv}`),
  define('Loki JSON', 'host zone', (l) =>
    JSON.stringify({ labels: { pod: l.host }, line: l.text, timestamp: l.utc }),
  ),
  define('Grafana text', 'zone', (l) => `${l.atMs}\t${l.utc}\t${l.text}`),
  define(
    'a JSON array',
    'host zone',
    (l) =>
      JSON.stringify(
        { resource: { labels: { pod_name: l.host } }, textPayload: l.text, timestamp: l.utc },
        null,
        2,
      ),
    '[\n',
    ',\n',
    '\n]',
  ),
  define('search results', 'host zone', (l) =>
    JSON.stringify({
      _id: l.count,
      _source: { '@timestamp': l.utc, host: { name: l.host }, message: l.text },
    }),
  ),
  define('an invented prefix', 'host zone', (l) => `#${l.count} ${l.host} <${l.zoned}> => ${l.text}`),
  define('an invented record', 'host zone', (l) => `id=${l.count} at=${l.utc} ${l.host} payload=${l.json}`),
];
