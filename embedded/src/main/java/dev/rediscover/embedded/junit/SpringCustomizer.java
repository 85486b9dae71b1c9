package dev.rediscover.embedded.junit;

import dev.rediscover.embedded.Rediscover;
import org.jspecify.annotations.NullMarked;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/// Gives an application context a server before it creates any bean, because a web server creates
/// its filters, and thus the connection factory, ahead of all ordinary beans. This record is part
/// of the key of Spring's context cache.
///
/// Thread: any.
@NullMarked
record SpringCustomizer(WithRediscover options) implements ContextCustomizer {
  static final String SERVER_BEAN = SharedServer.class.getName();

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    var beans = (DefaultListableBeanFactory) context.getBeanFactory();
    // The contexts of a hierarchy share their root's server.
    if (!beans.containsBean(SERVER_BEAN)) {
      var server = new SharedServer(options);
      beans.registerSingleton(SERVER_BEAN, server);
      beans.registerSingleton(Rediscover.class.getName(), server.get());
      // Spring destroys beans in reverse order, so the server outlives its clients.
      beans.registerDisposableBean(SERVER_BEAN, server::close);
    }
    Rediscover redis = beans.getBean(SERVER_BEAN, SharedServer.class).get();
    ConfigurableEnvironment environment = context.getEnvironment();
    int database =
        options.cluster() != 0
            ? 0
            : environment.getProperty(SpringProperties.PREFIX + "database", Integer.class, 0);
    var details = new SpringConnectionDetails(redis, options, database);
    details.registerIn(beans);
    var properties = new SpringProperties(environment, details);
    beans.addBeanPostProcessor(new SpringFactories(details));
    beans.addBeanPostProcessor(new SpringClientGuard(details, properties));
    // By now the application's properties and beans are defined, so these come after them.
    context.addBeanFactoryPostProcessor(_ -> {
      properties.override();
      beans.addBeanPostProcessor(properties);
      SpringReflection.register(beans, SpringRedisson.CUSTOMIZER, new SpringRedisson(details));
    });
  }
}
