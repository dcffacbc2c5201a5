/**
 * The public surface of a package as text: what each entry point exports, and the declaration of every export and of every type
 * that those reach. It is made from the sources, and has no comments, so that it changes only when the surface does.
 */

import { dirname, join } from 'node:path';
import { isolatedDeclarationSync } from 'rolldown/experimental';
import { parseAst } from 'rolldown/parseAst';
import { read, workspacePackages, type WorkspacePackage } from './repository.ts';

interface Declaration {
  readonly module: Module;
  readonly name: string;
  /** Of all overloads. */
  text: string;
}

/** A name that a module takes from another one. */
interface Link {
  readonly from: string;
  readonly name: string;
  readonly isType: boolean;
}

interface Module {
  readonly path: string;
  readonly declared: Map<string, Declaration>;
  readonly imported: Map<string, Link>;
  readonly reexported: Map<string, Link>;
}

const INTERNAL = './internal';
const modules = new Map<string, Module>();

/** The sources of the entry points for internals, by the names under which they are imported. */
const internals = new Map(
  workspacePackages().flatMap(({ directory, manifest: { name, exports } }) => {
    const source = exports?.[INTERNAL]?.default;
    return source === undefined ? [] : [[join(name, INTERNAL), join(directory, source)] as const];
  }),
);

export function surfaceOf({ directory, manifest }: WorkspacePackage): string {
  const sections: string[] = [];
  const exported = new Set<Declaration>();
  for (const [key, source] of Object.entries(manifest.exports ?? {})) {
    if (key === INTERNAL) continue;
    const entry = moduleAt(join(directory, source.default));
    const lines = [...entry.reexported].map(([name, link]) => {
      const found = follow(entry, link);
      if (typeof found !== 'string') exported.add(found);
      const origin =
        typeof found === 'string' ? ` from ${found}` : found.name === name ? '' : ` = ${found.name}`;
      return `${name}${link.isType ? ' (type)' : ''}${origin}`;
    });
    sections.push(`# Exports of ${join(manifest.name, key)}`, lines.toSorted().join('\n'));
  }
  // What is added on the way is visited too.
  const reached = new Set(exported);
  for (const { module, text } of reached) {
    for (const [word] of text.matchAll(/\b[A-Z]\w*|(?<=typeof )\w+/g)) {
      const found = resolve(module, word);
      if (typeof found === 'object') reached.add(found);
    }
  }
  const others = [...reached].filter((each) => !exported.has(each));
  sections.push('# Declarations', ...textsOf([...exported]));
  if (others.length > 0) sections.push('# Not exported, but reached through the above', ...textsOf(others));
  return `${sections.join('\n\n')}\n`;
}

/** The names that the public entry points export at run time. */
export function exportedValuesOf({ directory, manifest }: WorkspacePackage): string[] {
  return Object.entries(manifest.exports ?? {})
    .filter(([key]) => key !== INTERNAL)
    .flatMap(([, source]) => [...moduleAt(join(directory, source.default)).reexported])
    .flatMap(([name, { isType }]) => (isType ? [] : [name]));
}

function textsOf(declarations: readonly Declaration[]): string[] {
  return declarations
    .map(({ name, text }) => `${name} ${text}`)
    .toSorted()
    .map((line) => line.slice(line.indexOf(' ') + 1));
}

/** What `name` means in a module: a declaration, or the name of the public entry point or the library that it comes from. */
function resolve(module: Module, name: string): Declaration | string | undefined {
  const link = module.imported.get(name);
  return link === undefined ? module.declared.get(name) : follow(module, link);
}

function follow(module: Module, { from, name }: Link): Declaration | string {
  const path = from.startsWith('.') ? join(dirname(module.path), from) : internals.get(from);
  if (path === undefined) return from;
  const target = moduleAt(path);
  const link = target.reexported.get(name);
  const found = link === undefined ? resolve(target, name) : follow(target, link);
  if (found === undefined) throw new Error(`expected ${path} to declare ${name}`);
  return found;
}

function moduleAt(path: string): Module {
  const known = modules.get(path);
  if (known !== undefined) return known;
  const module: Module = { path, declared: new Map(), imported: new Map(), reexported: new Map() };
  modules.set(path, module);
  const types = isolatedDeclarationSync(path, read(path), { stripInternal: true }).code;
  const code = types.replaceAll(/^\s*(?:\/\*\*[\s\S]*?\*\/|\/\/.*|(?:#private|private \w+);)\n/gm, '');
  for (const node of parseAst(code, { lang: 'dts' }).body) {
    if (node.type === 'ImportDeclaration') {
      for (const each of node.specifiers) {
        const name = each.type === 'ImportSpecifier' ? nameOf(each.imported) : 'default';
        module.imported.set(each.local.name, { from: node.source.value, name, isType: true });
      }
    } else if (node.type === 'ExportNamedDeclaration' && node.source !== null) {
      for (const { local, exported, exportKind } of node.specifiers) {
        const link = {
          from: node.source.value,
          name: nameOf(local),
          isType: [node.exportKind, exportKind].includes('type'),
        };
        module.reexported.set(nameOf(exported), link);
      }
    } else declare(module, code.slice(node.start, node.end).replace(/^(?:export )?(?:declare )?/, ''));
  }
  return module;
}

function declare(module: Module, statement: string): void {
  const name = /^(?:abstract )?(?:class|const|function|interface|type) (\w+)/.exec(statement)?.[1];
  if (name === undefined) return;
  const text = statement.replaceAll('\t', '  ');
  const known = module.declared.get(name);
  if (known === undefined) module.declared.set(name, { module, name, text });
  else known.text += `\n${text}`;
}

function nameOf(node: { readonly name: string } | { readonly value: string }): string {
  return 'name' in node ? node.name : node.value;
}
