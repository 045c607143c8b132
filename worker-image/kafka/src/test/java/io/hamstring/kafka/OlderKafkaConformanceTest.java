package io.hamstring.kafka;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** The oldest supported Kafka with both group protocols. */
@ParameterizedClass
@EnumSource(names = "KAFKA_4_0_.*", mode = Mode.MATCH_ANY)
@Tag("nightly")
@Tag("older-kafka")
class OlderKafkaConformanceTest extends KafkaConformance {}
