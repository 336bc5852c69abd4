/** Guesses the program that wrote a log from its wrapper or its components, if its Raft lines do not show it. */
import type { LogSourceSystem } from './log-system.ts';

type Clues<Guess> = readonly (readonly [clue: RegExp, guess: Guess])[];

/** These patterns match the last word of an origin, which is a syslog tag or the name of a container. */
const SYSTEM_TAGS: Clues<LogSourceSystem> = [
  // Older versions of Docker Swarm do not mark the lines of their Raft library.
  [/\bdockerd$/, 'Docker Swarm'],
  [/\bdgraph\S*$/, 'Dgraph'],
];
const PRODUCT_TAGS: Partial<Record<LogSourceSystem, Clues<string>>> = {
  'hashicorp/raft': [
    [/\bnomad\S*$/, 'Nomad'],
    [/\bvault\S*$/, 'Vault'],
    [/\bconsul\S*$/, 'Consul'],
  ],
  Dgraph: [
    [/\bzero\S*$/, 'Dgraph Zero'],
    [/\balpha\S*$/, 'Dgraph Alpha'],
  ],
};

/** In order of precedence, because Nomad has components named after the other two. */
const PRODUCT_COMPONENTS: Clues<string> = [
  [/^nomad\b/, 'Nomad'],
  [/^(?:core|expiration)\b/, 'Vault'],
  [/^(?:agent\.server\b|consul\.(?:rpc|fsm)$)/, 'Consul'],
];

/** Matches the tags of the supported programs. Their clients and tools may have the same ones. */
const SERVER_NAME =
  /\b(?:etcd|k3s|rke2|k0s|consul|nomad|vault|tikv|pd-server|cockroach|orderer|dgraph|dockerd|influxd|rqlited)/;
const SERVER_TAG = new RegExp(String.raw`${SERVER_NAME.source}\S*$`);
/** Matches what Talos, systemd, the kubelet, Docker, supervisord and k0s log when a process ends. */
const SUPERVISED_EXIT =
  /\bexit(?:ed with)? (?:code|status)\b|\bexitCode=|\bprocess exited\b|\bFailed with result\b|\bScheduled restart\b|\bCrashLoopBackOff\b|\bgoing to restart\b/i;
const LINE_LENGTH_MAX = 2_000;

/** True if a supervisor reports in this line that a supported server ended. */
export function reportsServerExit(text: string): boolean {
  const head = text.slice(0, LINE_LENGTH_MAX);
  return SUPERVISED_EXIT.test(head) && SERVER_NAME.test(head);
}

export function hasServerTag(origin: string): boolean {
  return SERVER_TAG.test(origin);
}

export function guessSystem(origin: string): LogSourceSystem | undefined {
  return origin === '' ? undefined : findGuess(SYSTEM_TAGS, [origin]);
}

/** @param components The components that wrote any lines of the log. */
export function guessProduct(
  system: LogSourceSystem,
  origin: string,
  components: readonly string[],
): string | undefined {
  const byComponent = system === 'hashicorp/raft' ? findGuess(PRODUCT_COMPONENTS, components) : undefined;
  return byComponent ?? findGuess(PRODUCT_TAGS[system] ?? [], [origin]);
}

function findGuess<Guess>(clues: Clues<Guess>, texts: readonly string[]): Guess | undefined {
  return clues.find(([clue]) => texts.some((text) => clue.test(text)))?.[1];
}
