export { RequestRejectedError } from '../trace/model/rejected-error.ts';
