/**
 * There are two kinds of stores: window stores (settings, the run list, the connection) and run stores
 * (cursor, selection, timeline). When two runs are shown together, the second gets its own Pinia instance, so
 * that its components use its run stores. Both share the window stores.
 */
import type { Pinia, StoreDefinition } from 'pinia';
import { createPinia, disposePinia, piniaSymbol, setActivePinia } from 'pinia';
import { onScopeDispose, provide } from 'vue';

let windowPinia: Pinia | undefined;

/** Registers the window's Pinia instance. Call it once before mounting the app. */
export function registerWindowPinia(pinia: Pinia): Pinia {
  windowPinia = pinia;
  return pinia;
}

/** Wraps a store so that it always uses the window's Pinia instance, even below `provideRunStores`. */
export function windowScoped<Use extends StoreDefinition>(use: Use): Use {
  const shared = (pinia?: Pinia | null) => use(pinia ?? windowPinia);
  return Object.assign(shared, { $id: use.$id }) as unknown as Use;
}

/**
 * Gives a component's descendants their own run stores, which are disposed with the component. Call it during
 * setup.
 */
export function provideRunStores(): void {
  const pinia = createPinia();
  provide(piniaSymbol, pinia);
  onScopeDispose(() => {
    disposePinia(pinia);
    // Using a store makes its Pinia the active one for calls outside components, so restore the window's.
    if (windowPinia) setActivePinia(windowPinia);
  });
}
