/**
 * Proves that the client works with what providers demand, and reports what they refuse; a server on loopback plays them. It looks
 * for credentials only on request, and the environment changes nothing else.
 */
import dns from 'node:dns';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import http, { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

import { errorCode } from '@htkv/engine';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';

import type { ObjectStore } from '../../src/base/object-store.ts';
import { openS3 } from '../../src/s3/s3-objects.ts';
import { isPathStyle, locationOf, type S3Options } from '../../src/s3/s3-options.ts';
import { loopback, S3Server, type Refusal } from './s3-server.ts';

const BYTES = Buffer.from('0123456789');
const credentials = { accessKeyId: 'right', secretAccessKey: 'secret' };
const { signal } = new AbortController();
let server: S3Server;
let directory: string;

beforeEach(async () => {
  server = await new S3Server().start();
  directory = mkdtempSync(join(tmpdir(), 'htkv-providers-'));
  // The default chain may only find what a test has put there.
  for (const name of Object.keys(process.env)) if (name.startsWith('AWS_')) vi.stubEnv(name, undefined);
  vi.stubEnv('AWS_EC2_METADATA_DISABLED', 'true');
  vi.stubEnv('AWS_CONFIG_FILE', join(directory, 'config'));
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', join(directory, 'credentials'));
  const { lookup } = dns;
  vi.spyOn(dns, 'lookup').mockImplementation(((
    host: string,
    options: object,
    done: (error: unknown) => void,
  ) => {
    if (host === 'bucket.localhost' || host === '127.0.0.1') lookup('127.0.0.1', options, done);
    else done(new Error(`no test may look up ${host}`));
  }) as never);
});

afterEach(async () => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  await server.stop();
  rmSync(directory, { recursive: true });
});

async function open(changes: Partial<S3Options> = {}): Promise<ObjectStore> {
  const options = {
    endpoint: server.endpoint,
    region: 'us-east-1',
    bucket: 'bucket',
    credentials,
    ...changes,
  };
  const objects = await openS3(options, { readTimeoutMs: 10_000, writeTimeoutMs: 60_000 });
  onTestFinished(() => objects.close());
  return objects;
}

function failureOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => 'done',
    (error: Error) => `${errorCode(error)} ${error.message}`,
  );
}

test('without an endpoint it is AWS, at the same location as with the endpoint of the region', () => {
  const aws = { region: 'eu-central-1', bucket: 'cold', prefix: 'app/', credentials };
  const named = { ...aws, endpoint: 'https://s3.eu-central-1.amazonaws.com' };
  expect([isPathStyle(aws), isPathStyle(named)]).toEqual([false, true]);
  for (const options of [aws, named, { ...named, addressing: 'virtual-host' } as const]) {
    expect(locationOf(options)).toBe(`${named.endpoint}/cold/app/`);
  }
  expect(locationOf({ ...aws, region: 'cn-north-1' })).toMatch(/\.cn-north-1\.amazonaws\.com\.cn\/cold\//);
});

test.for([
  ['eu-central-1', 'cold', /^cold\.s3\.eu-central-1\.amazonaws\.com$/],
  ['cn-north-1', 'cold', /^cold\.s3\.cn-north-1\.amazonaws\.com\.cn$/],
  ['eusc-de-east-1', 'cold', /^cold\.s3\.eusc-de-east-1\.amazonaws\.eu$/],
  ['us-east-1', 'cold--use1-az4--x-s3', /^cold--use1-az4--x-s3\.s3express-use1-az4\.us-east-1\./],
] as const)(
  'the SDK resolves the host in %s for %s, whatever the variables say',
  async ([region, bucket, host]) => {
    vi.stubEnv('AWS_ENDPOINT_URL', server.endpoint);
    const objects = await open({ endpoint: undefined, region, bucket });
    // The lookup is refused, so no request leaves the process.
    const failure = await failureOf(objects.read('a', 0, 1, signal));
    expect(/no test may look up (\S+)/.exec(failure)?.[1]).toMatch(host);
  },
);

test('a name lookup may take longer than the client allows for connecting', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const lookup = vi.mocked(dns.lookup).getMockImplementation()!;
  vi.mocked(dns.lookup).mockImplementation((...given) => {
    void vi.advanceTimersByTimeAsync(9000).then(() => lookup(...given));
  });
  const endpoint = server.endpoint.replace('127.0.0.1', 'localhost');
  await (await open({ endpoint, addressing: 'virtual-host' })).put('a', BYTES, signal);
  expect(dns.lookup).toHaveBeenCalledOnce();
});

test.runIf(process.allowedNodeEnvironmentFlags.has('--use-env-proxy'))(
  "small and large uploads use the proxy of Node's global agent",
  async () => {
    // The server also accepts requests in the form for a proxy. The endpoint's name cannot be looked up.
    const { globalAgent } = http;
    http.globalAgent = new http.Agent({ proxyEnv: { HTTP_PROXY: server.endpoint } });
    onTestFinished(() => void (http.globalAgent = globalAgent));
    const objects = await open({ endpoint: 'http://s3.invalid' });
    await objects.put('small', BYTES, signal);
    await objects.put('large', Buffer.alloc(3 * 1024 * 1024), signal);
    expect(Buffer.from(await objects.read('small', 0, 10, signal))).toEqual(BYTES);
    expect([...server.objects.keys()]).toEqual(['small', 'large']);
  },
);

test.for([
  [409, 1, /^done$/],
  [412, 2, /^done$/],
  [409, Infinity, /^TIERING_UNAVAILABLE .*conflict/],
  [412, Infinity, /^TIERING_UNAVAILABLE .*conflict/],
] as const)(
  'an upload is repeated after status %d, %d times, left no object',
  async ([status, count, result]) => {
    let left: number = count;
    server.refusal = ({ method }) => method === 'PUT' && left-- > 0 && [status, 'ConditionalRequestConflict'];
    expect(await failureOf((await open()).put('a', BYTES, signal))).toMatch(result);
    expect(server.objects.has('a')).toBe(count !== Infinity);
  },
);

test.for([
  { endpoint: undefined, region: 'auto' },
  { addressing: 'host' },
  { encryption: 'kms' },
  { encryption: 'AES256', kmsKeyId: 'key' },
  { kmsKeyId: '' },
  { credentials: 'default' },
])('%o is refused', async (changes) => {
  expect(await failureOf(open(changes as never))).toMatch(/^VALIDATION_/);
});

test('the bucket can be named in the host', async () => {
  const endpoint = server.endpoint.replace('127.0.0.1', 'localhost');
  await (await open({ endpoint, addressing: 'virtual-host' })).put('a', BYTES, signal);
  expect([server.headers.host, ...server.objects.keys()]).toEqual([`bucket.localhost:${server.port}`, 'a']);
});

test.for([
  ['x-amz-checksum-sha256', 'content-md5', 2],
  ['content-md5', 'x-amz-checksum-sha256', 3],
] as const)('uploads carry %s where the server demands it', async ([demanded, unknown, requests]) => {
  server.refusal = ({ headers }) => (!(demanded in headers) || unknown in headers) && [400, 'InvalidRequest'];
  const objects = await open();
  await objects.put('a', BYTES, signal);
  await objects.replace!('a', BYTES, signal);
  expect(server.requests).toHaveLength(requests);
});

test('a server without conditional writes names the setting, and works with it', async () => {
  server.refusal = ({ headers }) => 'if-none-match' in headers && [501, 'NotImplemented'];
  expect(await failureOf((await open()).put('a', BYTES, signal))).toMatch(
    /^TIERING_REFUSED .*S3_CONDITIONAL_WRITES=false/,
  );
  expect(await failureOf((await open({ conditionalWrites: false })).put('a', BYTES, signal))).toBe('done');
});

test.for([
  [{}, undefined, undefined],
  [{ encryption: 'AES256' }, 'AES256', undefined],
  [{ kmsKeyId: 'alias/cold' }, 'aws:kms', 'alias/cold'],
  [{ kmsKeyId: 'key', encryption: 'aws:kms:dsse' }, 'aws:kms:dsse', 'key'],
] as const)('every upload requests the encryption of %o', async ([changes, ...expected]) => {
  const objects = await open(changes);
  for (const write of ['put', 'replace'] as const) {
    await objects[write]!('a', BYTES, signal);
    const header = 'x-amz-server-side-encryption';
    expect([server.headers[header], server.headers[`${header}-aws-kms-key-id`]]).toEqual(expected);
  }
});

test.for<readonly [Refusal, RegExp]>([
  [[403, 'AccessDenied', 'is not authorized to perform: s3:ListBucket'], /^TIERING_OBJECT_MISSING /],
  [[403, 'AccessDenied', 'is not authorized to perform: s3:GetObject'], /^TIERING_DENIED .*s3:GetObject$/],
  [[403, 'AccessDenied', 'Access Denied'], /^TIERING_DENIED .*without the permission s3:ListBucket/],
  [[400, 'ExpiredToken', 'The token has expired.'], /^TIERING_DENIED .*The token has expired\.$/],
  [[403, 'InvalidObjectState'], /^TIERING_ARCHIVED cannot read a: InvalidObjectState 403$/],
  [[403, 'SecondLevelDomainForbidden'], /^TIERING_REFUSED .*S3_ADDRESSING=virtual-host/],
  [[400, 'AuthorizationHeaderMalformed', 'expecting eu-west-1'], /^TIERING_REFUSED .*expecting eu-west-1$/],
  [
    [301, 'PermanentRedirect', 'Moved', { 'x-amz-bucket-region': 'eu-west-1' }],
    /^TIERING_REFUSED .*eu-west-1$/,
  ],
  [[409, 'OperationAborted'], /^TIERING_UNAVAILABLE /],
  [[400, 'Other', `two\nlines ${'x'.repeat(1000)}`], /^TIERING_REFUSED .*; two lines x{390}$/],
])('refusal %# is reported with its cause', async ([refusal, expected]) => {
  server.refusal = () => refusal;
  expect(await failureOf((await open()).read('a', 0, 1, signal))).toMatch(expected);
});

test('variables and files of AWS change nothing', async () => {
  const other = await new S3Server().start();
  onTestFinished(() => other.stop());
  writeFileSync(
    join(directory, 'config'),
    '[default]\nuse_fips_endpoint = true\ns3_use_arn_region = wrong\n',
  );
  const variables = {
    AWS_ACCESS_KEY_ID: 'wrong',
    AWS_SECRET_ACCESS_KEY: 'wrong',
    AWS_AUTH_SCHEME_PREFERENCE: 'sigv4a',
    AWS_ENDPOINT_URL: other.endpoint,
    AWS_REGION: 'eu-west-1',
    AWS_S3_DISABLE_EXPRESS_SESSION_AUTH: 'wrong',
    AWS_SDK_UA_APP_ID: 'leaked',
    AWS_USE_DUALSTACK_ENDPOINT: 'true',
  };
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
  await (await open()).put('a', BYTES, signal);
  expect(server.headers.authorization).toMatch(/Credential=right\/\d+\/us-east-1\//);
  expect([server.headers['user-agent']?.includes('leaked'), other.requests]).toEqual([false, []]);
});

test('the default chain finds a profile, and says when it finds nothing', async () => {
  const write = async (): Promise<string> =>
    failureOf((await open({ credentials: 'default-chain' })).put('a', BYTES, signal));
  expect(await write()).toMatch(/^TIERING_DENIED .*CredentialsProviderError/);
  // The SDK caches files by their paths.
  const file = join(directory, 'profiles');
  writeFileSync(file, '[default]\naws_access_key_id = right\naws_secret_access_key = secret\n');
  vi.stubEnv('AWS_SHARED_CREDENTIALS_FILE', file);
  expect(await write()).toBe('done');
});

test('the default chain assumes the role of a service account, at the first request', async () => {
  let asked = 0;
  const sts = createServer((_request, response) => {
    asked += 1;
    response.end(
      '<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials><AccessKeyId>right</AccessKeyId>' +
        '<SecretAccessKey>secret</SecretAccessKey><SessionToken>session</SessionToken><Expiration>2200-01-01T00:00:00Z</Expiration>' +
        '</Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>',
    );
  }).listen(0, '127.0.0.1');
  await once(sts, 'listening');
  onTestFinished(() => sts.close().closeAllConnections());
  writeFileSync(join(directory, 'token'), 'identity');
  vi.stubEnv('AWS_ENDPOINT_URL_STS', loopback((sts.address() as AddressInfo).port));
  vi.stubEnv('AWS_WEB_IDENTITY_TOKEN_FILE', join(directory, 'token'));
  vi.stubEnv('AWS_ROLE_ARN', 'arn:aws:iam::123456789012:role/htkv');
  const objects = await open({ credentials: 'default-chain' });
  expect(asked).toBe(0);
  await objects.put('a', BYTES, signal);
  await objects.put('b', BYTES, signal);
  expect([asked, server.headers['x-amz-security-token']]).toEqual([1, 'session']);
});

test('deleting an absent object succeeds, and deleting from an absent bucket does not', async () => {
  const objects = await open();
  server.refusal = () => [404, 'NoSuchKey', ''];
  expect(await failureOf(objects.remove('a', signal))).toBe('done');
  server.refusal = () => [404, 'NoSuchBucket', ''];
  expect(await failureOf(objects.remove('a', signal))).toMatch(/^TIERING_BUCKET_MISSING/);
});
