/**
 * Gate: what would be published is right. Looks at the tarball of every package: `publint` and `attw` on the
 * manifest and the types, our own rules on what is inside.
 */

import { type PackedPackage, packedPackages } from './pack-packages.ts';
import { runCommand, runScript, runTool } from '../packages/repo-tests/runner/run-command.ts';

/** A bundled library has no business being larger; a fixture or a binary has slipped in. */
const tarballBytesMax = 1024 * 1024;

await runScript(() => {
  for (const packed of packedPackages()) {
    check(packed);
    const kilobytes = (packed.bytes / 1000).toFixed(1);
    console.log(
      `${packed.manifest.name} ${packed.manifest.version}: ${packed.files.length} files, ${kilobytes} kB, right`,
    );
  }
});

function check({ manifest, tarball, bytes, files }: PackedPackage): void {
  const problems: string[] = [];
  for (const file of ['package.json', 'README.md', 'LICENSE']) {
    if (!files.includes(file)) problems.push(`${file} is missing`);
  }
  for (const file of files) {
    if (!/^(package\.json|README\.md|CHANGELOG\.md|LICENSE|dist\/.+\.(d\.ts|d\.cts|js|cjs))$/.test(file)) {
      problems.push(`${file} does not belong into the package`);
    }
  }
  const { exports = {}, bin = {} } = manifest.publishConfig ?? {};
  for (const target of [
    ...Object.values(exports).flatMap((each) => Object.values({ ...each })),
    ...Object.values(bin),
  ]) {
    if (!files.includes(target.replace('./', ''))) problems.push(`${target} is named and missing`);
  }
  if (bytes > tarballBytesMax) problems.push(`expected at most ${tarballBytesMax} bytes, got ${bytes}`);

  const published = runCommand('tar', ['-xOf', tarball, 'package/package.json']);
  if (/workspace:|catalog:|\.\/src\//.test(published))
    problems.push('the manifest still speaks of the workspace');
  if (problems.length > 0) throw new Error(`${manifest.name}:\n${problems.join('\n')}`);

  runTool('publint/src/cli.js', ['run', '--strict', tarball]);
  if (manifest.exports !== undefined) {
    runTool('@arethetypeswrong/cli/dist/index.js', ['--no-definitely-typed', '--no-color', tarball]);
  }
}
