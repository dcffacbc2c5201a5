/**
 * The layer graph is the `layers` block of `docs/internals/architecture.md`, one `a, b -> c, d` a line. {@link disagreements} says where
 * the imports of the sources, the package.json files or the TypeScript references differ from it.
 */

import type { WorkspacePackage } from './repository.ts';

/** What each label may import directly. */
export type LayerGraph = ReadonlyMap<string, ReadonlySet<string>>;

export interface Workspace {
  readonly drawing: LayerGraph;
  /** The text of each file that is no test, by its path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly packages: readonly WorkspacePackage[];
  /** Directories that the root `tsconfig.json` refers to. */
  readonly rootReferences: readonly string[];
}

export function parseDrawing(page: string): LayerGraph {
  const block = /```layers\n([\s\S]*?)```/.exec(page)?.[1];
  if (block === undefined) throw new Error('expected a ```layers block in docs/internals/architecture.md');
  const graph = new Map<string, Set<string>>();
  const arrowsOf = (label: string): Set<string> => {
    const known = graph.get(label) ?? new Set<string>();
    graph.set(label, known);
    return known;
  };
  for (const line of block.split('\n').filter((text) => text.trim() !== '')) {
    const [sources, targets, ...rest] = line
      .split('->')
      .map((side) => side.split(',').map((label) => label.trim()));
    if (sources === undefined || targets === undefined || rest.length > 0) {
      throw new Error(`expected "a, b -> c, d" in the drawing, got "${line}"`);
    }
    for (const target of targets) {
      arrowsOf(target);
      for (const source of sources) arrowsOf(source).add(target);
    }
  }
  return graph;
}

/** Everything that `label` reaches, itself excluded. Throws on a cycle. */
export function reachable(graph: LayerGraph, label: string): Set<string> {
  const found = new Set<string>();
  const visit = (path: readonly string[]): void => {
    for (const target of graph.get(path.at(-1)!) ?? []) {
      if (path.includes(target)) throw new Error(`a cycle: ${[...path, target].join(' -> ')}`);
      if (found.has(target)) continue;
      found.add(target);
      visit([...path, target]);
    }
  };
  visit([label]);
  return found;
}

/** Every difference from the drawing, one sentence each; empty when all agree. Throws on a cycle, also one that only tests close. */
export function disagreements(workspace: Workspace): string[] {
  const { drawing, sources, packages, rootReferences } = workspace;
  const found: string[] = [];
  const compare = (what: string, expected: Iterable<string>, actual: Iterable<string>): void => {
    const [wanted, got] = [[...expected].toSorted().join(', '), [...new Set(actual)].toSorted().join(', ')];
    if (wanted !== got) found.push(`${what}: expected [${wanted}] as drawn, got [${got}]`);
  };
  const labelOf = new Map(packages.map((each) => [each.manifest.name, each.label]));
  const labelsOf = (names: readonly string[]): string[] => names.flatMap((name) => labelOf.get(name) ?? []);
  const directoryOf = new Map(packages.map((each) => [each.label, each.directory]));
  const declared = new Map<string, Set<string>>();

  for (const { label, directory, manifest, references } of packages) {
    if (!drawing.has(label)) found.push(`${directory} is missing from the drawing`);
    const drawn = [...(drawing.get(label) ?? [])];

    const texts = [...sources].flatMap(([path, text]) => (path.startsWith(`${directory}/`) ? text : []));
    const imported = texts.flatMap((text) => text.match(/(?<=(?:from |import[ (])')@htkv\/[\w-]+/g) ?? []);
    compare(`imports of ${directory}`, drawn, labelsOf(imported.filter((name) => name !== manifest.name)));

    const { dependencies, peerDependencies, optionalDependencies, devDependencies = {} } = manifest;
    const atRunTime = labelsOf(
      Object.keys({ ...dependencies, ...peerDependencies, ...optionalDependencies }),
    );
    const inDevelopment = labelsOf(Object.keys(devDependencies));
    // A program bundles the packages that it imports, so they are among its development dependencies.
    const bundled = manifest.bin === undefined ? [] : inDevelopment.filter((each) => drawn.includes(each));
    compare(`dependencies of ${directory}`, drawn, [...atRunTime, ...bundled]);
    declared.set(label, new Set([...atRunTime, ...inDevelopment]));

    if (references === undefined) continue;
    const directories = drawn.map((each) => directoryOf.get(each) ?? each);
    compare(`references of ${directory}/tsconfig.json`, directories, references);
  }

  const built = packages.filter((each) => each.references !== undefined).map((each) => each.directory);
  compare('references of tsconfig.json', built, rootReferences);
  for (const label of declared.keys()) reachable(declared, label);
  return found;
}
