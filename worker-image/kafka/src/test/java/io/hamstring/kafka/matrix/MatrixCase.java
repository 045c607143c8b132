package io.hamstring.kafka.matrix;

import java.util.List;

/** One fault, with one client on one release of the brokers. */
record MatrixCase(Fault fault, Client client, Release release, Setup setup) {

  enum Fault {
    LOST_WRITE_ANSWERS,
    LOST_COMMIT_ANSWERS,
    CUT,
    FENCED_COMMIT,
    /** A transaction is aborted while the partition with its records has no leader. */
    LOST_MARKER,
    /** The output topic is recreated without the partition that the producer writes to. */
    FEWER_PARTITIONS,
    /** An interceptor's error ends the producer's network thread. */
    DEAD_SENDER,
    /** An interceptor never returns on that thread. */
    BLOCKED_SENDER,
    /** Like {@link #LOST_MARKER}, for records whose acknowledgement has ended that thread. */
    LOST_MARKER_OF_DEAD_SENDER;

    static final List<Fault> OF_REQUESTS =
        List.of(LOST_WRITE_ANSWERS, LOST_COMMIT_ANSWERS, CUT, FENCED_COMMIT, LOST_MARKER);

    boolean losesLeader() {
      return this == LOST_MARKER || this == LOST_MARKER_OF_DEAD_SENDER;
    }
  }

  enum Client {
    V4_1("4.1.0"),
    V4_2("4.2.0"),
    V4_3("4.3.2"),
    V4_4(null),
    /** The newest one, without a class that only our own requests miss. */
    FUTURE(null);

    /** Null for the client on the class path. */
    final String version;

    Client(String version) {
      this.version = version;
    }
  }

  enum Release {
    KAFKA_3_7("3.7"),
    KAFKA_3_9("3.9"),
    KAFKA_4_0("4.0"),
    KAFKA_4_4(null);

    /** Null for the newest one. */
    final String folder;

    Release(String folder) {
      this.folder = folder;
    }
  }

  enum Setup {
    PLAIN,
    /** The brokers offer only Redpanda's versions of the requests for transactions. */
    OLD_REQUESTS,
    /** Another application keeps a transaction open in the output partition. */
    FOREIGN_TRANSACTION,
    /** TLS, SCRAM, and only the ACLs of the manual. */
    SECURED,
    /** Old requests, and no DescribeTransactions. */
    NO_DESCRIBE,
    /** Old requests, no DescribeTransactions, and no metadata version. */
    OTHER_PRODUCT;

    boolean hasOldRequests() {
      return this == OLD_REQUESTS || lacksDescribe();
    }

    boolean lacksDescribe() {
      return this == NO_DESCRIBE || this == OTHER_PRODUCT;
    }
  }

  boolean canLoseMarkers() {
    return release == Release.KAFKA_4_4 && setup != Setup.OTHER_PRODUCT;
  }

  @Override
  public String toString() {
    return fault + "-" + client + "-" + release + "-" + setup;
  }
}
