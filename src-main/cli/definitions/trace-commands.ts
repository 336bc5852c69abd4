/** Defines `trace` and its subcommands. */
import { Option } from 'commander';
import { SQL_LIMITS } from '../../trace/model/queries/sql.ts';
import { QUERY_ROWS_MAX, TIME_FLAG_FORMS, EXPORT_FORMATS } from './constants.ts';
import type { LabCommand } from './lab-command.ts';
import { addInputOptions, TRACE_HELP } from './shared-flags.ts';

export function addTraceCommand(program: LabCommand): void {
  const trace = program.command('trace').summary('Inspect, query, export and import traces');
  trace
    .command('info')
    .summary('Summarise a trace and show whether it is complete')
    .argument('<file>', TRACE_HELP)
    .option('--verify', 'read the whole file and check its integrity')
    .json()
    .examples('trace info run.qlab --verify')
    .loads(async () => (await import('../traces/trace.ts')).showInfo);
  trace
    .command('state')
    .summary('Show the state of every node at a point in time')
    .argument('<file>', TRACE_HELP)
    .requiredOption('--at <time>', `the time to show: ${TIME_FLAG_FORMS}`)
    .json()
    .examples('trace state run.qlab --at 2.5s')
    .loads(async () => (await import('../traces/trace.ts')).showState);
  trace
    .command('events')
    .summary('List events in time order')
    .argument('<file>', TRACE_HELP)
    .option('--from <time>', `list events from this time on: ${TIME_FLAG_FORMS}`, '0s')
    .option('--to <time>', 'list events up to this time')
    .option('--node <id...>', 'list only events from these sources, such as n1, lab or load')
    .option('--kind <kind...>', 'list only events of these kinds')
    .option('--text <text>', 'list only events whose description or details contain this text')
    .option('--limit <n>', 'list at most this many events', '100')
    .option('--source-lines', 'show the lines of server logs that each event comes from')
    .json()
    .examples('trace events run.qlab --from 2s --node n1', 'trace events run.qlab --text leader --limit 20')
    .loads(async () => (await import('../traces/trace.ts')).listEvents);
  addQueryCommand(trace);
  addExportCommand(trace);
  addImportCommand(trace);
  addYamlCommand(trace, 'scenario')
    .summary('Write a scenario that repeats the actions of a recorded run')
    .manual('scenarios')
    .loads(async () => (await import('../traces/trace-to-yaml.ts')).saveScenario);
  addYamlCommand(trace, 'tour')
    .summary('Write a guided tour with one step for each note')
    .manual('writing-exercises')
    .loads(async () => (await import('../traces/trace-to-yaml.ts')).saveTour);
}

function addYamlCommand(trace: LabCommand, name: string): LabCommand {
  return trace
    .command(name)
    .argument('<file>', TRACE_HELP)
    .requiredOption('--out <file>', 'output file; - for standard output')
    .force()
    .examples(`trace ${name} run.qlab --out ${name}.yaml`);
}

function addQueryCommand(trace: LabCommand): void {
  trace
    .command('query')
    .summary('Run a read-only SQL query on a trace')
    .argument('<file>', TRACE_HELP)
    .argument('<sql>', 'the query')
    .option(
      '--limit <n>',
      `print at most this many rows, up to ${QUERY_ROWS_MAX} (default: ${SQL_LIMITS.rowsMax}, or all rows with --format csv)`,
    )
    .option('--timeout <duration>', 'stop the query after this long, up to 1h', `${SQL_LIMITS.msMax / 1000}s`)
    .addOption(
      new Option('--format <format>', 'the format of the result').choices(['table', 'csv']).default('table'),
    )
    .json()
    .examples('trace query run.qlab "select count(*) from event"')
    .manual('sql')
    .loads(async () => (await import('../traces/trace-query.ts')).queryTrace);
}

function addExportCommand(trace: LabCommand): void {
  trace
    .command('export')
    .summary('Export a trace to another format')
    .argument('<file>', TRACE_HELP)
    .option(
      '--format <format>',
      `the format to write: ${EXPORT_FORMATS.join(', ')} (default: qlab, if --out ends in .qlab or .qlab.gz)`,
    )
    .requiredOption(
      '--out <file>',
      'output file; - for standard output; a name that ends in .qlab.gz writes a compressed trace',
    )
    .option('--table <table>', 'the table to export with --format csv', 'event')
    .option('--redact', 'remove or hash keys, values, errors, notes, log lines and host names')
    .force()
    .json()
    .examples(
      'trace export run.qlab --redact --out shared.qlab.gz',
      'trace export run.qlab --format csv --out events.csv',
    )
    .manual('sharing')
    .loads(async () => (await import('../traces/trace-exchange.ts')).exportTrace);
}

function addImportCommand(trace: LabCommand): void {
  const command = trace
    .command('import')
    .summary('Create a trace from server logs or another format')
    .description(
      'Create a trace from a file in another format, a test tool’s output folder, or the server logs of a cluster (etcd, Consul, Nomad, Vault, TiKV, CockroachDB and others).',
    )
    .argument('<file>', 'a file, a folder or an archive; - for standard input')
    .argument('[more...]', 'more server logs of the same cluster, or its client history')
    .requiredOption('--out <file>', 'the trace file to create');
  addInputOptions(command)
    .force()
    .json()
    .examples('trace import logs/ --out incident.qlab')
    .manual('sharing')
    .loads(async () => (await import('../traces/trace-exchange.ts')).importTrace);
}
