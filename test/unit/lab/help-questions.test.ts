/**
 * Searches Help for questions as users would type them, and checks that the right page is among the first
 * results.
 */
import { expect, it } from 'vitest';
import { searchHelp } from '../../../src-renderer/features/help/search-index.ts';
import { index } from './help-index.ts';

const SEEN = 3;

const QUESTIONS = [
  ['cut one direction of a link', 'break-a-cluster#cut-one-direction-of-a-link'],
  ['what does unknown mean', 'checks'],
  ['run 1,000 trials', 'run-an-experiment#set-the-number-of-trials'],
  ['where are my traces', 'getting-started#where-are-runs-and-traces-saved'],
  ['write through one node', 'break-a-cluster#write-through-one-node'],
  ['send a run to a colleague', 'sharing#send-a-run-to-a-colleague'],
  ['why was there no leader', 'investigating#why-was-there-no-leader'],
  ['set my own timeouts', 'protocol-options#change-the-election-timeout'],
  ['import a jepsen history', 'sharing#import-a-jepsen-history'],
  ['undo a fault', 'break-a-cluster#heal-or-undo-a-fault'],
  // Queries in the words of a user who has not read the manual.
  ['cut link one direction only', 'break-a-cluster#cut-one-direction-of-a-link'],
  ['verdict unknown', 'checks'],
  ['run 1000 trials', 'run-an-experiment#set-the-number-of-trials'],
  ['number of trials experiment', 'run-an-experiment#set-the-number-of-trials'],
  ['where are my trace files on disk', 'getting-started#where-are-runs-and-traces-saved'],
  ['trace folder location', 'getting-started#where-are-runs-and-traces-saved'],
  ['send a write to a specific node', 'break-a-cluster#write-through-one-node'],
  ['share a run with someone else', 'sharing#send-a-run-to-a-colleague'],
  ['why no leader for seconds', 'investigating#why-was-there-no-leader'],
  ['set custom election timeout', 'protocol-options#change-the-election-timeout'],
  ['load jepsen history file', 'sharing#import-a-jepsen-history'],
  ['remove a fault', 'break-a-cluster#heal-or-undo-a-fault'],
  ['lose messages one way', 'break-a-cluster#cut-one-direction-of-a-link'],
  ['repeat 1000 times', 'run-an-experiment#set-the-number-of-trials'],
  ['where are recordings saved', 'getting-started#where-are-runs-and-traces-saved'],
  ['change election timeout', 'protocol-options#change-the-election-timeout'],
  ['repair the cluster', 'break-a-cluster#heal-or-undo-a-fault'],
  ['fix everything again', 'break-a-cluster#heal-or-undo-a-fault'],
  ['heal', 'break-a-cluster#heal-or-undo-a-fault'],
  ['one-way partition', 'break-a-cluster#cut-one-direction-of-a-link'],
  ['asymmetric partition', 'break-a-cluster#cut-one-direction-of-a-link'],
  ['send a put to a specific member', 'break-a-cluster#write-through-one-node'],
  ['write to a follower', 'break-a-cluster#write-through-one-node'],
  ['data directory', 'getting-started#where-are-runs-and-traces-saved'],
  ['How do I install Quorum Lab?', 'install'],
  ['The window does not open', 'troubleshooting#the-window-does-not-open'],
  ['Which exercises are there?', 'teaching#which-exercises-are-there'],
  ['How do I replay a trace?', 'reading-the-views'],
  ['How do I get the logs of etcd on Kubernetes?', 'investigating#get-etcd-logs-from-kubernetes'],
  ['What is the difference between downtime and outage?', 'measures'],
  ['How do I chart election latency?', 'run-an-experiment#chart-election-latency'],
  ['How do I partition the network?', 'break-a-cluster#partition-the-network'],
  ['Which election timeout should I use?', 'choose-timeouts'],
  ['How do I grade my students?', 'teaching#grade-your-students'],
  ["app won't open on my mac", 'troubleshooting#the-window-does-not-open'],
  ['How do I start my first 3 node raft cluster?', 'break-a-cluster#start-a-cluster'],
  ['address already in use', 'troubleshooting#the-port-or-address-is-already-in-use'],
  ['no leader elected, term keeps going up', 'troubleshooting#no-leader-is-elected'],
  ['how to kill the leader', 'break-a-cluster#kill-the-leader-and-restart-it'],
  ['what do the colors and arrows mean', 'reading-the-views'],
  ['step through a trace one message at a time', 'reading-the-views'],
  ['How do I make my own exercise for a class?', 'writing-exercises'],
  ['check if my exercise answer is right', 'getting-started#do-the-exercises'],
  ['etcd lost quorum last night, can I load the logs and see why?', 'investigating'],
  ['consul binary not found', 'troubleshooting#etcd-consul-or-nomad-is-not-on-the-path'],
  ['does it upload my logs anywhere', 'install#does-the-lab-send-my-data-anywhere'],
  ['Can I test my own raft implementation written in Go?', 'own-programs'],
  ['compare raft vs paxos', 'primer#raft-and-paxos-compared'],
  ['export latency results to csv', 'run-an-experiment#export-the-data-as-csv'],
  [
    'why do I get different results every run',
    'troubleshooting#every-run-gives-different-results-even-with-the-same-seed',
  ],
  ['why are writes slow', 'reading-the-views'],
  ['what does p99 mean', 'glossary#percentile'],
  ['change number of nodes', 'break-a-cluster'],
  ['find out why an election happened', 'troubleshooting#why-did-an-election-happen'],
  ['run from command line without gui', 'command-line'],
  ['run in CI GitHub Actions', 'command-line#run-in-ci-with-github-actions'],
  ['machine-readable output for a script', 'json-output'],
  ['schema of the qlab file', 'trace-format'],
  ['where are runs saved', 'getting-started'],
  ['scenario isolate the leader for two seconds', 'editor'],
  ['assert no acknowledged write is lost', 'editor'],
  ['which etcd setting would have prevented the elections', 'investigating'],
  ['open old traces after upgrade', 'install'],
  ['slow disk on one follower', 'faults'],
  ['which node can become leader given logs', 'given-logs'],
  ['enter logs of five nodes election', 'given-logs'],
  ['share a run with someone without the app', 'sharing'],
  ['run scenario with multi-paxos', 'protocol-options'],
  ['compare raft and paxos runs', 'reading-the-views'],
  ['reproduce failing fuzz run seed', 'editor'],
  ['python node', 'own-programs'],
  ['latency breakdown of one request', 'reading-the-views'],
  ['exit code when expectation fails', 'command-line'],
  ['election time versus cluster size', 'run-an-experiment'],
  ['open a saved trace', 'reading-the-views#open-a-trace'],
  ['why does my etcd leader keep changing', 'troubleshooting'],
];

const TERMS = [
  ['failover', 'primer'],
  ['heartbeat', 'primer'],
  ['fsync', 'primer'],
  ['split brain', 'primer'],
  ['backoff', 'protocol-options'],
  ['throughput', 'performance'],
  ['linearizability', 'checks'],
  ['export', 'sharing'],
  ['quorum', 'primer'],
];

/** Returns the searches whose answer is not among the first `count` results. */
function listMisses(searches: string[][], count: number): string[][] {
  return searches.filter(
    ([typed, answer]) =>
      !searchHelp(index, typed, count).some(({ id, page }) => answer === (answer.includes('#') ? id : page)),
  );
}

// A new page can change a few ranks without making the search worse.
it('ranks the answer high for at least 90% of the searches', () => {
  const misses = [...listMisses(QUESTIONS, SEEN), ...listMisses(TERMS, 1)];
  expect(misses.length, misses.join('; ')).toBeLessThanOrEqual(0.1 * (QUESTIONS.length + TERMS.length));
});
