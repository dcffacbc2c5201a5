/** Reads a `k8s` folder, with the parts of Kustomize that it uses. `k8s/check.sh` runs the real one. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { parse, parseAllDocuments } from 'yaml';

export type Variables = Record<string, string>;

interface Reference {
  readonly name: string;
  readonly optional?: boolean;
}

export interface Probe {
  readonly httpGet: { readonly path: string; readonly port: number | string };
}

export interface Container {
  readonly image: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly envFrom?: readonly { readonly configMapRef?: Reference }[];
  readonly env: readonly {
    readonly name: string;
    readonly value?: string;
    readonly valueFrom?: { readonly secretKeyRef?: Reference & { readonly key: string } };
  }[];
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[];
  readonly readinessProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly lifecycle?: { readonly preStop: { readonly exec?: { readonly command: readonly string[] } } };
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[];
}

interface PodSpec {
  readonly securityContext: { readonly runAsUser: number };
  readonly topologySpreadConstraints?: readonly object[];
  readonly containers: readonly [Container];
  readonly volumes: readonly {
    readonly name: string;
    readonly configMap?: Reference;
    readonly persistentVolumeClaim?: { readonly claimName: string };
  }[];
}

export interface StatefulSet {
  readonly name: string;
  readonly serviceName: string;
  readonly replicas: number;
  readonly template: { readonly spec: PodSpec };
  /** The contents of the ConfigMaps that its pods use. */
  readonly configMaps: Readonly<Record<string, Variables>>;
}

interface Kustomization {
  readonly resources: readonly string[];
  readonly replicas?: readonly { name: string; count: number }[];
  readonly configMapGenerator: readonly { name: string; files?: string[]; literals?: string[] }[];
}

export function readStatefulSets(folder: string): StatefulSet[] {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8');
  const {
    resources,
    replicas: counts,
    configMapGenerator,
  } = parse(read('kustomization.yaml')) as Kustomization;
  const generate = ({ name }: Reference): [string, Variables] => {
    const { files = [], literals = [] } = configMapGenerator.find((each) => each.name === name)!;
    const entries = [
      ...files.map((file) => [file, read(file)]),
      ...literals.map((text) => text.split(/=(.*)/)),
    ];
    return [name, Object.fromEntries(entries) as Variables];
  };
  return resources
    .flatMap((file) => parseAllDocuments(read(file)))
    .map((document) => document.toJS() as { kind: string; metadata: Reference; spec: StatefulSet })
    .filter(({ kind }) => kind === 'StatefulSet')
    .map(({ metadata: { name }, spec }) => {
      const { volumes, containers } = spec.template.spec;
      const used = [
        ...volumes.flatMap(({ configMap }) => configMap ?? []),
        ...(containers[0].envFrom ?? []).flatMap(({ configMapRef }) => configMapRef ?? []),
      ];
      const replicas = counts?.find((each) => each.name === name)?.count ?? spec.replicas;
      return { ...spec, name, replicas, configMaps: Object.fromEntries(used.map(generate)) };
    });
}

/** The variables of the pod named `pod`, given the contents of the Secret `htkv`. */
export function variablesOf(set: StatefulSet, pod: string, secret: Variables): Variables {
  const [{ envFrom = [], env }] = set.template.spec.containers;
  const all: Variables = {};
  for (const { configMapRef } of envFrom)
    Object.assign(all, configMapRef && set.configMaps[configMapRef.name]);
  for (const { name, value, valueFrom } of env) {
    const reference = valueFrom?.secretKeyRef;
    if (value !== undefined) all[name] = value.replaceAll(/\$\((\w+)\)/g, (_, other: string) => all[other]!);
    else if (reference === undefined) all[name] = pod;
    else if (reference.key in secret) all[name] = secret[reference.key]!;
    else if (reference.optional !== true) throw new Error(`the Secret has no ${reference.key}`);
  }
  return all;
}
