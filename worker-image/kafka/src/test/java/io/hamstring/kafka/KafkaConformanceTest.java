package io.hamstring.kafka;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/** The newest Kafka release, with each group protocol. */
@ParameterizedClass
@EnumSource(names = "KAFKA_4_4_.*", mode = Mode.MATCH_ALL)
@Tag("slow")
class KafkaConformanceTest extends KafkaConformance {}
