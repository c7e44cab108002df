package io.quorate.test;

import io.quorate.client.QuorateClient;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Starts a cluster when a test first needs it, and stops it after the test. */
final class QuorateExtension implements ParameterResolver, AfterEachCallback, AfterAllCallback {
    private static final ExtensionContext.Namespace NAMESPACE = ExtensionContext.Namespace.create(Quorate.class);

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return List.of(TestCluster.class, QuorateClient.class)
                .contains(parameter.getParameter().getType());
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        TestCluster cluster = context.getStore(NAMESPACE).get(TestCluster.class, TestCluster.class);
        if (cluster == null) {
            Quorate annotation = annotation(context);
            cluster = TestCluster.launch(annotation.workers(), annotation.settings());
            context.getStore(NAMESPACE).put(TestCluster.class, cluster);
        }
        return parameter.getParameter().getType() == TestCluster.class ? cluster : cluster.client();
    }

    private static Quorate annotation(ExtensionContext context) {
        return AnnotationSupport.findAnnotation(context.getElement(), Quorate.class)
                .orElseGet(() -> annotation(context.getParent().orElseThrow()));
    }

    @Override
    public void afterEach(ExtensionContext context) {
        Optional.ofNullable(context.getStore(NAMESPACE).remove(TestCluster.class, TestCluster.class))
                .ifPresent(TestCluster::close);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        afterEach(context);
    }
}
