package io.hamstring.broker;

import io.hamstring.broker.BrokerCluster.Ports;

/** Starts a cluster whose controller is not a broker, and has a configuration of its own. */
public final class SeparateController {

  /** The node ID of the only broker. */
  public static final int BROKER = 2;

  private SeparateController() {}

  /** Starts both nodes and waits until they are ready. */
  public static BrokerCluster start(BrokerOptions controller, BrokerOptions broker) {
    var ports = Ports.free(2);
    var listener = "CONTROLLER://" + ServerProcess.HOST + ":" + ports.getFirst().controller();
    var onlyController =
        controller
            .with("process.roles", "controller")
            .with("listeners", listener)
            .with("advertised.listeners", listener);
    var cluster =
        new BrokerCluster(
            id -> (id == BROKER ? broker : onlyController).in("node-" + id), ports, 1);
    try {
      cluster.nodes().forEach(BrokerProcess::launch);
      cluster.nodes().forEach(BrokerProcess::awaitReady);
      return cluster;
    } catch (RuntimeException failed) {
      cluster.close();
      throw failed;
    }
  }
}
