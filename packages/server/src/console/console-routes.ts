/**
 * `/console`: a page to look at the store. It has no data of its own: it uses the HTTP API like any other
 * client.
 */
import { HttpFailure } from '../base/http-failure.ts';
import type { HttpServer } from '../http/schema-types.ts';
import { CONSOLE_PAGE, consoleFile } from './console-files.ts';

const HEADERS = {
  // Whatever a value holds, the page runs its own program only, and no other page can frame it.
  'content-security-policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src data:; form-action 'none'; frame-ancestors 'none'; base-uri 'none'",
  'x-content-type-options': 'nosniff',
  'referrer-policy': 'no-referrer',
  'cache-control': 'no-cache',
};

export function addConsoleRoutes(server: HttpServer, isPrivate: boolean): void {
  const page = isPrivate ? CONSOLE_PAGE.replace('<body>', '<body data-private>') : CONSOLE_PAGE;

  // The program prints the root URL, so that redirects to the console.
  server.route({
    method: 'GET',
    url: '/',
    schema: { hide: true },
    handler: (_request, reply) => reply.redirect('/console'),
  });

  server.route({
    method: 'GET',
    url: '/console',
    schema: { hide: true },
    handler: (_request, reply) => reply.headers(HEADERS).type('text/html; charset=utf-8').send(page),
  });

  server.route<{ Params: { readonly name: string } }>({
    method: 'GET',
    url: '/console/:name',
    schema: { hide: true },
    handler: (request, reply) => {
      const file = consoleFile(request.params.name);
      if (file === undefined)
        throw new HttpFailure(404, 'SERVER_ROUTE_NOT_FOUND', 'the console has no such file');
      return reply.headers(HEADERS).type(`${file.type}; charset=utf-8`).send(file.text);
    },
  });
}
