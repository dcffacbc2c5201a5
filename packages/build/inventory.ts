/** The CycloneDX inventory of the bundled libraries. They are not dependencies of the package, so `npm audit` does not see them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { librariesOf } from './licences.ts';

export interface Component {
  readonly type: 'library';
  readonly 'bom-ref': string;
  readonly name: string;
  readonly version: string;
  readonly purl: string;
  readonly licenses?: readonly [{ readonly expression: string }];
}

/** Has no timestamp or serial number, so that the build is reproducible. */
export function inventoryOf(root: string, moduleIds: readonly string[]): string {
  const component = componentOf(root);
  const byUrl = new Map(
    librariesOf(moduleIds)
      .map(componentOf)
      .map((each) => [each.purl, each]),
  );
  const dependsOn = [...byUrl.keys()].toSorted();
  const inventory = {
    bomFormat: 'CycloneDX',
    specVersion: '1.6',
    version: 1,
    metadata: { component },
    components: dependsOn.map((url) => byUrl.get(url)),
    dependencies: [{ ref: component.purl, dependsOn }],
  };
  return `${JSON.stringify(inventory, undefined, 2)}\n`;
}

function componentOf(directory: string): Component {
  const manifest = readFileSync(join(directory, 'package.json'), 'utf8');
  const { name, version, license } = JSON.parse(manifest) as {
    name: string;
    version: string;
    license?: unknown;
  };
  const purl = `pkg:npm/${name.replace('@', '%40')}@${encodeURIComponent(version)}`;
  const licenses = typeof license === 'string' && ({ licenses: [{ expression: license }] } as const);
  return { type: 'library', 'bom-ref': purl, name, version, purl, ...licenses };
}
