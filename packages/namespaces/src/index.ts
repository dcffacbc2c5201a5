export type { AutosaveState } from './autosave/autosave-tasks.ts';
export type { BatchError, BatchMode, BatchOperation, BatchResult } from './batch/batch-result.ts';
export type { LoadOptions, SetOptions } from './base/call-options.ts';
export type { NamespaceConfig, NamespaceStats } from './base/namespace-config.ts';
export { Namespace } from './namespace/namespace.ts';
export type { EngineOptions } from './backing/engine-folder.ts';
export type { UnnamedNamespace } from './backing/unnamed.ts';
export { StorageManager } from './manager/storage-manager.ts';
export type { ManagerAutosave, NamespaceAutosave, StorageOptions } from './settings/storage-options.ts';
