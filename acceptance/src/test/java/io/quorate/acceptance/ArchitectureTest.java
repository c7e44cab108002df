package io.quorate.acceptance;

import static com.tngtech.archunit.base.DescribedPredicate.not;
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
import io.quorate.core.Checksums;
import io.quorate.core.access.PatternRules;
import io.quorate.core.access.Permissions;
import io.quorate.core.access.RedisRules;
import io.quorate.core.cluster.FeatureLevel;
import io.quorate.core.cluster.SizeLimit;
import io.quorate.core.log.FieldTimes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks the dependencies between the modules, and between the adapters. */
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
                        "io.quorate.node",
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
                .because("only the adapters use libraries; the core returns effects")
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
                                "io.quorate.core.key",
                                "io.quorate.core.redis",
                                "io.quorate.core.collection")
                        .or(belongToAnyOf(
                                Permissions.class,
                                RedisRules.class,
                                PatternRules.class,
                                Checksums.class,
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
                .because("it runs the production core; move the logic that it needs from an adapter to core")
                .check(PRODUCT);
    }

    /** The build keeps the adapters of different modules apart. This keeps apart those that share a module. */
    @Test
    void nothingThatRunsANodeReadsASetting() {
        noClasses()
                .that()
                .resideInAPackage("io.quorate.node..")
                .and()
                .resideOutsideOfPackages(
                        "io.quorate.node.config", "io.quorate.node.redisconf", "io.quorate.node.cluster")
                .should()
                .dependOnClassesThat()
                .haveNameMatching("io\\.quorate\\.node\\.config\\.Settings?")
                .because("a node starts from a NodeConfig: add a component to one of its records")
                .check(PRODUCT);
    }

    @Test
    void adaptersDoNotDependOnEachOther() {
        slices().matching("io.quorate.storage.(*)..")
                .should()
                .notDependOnEachOther()
                .check(PRODUCT);
        for (String adapter : List.of("access", "metadata", "peer", "telemetry")) {
            String own = "io.quorate.node." + adapter + "..";
            noClasses()
                    .that()
                    .resideInAPackage(own)
                    .should()
                    .dependOnClassesThat(resideInAnyPackage(
                                    "io.quorate.node..",
                                    "io.quorate.storage..",
                                    "io.quorate.resp..",
                                    "io.quorate.http..",
                                    "io.quorate.transfer..")
                            .and(not(resideInAPackage(own))))
                    .because("adapters meet in wiring: take a port of core as a constructor argument")
                    .check(PRODUCT);
        }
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
