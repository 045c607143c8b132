openapi: 3.0.3
info:
  title: Hamstring sidecar API
  version: v1
  description: >-
    A sidecar implements the record processing of a stage. It listens on 127.0.0.1, on the port given by the
    `HAMSTRING_SIDECAR_PORT` environment variable.


    The worker sends each partition's batches sequentially, in offset order. If the stage's concurrency is greater than
    1, requests for different partitions can be concurrent. A batch may be sent again after a failure, so the response
    must depend only on the request and on lookup tables.


    By default, a request contains up to 50 records. During a backlog, this limit grows to as many as 2,000 while
    responses are fast. If the pipeline sets a batch size, that size is the limit.
servers:
  - url: http://127.0.0.1:8090
paths:
  /ready:
    get:
      summary: 'Readiness check, on which the worker''s own readiness depends.'
      responses:
        '200':
          description: The sidecar can process records.
          headers:
            Hamstring-Features: {$ref: '#/components/headers/Features'}
        '503': {description: 'The sidecar is not ready. Any other non-2xx status, or no response within 1 second, has the same effect.'}
  /process:
    post:
      summary: Processes a batch of records or timers.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: '#/components/schemas/Request'}
      responses:
        '200':
          description: The result for each record.
          headers:
            Hamstring-Features: {$ref: '#/components/headers/Features'}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Answer'}
        '400': {$ref: '#/components/responses/Refused'}
        '413': {$ref: '#/components/responses/Refused'}
        '422': {$ref: '#/components/responses/Refused'}
        '500':
          description: >-
            Processing failed. If `GET /ready` succeeds, the failure is handled like an exception in a Java stage: the
            worker isolates the failing record and applies `onPoison`. An invalid response is handled the same way. If a
            dependency is unavailable, return 503 instead.
        default:
          description: >-
            Status 503, any unlisted status or a connection failure means that the sidecar is unavailable. The failure
            is not attributed to the records, and the worker retries with backoff. If `GET /ready` also fails, the
            worker leaves the consumer group and another worker takes over. After a timeout or a closed connection, the
            worker sends smaller requests. A single record that still causes the failure blocks its partition, and is
            never dead-lettered or skipped automatically. The worker report shows the cause.
          headers:
            Hamstring-Code:
              schema: {$ref: '#/components/schemas/Code'}
      callbacks:
        readRow:
          '{$request.body#/lookupTables/NAME/url}':
            post:
              summary: Reads one row of a lookup table from the worker, while the sidecar processes a request.
              requestBody:
                description: The bytes of the key.
                content:
                  application/octet-stream:
                    schema: {type: string, format: binary}
              responses:
                '200':
                  description: The bytes of the row's value, which can be empty.
                  content:
                    application/octet-stream:
                      schema: {type: string, format: binary}
                '204': {description: The table has no row for the key.}
                default:
                  description: >-
                    The row is unknown, as after a timeout or a connection failure. Respond to the worker's request with
                    status 503, so that the failure is not attributed to a record.
        readChanges:
          '{$request.body#/lookupTables/NAME/changesUrl}':
            post:
              summary: Lists the rows of a lookup table that have changed after a version, to update a cache.
              description: >-
                Call this operation before processing a request whose `version` differs from that of the cache. Run one
                update per table at a time: hold a lock from reading the cache's version until the response is applied.
                Do not cache the result of a `readRow` call if its key was listed, or the cache was
                emptied, while that call was running.
              requestBody:
                description: The version of the cache, from an earlier request or from the previous response.
                content:
                  text/plain:
                    schema: {type: string}
              responses:
                '200':
                  description: All changes up to now.
                  content:
                    application/json:
                      schema: {$ref: '#/components/schemas/TableChanges'}
                default:
                  description: >-
                    The changes are unknown. Empty the cache, and give it the version of the request. The status is 204
                    if the table was reloaded, or if the version is older than the worker's log of changed keys, which
                    holds the last 4,000 to 8,000 changes with keys of 16 bytes.
components:
  headers:
    Features:
      description: >-
        A comma-separated list of features to enable, which must be the same in every response. With `base64`, all values and
        states are sent as bytes, as with the `values: base64` setting. With `repeated-keys`, a key can occur more than
        once per request (see the `state` field). With `stop`, requests contain `stopAfter` and responses may contain
        `stop`. With `timers`, responses may set timers, and requests contain the timers that are due. `timers` requires
        `state: true` and a `sort` stage as the input, and must also be listed in the response to `GET /ready`.
      schema: {type: string, example: 'base64, repeated-keys, stop'}
  responses:
    Refused:
      description: >-
        One or more records are permanently invalid. The worker retries with smaller batches to isolate these records,
        then sends them to the dead-letter topic. If the sidecar can identify the record, it can instead return 200 with
        an entry in `rejections`.
      content:
        text/plain:
          schema: {type: string, description: 'The reason, which is truncated to 300 characters.'}
  schemas:
    Request:
      type: object
      required: [requestId, stage, topic, partition, outputTopics]
      description: Contains either `records` or, only with the `timers` feature, `timers`.
      properties:
        requestId: {type: string, description: An ID that the response must echo.}
        stage: {type: string}
        topic: {type: string, description: 'The source topic, which is the dead-letter topic during a replay. See also `firstTopic`.'}
        partition: {type: integer}
        outputTopics: {type: array, items: {type: string}, description: The topics to which the stage can write.}
        rejectDataErrors:
          type: boolean
          description: >-
            Present only if `onPoison.rejectDataErrors` is set. If a record causes a data error, such as a parse error
            or null pointer, the sidecar should add the record to `rejections` and continue.
        stopAfter:
          type: object
          description: >-
            Present only with the `stop` feature. The sidecar should not start another record once either limit is
            reached.
          properties:
            millis: {type: integer, description: 'The limit on the time since the request was received, in milliseconds.'}
            bytes: {type: integer, description: The limit on the total size of outputs and states.}
        lookupTables:
          type: object
          description: >-
            The stage's lookup tables by name, present only if it has any. Each table contains every row that was written
            before the request's records.
          additionalProperties:
            type: object
            required: [url, version]
            properties:
              url: {type: string, description: 'The loopback address for `readRow`. It changes when the worker restarts.'}
              changesUrl: {type: string, description: 'The loopback address for `readChanges`. Absent if the worker is 0.8.0 or older.'}
              version:
                type: string
                description: >-
                  Changes whenever the table does. Rows and absent keys can be cached while requests have the same
                  version. When it changes, either update the cache with `readChanges`, or start a new cache and do not
                  add the results of earlier reads to it.
        records: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Record'}}
        timers: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Timer'}, description: 'The timers that are due, in the order of timestamp, key and name. At most 50, or 2,000 with the `stop` feature.'}
    TableChanges:
      type: object
      required: [version, rows]
      properties:
        version: {type: string, description: The version of the cache once all rows are applied.}
        rows:
          type: array
          items:
            type: object
            required: [keyBase64]
            properties:
              keyBase64: {type: string, format: byte}
              valueBase64:
                type: string
                format: byte
                nullable: true
                description: >-
                  The current value, or null if the row was deleted. Absent once the values of a response exceed 1 MiB;
                  remove such a key from the cache.
    Record:
      type: object
      required: [id, offset, timestamp, headers]
      description: Contains either value or valueBase64, and either key or keyBase64.
      properties:
        id: {type: string, description: 'The record ID, in the format `topic-partition-offset`. IDs are reused when a topic is recreated, so do not use them as idempotency keys.'}
        uniqueId: {type: string, description: 'An idempotency key for external calls, derived from the topic ID, partition and offset. Unique per record and stable across retries.'}
        offset: {type: integer, format: int64}
        timestamp: {type: integer, format: int64, description: Milliseconds since the Unix epoch.}
        firstTopic:
          type: string
          nullable: true
          description: >-
            The original input topic, present only for replayed dead letters. If the field is absent, the request's
            `topic` is the original topic. The value is null if the topic is unknown, which happens when the stage has
            multiple inputs and the record failed again in a replay by a worker older than 0.4.0.
        key: {type: string, nullable: true, description: The key as text. Null if the record has no key.}
        keyBase64: {type: string, format: byte, description: A key that is not valid UTF-8.}
        value: {nullable: true, description: The value as JSON. Null if the record has no value.}
        valueBase64: {type: string, format: byte, description: 'Used for values that are not JSON and for the JSON literal `null`. With `values: base64`, used for all values.'}
        typeName: {type: string, description: 'The fully qualified Avro record or Protobuf message name, or the JSON Schema title. Present only with `inputs.valueFormat: registry`, and only if the value has a type name.'}
        state:
          nullable: true
          description: >-
            The key's current state as JSON, present only with `state: true`. Null if there is no state, the state has
            expired or the record has no key. Each key occurs at most once per request, and each request reflects the
            updates of the previous request. With `repeated-keys`, this field contains the state at the start of the
            request. If an earlier record in the same request updated the state and was not rejected, the sidecar must
            use that update instead. If that update's `timeToLive` has elapsed at this record's timestamp, the sidecar
            must stop before this record.
        stateBase64: {type: string, format: byte, description: 'Sent instead of `state` if the state is not JSON. With `values: base64`, used for all non-null states.'}
        headers: {type: array, items: {$ref: '#/components/schemas/Header'}}
    Timer:
      type: object
      required: [id, uniqueId, timestamp, name]
      description: >-
        A timer that is due. The response refers to it by `id` as it does to a record, and the worker deletes the timer
        when it commits the result. A timer cannot be dead-lettered or skipped automatically, so a rejection counts as a
        failure. A failing timer is retried, and then blocks its partition.
      properties:
        id: {type: string, description: The ID within this request.}
        uniqueId: {type: string, description: 'An idempotency key for external calls, which is stable across retries.'}
        timestamp: {type: integer, format: int64, description: 'The time of the timer, in milliseconds since the Unix epoch. It is the default timestamp of outputs, and `timeToLive` counts from it.'}
        name: {type: string}
        key: {type: string, description: The key as text.}
        keyBase64: {type: string, format: byte, description: Sent instead of `key` if the key is not valid UTF-8.}
        state: {nullable: true, description: 'The key''s current state, as in a record.'}
        stateBase64: {type: string, format: byte, description: As in a record.}
    Header:
      type: object
      required: [name]
      properties:
        name: {type: string}
        value: {type: string, nullable: true}
        valueBase64: {type: string, format: byte, description: A value that is not valid UTF-8.}
    Answer:
      type: object
      required: [requestId]
      description: >-
        Every record or timer in the request (before `stop`, if present) must be the source of an output, dropped or rejected.
        Otherwise, the response is invalid.
      properties:
        requestId: {type: string}
        outputs: {type: array, items: {$ref: '#/components/schemas/Output'}}
        drops: {type: array, items: {$ref: '#/components/schemas/Drop'}}
        rejections: {type: array, items: {$ref: '#/components/schemas/Rejection'}}
        states: {type: array, items: {$ref: '#/components/schemas/State'}, description: 'State updates, only with `state: true`. If a record is not listed, the state of its key is unchanged.'}
        timers: {type: array, items: {$ref: '#/components/schemas/TimerChange'}, description: 'Timers to set or cancel, only with the `timers` feature.'}
        stop: {$ref: '#/components/schemas/Stop'}
    Code:
      type: string
      description: >-
        Identifies a failure that persists until the sidecar or the pipeline is changed: `wrong-setting` if
        `config.sidecar` does not match the code, `missing-module` if a library is not installed, or `no-output-topic`.
        The code selects the remedy in the pipeline status, and makes `hamstring run --once` fail immediately. It does
        not affect retries. Other values are ignored.
    Stop:
      type: object
      required: [id]
      description: >-
        Indicates that the response covers only the records before this one. The worker keeps their results and sends
        the remaining records again. Allowed only if the request contains `stopAfter`. Stopping at the first record
        requires a `cause`.
      properties:
        id: {type: string, description: The first record without a result.}
        cause:
          type: string
          enum: [failed, undecided, unavailable]
          description: >-
            The failure category. `failed` is equivalent to status 500, `undecided` to a timeout, and `unavailable` to
            status 503. Omit this field if the record was not attempted.
        code: {$ref: '#/components/schemas/Code'}
        reason: {type: string, description: 'A human-readable reason of up to 1,000 characters.'}
        exception: {type: string, description: 'The exception type for the dead letter, truncated to 200 characters. Only with `cause: failed`.'}
        stackTrace: {type: string, description: 'The stack trace for the dead letter, truncated to 8,000 characters. Only with `cause: failed`.'}
        location: {type: string, description: 'The file and line of the failure in the stage code, shown in the pipeline status. Only with `cause: failed`.'}
        serviceStatus:
          type: integer
          description: >-
            The HTTP status that the sidecar received from a service it called. For 5xx, 401, 403, 408 and 429, the record
            is retried until it succeeds or is skipped, even if other records succeed. Only with `cause:
            failed`.
    Output:
      type: object
      required: [sources]
      description: >-
        An omitted key, value or header value is null. If a source record had that field in base64, omitting it makes
        the response invalid and blocks the partition, unless the sidecar uses the `base64` feature.
      properties:
        topic: {type: string, description: The name of an output topic or downstream stage. Optional if there is only one output topic.}
        key: {type: string, nullable: true}
        keyBase64: {type: string, format: byte}
        value: {nullable: true, description: 'Any JSON value, which is serialized without whitespace.'}
        valueBase64: {type: string, format: byte, description: The value as bytes.}
        headers: {type: array, items: {$ref: '#/components/schemas/Header'}, description: 'The worker adds traceparent, tracestate and baggage of the first source, unless they are set here.'}
        sources: {type: array, minItems: 1, items: {type: string}, description: 'The IDs of the input records from which this output is derived, or the ID of one timer.'}
        timestamp: {type: integer, format: int64, minimum: 0, description: Milliseconds since the Unix epoch. Defaults to the timestamp of the newest source record.}
        partition: {type: integer, minimum: 0, description: 'The target partition. By default, the partition is determined by the key.'}
    Drop:
      type: object
      required: [id, rule]
      properties:
        id: {type: string}
        rule: {type: string, description: 'A short, constant name of the rule, which becomes the label of a metric. At most 100 characters.'}
    Rejection:
      type: object
      required: [id, reason]
      description: 'A permanently invalid record, which is sent to the dead-letter topic without retries.'
      properties:
        id: {type: string}
        reason: {type: string, description: 'A human-readable reason of up to 1,000 characters.'}
        exception: {type: string, description: 'The type of the underlying exception, included in the dead letter.'}
        stackTrace: {type: string, description: 'The stack trace, included in the dead letter. Only together with `exception`.'}
    State:
      type: object
      required: [id]
      additionalProperties: false
      description: >-
        A state update for a record's key, committed atomically with the outputs and the offset. Set `value` or
        `valueBase64`, but not both. The update is applied for dropped records and ignored for rejected records.
      properties:
        id: {type: string, description: The id of the record. The record must have a key.}
        value: {nullable: true, description: Any JSON value. Null deletes the state.}
        valueBase64: {type: string, format: byte, nullable: true, description: The value as bytes.}
        timeToLive:
          type: string
          example: 1h30m
          description: >-
            The state expires this long after the record's timestamp. The units are h, m, s and ms. Without this
            field, the new value does not expire.
    TimerChange:
      type: object
      required: [id, name, timestamp]
      additionalProperties: false
      description: >-
        Sets or cancels a timer for the key of a record or timer, and is committed like a state update. Setting a timer
        replaces the key's timer with the same name. A timer fires after all of its key's records with an earlier
        timestamp, and before all others.


        With `repeated-keys`, the sidecar must stop before a record or timer if the request has set a timer for its key
        with the same or an earlier timestamp, and before a timer that the request has cancelled or replaced. Otherwise,
        the response is invalid.
      properties:
        id: {type: string, description: 'The ID of the record or timer, which must have a key.'}
        name: {type: string}
        timestamp:
          type: integer
          format: int64
          minimum: 0
          nullable: true
          description: >-
            The time at which the timer fires, in milliseconds since the Unix epoch. Null cancels the timer. A time before
            the record's timestamp is raised to that timestamp. A timer can only set timers that are later than itself.
