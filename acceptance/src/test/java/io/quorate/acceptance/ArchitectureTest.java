package io.quorate.acceptance;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.quorate.client.AsyncQuorateClient;
import io.quorate.client.Listing;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateClientBuilder;
import io.quorate.client.Watch;
import io.quorate.core.access.PatternRules;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.RedisRules;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.log.FieldTimes;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the modules, and between the server's adapters. */
class ArchitectureTest {

    static final JavaClasses PRODUCT = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.quorate");

    @Test
    void everyModuleIsScanned() {
        assertThat(PRODUCT)
                .extracting(JavaClass::getPackageName)
                .contains(
                        "io.quorate.api",
                        "io.quorate.client",
                        "io.quorate.core",
                        "io.quorate.redis",
                        "io.quorate.server",
                        "io.quorate.simulation",
                        "io.quorate.cli");
    }

    @Test
    void apiDependsOnlyOnTheJdk() {
        onlyUses("io.quorate.api..")
                .because("clients and servers share it, so it must have no dependencies")
                .check(PRODUCT);
    }

    @Test
    void clientDependsOnlyOnApi() {
        onlyUses("io.quorate.client..", "io.quorate.api..", "javax.net.ssl..")
                .because("the client must not add dependencies to an application")
                .check(PRODUCT);
    }

    @Test
    void clientInternalsDoNotDependOnThePublicPackage() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.client.*")
                .should()
                .dependOnClassesThat(belongToAnyOf(
                        QuorateClient.class,
                        AsyncQuorateClient.class,
                        QuorateClientBuilder.class,
                        Listing.class,
                        Watch.class))
                .because("the public package assembles the internal ones: use a constructor argument")
                .check(PRODUCT);
    }

    @Test
    void coreDependsOnlyOnApi() {
        onlyUses("io.quorate.core..", "io.quorate.api..")
                .because("only the adapters in server use libraries; the core returns effects")
                .check(PRODUCT);
    }

    @Test
    void redisCommandsCannotReachReplication() {
        classes()
                .that()
                .resideInAPackage("io.quorate.redis..")
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(
                                "java..",
                                "org.jspecify..",
                                "com.google.re2j",
                                "io.quorate.api..",
                                "io.quorate.redis..",
                                "io.quorate.core.redis",
                                "io.quorate.core.collection")
                        .or(belongToAnyOf(
                                Permissions.class,
                                RedisRules.class,
                                PatternRules.class,
                                FeatureLevel.class,
                                SizeLimit.class,
                                FieldTimes.class)))
                .because("a command sees only its Keyspace; the leader logs and replicates its changes")
                .check(PRODUCT);
    }

    @Test
    void luaDependsOnlyOnCoreRedisAndLuaJ() {
        onlyUses("io.quorate.lua..", "io.quorate.redis..", "io.quorate.core..", "io.quorate.api..", "org.luaj.vm2..")
                .because("the server and the simulation run the same scripts")
                .check(PRODUCT);
    }

    @Test
    void searchDependsOnlyOnCoreRedisAndLucene() {
        onlyUses(
                        "io.quorate.search..",
                        "io.quorate.redis..",
                        "io.quorate.core..",
                        "io.quorate.api..",
                        "org.apache.lucene..",
                        "org.tartarus.snowball..",
                        "org.slf4j..")
                .because("it is an adapter behind the port SearchEngine")
                .check(PRODUCT);
    }

    @Test
    void simulationDependsOnlyOnCoreRedisAndLua() {
        onlyUses(
                        "io.quorate.simulation..",
                        "io.quorate.lua..",
                        "io.quorate.redis..",
                        "io.quorate.core..",
                        "io.quorate.api..")
                .because("it runs the production core; move the logic that it needs from server to core")
                .check(PRODUCT);
    }

    @Test
    void serverDoesNotDependOnCliClientOrSimulation() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.server..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.quorate.cli..", "io.quorate.client..", "io.quorate.simulation..")
                .because("cli calls server; take what is needed as a constructor argument")
                .check(PRODUCT);
    }

    /**
     * The classes in {@code io.quorate.server} and {@code wiring} assemble the adapters. {@code text} holds shared
     * parsers without I/O, and {@code fault}, {@code files} and {@code net} are the operating system layer below the adapters.
     */
    @Test
    void adaptersDoNotDependOnEachOther() {
        slices().matching("io.quorate.server.(*)..")
                .should()
                .notDependOnEachOther()
                .ignoreDependency(resideInAPackage("io.quorate.server.wiring.."), alwaysTrue())
                .ignoreDependency(
                        alwaysTrue(),
                        resideInAnyPackage(
                                "io.quorate.server.text..",
                                "io.quorate.server.fault..",
                                "io.quorate.server.files..",
                                "io.quorate.server.heap..",
                                "io.quorate.server.net..",
                                "io.quorate.server.threads.."))
                .because("adapters meet in wiring: take a port of core as a constructor argument")
                .allowEmptyShould(true)
                .check(PRODUCT);
    }

    @Test
    void adaptersDoNotDependOnWiring() {
        noClasses()
                .that(resideInAPackage("io.quorate.server.."))
                .and()
                .resideOutsideOfPackages("io.quorate.server", "io.quorate.server.wiring..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.quorate.server", "io.quorate.server.wiring.."))
                .because("wiring calls adapters: take a port of core as a constructor argument")
                .allowEmptyShould(true)
                .check(PRODUCT);
    }

    private static ArchRule onlyUses(String module, String... others) {
        String[] allowed = new String[others.length + 3];
        System.arraycopy(others, 0, allowed, 3, others.length);
        allowed[0] = module;
        allowed[1] = "java..";
        allowed[2] = "org.jspecify..";
        return classes().that().resideInAPackage(module).should().onlyDependOnClassesThat(resideInAnyPackage(allowed));
    }
}
