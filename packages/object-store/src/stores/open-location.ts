/** Chooses the object store for a location: an S3 bucket, a directory, or an object store of the caller. */
import { resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeDirectory } from '@htkv/engine/internal';
import { CodedError } from '@htkv/state';
import { ArgumentRangeError, ArgumentTypeError } from '@htkv/state/internal';
import { checkKnownOptions } from '@htkv/store';
import { hasMembers, reasonOf, shown } from '@htkv/store/internal';

import { DirectoryObjects } from './directory-objects.ts';
import type { ObjectStore } from '../base/object-store.ts';
import type { Timeouts } from '../base/requests.ts';
import { S3_OPTION_NAMES, type S3Options } from '../s3/s3-options.ts';
import { openSpellings } from '../s3/spellings.ts';
import { ACCESS_VARIABLES, NO_CREDENTIALS, s3OptionsFrom } from '../s3/variables.ts';

/** Connection settings for an `s3:` URL. */
export type BucketSettings = Partial<Omit<S3Options, 'bucket' | 'prefix'>>;

const SETTING_NAMES: readonly string[] = S3_OPTION_NAMES.filter(
  (name) => name !== 'bucket' && name !== 'prefix',
);

export interface LocationOptions {
  readonly s3: BucketSettings | undefined;
  readonly timeouts: Timeouts;
  /** The store that will be written to the location. With it, a missing directory is created. */
  readonly dataDir: string | undefined;
}

/** Makes no request. Rejects with a `TypeError` or `RangeError`. */
export async function openLocation(
  location: string | URL | ObjectStore,
  { s3, timeouts, dataDir }: LocationOptions,
): Promise<ObjectStore> {
  const text = location instanceof URL ? location.href : location;
  if (typeof text === 'string' && /^s3:\/\//i.test(text))
    return openSpellings(s3OptionsOf(text, s3), location instanceof URL, timeouts);
  if (s3 !== undefined) throw new ArgumentRangeError('the option s3 requires an s3:// location');
  if (hasMembers<ObjectStore>(text, 'put', 'read', 'remove') && typeof text.list === 'function') return text;
  // One letter before a colon is a drive of Windows. Any other scheme may come with a password, so it is not shown.
  if (
    typeof text !== 'string' ||
    text === '' ||
    text.includes('\0') ||
    (/^file:/i.test(text) ? !URL.canParse(text) : /^[a-z][\w+.-]+:/i.test(text))
  )
    throw new ArgumentTypeError(
      'the location must be s3://bucket/prefix, a directory, or an ObjectStore with a list method',
    );
  const directory = /^file:/i.test(text) ? fileURLToPath(text) : resolve(text);
  // Beside other files the store would no longer open.
  if (dataDir !== undefined && `${directory}${sep}`.startsWith(`${resolve(dataDir)}${sep}`))
    throw new ArgumentRangeError(`the backup directory must be outside the data directory ${dataDir}`);
  try {
    if (dataDir !== undefined) makeDirectory(directory);
  } catch (cause) {
    throw new CodedError('TIERING_BUCKET_MISSING', `cannot create ${directory}: ${reasonOf(cause)}`, {
      cause,
    });
  }
  return new DirectoryObjects(directory);
}

function s3OptionsOf(url: string, settings: BucketSettings = {}): S3Options {
  checkKnownOptions(settings, SETTING_NAMES, 's3');
  const [, bucket, path = ''] = /^s3:\/\/([\w.-]+)(?:\/+([^?#]*?)\/*)?$/i.exec(url) ?? [];
  if (bucket === undefined)
    throw new ArgumentRangeError('the location must be s3://bucket/prefix, without credentials or a query');
  const given = Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
  const location = { ...given, bucket, prefix: path === '' ? '' : `${path}/` };
  if (settings.credentials !== undefined)
    return { region: 'us-east-1', credentials: settings.credentials, ...location };
  const found = s3OptionsFrom(
    {
      env: { ...process.env, S3_BUCKET: bucket },
      wrong: (name, expected, text) =>
        new ArgumentRangeError(`${name} must be ${expected}, received ${shown(text)}`),
    },
    ACCESS_VARIABLES,
  );
  if (found !== undefined) return { ...found, ...location };
  throw new CodedError(
    'TIERING_DENIED',
    `no credentials for the bucket ${bucket}; pass the option s3.credentials, or set ${NO_CREDENTIALS}`,
  );
}
