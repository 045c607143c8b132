package io.hamstring.worker.stage;

import io.hamstring.contract.StageType;
import io.hamstring.contract.report.ProblemCode;
import io.hamstring.contract.settings.InvalidSettingsException;
import io.hamstring.contract.settings.SidecarSettings;
import io.hamstring.contract.settings.WorkerSettings;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import io.hamstring.formats.FormatProcessor;
import io.hamstring.formats.registry.RegistryClient;
import io.hamstring.formats.runtime.SchemaCache;
import io.hamstring.recovery.lookup.TableStores;
import io.hamstring.recovery.loop.ProcessingLoop;
import io.hamstring.stage.LookupTables;
import io.hamstring.stage.RecordProcessor;
import io.hamstring.stage.StageContext;
import io.hamstring.stage.StageProcessor;
import io.hamstring.stage.StatefulRecordProcessor;
import io.hamstring.stage.StatefulStageProcessor;
import io.hamstring.stage.TimerProcessor;
import io.hamstring.stage.internal.StageInitializer;
import io.hamstring.support.BuiltInStageProvider;
import io.hamstring.support.ExtensibleStageProvider;
import io.hamstring.support.StageEnvironment;
import io.hamstring.support.WritableMonitoringTopics;
import io.hamstring.worker.stage.sidecar.SidecarProcessor;
import io.hamstring.worker.stage.sidecar.StatefulSidecarProcessor;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;

/** Creates the processor of a stage from the worker's settings. */
public record StageProcessorFactory(ClassLoader classLoader, Clock clock, Path secretsFolder) {

  private static final String NEWER_JAVA =
      "%1$s needs a newer Java than this worker's %2$d. Compile it with --release %2$d (in Maven,"
          + " maven.compiler.release), or build the worker's image with a newer JDK. The error is";

  /**
   * Creates the stage's processor: a custom class, a sidecar, or the built-in processor of the
   * stage type.
   *
   * @throws InvalidSettingsException if the class, {@code config} or the outputs are invalid; it
   *     lists every problem
   */
  public StageProcessor<?> create(WorkerSettings settings) {
    return create(
        settings,
        new WritableMonitoringTopics(null),
        new TableStores(settings.stage().lookupTables()).forStage());
  }

  /** Creates the stage's processor. A built-in one also writes rows to these topics. */
  public StageProcessor<?> create(
      WorkerSettings settings, WritableMonitoringTopics monitoringTopics, LookupTables tables) {
    var stage = settings.stage();
    var formats = stage.formats();
    if (!formats.usesRegistry()) {
      return ownProcessor(settings, monitoringTopics, tables);
    }
    var registry =
        new RegistryClient(
            formats.registry(), file -> Files.readString(secretsFolder.resolve(file)));
    return FormatProcessor.around(
        ownProcessor(settings, monitoringTopics, tables),
        formats,
        stage.outputTopics(reader -> true),
        new SchemaCache(registry, SchemaCache.DEFAULT_PATIENCE));
  }

  private StageProcessor<?> ownProcessor(
      WorkerSettings settings, WritableMonitoringTopics monitoringTopics, LookupTables tables) {
    var stage = settings.stage();
    var environment = new StageEnvironment(clock, secretsFolder, monitoringTopics);
    if (stage.type() == StageType.SQL && stage.className() != null) {
      var provider = (ExtensibleStageProvider) BuiltInStageProvider.of(stage.type(), classLoader);
      return initialized(
          provider.create(stage, environment, newInstance(stage.className())), stage, tables);
    }
    if (isBuiltIn(stage) && stage.recordLimits().isParallel()) {
      throw new InvalidSettingsException(
          "parallelRecords: is only for stages with a className or a sidecar; remove it");
    }
    if (isBuiltIn(stage)) {
      return BuiltInStageProvider.of(stage.type(), classLoader).create(stage, environment);
    }
    return stage.className() == null ? sidecar(stage, tables) : customProcessor(stage, tables);
  }

  /** The topics for the stage's monitoring rows; none if it writes no such rows. */
  public WritableMonitoringTopics monitoringTopics(WorkerSettings settings) {
    var stage = settings.stage();
    boolean writesRows =
        settings.monitoringRows()
            && isBuiltIn(stage)
            && BuiltInStageProvider.of(stage.type(), classLoader).writesMonitoringRows();
    return new WritableMonitoringTopics(writesRows ? settings.monitoringTopicPrefix() : null);
  }

  private static boolean isBuiltIn(Stage stage) {
    return stage.className() == null && !stage.config().containsKey(SidecarSettings.KEY);
  }

  private StageProcessor<?> customProcessor(Stage stage, LookupTables tables) {
    var instance = newInstance(stage.className());
    return initialized(asStageProcessor(instance, stage.className()), stage, tables);
  }

  private static StageProcessor<?> initialized(
      StageProcessor<?> processor, Stage stage, LookupTables tables) {
    try {
      StageInitializer.init(
          processor,
          new StageContext(stage.name(), stage.outputTopics(reader -> true), stage.config()),
          tables);
    } catch (IllegalArgumentException invalid) {
      throw new InvalidSettingsException("config: " + invalid.getMessage());
    }
    try {
      ProcessingLoop.requireSupported(stage, processor);
      return processor;
    } catch (IllegalArgumentException unsupported) {
      processor.close();
      throw new InvalidSettingsException(unsupported.getMessage());
    }
  }

  private static StageProcessor<?> asStageProcessor(Object instance, String className) {
    if (instance instanceof TimerProcessor each) {
      return StatefulStageProcessor.of(each);
    }
    if (instance instanceof RecordProcessor each) {
      return StageProcessor.of(each);
    }
    if (instance instanceof StatefulRecordProcessor each) {
      return StatefulStageProcessor.of(each);
    }
    if (instance instanceof StageProcessor<?> processor) {
      return processor;
    }
    throw invalidClassName(
        "%s must implement %s or %s, or with state %s"
            .formatted(
                className,
                RecordProcessor.class.getName(),
                StageProcessor.class.getName(),
                StatefulRecordProcessor.class.getName()));
  }

  private Object newInstance(String className) {
    try {
      return Class.forName(className, true, classLoader).getConstructor().newInstance();
    } catch (ClassNotFoundException e) {
      throw ProblemCode.MISSING_CLASS.attachTo(
          invalidClassName(className + " is not on the class path"));
    } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
      throw invalidClassName(
          className + " must be a public class with a public constructor without arguments");
    } catch (InvocationTargetException e) {
      throw failedClass(className + " failed in its constructor", e.getCause());
    } catch (UnsupportedClassVersionError e) {
      throw failedClass(NEWER_JAVA.formatted(className, Runtime.version().feature()), e);
    } catch (LinkageError e) {
      throw failedClass(className + " cannot be loaded", e);
    }
  }

  private static InvalidSettingsException failedClass(String what, Throwable thrown) {
    boolean isWrapper = thrown instanceof ExceptionInInitializerError && thrown.getCause() != null;
    var cause = isWrapper ? thrown.getCause() : thrown;
    var invalid = invalidClassName(what + ": " + cause);
    invalid.initCause(cause);
    return cause instanceof NoClassDefFoundError
        ? ProblemCode.MISSING_LIBRARY.attachTo(invalid)
        : invalid;
  }

  private static InvalidSettingsException invalidClassName(String reason) {
    return new InvalidSettingsException("className: " + reason);
  }

  private static StageProcessor<?> sidecar(Stage stage, LookupTables tables) {
    var settings = SidecarSettings.of(stage.config());
    var sidecar =
        new SidecarProcessor(
            settings,
            stage.name(),
            stage.outputTopics(reader -> true),
            stage.onPoison().rejectDataErrors(),
            stage.lookupTables().stream().map(table -> tables.get(table.name())).toList());
    return settings.state()
        ? initialized(new StatefulSidecarProcessor(sidecar), stage, LookupTables.NONE)
        : sidecar;
  }
}
