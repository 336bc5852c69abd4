import { createPinia } from 'pinia';
import { createApp } from 'vue';
import App from './App.vue';
import { openBackendConnection } from './bridge/index.ts';
import { provideBridge } from './stores/bridge.ts';
import { registerAppPinia } from './stores/scope.ts';
import './styles/main.css';

provideBridge(openBackendConnection());
createApp(App).use(registerAppPinia(createPinia())).mount('#app');
