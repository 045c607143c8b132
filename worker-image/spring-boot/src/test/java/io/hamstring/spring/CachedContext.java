package io.hamstring.spring;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;

/** A context in the cache of Spring's test framework, which pauses and restarts it on its own. */
record CachedContext(
    Class<?> testClass, ApplicationContextInitializer<ConfigurableApplicationContext> setup)
    implements AutoCloseable {

  /** The framework creates the initializer itself, so it gets the setup from here. */
  private static final ThreadLocal<CachedContext> CURRENT = new ThreadLocal<>();

  @SpringBootTest(classes = ShopApplication.class, properties = "context=first")
  @ContextConfiguration(initializers = Initializer.class)
  static class First {}

  @SpringBootTest(classes = ShopApplication.class, properties = "context=second")
  @ContextConfiguration(initializers = Initializer.class)
  static class Second {}

  static class Initializer
      implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      CURRENT.get().setup().initialize(context);
    }
  }

  /** Runs the body as the tests of one class. Returns the context that they have had. */
  ApplicationContext runTests(Runnable body) throws Exception {
    var framework = new TestContextManager(testClass);
    CURRENT.set(this);
    try {
      framework.beforeTestClass();
      var context = framework.getTestContext().getApplicationContext();
      body.run();
      return context;
    } finally {
      CURRENT.remove();
      framework.afterTestClass();
    }
  }

  @Override
  public void close() {
    new TestContextManager(testClass).getTestContext().markApplicationContextDirty(null);
  }
}
