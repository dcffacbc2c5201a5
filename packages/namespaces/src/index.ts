export type { AutosaveState } from './autosave/autosave-tasks.ts';
export type { BatchError, BatchMode, BatchOperation, BatchResult } from './batch/batch-result.ts';
export type { LoadOptions, SetOptions } from './call-options.ts';
export type { NamespaceConfig } from './namespace-config.ts';
export { Namespace } from './namespace.ts';
export type { EngineOptions } from './room/engine-folder.ts';
export { StorageManager } from './storage-manager.ts';
export type { ManagerAutosave, NamespaceAutosave, StorageOptions } from './storage-options.ts';
export type { NamespaceStats } from './totals.ts';
