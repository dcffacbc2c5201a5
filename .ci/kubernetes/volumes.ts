/**
 * The default storage class. Each claim gets a directory that every machine reaches, like a network disk. It belongs to root and has a
 * `lost+found`, like a new ext4 file system. Sizes are not enforced.
 */
import { execFileSync, spawn } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { createInterface } from 'node:readline';

const COLUMNS =
  '{.metadata.namespace} {.metadata.name} {.metadata.uid} {.spec.resources.requests.storage} {.spec.accessModes[0]}{"\\n"}';
const ANY_MACHINE = {
  nodeSelectorTerms: [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] }],
};

const provided = new Set<string>();

apply({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: 'example.com/directories',
});
// The API server ends a watch from time to time.
for (;;) {
  const watch = spawn('kubectl', ['get', 'pvc', '-A', '--watch', '-o', `jsonpath=${COLUMNS}`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  for await (const line of createInterface(watch.stdout)) provide(line.split(' '));
}

function provide([namespace, name, uid = '', storage, mode]: readonly string[]): void {
  if (uid === '' || provided.has(uid)) return;
  provided.add(uid);
  const path = `/volumes/${name}.${uid}`;
  mkdirSync(path, { recursive: true });
  mkdirSync(`${path}/lost+found`, { recursive: true, mode: 0o700 });
  apply({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: `pvc-${uid}` },
    spec: {
      storageClassName: 'standard',
      capacity: { storage },
      accessModes: [mode],
      claimRef: { namespace, name, uid },
      local: { path },
      nodeAffinity: { required: ANY_MACHINE },
    },
  });
}

function apply(object: object): void {
  execFileSync('kubectl', ['apply', '--validate=false', '-f', '-'], { input: JSON.stringify(object) });
}
