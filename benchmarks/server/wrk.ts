/** Sends HTTP requests with `wrk`. A client in JavaScript would take more of the processor than the server. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { promisify } from 'node:util';

export interface Requests {
  readonly url: string;
  readonly token: string;
  /** A `PUT` has `value` as its body. */
  readonly method: 'GET' | 'PUT';
  readonly value: string;
  /** `/values/key:1` and so on are requested in turn. */
  readonly keys: number;
  readonly connections: number;
  readonly seconds: number;
}

/** Returns requests a second, and throws unless all succeed. `scriptPath` is overwritten. */
export async function sendRequests(requests: Requests, scriptPath: string): Promise<number> {
  const { url, connections, seconds } = requests;
  writeFileSync(scriptPath, scriptOf(requests));
  const words = ['-t1', `-c${connections}`, `-d${seconds}`, '--timeout', '30s', '-s', scriptPath, url];
  const { stdout } = await promisify(execFile)('wrk', words);
  const [, count, microseconds, failures] = /^result (\d+) (\d+) (\d+)$/m.exec(stdout)!.map(Number);
  if (failures! > 0) throw new Error(`${failures} requests were refused, or got no response`);
  return (count! / microseconds!) * 1e6;
}

function scriptOf({ token, method, value, keys }: Requests): string {
  return `
local requests, turn = {}, 0
function init()
  for key = 1, ${keys} do
    local headers = { Authorization = "Bearer ${token}", ["Content-Type"] = "application/octet-stream" }
    requests[key] = wrk.format("${method}", "/values/key:" .. key, headers, ${method === 'PUT' ? `"${value}"` : 'nil'})
  end
end
function request()
  turn = turn % #requests + 1
  return requests[turn]
end
function done(summary)
  local errors = summary.errors
  local failures = errors.connect + errors.read + errors.write + errors.status + errors.timeout
  io.write(string.format("result %d %d %d\\n", summary.requests, summary.duration, failures))
end
`;
}
