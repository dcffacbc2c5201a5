/** Stands in for the StatefulSet controller, and for the `kubectl` commands that the manual uses. */
import { readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';

import { readStatefulSets, type StatefulSet, type Variables } from './manifests.ts';
import { PodNetwork } from './pod-network.ts';
import { Pod } from './pod.ts';

export class Kubernetes {
  readonly pods = new Map<string, Pod>();
  readonly secret: Variables = {};
  /** The directory that the image `htkv-server` has as `/app`. */
  app = '';
  /** Delays the creation of a pod. */
  beforeCreate: (name: string) => Promise<void> | void = () => {};
  /** Delays the next step of a rolling update. */
  afterReplace: () => Promise<void> | void = () => {};
  readonly #sets = new Map<string, StatefulSet>();
  readonly #network = new PodNetwork();

  podsOf(set: string): Pod[] {
    return [...this.pods.values()].filter(({ options }) => options.set.name === set);
  }

  /** Resolves with the output of `exec`. Unlike the real commands, these return when their pods have been replaced. */
  async run(line: string): Promise<string> {
    process.stdout.write(`${line}\n`);
    const commands: [RegExp, (...parts: string[]) => Promise<unknown>][] = [
      [/^kubectl apply -k (\S+)$/, (folder) => this.#apply(folder)],
      [/^kubectl scale statefulset (\S+) --replicas=(\d+)$/, (set, count) => this.#scale(set, Number(count))],
      [/^kubectl rollout restart statefulset (\S+)$/, (set) => this.#roll(this.podsOf(set))],
      [
        /^kubectl rollout status statefulset (\S+)$/,
        (set) => Promise.all(this.podsOf(set).map((pod) => pod.ready())),
      ],
      [
        /^kubectl delete pod -l app=(\S+)$/,
        (set) => Promise.all(this.podsOf(set).map((pod) => this.#replace(pod))),
      ],
      [/^kubectl wait --for=delete /, async () => {}],
      [/^kubectl exec (\S+) -- (.+)$/, (pod, words) => this.pods.get(pod)!.exec(words.split(' '))],
      [
        /^kubectl exec -i (\S+) -- (.+) < (\S+)$/,
        (pod, words, file) => this.pods.get(pod)!.exec(words.split(' '), readFileSync(file)),
      ],
    ];
    for (const [pattern, command] of commands) {
      const parts = pattern.exec(line)?.slice(1);
      if (parts === undefined) continue;
      const output = await command(...parts);
      return output instanceof Buffer ? output.toString().trim() : '';
    }
    throw new Error(`unsupported command: ${line}`);
  }

  async #apply(folder: string): Promise<void> {
    const updates = readStatefulSets(folder).map(async (set) => {
      this.#sets.set(set.name, set);
      await this.#scale(set.name, set.replicas);
      const isOutdated = ({ options }: Pod): boolean =>
        options.app !== this.app || !isDeepStrictEqual(options.set, set);
      await this.#roll(this.podsOf(set.name).filter(isOutdated));
    });
    await Promise.all(updates);
  }

  async #scale(set: string, count: number): Promise<void> {
    const names = Array.from({ length: count }, (_, index) => `${set}-${index}`);
    const surplus = this.podsOf(set).filter(({ options }) => !names.includes(options.name));
    await Promise.all(surplus.map((pod) => this.#delete(pod)));
    await Promise.all(names.filter((name) => !this.pods.has(name)).map((name) => this.#create(set, name)));
  }

  async #roll(pods: readonly Pod[]): Promise<void> {
    for (const pod of pods.toSorted((left, right) => right.options.name.localeCompare(left.options.name))) {
      await (await this.#replace(pod)).ready();
      await this.afterReplace();
    }
  }

  async #replace(pod: Pod): Promise<Pod> {
    await this.#delete(pod);
    return this.#create(pod.options.set.name, pod.options.name);
  }

  async #create(set: string, name: string): Promise<Pod> {
    await this.beforeCreate(name);
    const { app, secret } = this;
    const pod = await Pod.create({ name, set: this.#sets.get(set)!, app, secret, network: this.#network });
    this.pods.set(name, pod);
    return pod;
  }

  async #delete(pod: Pod): Promise<void> {
    this.pods.delete(pod.options.name);
    await pod.delete();
  }
}
