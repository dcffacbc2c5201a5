/** What namespaces need beyond the public interface. Internal: it may change in each version. */
export { hasLostRecords, restoreLayout } from '../store/restore-layout.ts';
