import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import type { MemberName, RunId } from '../../../src-main/api/index.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useActionWithError } from '../../stores/attempt.ts';
import { useBridge } from '../../stores/bridge.ts';
import { useLocationStore } from '../places/location-store.ts';

/** The dialog in which the user names the members of a run from server logs. */
export const useMemberNamesStore = defineStore('member-names', () => {
  const bridge = useBridge();
  const place = useLocationStore();
  const announcer = useAnnouncer();
  const { error, attempt } = useActionWithError();
  /** Null while the dialog is closed. */
  const request = shallowRef<{ runId: RunId; saved: readonly MemberName[] } | null>(null);
  /** The names as they are typed. Empty if the members cannot be named. */
  const members = ref<MemberName[]>([]);
  const isBusy = ref(false);

  async function open(runId: RunId): Promise<void> {
    let saved: MemberName[] = [];
    await attempt(async () => (saved = (await bridge.call('listMemberNames', { runId })).members));
    members.value = structuredClone(saved);
    request.value = { runId, saved };
  }

  function close(): void {
    request.value = null;
  }

  async function submit(): Promise<void> {
    const submitted = request.value;
    if (submitted === null || isBusy.value) return;
    const typed = members.value.map(({ node, name }) => ({ node, name: name.trim() }));
    if (typed.every(({ name }, at) => name === submitted.saved[at]?.name)) return close();
    isBusy.value = true;
    await attempt(async () => {
      const names = typed.filter(({ name }) => name !== '');
      const { runId } = await bridge.call('nameMembers', { runId: submitted.runId, names });
      if (request.value !== submitted) return;
      close();
      await place.go({ runId, view: 'summary' });
      announcer.announce('Saved the names. The previous diagnosis is still listed on Home.');
    });
    isBusy.value = false;
  }

  return { request, members, isBusy, error, open, close, submit };
});
