/**
 * Handles one write of a group as if it had come in a request of its own: with the same limit, permissions, `Idempotency-Key`,
 * metrics and audit log. So a client may send it again alone or in another group.
 */
import type { FastifyRequest } from 'fastify';

import type { AssumedCallers } from '../access/assumed-callers.ts';
import type { GuardedRequest } from '../access/exchange.ts';
import type { RequestAccounts } from '../access/route-guard.ts';
import { logFailure, responseTo } from '../base/server-failure.ts';
import { traceFailure } from '../http/tracing.ts';
import type { RepeatableRequests } from '../repetition/repeatable-requests.ts';

/** What follows the route of a write in that of a group. */
const GROUP_SUFFIX = /\/[^/]+$/;

export interface Part {
  readonly index: number;
  readonly idempotencyKey: string;
  readonly body: unknown;
}

/** The status and the body that the request would have got. */
export interface PartResponse {
  readonly status: number;
  readonly body: object;
}

export interface PartSteps<Checked> {
  /** Throws if the body is invalid. */
  check(body: unknown): Checked;
  handle(request: GuardedRequest, checked: Checked): Promise<object>;
}

export class RequestParts {
  readonly #accounts: RequestAccounts;
  readonly #repeatable: RepeatableRequests;
  readonly #callers: AssumedCallers | undefined;

  constructor(
    accounts: RequestAccounts,
    repeatable: RepeatableRequests,
    callers: AssumedCallers | undefined,
  ) {
    this.#accounts = accounts;
    this.#repeatable = repeatable;
    this.#callers = callers;
  }

  /** Returns the function that runs a part of `whole`. That never rejects, and the part continues if the response ends. */
  of<Checked>(whole: FastifyRequest, steps: PartSteps<Checked>): (part: Part) => Promise<PartResponse> {
    const { id, ip, host, method, params, query, raw, log, routeOptions } = whole;
    const route = routeOptions.url!.replace(GROUP_SUFFIX, '');
    const originalUrl = whole.originalUrl.replace(GROUP_SUFFIX, '');
    return async ({ index, idempotencyKey, body }) => {
      const exchange = whole.exchange.part();
      const headers = { ...whole.headers, 'idempotency-key': idempotencyKey };
      const request = {
        id,
        ip,
        host,
        method,
        params,
        query,
        raw,
        log,
        routeOptions,
        originalUrl,
        exchange,
        headers,
        body,
      };
      const response = await this.#respond(request, steps, index === 0);
      exchange.endPart(response.status);
      this.#accounts.record(request, route, false);
      return response;
    };
  }

  async #respond<Checked>(
    request: GuardedRequest,
    steps: PartSteps<Checked>,
    isFirst: boolean,
  ): Promise<PartResponse> {
    try {
      // The first takes the place of the group.
      if (!isFirst) this.#accounts.admit(request);
      const checked = steps.check(request.body);
      await this.#repeatable.begin(request);
      const handle = (): Promise<object> => steps.handle(request, checked);
      const body = await (this.#callers?.handle(request, handle, () =>
        this.#repeatable.lookUpAgain(request),
      ) ?? handle());
      return { status: 200, body };
    } catch (error) {
      const { status, code, message } = responseTo(error);
      logFailure(error, request);
      traceFailure(status);
      return { status, body: { error: message, code } };
    }
  }
}
