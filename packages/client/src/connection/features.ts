/** What each address offers beyond the routes of all releases, by its responses. */
import { backOff, realTime } from '@htkv/store/internal';

/** The names in `Htkv-Features`. */
export type Feature = 'groups' | 'link-key';

/** The routes whose responses have that header. */
const ANNOUNCING = /^(?:batch|read)(?:[/?]|$)/;
const SUSPENDED_MS_FIRST = 100;
const SUSPENDED_MS_MAX = 60_000;

interface Suspension {
  readonly until: number;
  readonly durationMs: number;
}

export class Features {
  readonly #announced = new Map<string, string>();
  readonly #suspensions = new Map<string, Suspension>();

  /** Undefined until the address has said. */
  has(url: string, feature: Feature): boolean | undefined {
    if (this.#isSuspended(feature + url)) return false;
    return this.#announced.get(url)?.includes(feature);
  }

  /** Takes note of a successful response of the server. */
  note(url: string, path: string, headers: Headers): void {
    if (ANNOUNCING.test(path)) this.#announced.set(url, headers.get('htkv-features') ?? '');
  }

  /**
   * Leaves a feature unused for a while after its request has failed: a proxy may not know it.
   * That is brief at first if the failure may be one of all requests, as in a restart.
   */
  suspend(url: string, feature: Feature, mayPass: boolean): void {
    const name = feature + url;
    if (this.#isSuspended(name)) return;
    const last = this.#suspensions.get(name)?.durationMs;
    const growing = last === undefined ? SUSPENDED_MS_FIRST : backOff(last, SUSPENDED_MS_MAX);
    const durationMs = mayPass ? growing : SUSPENDED_MS_MAX;
    this.#suspensions.set(name, { until: realTime.now() + durationMs, durationMs });
  }

  /** The feature has worked, so its next failure counts as the first. */
  confirm(url: string, feature: Feature): void {
    if (!this.#isSuspended(feature + url)) this.#suspensions.delete(feature + url);
  }

  #isSuspended(name: string): boolean {
    const until = this.#suspensions.get(name)?.until;
    return until !== undefined && realTime.now() < until;
  }
}
