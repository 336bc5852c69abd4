/**
 * There are two kinds of stores: app-wide stores (settings, the run list, the connection) and per-run stores
 * (cursor, selection, timeline). When two runs are shown together, the second gets its own Pinia instance and
 * therefore its own per-run stores. Both runs share the app-wide stores.
 */
import type { Pinia, StoreDefinition } from 'pinia';
import { createPinia, disposePinia, piniaSymbol, setActivePinia } from 'pinia';
import { onScopeDispose, provide } from 'vue';

let windowPinia: Pinia | undefined;

/** Registers the Pinia instance that holds the app-wide stores. Call it once before mounting the app. */
export function registerAppPinia(pinia: Pinia): Pinia {
  windowPinia = pinia;
  return pinia;
}

/**
 * Makes a store app-wide: it always uses the main Pinia instance, even in components below
 * `provideRunStores`.
 */
export function makeStoreAppWide<Use extends StoreDefinition>(use: Use): Use {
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
    // Using a store makes its Pinia instance the default for calls outside components. This instance has been
    // disposed, so make the main one the default again.
    if (windowPinia) setActivePinia(windowPinia);
  });
}
