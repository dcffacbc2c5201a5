/** Turns the description that Fastify makes into one for generators of clients: OpenAPI 3.1, in which each schema with a title is named. */

type Json = Record<string, unknown>;

const SCHEMAS = '#/components/schemas/';

export function withNamedSchemas(description: object): object {
  const schemas: Json = {};
  const convert = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(convert);
    if (typeof part !== 'object' || part === null) return part;
    const converted = inVersion31(
      Object.fromEntries(Object.entries(part).map(([name, each]) => [name, convert(each)])),
    );
    const { title } = converted;
    if (typeof title !== 'string') return converted;
    schemas[title] ??= converted;
    return { $ref: SCHEMAS + title };
  };
  const { paths, components, ...others } = description as Json;
  const converted = convert(paths);
  return { ...others, components: { ...(components as Json), schemas }, paths: converted };
}

function inVersion31(part: Json): Json {
  const { items, additionalItems: _additional, 'x-body-optional': isBodyOptional, ...rest } = part;
  if (Array.isArray(items)) return { ...rest, prefixItems: items, unevaluatedItems: false };
  const converted: Json = items === undefined ? rest : { ...rest, items };
  if (isBodyOptional === true)
    converted['requestBody'] = { ...(part['requestBody'] as Json), required: false };
  // Client generators recognise a file by `format: binary`. The body may be anything else too, such as JSON.
  if ('application/octet-stream' in part) {
    converted['application/octet-stream'] = { schema: { anyOf: [{ type: 'string', format: 'binary' }, {}] } };
  }
  // Fastify takes a declared HEAD route for the twin of a GET route.
  if (typeof part['operationId'] === 'string')
    converted['operationId'] = part['operationId'].replace('-head', '');
  // With named alternatives, a discriminator would stand for their names. Each has its own constant `type` instead.
  if ('oneOf' in part) delete converted['discriminator'];
  return converted;
}
