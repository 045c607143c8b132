// A stateful stage that drops a record if its value equals the previous value of the same key.
const { createHash } = require('node:crypto');
const { writeFile } = require('node:fs');
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');

const TTL_HOURS = 24;

// JSON.parse rounds long numbers, such as 64-bit IDs. Keep those as raw JSON, which JSON.stringify writes unchanged.
function parse(json) {
  return JSON.parse(json, (_, value, { source }) => {
    const mayBeRounded = typeof value === 'number' && (source.length > 15 || /e/i.test(source));
    return mayBeRounded && String(value) !== source ? JSON.rawJSON(source) : value;
  });
}

function deduplicate({ requestId, records }) {
  const result = { requestId, outputs: [], drops: [], rejections: [], states: [] };
  // stateBase64 is the state before the request, so keep the changes of earlier records until the response.
  const changes = new Map();
  for (const { id, timestamp, key, keyBase64, value, valueBase64, stateBase64 } of records) {
    // A UTF-8 key arrives in key, and a binary key in keyBase64. Copy both: JSON omits the undefined one.
    const output = { key, keyBase64, sources: [id] };
    const changeKey = keyBase64 ?? `text:${key}`;
    const state = changes.get(changeKey) ?? { digest: stateBase64, expiresAt: Infinity };
    if (key === null) {
      result.rejections.push({ id, reason: 'the record has no key' });
    } else if (timestamp >= state.expiresAt) {
      // Only the worker decides whether state has expired. It sends the remaining records again.
      return { ...result, stop: { id } };
    } else if (valueBase64 === undefined && (value ?? null) === null) {
      // Forward the tombstone, and delete the state.
      result.outputs.push({ ...output, value: null });
      result.states.push({ id, value: null });
      changes.set(changeKey, { digest: null, expiresAt: Infinity });
    } else {
      // Unless config.sidecar.values is base64, a JSON value arrives parsed in value.
      const content = valueBase64 === undefined ? JSON.stringify(value) : Buffer.from(valueBase64, 'base64');
      const digest = createHash('sha256').update(content).digest('base64');
      if (digest === state.digest) {
        result.drops.push({ id, rule: 'unchanged' });
      } else {
        result.outputs.push({ ...output, value, valueBase64 });
        result.states.push({ id, valueBase64: digest, timeToLive: `${TTL_HOURS}h` });
        changes.set(changeKey, { digest, expiresAt: timestamp + TTL_HOURS * 3_600_000 });
      }
    }
  }
  return result;
}

const server = createServer(async (request, response) => {
  // Without repeated-keys, a frequent key would take one request per record.
  response.setHeader('Hamstring-Features', 'repeated-keys, stop');
  if (request.method !== 'POST') {
    response.writeHead(request.url === '/ready' ? 200 : 404).end();
    return;
  }
  try {
    response.end(JSON.stringify(deduplicate(parse(await text(request)))));
  } catch (error) {
    console.error(error);
    response.writeHead(500).end(String(error));
  }
});
server.keepAliveTimeout = 0; // The worker reuses its connections.
server.listen(Number(process.env.HAMSTRING_SIDECAR_PORT), '127.0.0.1', () => {
  // While this file is empty, Kubernetes reports the end of the log after a crash, and logs can quote records.
  const path = process.env.HAMSTRING_TERMINATION_LOG ?? '/dev/termination-log';
  writeFile(path, '{}', { flag: 'r+' }, () => {}); // It exists only in a pod.
});
process.on('SIGTERM', () => process.exit(0)); // PID 1 in a container ignores SIGTERM by default.
