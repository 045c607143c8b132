// Writes and reads records with Confluent's own client, as the other side of the worker.
//
//   client.js write URL COUNT   registers the schemas, and prints records with the JSON that a stage must see
//   client.js check URL FILE    reads the worker's copies of these records, and compares every field
//   client.js answers URL       prints what the registry answers to the worker's requests
'use strict';
const assert = require('node:assert/strict');
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const path = require('node:path');
const avsc = require('avsc');
const protobuf = require('@bufbuild/protobuf');
const { FileDescriptorSetSchema } = require('@bufbuild/protobuf/wkt');
const confluent = require('@confluentinc/schemaregistry');

const [command, url, argument] = process.argv.slice(2);
const client = new confluent.SchemaRegistryClient({ baseURLs: [url] });
const folder = path.join(__dirname, 'schemas');
const { KEY, VALUE } = confluent.SerdeType;
const byTopic = { subjectNameStrategyType: confluent.SubjectNameStrategyType.TOPIC };
const latest = { ...byTopic, useLatestVersion: true };

const bigLong = avsc.types.LongType.__with({
  fromBuffer: (bytes) => bytes.readBigInt64LE(),
  toBuffer: (number) => {
    const bytes = Buffer.alloc(8);
    bytes.writeBigInt64LE(number);
    return bytes;
  },
  fromJSON: BigInt,
  toJSON: Number,
  isValid: (number) => typeof number === 'bigint',
  compare: (a, b) => Number(a - b),
});
const everyDigit = { typeHook: (schema) => (schema === 'long' ? bigLong : undefined) };

/** @returns {string} */
const file = (/** @type {string} */ name) => fs.readFileSync(path.join(folder, name), 'utf8');

/** @returns {{subject: string, schemaType: string, schema: string, references: object[]}[]} */
function schemas() {
  const older = JSON.parse(file('order.avsc'));
  older.fields.pop();
  const address = [{ name: 'shop.Address', subject: 'address', version: 1 }];
  return [
    ['address', 'AVRO', file('address.avsc')],
    ['orders-key', 'AVRO', file('key.avsc')],
    ['older-orders-value', 'AVRO', JSON.stringify(older), address],
    ['orders-value', 'AVRO', file('order.avsc'), address],
    ['place', 'PROTOBUF', file('place.proto')],
    ['visits-value', 'PROTOBUF', file('visit.proto'), [{ name: 'place.proto', subject: 'place', version: 1 }]],
    ['stars', 'JSON', file('stars.json')],
    ['reviews-value', 'JSON', file('review.json'), [{ name: 'stars.json', subject: 'stars', version: 1 }]],
    ['numbered-value', 'JSON', file('numbered.json')],
  ].map(([subject, schemaType, schema, references = []]) => ({ subject, schemaType, schema, references }));
}

/** @typedef {{topic: string, message: object, json: string}} Example */

/** @returns {Example} */
function order(/** @type {number} */ n, /** @type {boolean} */ isOlder) {
  const digits = 12345678901234567890123456n + BigInt(n);
  const millis = Date.UTC(2026, 0, 2, 3, 4, 5) + n * 86_400_007;
  const time = new Date(millis).toISOString().slice(0, -1);
  const message = {
    number: n,
    serial: -9223372036854775808n + BigInt(n),
    customer: `Zoë "${n}" 漢`,
    amount: Buffer.from(digits.toString(16).padStart(22, '0'), 'hex'),
    day: Math.floor(millis / 86_400_000),
    placed: millis * 1000 + 678,
    changed: millis * 1000 + 901,
    token: `123e4567-e89b-12d3-a456-${String(n).padStart(12, '0')}`,
    status: n % 3 ? 'PAID' : 'OPEN',
    note: n % 8 < 4 ? null : `line\n${n}`,
    address: { city: 'Köln' },
    weights: [n + 0.5, -0.25],
    flags: { gift: n % 3 === 0 },
    signature: Buffer.from([0, 255, n % 256]),
    ...(isOlder ? {} : { channel: 'app' }),
  };
  const json = stringify({
    ...message,
    amount: `#${String(digits).replace(/\d{4}$/, '.$&')}#`,
    day: time.slice(0, 10),
    placed: `${time}678Z`,
    changed: `${time}901`,
    signature: message.signature.toString('base64'),
  });
  return { topic: isOlder ? 'older-orders' : 'orders', message, json };
}

/** @returns {Example} */
function visit(/** @type {number} */ n) {
  const common = { number: n, serial: 18446744073709551615n - BigInt(n) };
  const rest = { place: { city: 'Köln' }, pages: ['/', `/${n}`], clicks: { logo: n } };
  const balance = -9007199254740993n;
  return {
    topic: 'visits',
    message: {
      ...common,
      ...rest,
      balanceCents: balance,
      began: { seconds: 1767323045n, nanos: 123456789 },
      kind: n % 8 < 4 ? 0 : 1,
      contact: { case: 'phone', value: '123' },
    },
    json: stringify({
      ...common,
      balance_cents: balance,
      began: '2026-01-02T03:04:05.123456789Z',
      kind: n % 8 < 4 ? 'BROWSE' : 'BUY',
      ...rest,
      mail: null,
      phone: '123',
      returning: false,
    }),
  };
}

/** @returns {Example} */
function example(/** @type {number} */ n) {
  if (n % 4 < 2) return order(n, n % 4 === 0);
  if (n % 4 === 2) return visit(n);
  const message = { number: n, stars: (n % 5) + 1, text: 'très bien' };
  return { topic: 'reviews', message, json: JSON.stringify(message) };
}

/** Writes a BigInt, and a text between two #, as a number. @returns {string} */
function stringify(/** @type {object} */ value) {
  return JSON.stringify(value, (_, part) => (typeof part === 'bigint' ? `#${part}#` : part)).replace(/"#(.*?)#"/g, '$1');
}

async function write(/** @type {number} */ count) {
  for (const { subject, ...schema } of schemas()) await client.register(subject, schema, false);
  const compiled = execFileSync(process.execPath, [require.resolve('@bufbuild/buf/bin/buf'), 'build', folder, '-o', '-']);
  const types = protobuf.createFileRegistry(protobuf.fromBinary(FileDescriptorSetSchema, compiled));
  const visits = new confluent.ProtobufSerializer(client, VALUE, { ...latest, registry: protobuf.createMutableRegistry(types) });
  const orders = new confluent.AvroSerializer(client, VALUE, { ...latest, ...everyDigit });
  const reviews = new confluent.JsonSerializer(client, VALUE, latest);
  const keys = new confluent.AvroSerializer(client, KEY, latest);
  for (let n = 0; n < count; n++) {
    const { topic, message, json } = example(n);
    const value =
      topic === 'visits'
        ? await visits.serialize(topic, protobuf.create(types.getMessage('shop.Visits.Visit'), message))
        : await (topic === 'reviews' ? reviews : orders).serialize(topic, message);
    const key = await keys.serialize('orders', { number: n });
    console.log(JSON.stringify({ topic, key: key.toString('base64'), value: value.toString('base64'), json }));
  }
}

/** Each line has a format, a key and a value, the last two in Base64. */
async function check(/** @type {string} */ copies) {
  const avro = new confluent.AvroDeserializer(client, VALUE, { ...byTopic, ...everyDigit });
  const json = new confluent.JsonDeserializer(client, VALUE, byTopic);
  const keys = new confluent.AvroDeserializer(client, KEY, byTopic);
  const lines = fs.readFileSync(copies, 'utf8').trim().split('\n');
  for (const [format, key, value] of lines.map((line) => line.split(' '))) {
    const expected = example((await keys.deserialize('orders', Buffer.from(key, 'base64'))).number);
    if (format === 'avro') {
      const order = await avro.deserialize('orders', Buffer.from(value, 'base64'));
      assert.deepEqual({ ...order, address: { ...order.address } }, { channel: 'shop', ...expected.message });
    } else {
      assert.deepEqual(await json.deserialize('numbered', Buffer.from(value, 'base64')), JSON.parse(expected.json));
    }
  }
  console.log(`${lines.length} records are equal`);
}

async function answers() {
  const record = async (/** @type {string} */ request) => {
    const response = await fetch(url + request);
    const body = await response.json();
    console.log(JSON.stringify({ request, status: response.status, body }));
    return body;
  };
  for (const { subject } of schemas()) {
    await record(`/schemas/ids/${(await record(`/subjects/${subject}/versions/1?deleted=true`)).id}`);
    await record(`/subjects/${subject}/versions/latest`);
  }
  await record('/schemas/ids/999999');
}

const commands = { write: () => write(Number(argument)), check: () => check(argument), answers };
commands[command]().catch((failure) => {
  console.error(failure);
  process.exit(1);
});
