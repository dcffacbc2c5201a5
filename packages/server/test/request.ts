/** One request through a socket, and its whole response. */
export interface ErrorResponse {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
  /** The body as JSON; undefined where it is something else. */
  readonly json: unknown;
}

export async function request(url: string, init: RequestInit = {}): Promise<ErrorResponse> {
  const response = await fetch(url, init);
  const { status, headers } = response;
  const text = await response.text();
  const isJson = /^application\/json(;|$)/.test(headers.get('content-type') ?? '') && text !== '';
  return { status, headers, text, json: isJson ? JSON.parse(text) : undefined };
}

/** `method` is POST unless given. */
export function sendJson(url: string, body: unknown, method = 'POST'): Promise<ErrorResponse> {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return request(url, { method, body: text, headers: { 'content-type': 'application/json' } });
}
