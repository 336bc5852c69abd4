/** Generates the tables of the question form's pairs and events, of the simulation's limits, and of its comparison with real processes. */
import { formatMeasureAmount } from '../../../src-main/experiments/model/measure-amounts.ts';
import { formatEvent, QUESTION_WHO } from '../../../src-main/experiments/questions/question-events.ts';
import {
  listQuestionParameters,
  MEASURE_EVENTS,
} from '../../../src-main/experiments/questions/question-options.ts';
import { QUESTION_MEASURES, QUESTION_PARAMETERS } from '../../../src-main/experiments/questions/question.ts';
import { formatList } from '../../../src-main/text/words.ts';
import { SIMULATION_LIMITS } from '../../../src-main/trace/wording/simulation-limits.ts';
import { agrees, readComparisons } from '../../questions/comparisons.ts';
import { code, table } from './markdown.ts';

const SHOWN_IF = {
  'cpu-time':
    'A time or the throughput is measured against the load. A latency or the throughput is measured against the number of nodes, against an option without any delay or fault, or at 2,000 operations per second or more.',
  bytes:
    'The size of the values varies, or a latency or the throughput is measured with values of 16 KiB or more.',
  'leader-clients':
    'The clients are measured with the profile of etcd, Consul or Nomad, with zones or a fault on some of the nodes, and without `sendTo: leader`.',
  'uncompared-profile': 'A time or the throughput is measured with one of these profiles.',
  'packet-loss': 'A `loss` step drops a share of the messages of all types.',
  'separate-links':
    'A latency or the throughput is measured against the number of nodes, with the fault `rate`.',
  'even-arrivals': 'A latency is measured against the rate, and one rate was not sustained.',
  'intact-majority':
    'A time or the throughput is measured against the number of nodes, with a `nemesis` step.',
  'quick-retries': '`downtime` or `outage` is measured, and the scenario sets `patience`.',
  'later-writes': '`catchUp` is measured with a workload.',
};

function formatComparison(comparison) {
  const { parameter, measure, unit, values, simulated, real, realTrials, limits } = comparison;
  const formatChange = (medians) =>
    medians.map((median) => formatMeasureAmount(median, unit === 'count' ? '' : unit)).join(' to ');
  return [
    `${QUESTION_PARAMETERS[parameter]}: ${values.replace(', ', ' to ')}`,
    QUESTION_MEASURES[measure],
    formatChange(simulated),
    `${formatChange(real)} (${realTrials} trials each)`,
    agrees(comparison) ? 'yes' : 'no',
    limits.map((id) => SIMULATION_LIMITS[id].subject).join(', ') || 'none',
  ];
}

/** Groups the events of a measure by the nodes that they can affect. */
function formatEvents(targets) {
  const groups = Map.groupBy(Object.keys(targets), (event) => targets[event].join());
  return [...groups.values()]
    .map((events) => {
      const who = targets[events[0]];
      const isAny = who.length === Object.keys(QUESTION_WHO).length;
      const subject = isAny
        ? 'any nodes'
        : formatList(
            who.map((id) => QUESTION_WHO[id].text),
            'or',
          );
      return `**${subject}**: ${events.map((event) => formatEvent('leader', event)).join(', ')}`;
    })
    .join('; ');
}

export const questionTables = {
  'question-events': () => {
    const measures = Map.groupBy(Object.keys(QUESTION_MEASURES), (measure) => MEASURE_EVENTS[measure]);
    return table(
      ['measure', 'events'],
      [...measures].map(([targets, ids]) => [
        ids.map((id) => QUESTION_MEASURES[id]).join(', '),
        formatEvents(targets),
      ]),
    );
  },
  'question-pairs': () =>
    table(
      ['measure', 'parameters'],
      Object.entries(QUESTION_MEASURES).map(([measure, name]) => [
        name,
        listQuestionParameters(measure)
          .map((parameter) => QUESTION_PARAMETERS[parameter])
          .join(', '),
      ]),
    ),
  'simulation-limits': () =>
    table(
      ['id', 'limit', 'an experiment shows it if'],
      Object.entries(SIMULATION_LIMITS).map(([id, { text }]) => [code(id), text, SHOWN_IF[id]]),
    ),
  'question-comparisons': () =>
    table(
      ['parameter', 'measure', 'simulated median', 'real median', 'agree', 'limit shown'],
      readComparisons().map(formatComparison),
    ),
};
