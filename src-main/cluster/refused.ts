export { RejectedError } from '../trace/model/rejected-error.ts';
