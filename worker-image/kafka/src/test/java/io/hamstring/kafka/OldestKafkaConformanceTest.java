package io.hamstring.kafka;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** The oldest supported releases, which only know the classic group protocol. */
@ParameterizedClass
@EnumSource(names = "KAFKA_3_.*", mode = Mode.MATCH_ANY)
@Tag("nightly")
@Tag("older-kafka")
class OldestKafkaConformanceTest extends KafkaConformance {}
