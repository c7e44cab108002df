package io.quorate.test;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test a new, empty cluster, as a parameter of type {@link TestCluster} or {@link
 * io.quorate.client.QuorateClient}. A cluster injected into a {@code @BeforeAll} method is shared by all tests of the
 * class.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(QuorateExtension.class)
public @interface Quorate {
    /** The number of workers, named {@code w1}, {@code w2} and so on. The controller is {@code c1}. */
    int workers() default 3;

    /** Settings for all nodes, such as {@code WRITE_QUORUM=3}. */
    String[] settings() default {};
}
