package io.hamstring.bench.measure;

import com.sun.management.ThreadMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * What the processes of the benchmark have used until now.
 *
 * @param allocatedBytes by the running threads of this JVM
 * @param cpuNanos of this JVM and its children, except the broker
 * @param collectorMillis the pauses of this JVM's garbage collector
 */
record ResourceUsage(
    long allocatedBytes, long cpuNanos, long collectorMillis, long brokerCpuNanos) {

  static ResourceUsage now(long brokerPid) {
    var threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long bytes =
        LongStream.of(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
            .filter(ofThread -> ofThread > 0)
            .sum();
    var self = ProcessHandle.current();
    long all = cpuNanos(Stream.concat(Stream.of(self), self.descendants()));
    long broker = cpuNanos(ProcessHandle.of(brokerPid).stream());
    long pauses =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .mapToLong(GarbageCollectorMXBean::getCollectionTime)
            .sum();
    return new ResourceUsage(bytes, all - broker, pauses, broker);
  }

  private static long cpuNanos(Stream<ProcessHandle> processes) {
    return processes
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toNanos)
        .sum();
  }

  ResourceUsage since(ResourceUsage earlier) {
    return new ResourceUsage(
        allocatedBytes - earlier.allocatedBytes,
        cpuNanos - earlier.cpuNanos,
        collectorMillis - earlier.collectorMillis,
        brokerCpuNanos - earlier.brokerCpuNanos);
  }
}
