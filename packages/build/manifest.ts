/** The `package.json` files of this repository, as far as its tools read them. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

type Exports = Readonly<Record<string, string>>;

/** What a name stands for while a package is developed: its source, or with `--conditions=built` what is published. */
interface SourceAndBuilt {
  readonly built: string;
  readonly default: string;
}

/** What a published name stands for: for Node, for tools that `require` CommonJS, and for everything else. */
interface Published {
  readonly 'module-sync': string;
  readonly require: string;
  readonly default: string;
}

export interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly private?: boolean;
  readonly type?: string;
  readonly license?: string;
  readonly description?: string;
  readonly sideEffects?: boolean;
  readonly engines?: Readonly<Record<string, string>>;
  readonly repository?: { readonly url?: string; readonly directory?: string };
  readonly files?: readonly string[];
  readonly bin?: Exports;
  /** What the package imports under a name of its own, by condition. */
  readonly imports?: Readonly<Record<string, Readonly<Record<string, SourceAndBuilt>>>>;
  readonly exports?: Readonly<Record<string, SourceAndBuilt>>;
  readonly publishConfig?: {
    readonly access?: string;
    readonly bin?: Exports;
    /** For tools that do not look at `exports`. */
    readonly main?: string;
    readonly types?: string;
    readonly typesVersions?: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
    readonly exports?: Readonly<Record<string, Published>>;
    readonly imports?: Readonly<Record<string, Exports>>;
    readonly executableFiles?: readonly string[];
  };
  readonly scripts?: Readonly<Record<string, string>>;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly peerDependencies?: Readonly<Record<string, string>>;
  readonly peerDependenciesMeta?: Readonly<Record<string, { readonly optional?: boolean }>>;
  readonly optionalDependencies?: Readonly<Record<string, string>>;
}

export function readManifest(directory: string): Manifest {
  return JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')) as Manifest;
}

/** The names of the folders in `packages` that are packages. The repository's own tools are none. */
export function packageFolders(packages: string): string[] {
  return readdirSync(packages).filter((name) => existsSync(join(packages, name, 'package.json')));
}
