openapi: 3.0.3
info:
  title: Sidecar of a Hamstring worker
  version: v1
  description: >-
    A sidecar processes the records of a stage. It listens on 127.0.0.1 and the port in the
    environment variable HAMSTRING_SIDECAR_PORT. The worker sends the batches of a partition one
    after another, in the order of their offsets. If the stage's concurrency is above 1, batches of
    different partitions arrive at the same time. The worker can send a batch again after a failure,
    so the answer must depend only on the request. Under a backlog, requests grow from 50 to at most
    2,000 records while the sidecar answers quickly, unless the pipeline sets a batch size.
servers:
  - url: http://127.0.0.1:8090
paths:
  /ready:
    get:
      summary: Tells whether the sidecar can process records. The worker is not ready before the sidecar is.
      responses:
        '200':
          description: The sidecar can process records.
          headers:
            Hamstring-Features: {$ref: '#/components/headers/Features'}
        '503': {description: 'The sidecar cannot process records yet. Any other status, or no answer within a second, means the same.'}
  /process:
    post:
      summary: Processes a batch.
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
            While GET /ready succeeds, this counts like an exception of a Java stage: the worker finds the
            failing record, and onPoison applies. An invalid answer counts the same. Answer 503 when a service
            that the sidecar needs is down.
        default:
          description: >-
            The sidecar cannot process records now (503, any other status, no connection). This is not the
            fault of the records: the worker sends them again after increasing delays. If GET /ready fails too,
            the worker leaves its group, so that another worker processes the records. Without a response in
            time, or if the connection closes, the worker sends smaller requests. It waits at a record for which
            that happens, and never gives it up. The worker's report names the cause.
components:
  headers:
    Features:
      description: >-
        The optional parts of the protocol that the sidecar wants, separated by commas. Send the same list in each
        response. Older workers ignore it, so the sidecar must also accept requests without them.
        base64: all values and states come as bytes, as with the setting values: base64.
        repeated-keys: a key can occur several times in a request; see the field state.
        stop: requests have stopAfter, and answers may have stop.
      schema: {type: string, example: 'base64, repeated-keys, stop'}
  responses:
    Refused:
      description: >-
        At least one of the records can never be processed. The worker sends the records again in
        smaller batches until it has found it, and writes it to the dead-letter topic. If the sidecar
        knows which record it is, it can answer 200 and list the record under rejections instead.
      content:
        text/plain:
          schema: {type: string, description: 'The reason. The worker keeps the first 300 characters.'}
  schemas:
    Request:
      type: object
      required: [requestId, stage, topic, partition, outputTopics, records]
      properties:
        requestId: {type: string, description: The answer must contain the same value.}
        stage: {type: string}
        topic: {type: string, description: 'The topic of the records. For replayed dead letters, it is the dead-letter topic; see firstTopic.'}
        partition: {type: integer}
        outputTopics: {type: array, items: {type: string}, description: The topics to which the stage can write.}
        rejectDataErrors:
          type: boolean
          description: >-
            Only with the setting onPoison.rejectDataErrors. If the code throws a parse error, a null pointer or the like
            for a record, the sidecar should list it under rejections and continue.
        stopAfter:
          type: object
          description: Only with the feature stop. The sidecar should begin no further record when it has reached one of these limits.
          properties:
            millis: {type: integer, description: The time since the request has arrived.}
            bytes: {type: integer, description: The size of the outputs and states so far.}
        records: {type: array, minItems: 1, items: {$ref: '#/components/schemas/Record'}}
    Record:
      type: object
      required: [id, offset, timestamp, headers]
      description: Contains either value or valueBase64, and either key or keyBase64.
      properties:
        id: {type: string, description: 'Topic-partition-offset. It repeats after the topic is recreated, so it is no idempotency key.'}
        uniqueId: {type: string, description: 'An idempotency key for calls to other services: the ID of the topic, the partition and the offset. It is the same in each attempt, and no other record has it.'}
        offset: {type: integer, format: int64}
        timestamp: {type: integer, format: int64, description: Milliseconds since 1970.}
        firstTopic:
          type: string
          nullable: true
          description: >-
            Only for a replayed dead letter: the input topic from which the record first came. Other records came from
            the request's topic. It is null if the stage has several inputs, and the record has failed again in a replay
            by a worker older than 0.4.0. Such a worker never sends this field.
        key: {type: string, nullable: true, description: The key as text. Null if the record has no key.}
        keyBase64: {type: string, format: byte, description: A key that is not valid UTF-8.}
        value: {nullable: true, description: The value as JSON. Null if the record has no value.}
        valueBase64: {type: string, format: byte, description: 'A value that is not valid JSON, or is the JSON text null. With the setting values: base64, all values.'}
        typeName: {type: string, description: 'With inputs.valueFormat: registry, the full name of the Avro record or Protobuf message, or the title of the JSON Schema. Missing if the value has none.'}
        state:
          nullable: true
          description: >-
            Only with the setting state: true. The stored value of the record's key, as JSON. Null if the key has
            no value, if that has expired, or if the record has no key. A key occurs only once in a request, and
            the next request has the changes of the previous one. With the feature repeated-keys, this is still the value
            from before the request. If an earlier record of the request has changed it and was not rejected, use that
            change instead. If that change has a timeToLive that is over at this record's timestamp, stop before this record.
        stateBase64: {type: string, format: byte, description: 'Replaces state if the stored value is not valid JSON. With the setting values: base64, it replaces every state that is not null.'}
        headers: {type: array, items: {$ref: '#/components/schemas/Header'}}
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
        Each record of the request, up to its stop, must be either a source of an output, or dropped, or rejected.
        Otherwise the answer is invalid.
      properties:
        requestId: {type: string}
        outputs: {type: array, items: {$ref: '#/components/schemas/Output'}}
        drops: {type: array, items: {$ref: '#/components/schemas/Drop'}}
        rejections: {type: array, items: {$ref: '#/components/schemas/Rejection'}}
        states: {type: array, items: {$ref: '#/components/schemas/State'}, description: 'Only with the setting state: true. A record that is not listed keeps the state of its key.'}
        stop: {$ref: '#/components/schemas/Stop'}
    Stop:
      type: object
      required: [id]
      description: >-
        Only if the request has stopAfter. The answer then covers only the records before this one. The worker keeps
        their results, and sends the others again. A stop at the first record needs a cause.
      properties:
        id: {type: string, description: The first record without a result.}
        cause:
          type: string
          enum: [failed, undecided, unavailable]
          description: How the call for this record has ended, like the status 500, a timeout or the status 503. Leave it out if there was no call.
        reason: {type: string, description: 'The reason, for people. At most 1,000 characters.'}
        exception: {type: string, description: 'With the cause failed: the type of the exception, for the dead letter. The worker keeps the first 200 characters.'}
        stackTrace: {type: string, description: 'With the cause failed: the stack trace, for the dead letter. The worker keeps the first 8,000 characters.'}
        location: {type: string, description: 'With the cause failed: the file and line of the stage that have failed, for the status.'}
        serviceStatus:
          type: integer
          description: >-
            With the cause failed: the HTTP status with which a service has answered the sidecar. With 429, 502, 503 or 504,
            the worker tries the record for onPoison.outageTolerance, even if other records succeed.
    Output:
      type: object
      required: [sources]
      properties:
        topic: {type: string, description: 'An output topic, or the name of a following stage. Can be omitted if the stage has only one output topic.'}
        key: {type: string, nullable: true}
        keyBase64: {type: string, format: byte}
        value: {nullable: true, description: Any JSON value. The worker writes it without spaces.}
        valueBase64: {type: string, format: byte, description: The value as bytes.}
        headers: {type: array, items: {$ref: '#/components/schemas/Header'}, description: 'The worker adds traceparent, tracestate and baggage of the first source, unless they are set here.'}
        sources: {type: array, minItems: 1, items: {type: string}, description: The ids of the records from which this output was made.}
        timestamp: {type: integer, format: int64, minimum: 0, description: Milliseconds since 1970. The default is the timestamp of the newest source.}
        partition: {type: integer, minimum: 0, description: 'The partition of the topic. By default, the key decides.'}
    Drop:
      type: object
      required: [id, rule]
      properties:
        id: {type: string}
        rule: {type: string, description: 'A short, constant name of the rule, which becomes the label of a metric. At most 100 characters.'}
    Rejection:
      type: object
      required: [id, reason]
      description: A record that can never be processed. The worker writes it to the dead-letter topic without trying again.
      properties:
        id: {type: string}
        reason: {type: string, description: 'The reason, for people. At most 1,000 characters.'}
        exception: {type: string, description: 'The type of the exception that has caused it, for the dead letter.'}
        stackTrace: {type: string, description: 'With exception: its stack trace, for the dead letter.'}
    State:
      type: object
      required: [id]
      additionalProperties: false
      description: >-
        The next state of a record's key. It contains either value or valueBase64. The worker commits it together
        with the outputs and the offset. It stores the change of a dropped record, and ignores that of a rejected one.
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
