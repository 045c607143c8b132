package io.hamstring.kafka;

import io.hamstring.contract.settings.WorkerSettings.GroupProtocol;
import java.util.List;

/** Kafka 3.9 has another implementation of the group coordinator. */
class OlderIsolatedCoordinatorTest extends IsolatedCoordinatorTest {

  @Override
  String release() {
    return "3.9";
  }

  @Override
  List<GroupProtocol> protocols() {
    return List.of(GroupProtocol.CLASSIC);
  }
}
