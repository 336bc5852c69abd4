/** Resolves links to the pages and sections that earlier releases of the manual had. */
import type { HelpLocation } from '../../stores/view.ts';

/** Maps a former `page` or `page#section` to its place today. A page's entry also covers its other sections. */
const MOVED: ReadonlyMap<string, string> = new Map(
  Object.entries({
    'architecture#where-new-code-belongs': 'architecture#where-to-make-a-change',
    'causes#sharing-a-diagnosis': 'exchange#what-redaction-removes',
    compare: 'investigating#comparing-two-runs',
    'compare#run-again-with-another-protocol': 'what-if#in-the-window',
    'compare#what-did-consensus-cost': 'measures#the-cost-table-of-two-runs',
    exercises: 'getting-started#do-the-exercises',
    'exchange#send-a-run-to-a-colleague': 'sharing#send-a-run-to-a-colleague',
    'exchange#redact-a-run-before-you-send-it': 'exchange#what-redaction-removes',
    'experiments#run-on-etcd-or-consul': 'experiments#run-on-a-real-system',
    'experiments#set-the-number-of-trials': 'run-an-experiment#set-the-number-of-trials',
    'faults#how-to-inject-a-fault': 'break-a-cluster#inject-a-fault',
    'faults#cut-one-direction-of-a-link': 'break-a-cluster#cut-one-direction-of-a-link',
    'faults#how-to-undo-a-fault': 'break-a-cluster#undo-a-fault',
    figures: 'run-an-experiment#figures-for-papers',
    'figures#export-an-experiment-from-the-command-line': 'experiments#figures-from-the-command-line',
    'figures#fonts-in-a-pdf': 'experiments#fonts-in-a-pdf',
    'foreign-traces': 'exchange#external-traces',
    'foreign-traces#resource-limits-of-a-reader': 'exchange#resource-limits-of-a-reader',
    'foreign-traces#is-this-trace-damaged': 'exchange#is-this-trace-damaged',
    'foreign-traces#what-happens-to-a-run-if-the-lab-is-killed': 'command-line#if-the-lab-is-killed',
    'investigating#run-again-with-another-protocol': 'what-if#in-the-window',
    reproduce: 'what-if',
    'reproduce#the-cluster': 'incident-models#the-cluster',
    'reproduce#the-fault': 'incident-models#the-fault',
    'reproduce#accuracy': 'incident-models#accuracy',
    'reproduce#limits': 'incident-models#limits',
    'log-inference#excerpts': 'log-inference#logged-and-inferred-events',
    'log-inference#member-names': 'investigating#member-names',
    'log-inference#missing-information-is-reported': 'log-inference#logged-and-inferred-events',
    'log-inference#why-was-a-leader-lost': 'log-inference#how-was-a-leader-lost',
    'own-programs#the-course': 'stages#what-each-stage-does',
    'own-programs#the-stages': 'stages#what-each-stage-does',
    'teaching#a-two-hour-plan': 'workshops#a-two-hour-plan',
    papers: 'glossary#papers',
    'planted-bugs#how-to-run-one': 'break-a-cluster#run-a-planted-bug',
    'raft-and-paxos': 'primer#raft-and-paxos-compared',
    'reading-the-views#export-an-image': 'sharing#export-an-image',
    'reading-the-views#write-through-one-node': 'break-a-cluster#write-through-one-node',
    'reading-the-views#ballots-in-basic-paxos': 'reading-the-views#slots-and-ballots',
    'reading-the-views#experiments': 'run-an-experiment#read-the-result',
    'reading-the-views#query': 'sql#in-the-window',
    'replay-page': 'sharing#replay-pages',
    'replay-page#publishing-pages': 'sharing#publishing-pages',
    'server-logs#how-the-run-opens': 'server-logs#times-and-faults-in-the-run',
    'tours#take-a-tour': 'getting-started#take-the-tour',
    'tours#make-a-tour': 'writing-exercises#make-a-tour',
    'writing-exercises#objectives': 'exercise-files#objectives',
    'writing-exercises#other-fields': 'exercise-files#other-fields',
    'writing-exercises#the-final-question': 'exercise-files#the-final-question',
    'writing-exercises#test-an-exercise': 'exercise-files#test-an-exercise',
    'writing-exercises#bonus-objectives': 'exercise-files#bonus-objectives',
    'writing-exercises#find-the-bug-exercises': 'exercise-files#find-the-bug-exercises',
  }),
);

/** The pages whose former titles, in lowercase, a search would not find. */
const FORMER_TITLES: ReadonlyMap<string, string> = new Map([
  ['finding a cause', 'investigating'],
  ['teaching with exercises', 'teaching'],
]);

/** Returns where a page or section is now. A location that has not moved is returned unchanged. */
export function resolveHelpLocation(location: HelpLocation): HelpLocation {
  const moved = MOVED.get(`${location.page}#${location.section}`) ?? MOVED.get(location.page);
  if (moved === undefined) return location;
  const [page = '', section = ''] = moved.split('#');
  return { page, section };
}

/**
 * Reads a link such as `resources/docs/faults.md#kill`, as schema files give it, or the former title of a page.
 * Returns null for other text.
 */
export function parseHelpLink(text: string): HelpLocation | null {
  const [, page = FORMER_TITLES.get(text.trim().toLowerCase()), section] =
    /(?:^|\/)([a-z0-9-]+)\.md(?:#([a-z0-9-]+))?$/.exec(text.trim()) ?? [];
  if (page === undefined) return null;
  return resolveHelpLocation(section === undefined ? { page } : { page, section });
}
