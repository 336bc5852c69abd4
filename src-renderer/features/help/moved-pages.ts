/** Resolves links to the pages and sections that earlier releases of the manual had. */
import type { HelpLocation } from '../../stores/view.ts';

/**
 * Maps a former `page` or `page#section` to its place today. A page's entry also covers its other sections. A section
 * needs an entry only if it moved to another page, because an unknown section opens its page.
 */
export const MOVED_LINKS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    calibration: 'performance#accuracy-of-the-profiles',
    causes: 'server-logs#causes-and-remedies',
    'causes#accuracy': 'performance#accuracy-of-a-diagnosis',
    'causes#json': 'json-output#diagnose',
    'causes#sharing-a-diagnosis': 'sharing#what-redaction-removes',
    'command-line#if-the-lab-is-killed': 'troubleshooting#the-lab-crashed-or-was-killed',
    'command-line#json-output-of-run': 'json-output#run',
    'command-line#the-summary-of-a-run': 'getting-started',
    'command-line#the-verdict-of-a-check': 'checks#where-are-the-verdicts',
    compare: 'reading-the-views#comparing-two-runs',
    'compare#run-again-with-another-protocol': 'investigating#what-if-in-the-window',
    'compare#what-did-consensus-cost': 'measures#available-measures',
    compatibility: 'install#compatibility',
    'compatibility#older-runs-of-your-own-program': 'troubleshooting#does-the-lab-delete-my-own-files',
    'disk-space': 'troubleshooting#disk-space',
    elections: 'reading-the-views#elections-round-by-round',
    'elections#in-json': 'json-output#election-round',
    exchange: 'sharing#import-other-files',
    'exchange#is-this-trace-damaged': 'troubleshooting#is-this-trace-damaged',
    'exchange#resource-limits-of-a-reader': 'limits#limits-on-file-size-memory-and-time',
    'exercise-files#revisions-of-your-exercises': 'writing-exercises#edit-the-page',
    'exercise-files#what-a-draft-contains': 'writing-exercises#make-a-draft',
    exercises: 'getting-started#do-the-exercises',
    'experiments#election-latency': 'performance#election-latency',
    'experiments#results-after-an-upgrade': 'install#results-after-an-upgrade',
    'experiments#set-the-number-of-trials': 'run-an-experiment#set-the-number-of-trials',
    'experiments#spread-random-schedules-over-seed-ranges': 'editor#search-for-bugs-with-random-faults',
    'fault-effects': 'measures#the-effect-of-a-fault',
    'fault-effects#json': 'json-output#described-slowdown',
    'faults#cut-one-direction-of-a-link': 'break-a-cluster#cut-one-direction-of-a-link',
    'faults#how-a-trace-stores-a-fault': 'trace-format#how-a-trace-stores-a-fault',
    'faults#how-to-inject-a-fault': 'break-a-cluster#inject-a-fault',
    'faults#how-to-undo-a-fault': 'break-a-cluster#heal-or-undo-a-fault',
    'faults#what-raft-guarantees': 'primer#what-the-protocols-guarantee',
    figures: 'run-an-experiment#figures-for-papers',
    'figures#export-an-experiment-from-the-command-line': 'experiments#figures-from-the-command-line',
    'figures#fonts-in-a-pdf': 'experiments#fonts-in-a-pdf',
    'foreign-traces': 'sharing#external-traces',
    'foreign-traces#is-this-trace-damaged': 'troubleshooting#is-this-trace-damaged',
    'foreign-traces#resource-limits-of-a-reader': 'limits#limits-on-file-size-memory-and-time',
    'foreign-traces#what-happens-to-a-run-if-the-lab-is-killed':
      'troubleshooting#the-lab-crashed-or-was-killed',
    fork: 'editor#fork-a-run',
    'incident-models': 'investigating#what-the-model-assumes',
    'incident-models#accuracy': 'performance#accuracy-of-what-if',
    incidents: 'planted-bugs#famous-incidents',
    'investigating#bookmarks-and-links': 'sharing#leave-a-note',
    'investigating#comparing-two-runs': 'reading-the-views#comparing-two-runs',
    'investigating#filter-events-and-messages': 'reading-the-views#filter-events-and-messages',
    'investigating#follow-a-write-to-its-end': 'reading-the-views#follow-a-write-to-its-end',
    'investigating#member-names': 'server-logs#node-names',
    'investigating#move-through-a-run': 'reading-the-views#move-through-a-run',
    'investigating#replay-an-election': 'reading-the-views#replay-an-election',
    'limits#operating-systems': 'install#system-requirements',
    'log-inference': 'server-logs#what-logs-cannot-show',
    'many-groups': 'scenarios#many-raft-groups',
    'many-machines': 'experiments#run-on-many-machines',
    'many-machines#spread-random-schedules-over-seed-ranges': 'editor#search-for-bugs-with-random-faults',
    outages: 'measures#outages-and-failovers',
    'outages#accuracy': 'performance#accuracy-of-outages-and-their-causes',
    'own-programs#flood-limits': 'limits#limits-on-file-size-memory-and-time',
    papers: 'glossary#papers',
    paxos: 'protocol-options#paxos',
    'performance#cost-of-a-leader-change': 'experiments#claims',
    'planted-bugs#how-to-run-one': 'break-a-cluster#run-a-planted-bug',
    questions: 'run-an-experiment#ask-a-question',
    raft: 'protocol-options#raft',
    'raft-and-paxos': 'primer#raft-and-paxos-compared',
    'reading-the-views#bookmarks-and-links': 'sharing#leave-a-note',
    'reading-the-views#experiments': 'run-an-experiment#read-the-result',
    'reading-the-views#export-an-image': 'sharing#export-an-image',
    'reading-the-views#query': 'sql#run-sql-in-the-window',
    'reading-the-views#write-through-one-node': 'break-a-cluster#write-through-one-node',
    remedies: 'server-logs#remedies',
    'remedies#how-remedies-are-tested': 'performance#how-remedies-are-tested',
    'remedies#json': 'json-output#diagnose',
    'replay-page': 'sharing#replay-pages',
    report: 'sharing#write-a-report',
    'report#claims': 'json-output#incident-claim',
    'report#json': 'json-output#report',
    'report#what-is-an-incident': 'json-output#incident',
    reproduce: 'investigating#what-would-have-helped',
    'reproduce#accuracy': 'performance#accuracy-of-what-if',
    'scenarios#faults': 'faults#write-a-fault-as-a-step',
    'server-logs#bursts': 'trace-format#bursts-of-warnings',
    'server-logs#kinds-of-warning': 'trace-format#kinds-of-warning',
    'server-warnings': 'server-logs#other-errors-and-warnings',
    'server-warnings#bursts': 'trace-format#bursts-of-warnings',
    'server-warnings#kinds': 'trace-format#kinds-of-warning',
    'scenarios#common-tasks': 'editor#common-steps-of-a-scenario',
    simulation: 'editor#simulate-a-cluster',
    'slow-writes': 'reading-the-views#where-the-time-of-a-write-went',
    'slow-writes#accuracy': 'performance#accuracy-of-fates-latencies-and-waterfalls',
    stages: 'own-programs#the-stages',
    'teaching#make-your-own-exercises': 'writing-exercises#make-a-draft',
    tours: 'exercise-files#tour-files',
    'tours#make-a-tour': 'writing-exercises#make-a-tour',
    'tours#take-a-tour': 'getting-started#take-the-tour',
    'trace-format#ten-queries': 'sql#ten-queries',
    'trace-format#versions': 'install#can-i-open-a-trace-from-an-older-version',
    'trace-format#what-is-leaderless-time': 'measures#no-working-leader',
    'troubleshooting#quorum-lab-needs-nodejs': 'install#system-requirements',
    'troubleshooting#the-file-is-damaged-or-malicious': 'limits#limits-on-file-size-memory-and-time',
    'what-if': 'investigating#what-would-have-helped',
    'what-if#accuracy': 'performance#accuracy-of-what-if',
    workshops: 'teaching',
    'workshops#csv-columns': 'exercise-files#csv-columns',
    'workshops#pack-files': 'exercise-files#pack-files',
    'workshops#results-files': 'exercise-files#results-files',
    'workshops#revisions-of-your-exercises': 'writing-exercises#edit-the-page',
    'writing-exercises#bonus-objectives': 'exercise-files#bonus-objectives',
    'writing-exercises#find-the-bug-exercises': 'exercise-files#find-the-bug-exercises',
    'writing-exercises#objectives': 'exercise-files#objectives',
    'writing-exercises#other-fields': 'exercise-files#fields-of-an-exercise',
    'writing-exercises#test-an-exercise': 'exercise-files#test-an-exercise',
    'writing-exercises#the-final-question': 'exercise-files#the-final-question',
    zones: 'scenarios#zones',
  }),
);

/** The pages whose former titles, in lowercase, a search would not find. */
const FORMER_TITLES: ReadonlyMap<string, string> = new Map([
  ['diagnosing a failure', 'server-logs'],
  ['finding a cause', 'investigating'],
  ['how accurate are the profiles?', 'performance'],
  ['reading the views', 'reading-the-views'],
  ['teaching with exercises', 'teaching'],
  ['well-known incidents', 'incidents'],
]);

/** Returns where a page or section is now. A location that has not moved is returned unchanged. */
export function resolveHelpLocation(location: HelpLocation): HelpLocation {
  const movedSection = MOVED_LINKS.get(`${location.page}#${location.section}`);
  const moved = movedSection ?? MOVED_LINKS.get(location.page);
  if (moved === undefined) return location;
  const [page = '', start] = moved.split('#');
  const section = movedSection === undefined ? (location.section ?? start) : start;
  return section === undefined ? { page } : { page, section };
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
