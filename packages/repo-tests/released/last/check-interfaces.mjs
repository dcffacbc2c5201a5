/** Every route, command, flag, error code and metric of the last release still exists, or has an upgrade step. */
import assert from 'node:assert/strict';

import { finish, holds, readJson } from '../lib/checks.mjs';
import { readInterfaces } from './interfaces.mjs';
import { faultsOfRoute } from './routes.mjs';
import { namedInSteps, requireSteps } from './upgrade-steps.mjs';

const released = readJson(new URL('interfaces.json', import.meta.url));
const [now, requireStep] = [await readInterfaces(), requireSteps(released.version)];

await holds('only upgrade steps after the release count', () => {
  const changelog = '# a\n\n## 2.0.0\n\n### Required actions\n\n- `a --b=c`\n\n### Other changes\n\n- `no`\n\n## 1.0.0\n\n### Required actions\n\n- `old`\n';
  const changesets = ['`no`\n\n**When you upgrade:** no\n`GET /d?e`:\n\n- `F`\n\n`no`\n', '`no`'];
  assert.deepEqual([...namedInSteps('1.0.0', changelog, changesets)].sort(), ['', '--b', '/d', 'F', 'GET', 'a', 'c', 'e']);
});

for (const [kind, lines] of Object.entries(released.names)) {
  const gone = lines.filter((line) => !now.names[kind].includes(line));
  // A command's step covers its flags, and a flag's its choices.
  const causes = gone.filter((line) => !gone.some((other) => line.startsWith(`${other} `)));
  for (const line of lines) await holds(line, () => causes.includes(line) && requireStep(line.split(' ').at(-1), `the ${kind} ${line} is gone`));
}

for (const [path, methods] of Object.entries(released.routes)) {
  for (const [method, route] of Object.entries(methods)) {
    await holds(`${method.toUpperCase()} ${path}`, () => {
      const faults = faultsOfRoute(route, now.routes[path]?.[method]);
      if (faults.length > 0) requireStep(path.replace(/^\/ns\/\{\w+\}(?=\/)/, ''), faults.join('\n'));
    });
  }
}
finish();
