/** The default metrics of the library that work only during a scrape. A test compares them with its list. */
import type { Registry } from '@prometheus-io/client';
// @ts-expect-error It has no declaration.
import heapSizeAndUsed from '@prometheus-io/client/lib/metrics/heapSizeAndUsed.js';
// @ts-expect-error It has no declaration.
import heapSpacesSizeAndUsed from '@prometheus-io/client/lib/metrics/heapSpacesSizeAndUsed.js';
// @ts-expect-error It has no declaration.
import osMemoryHeap from '@prometheus-io/client/lib/metrics/osMemoryHeap.js';
// @ts-expect-error It has no declaration.
import processCpuTotal from '@prometheus-io/client/lib/metrics/processCpuTotal.js';
// @ts-expect-error It has no declaration.
import processHandles from '@prometheus-io/client/lib/metrics/processHandles.js';
// @ts-expect-error It has no declaration.
import processMaxFileDescriptors from '@prometheus-io/client/lib/metrics/processMaxFileDescriptors.js';
// @ts-expect-error It has no declaration.
import processOpenFileDescriptors from '@prometheus-io/client/lib/metrics/processOpenFileDescriptors.js';
// @ts-expect-error It has no declaration.
import processRequests from '@prometheus-io/client/lib/metrics/processRequests.js';
// @ts-expect-error It has no declaration.
import processResources from '@prometheus-io/client/lib/metrics/processResources.js';
// @ts-expect-error It has no declaration.
import processStartTime from '@prometheus-io/client/lib/metrics/processStartTime.js';
// @ts-expect-error It has no declaration.
import version from '@prometheus-io/client/lib/metrics/version.js';

type Collector = (registry: Registry) => void;

export const COLLECTORS: readonly Collector[] = [
  heapSizeAndUsed,
  heapSpacesSizeAndUsed,
  osMemoryHeap,
  processCpuTotal,
  processHandles,
  processMaxFileDescriptors,
  processOpenFileDescriptors,
  processRequests,
  processStartTime,
  version,
  ...('getActiveResourcesInfo' in process ? [processResources as unknown] : []),
] as Collector[];
