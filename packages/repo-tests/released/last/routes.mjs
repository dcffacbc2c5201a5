/**
 * Compares a route of two OpenAPI descriptions. The later one must accept every request that the earlier one did, and give no answer that
 * surprises a program written against it. Optional parameters and members may be added.
 */

const LOWER = ['minimum', 'exclusiveMinimum', 'minLength', 'minItems'];
const UPPER = ['maximum', 'exclusiveMaximum', 'maxLength', 'maxItems'];

const alternativesOf = (schema) => schema.anyOf ?? schema.oneOf ?? [schema];
const typesOf = ({ type = ['string', 'number', 'boolean', 'object', 'array', 'null'] }) => [type].flat().flatMap((name) => (name === 'number' ? [name, 'integer'] : name));
const without = (words = [], others = []) => words.filter((word) => !others.includes(word));

/** What is wrong with the schema `is`, as lines. With `isSent` it describes what clients send, and may only widen; else it may only narrow. */
function faultsOf(was, is, isSent, path) {
  if (is === undefined) return [`${path} is gone`];
  const [olds, news] = [alternativesOf(was), alternativesOf(is)];
  if (olds.length > 1 || news.length > 1) {
    const fewest = (lists) => lists.toSorted((one, other) => one.length - other.length)[0];
    return isSent
      ? olds.flatMap((old) => fewest(news.map((now) => faultsOf(old, now, isSent, path))))
      : news.flatMap((now) => fewest(olds.map((old) => faultsOf(old, now, isSent, path))));
  }
  const [narrow, wide] = isSent ? [was, is] : [is, was];
  const isTighter = (bound, sign) => wide[bound] !== undefined && !(sign * narrow[bound] >= sign * wide[bound]);
  const differences = [
    ...without(typesOf(narrow), typesOf(wide)).map((type) => `the type ${type}`),
    ...(wide.enum === undefined ? [] : without(narrow.enum ?? ['any'], wide.enum)).map((word) => `the word ${word}`),
    ...without(wide.required, narrow.required).map((member) => `whether ${member} is required`),
    ...LOWER.filter((bound) => isTighter(bound, 1)),
    ...UPPER.filter((bound) => isTighter(bound, -1)),
    ...(wide.pattern !== undefined && wide.pattern !== narrow.pattern ? ['the pattern'] : []),
    ...(isSent && is.additionalProperties === false && was.additionalProperties !== false ? ['unknown members'] : []),
  ];
  return [
    ...differences.map((what) => `${path} ${isSent ? 'takes less' : 'gives something else'}: ${what}`),
    ...Object.entries(was.properties ?? {}).flatMap(([name, old]) => faultsOf(old, is.properties?.[name], isSent, `${path}.${name}`)),
    ...[was.items ?? []].flat().flatMap((old, index) => faultsOf(old, [is.prefixItems ?? is.items].flat()[index], isSent, `${path}[]`)),
  ];
}

const faultsOfContent = (was, is, isSent, path) =>
  Object.entries(was?.content ?? {}).flatMap(([type, { schema }]) => faultsOf(schema, is?.content?.[type]?.schema, isSent, `${path} ${type}`));

export function faultsOfRoute(was, is) {
  if (is === undefined) return ['the route is gone'];
  /** The parameters as the members of one object. */
  const parametersOf = ({ parameters = [] }) => ({
    properties: Object.fromEntries(parameters.map((each) => [`${each.in} ${each.name}`, each.schema])),
    required: parameters.filter((each) => each.required).map((each) => `${each.in} ${each.name}`),
  });
  return [
    ...faultsOf(parametersOf(was), parametersOf(is), true, 'parameters'),
    ...(is.requestBody?.required && !was.requestBody?.required ? ['a body is required'] : []),
    ...faultsOfContent(was.requestBody, is.requestBody, true, 'body'),
    ...Object.entries(was.responses).flatMap(([status, old]) =>
      is.responses[status] === undefined ? [`status ${status} is gone`] : faultsOfContent(old, is.responses[status], false, `answer ${status}`),
    ),
  ];
}

/** `part` with each `$ref` replaced by what it names in `whole`. */
export function resolved(part, whole) {
  if (Array.isArray(part)) return part.map((each) => resolved(each, whole));
  if (typeof part !== 'object' || part === null) return part;
  const { $ref, ...rest } = part;
  const members = Object.fromEntries(Object.entries(rest).map(([name, each]) => [name, resolved(each, whole)]));
  if ($ref === undefined) return members;
  return { ...resolved($ref.split('/').slice(1).reduce((within, name) => within[name], whole), whole), ...members };
}
