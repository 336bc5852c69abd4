/** Defines the commands that read logs and traces. */
import { Option } from 'commander';
import {
  HISTORY_FORMATS,
  TIME_FLAG_FORMS,
  WHAT_IF_TRIALS,
  REPORT_FORMATS,
  SAMPLE_LOGS,
} from './constants.ts';
import type { LabCommand } from './lab-command.ts';
import {
  addInputOptions,
  addProtocolOptionFlag,
  createModelOption,
  INITIAL_VALUE_OPTION,
  TRACE_HELP,
  PROTECTED_IN_FOLDER,
} from './shared-flags.ts';
import { addTraceCommand } from './trace-commands.ts';

export function addAnalysisCommands(program: LabCommand): void {
  program.commandsGroup('Investigate:');
  addDiagnoseCommand(program);
  addWhatIfCommand(program);
  addReportCommand(program);
  addCheckCommand(program);
  addCheckHistoryCommand(program);
  addTraceCommand(program);
}

function addDiagnoseCommand(program: LabCommand): void {
  const command = program
    .command('diagnose')
    .summary('Say what went wrong and why, from logs or a trace')
    .description(
      `Say what went wrong in a cluster and why, from its server logs or a trace. To try it, pass ${SAMPLE_LOGS}, the built-in logs of an etcd cluster.`,
    )
    .argument(
      '<input...>',
      'a trace, or the files, folders and archives that "trace import" accepts; - for standard input',
    );
  addInputOptions(command)
    .option('--redact', 'leave out hosts, addresses, paths, errors and log lines')
    .option('--steps', 'also print a short guide to the repair, with commands that only read')
    .option('--scenario <file>', 'also write a scenario that reproduces the worst incident in the lab')
    .option('--incident <n>', 'for --scenario: reproduce the incident with this number instead')
    .force('the file of --scenario if it exists')
    .option('--json', 'print the diagnosis, with the log lines of its evidence, as one JSON object')
    .examples(
      `diagnose ${SAMPLE_LOGS}`,
      'diagnose a.log b.log c.log --steps',
      'diagnose logs/ --scenario incident.yaml',
    )
    .manual('server-logs')
    .loads(async () => (await import('../traces/diagnose.ts')).diagnose);
}

function addWhatIfCommand(program: LabCommand): void {
  const { simulation, process: real } = WHAT_IF_TRIALS;
  const command = program
    .command('what-if')
    .summary('Say which setting would have helped in an incident')
    .description('Say which setting would have helped in an incident, and what it costs.')
    .argument(
      '[input...]',
      'server logs, a trace, the name or file of a scenario, or the folder of a stored answer; - for standard input',
    )
    .option(
      '--incident <n>',
      'the incident that "diagnose" lists (default: the worst in logs, and all in a run)',
    )
    .option(
      '--timers <setting>',
      'your timers, if the logs do not state them: heartbeat/election for etcd, such as 250ms/5s, or a multiplier',
    );
  addProtocolOptionFlag(command, 'try this option instead of the usual changes')
    .option('--nodes <count>', 'try this number of nodes')
    .option('--profile <name>', 'try the timers and options of this profile')
    .option('--protocol <name>', 'try this protocol')
    .option('--fix', 'for a famous incident: try its own fix')
    .option(
      '--system <id>',
      "run on real processes: an installed etcd, consul or nomad, or lab for the lab's nodes",
    )
    .option('--trials <count>', `the runs of each setting (default: ${simulation}, or ${real} with --system)`)
    .option(
      '--out <folder>',
      'save the experiment, its trials and the answer; without an input, show the answer that is stored there',
    )
    .force(PROTECTED_IN_FOLDER);
  addInputOptions(command)
    .details('the ranges, the assumptions and the error of the model')
    .option('--json', 'print the answer as one JSON object')
    .examples(
      'what-if logs/',
      'what-if run.qlab --option preVote=true',
      'what-if incidents/cloudflare-2020 --fix',
    )
    .manual('investigating')
    .loads(async () => (await import('../experiments/what-if.ts')).answerWhatIf);
}

function addReportCommand(program: LabCommand): void {
  program
    .command('report')
    .summary('Write an incident report or a replay page')
    .description('Write an incident report on a trace, or a page that replays it in any browser.')
    .argument('<trace>', 'a trace file, or a folder of server logs; - for a trace on standard input')
    .option('--out <file>', 'the file to write, or - for standard output; optional with --json')
    .option(
      '--format <format>',
      `${REPORT_FORMATS.join(', ')} (default: markdown for a .md file or standard output, otherwise html)`,
    )
    .option('--redact', 'leave out keys, values, hosts, notes and log lines')
    .option('--from <time>', `for replay: keep details only from this time: ${TIME_FLAG_FORMS}`)
    .option('--to <time>', 'for replay: keep details only up to this time')
    .force()
    .option('--json', 'print the summary and the incidents as one JSON object')
    .examples('report run.qlab --out report.html', 'report run.qlab --format replay --out replay.html')
    .manual('sharing')
    .loads(async () => (await import('../traces/report.ts')).report);
}

function addCheckCommand(program: LabCommand): void {
  program
    .command('check')
    .argument('<trace>', TRACE_HELP)
    .summary('Check a trace for violations of the rules')
    .description(
      'Check a trace against the rules of its protocol, and check the linearizability of its client history.\n\nThe exit code is 1 if a rule was violated, or is unknown because evidence is missing. It is 0 if a rule was not exercised, or if this kind of trace never has its evidence.',
    )
    .addOption(createModelOption())
    .option(...INITIAL_VALUE_OPTION)
    .option('--write', 'save new violations in the trace')
    .details('the numbers of events and operations, and the rules that hold beside a violation')
    .json()
    .examples('check run.qlab', 'check run.qlab --json')
    .manual('checks')
    .loads(async () => (await import('../traces/check.ts')).check);
}

function addCheckHistoryCommand(program: LabCommand): void {
  program
    .command('check-history')
    .argument('<file>', 'a history file, or a folder with one; - for standard input')
    .summary('Check whether a client history is linearizable')
    .description('Check whether a recorded history of client operations is linearizable.')
    .addOption(
      new Option(
        '--format <format>',
        'format of the history file (default: detected from the contents)',
      ).choices(HISTORY_FORMATS),
    )
    .addOption(createModelOption())
    .option(...INITIAL_VALUE_OPTION)
    .option('--seconds <n>', 'stop checking after this long and report the verdict as unknown', '60')
    .json()
    .examples('check-history history.edn', 'check-history history.edn --model cas-register')
    .manual('checks')
    .skipsRecovery()
    .loads(async () => (await import('../traces/check-history.ts')).checkHistory);
}
