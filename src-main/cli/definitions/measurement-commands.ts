/** Defines the commands that measure many runs. */
import { Option } from 'commander';
import { PLAN_SYSTEMS } from '../../experiments/model/plan-request.ts';
import { formatList } from '../../text/words.ts';
import { PLAN_TRIALS, PROTOCOL_IDS, BENCHMARKS } from './constants.ts';
import type { LabCommand } from './lab-command.ts';
import { collect, PROTECTED_IN_FOLDER, PROTECTED_TRACE, SYSTEM_HELP } from './shared-flags.ts';

export function addMeasurementCommands(program: LabCommand): void {
  program.commandsGroup('Measure:');
  addExperimentCommand(program);
  addPlanCommand(program);
  addBenchCommand(program);
}

function addExperimentCommand(program: LabCommand): void {
  const command = program
    .command('experiment')
    .summary('Run a scenario many times and print statistics')
    .description('Run a scenario many times over a grid of parameters and print statistics.')
    .argument(
      '[experiment]',
      'an experiment file, the name of a built-in experiment, claims to measure the built-in claims, or merge to join shards; leave it out to print the results in --out',
    )
    .argument('[folders...]', 'after merge: the folders of the shards to join')
    .option(
      '--engine <engine>',
      'run in virtual time (simulation) or on real processes (process); overrides the experiment file',
    )
    .option('--system <system>', `${SYSTEM_HELP}; overrides the experiment file`)
    .option('--without <measures>', 'leave out these measures, such as firstCommit,splitVotes')
    .option(
      '--trials <n>',
      'number of trials for each combination of parameters; overrides the experiment file',
    )
    .option('--quantiles <list>', 'percentiles to report, such as 50,90,99; overrides the experiment file')
    .option(
      '--only <parameter=values>',
      'run only these values of a parameter, such as range=150-300,12-24; may be repeated',
      collect,
    )
    .option(
      '--timeouts <ranges>',
      'for the election-latency experiment: the election timeout ranges to compare, in ms, such as 150-300,150-155',
    )
    .option(
      '--against <parameter=value>',
      'compare all other results with those for this parameter value (default: the first combination that has a median); may be repeated',
      collect,
    )
    .option(
      '--out <folder>',
      'write results and traces to this folder, and resume an interrupted experiment from it (default: the data folder)',
    )
    .force('files that are in the way of the figure, its data or the traces')
    .option('--workers <n>', 'number of threads that run simulated trials (default: one per core)')
    .option('--shard <i/n>', 'run only part I of N, such as 3/8, and write it to the folder given by --out')
    .option('--submit <scheduler>', 'submit the missing shards and a merge job to a scheduler: slurm')
    .option('--shards <n>', 'with --submit: the number of shards')
    .addOption(new Option('--from-submission', 'used only by the jobs that --submit starts').hideHelp())
    .details('every measure, the confidence intervals and the statistical tests')
    .json()
    .examples(
      'experiment election-latency --trials 1000',
      'experiment raft-and-paxos --figure figure.pdf',
      'experiment --out study --figure figure.svg',
      'experiment merge shard-1 shard-2 --out merged',
    )
    .manual('experiments')
    .loads(async () => (await import('../experiments/experiment.ts')).runExperimentCommand);
  addFigureOptions(command);
}

function addFigureOptions(command: LabCommand): void {
  command
    .option(
      '--figure <file>',
      'write a figure of the results to this .svg or .pdf file, and its data to a .csv file next to it',
    )
    .option('--figure-columns <n>', 'width of the figure: 1 column (3.33 in) or 2 (7 in) (default: 1)')
    .option('--figure-style <style>', 'dashes for black and white, or colour (default: dashes)')
    .option('--figure-measure <measure>', 'the measure that the figure shows (default: as in the window)')
    .option('--figure-chart <chart>', 'parameter, cdf or boxes; saved with the results, like the next four')
    .option('--figure-x <parameter>', 'the grid parameter on the x axis, or throughput')
    .option(
      '--figure-statistic <name>',
      'median, a quantile of the results such as p90, mean, max, or share (of the trials above 0)',
    )
    .option('--figure-x-scale <scale>', 'the scale of the x axis: linear, log or auto')
    .option('--figure-y-scale <scale>', 'the scale of the y axis: linear, log or auto')
    .option(
      '--figure-title <text>',
      'the title of the figure, or "" for none (default: the title of the experiment)',
    );
}

function addPlanCommand(program: LabCommand): void {
  program
    .command('plan')
    .summary('Recommend timers and a cluster size for your zones')
    .description(
      'Recommend timers and a cluster size for your zones and disk. The command contacts no server.',
    )
    .option('--system <system>', `the system to plan for: ${formatList(PLAN_SYSTEMS, 'or')}`, 'etcd')
    .requiredOption('--zones <list>', 'the nodes in each zone, such as a=2,b=2,c=1', collect)
    .option(
      '--rtt <list>',
      'round-trip times, such as a-b=2ms,a-c=40ms; a time alone applies to all other pairs, and a-a=1ms within a zone; may be repeated',
      collect,
    )
    .option(
      '--clients-in <zone>',
      "the clients' zone, which can be empty, such as office=0 in --zones (default: the leader's zone)",
    )
    .option(
      '--fsync <duration-or-file>',
      "the fsync time, or a saved scrape of etcd's /metrics (- for standard input); repeat it for each disk, and the longest time counts (default: 2ms)",
      collect,
    )
    .option('--fsyncs-per-second <rate>', 'the fsyncs per second on the leader (default: 50)')
    .option(
      '--timers <setting>',
      'your current setting, and others to compare: heartbeat/election for etcd, such as 250ms/5s, or a multiplier',
      collect,
    )
    .option('--stall <duration>', "show whether one stall of the leader's disk causes an election")
    .option('--trials <count>', 'the simulated crashes for each row', String(PLAN_TRIALS))
    .option('--out <folder>', 'save the experiments behind the plan, to run them on a real system')
    .force(PROTECTED_IN_FOLDER)
    .details('the cluster sizes, the assumptions and each comparison with a real system')
    .option('--json', 'print the plan as JSON')
    .examples('plan --zones a=1,b=1,c=1 --rtt 2ms', 'plan --system consul --zones a=2,b=2,c=1 --rtt 40ms')
    .manual('choose-timeouts')
    .skipsRecovery()
    .loads(async () => (await import('../experiments/plan.ts')).runPlanCommand);
}

function addBenchCommand(program: LabCommand): void {
  program
    .command('bench')
    .summary('Benchmark the lab on this machine')
    .description(
      [
        'Benchmark the lab on this machine.\n',
        '  throughput   puts per second on real processes, with and without tracing,',
        '               with 128-byte values and 1,000 keys; fails if a trace has gaps',
        '  trace        how fast a long trace is recorded, opened and queried',
        '  faults       whether delay, loss, partitions and rate limits are accurate;',
        '               fails if one is outside its tolerance. A busy machine is less',
        '               accurate, and timersLate in the JSON output shows how busy',
        '  split-votes  how often the first simulated election has no winner; fails if',
        '               that rate differs from its formula',
      ].join('\n'),
    )
    .argument('<name>', `the benchmark to run: ${formatList(BENCHMARKS, 'or')}`)
    .option('--nodes <n>', 'throughput: number of nodes in the cluster', '3')
    .option(
      '--clients <list>',
      'throughput: comma-separated numbers of closed-loop clients; each number is measured separately',
      '1,16,64,256',
    )
    .option('--seconds <n>', 'throughput: duration of each measurement, in seconds', '10')
    .option(
      '--warm-up <n>',
      'throughput: seconds of load before each measurement, so that the processes have compiled their code; a scenario has none',
      '0',
    )
    .option('--system <system>', `throughput: ${SYSTEM_HELP}`)
    .option(
      '--profile <name>',
      "throughput: the profile (a named set of timers and options) that the nodes use (default: raft-paper, or the system's own)",
    )
    .option(
      '--protocol <protocol>',
      `throughput: the protocol to run: ${formatList(PROTOCOL_IDS, 'or')} (default: the profile's protocol)`,
    )
    .option('--events <n>', 'trace: number of events to record', '1000000')
    .option('--seed <n>', 'trace: seed of the simulated run', '7')
    .option('--trials <n>', 'split-votes: number of elections to simulate for each cluster', '100000')
    .option('--trace <file>', 'trace: save the trace to this file')
    .force(PROTECTED_TRACE)
    .json()
    .examples('bench throughput --clients 1,64', 'bench trace --events 100000 --trace bench.qlab')
    .manual('performance')
    .loads(async () => (await import('../experiments/bench.ts')).bench);
}
