import {
  findRuleOfQuestion,
  type RuleVariant,
} from '../../../src-main/explain/changed-rules/rule-questions.ts';
import type { CommandDefinition } from '../../commands/registry.ts';
import { useDocumentsStore } from '../../stores/documents.ts';
import { useViewStore } from '../../stores/view.ts';
import { measureRules } from '../experiments/measure-rules.ts';
import { useWhyPlayerStore } from '../gallery/why-player-store.ts';
import { useRunLibraryStore } from '../runs/library-store.ts';
import { useTourStore } from '../tour/tour-store.ts';
import { useQuestionsStore } from '../why/questions-store.ts';
import { useRulePlayerStore } from './rule-player-store.ts';
import { useRuleSearchStore, type AnsweredRules } from './rule-search-store.ts';
import { useTypedRulesStore } from './typed-rules-store.ts';

/** A cluster of this size shows most differences between quorum sizes. */
const CLUSTER_NODES = 5;

/** Returns the commands of _Change a rule_. Those about an answer use its rules, even if the user has edited them since. */
export function createRuleCommands(): CommandDefinition[] {
  const view = useViewStore();
  const tour = useTourStore();
  const library = useRunLibraryStore();
  const documents = useDocumentsStore();
  const questions = useQuestionsStore();
  const why = useWhyPlayerStore();
  const typed = useTypedRulesStore();
  const search = useRuleSearchStore();
  const player = useRulePlayerStore();
  const isOnPage = (): boolean => view.name === 'change-a-rule';
  const isIdle = (): true | string =>
    library.running ? 'a cluster is running.' : (library.obstacle ?? true);
  const canWatch = (): boolean | string =>
    (player.harm?.changed.steps.length ?? 0) > 0 &&
    (player.isRecording ? 'the run is being recorded.' : isIdle());
  const getScenario = (): string | undefined =>
    player.harm?.changed.file.format === 'scenario' ? player.harm.changed.file.text : undefined;
  const getBug = (): RuleVariant | undefined =>
    findRuleOfQuestion((view.name === 'why' ? questions.selected : why.question)?.name ?? '');
  const withAnswer = (act: (answer: AnsweredRules) => unknown) => (): unknown =>
    search.answer && act(search.answer);
  const command = (
    id: string,
    title: string,
    when: () => boolean | string,
    run: () => unknown,
  ): CommandDefinition => ({
    id: `rules.${id}`,
    title: `Your rule: ${title}`,
    group: 'Run',
    keys: [],
    when,
    run,
  });
  return [
    command(
      'search',
      'try to break it',
      () => isOnPage() && (typed.mistaken === undefined ? isIdle() : 'a rule has a mistake.'),
      search.start,
    ),
    command('cancel', 'cancel the search', () => search.progress !== null, search.cancel),
    command(
      'watch',
      'watch it fail',
      () => isOnPage() && canWatch(),
      () => player.watchRun(false),
    ),
    command(
      'watch-standard',
      'watch the same steps with the standard rule',
      () => (isOnPage() || tour.extras?.subject.startsWith('rule/') === true) && canWatch(),
      () => player.watchRun(true),
    ),
    command(
      'run',
      'run its scenario on real nodes',
      () => isOnPage() && getScenario() !== undefined && isIdle(),
      () => library.startOwnScenario('your-rule.yaml', getScenario() ?? ''),
    ),
    command(
      'save',
      'save its scenario',
      () => isOnPage() && getScenario() !== undefined,
      () => documents.create('scenario', getScenario()),
    ),
    command(
      'start',
      'start a cluster with it',
      () => isOnPage() && search.answer !== null && isIdle(),
      withAnswer(({ protocol, rules, harm }) =>
        library.start({
          protocol,
          rules: { ...rules },
          profile: 'raft-paper',
          nodes: harm?.nodes ?? CLUSTER_NODES,
        }),
      ),
    ),
    command(
      'measure',
      'measure it beside the standard rule',
      () => isOnPage() && Object.keys(search.answer?.rules ?? {}).length > 0 && isIdle(),
      withAnswer(({ protocol, rules }) => measureRules(protocol, rules)),
    ),
    {
      ...command(
        'from-question',
        '',
        () => getBug() !== undefined,
        () => {
          const bug = getBug();
          if (bug !== undefined) search.tryVariant(bug);
        },
      ),
      title: 'Question: change this rule',
    },
  ];
}
