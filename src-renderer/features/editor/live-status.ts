/** Asks the lab to validate and preview the text after each pause in typing. */
import { useTimeoutFn } from '@vueuse/core';
import { onScopeDispose, ref, shallowRef, watch, type Ref } from 'vue';
import type { DocumentKind, DocumentStatus } from '../../../src-main/api/index.ts';
import { useBridge } from '../../stores/bridge.ts';

/** A status and what it was computed from. The editor's text may have changed since. */
export interface CheckedText extends DocumentStatus {
  readonly text: string;
  readonly seed: number;
}

export interface LiveStatus {
  /** The last text that was validated. */
  readonly latest: Readonly<Ref<CheckedText | null>>;
  readonly lastValid: Readonly<Ref<CheckedText | null>>;
  /** The last scenario that got a preview, or a reason why it has none. */
  readonly previewed: Readonly<Ref<CheckedText | null>>;
  readonly error: Readonly<Ref<string | null>>;
  readonly seed: Ref<number>;
  /** Repeats the preview of an unchanged text. */
  refresh(): void;
}

/** The part of {@link LiveStatus} that outlives the page. */
export interface RememberedStatus {
  readonly lastValid: Ref<CheckedText | null>;
  readonly previewed: Ref<CheckedText | null>;
  readonly seed: Ref<number>;
}

const PAUSE_MS = 400;

export function useLiveStatus(
  kind: DocumentKind,
  text: Readonly<Ref<string | null>>,
  { lastValid, previewed, seed }: RememberedStatus,
): LiveStatus {
  const bridge = useBridge();
  const latest = shallowRef<CheckedText | null>(null);
  const error = ref<string | null>(null);
  let unsubscribe: (() => void) | undefined;

  function cancel(): void {
    unsubscribe?.();
    unsubscribe = undefined;
  }

  function request(sent: string): void {
    cancel();
    error.value = null;
    const params = { text: sent, seed: seed.value };
    unsubscribe = bridge.subscribe(
      'previewDocument',
      { kind, ...params },
      (status) => receive({ ...status, ...params }),
      (reason) => (error.value = reason),
    );
  }

  function receive(checked: CheckedText): void {
    if (checked.text === text.value) latest.value = checked;
    if (checked.problem === null) lastValid.value = checked;
    if ((checked.preview ?? checked.noPreview) !== undefined) previewed.value = checked;
    const [valid, shown] = [lastValid.value, previewed.value];
    if (kind !== 'scenario' || checked.problem === null || valid === null) return;
    // The edit that caused the error may have cancelled the preview of the last valid text.
    if (shown?.text !== valid.text || shown.seed !== seed.value) request(valid.text);
  }

  function refresh(): void {
    if (text.value !== null) request(text.value);
  }

  const pause = useTimeoutFn(refresh, PAUSE_MS, { immediate: false });
  watch(text, (_, before) => {
    cancel();
    if (before === null) refresh();
    else pause.start();
  });
  watch(seed, refresh, { immediate: true });
  onScopeDispose(cancel);
  return { latest, lastValid, previewed, error, seed, refresh };
}
