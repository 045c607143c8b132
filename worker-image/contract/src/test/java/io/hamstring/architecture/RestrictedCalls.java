package io.hamstring.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import java.util.Set;
import java.util.regex.Pattern;

/** Calls that are allowed in some packages only. */
public final class RestrictedCalls {

  private static final Pattern CLOCK_RANDOM_ENVIRONMENT =
      Pattern.compile(
          "java\\.time\\..*\\.(now|systemDefault|systemUTC|systemDefaultZone|tick.*)"
              + "|java\\.lang\\.System\\.(currentTimeMillis|nanoTime|getenv|getProperty)"
              + "|java\\.lang\\.Thread\\.sleep"
              + "|java\\.lang\\.Math\\.random"
              + "|java\\.util\\.UUID\\.randomUUID"
              + "|java\\.util\\.concurrent\\.ThreadLocalRandom\\..*"
              + "|java\\.util\\.(Random|Date|GregorianCalendar)\\.<init>"
              + "|java\\.util\\.Calendar\\.getInstance"
              + "|java\\.security\\.SecureRandom\\.<init>");

  private static final Set<String> THREAD_CONSTRUCTORS =
      Set.of(
          "java.lang.Thread.<init>",
          "java.lang.Thread.ofPlatform",
          "java.lang.Thread.ofVirtual",
          "java.lang.Thread.startVirtualThread",
          "java.util.Timer.<init>",
          "java.util.concurrent.ThreadPoolExecutor.<init>",
          "java.util.concurrent.ScheduledThreadPoolExecutor.<init>",
          "java.util.concurrent.ForkJoinPool.<init>",
          "java.util.concurrent.ForkJoinPool.commonPool",
          "java.util.Collection.parallelStream",
          "java.util.List.parallelStream",
          "java.util.Set.parallelStream");

  public static final DescribedPredicate<JavaAccess<?>> TO_CLOCK_RANDOM_OR_ENVIRONMENT =
      describe(
          "use the clock, random numbers or the environment",
          access -> CLOCK_RANDOM_ENVIRONMENT.matcher(target(access)).matches());

  public static final DescribedPredicate<JavaAccess<?>> THAT_CREATE_THREADS =
      describe(
          "create threads",
          access ->
              THREAD_CONSTRUCTORS.contains(target(access))
                  || access.getTargetOwner().getName().equals("java.util.concurrent.Executors"));

  private RestrictedCalls() {}

  private static String target(JavaAccess<?> access) {
    return access.getTargetOwner().getName() + "." + access.getTarget().getName();
  }
}
