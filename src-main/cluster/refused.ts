export { RejectedError } from '../trace/model/refused.ts';
