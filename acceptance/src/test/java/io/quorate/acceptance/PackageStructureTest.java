package io.quorate.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Checks that packages are small and layered, and that dependency cycles between classes are short. */
class PackageStructureTest {
    private static final int MAX_FILES = 30;
    private static final int MAX_CYCLE = 10;

    /** Packages that say in their package-info why they are larger. */
    private static final Set<String> LARGER = Set.of("io.quorate.api", "io.quorate.core.wire", "io.quorate.lua");

    /** The layers of each package tree, lowest first. "." is the root package of the tree. */
    private static final Map<String, String> LAYERS = Map.ofEntries(
            Map.entry("client", "lock transaction json http timing protocol routing call stream recipe"),
            Map.entry(
                    "core",
                    "pacing key access cluster log collection redis backup transaction message scan activity wire port"
                            + " watch controller.state controller.backup controller.liveness controller.leadership"
                            + " controller.placement controller.output controller replica.rules replica.table"
                            + " replica.context replica.response replica.state replica.resource replica.index replica.lock replica.limit"
                            + " replica.evaluation replica.follow replica.catchup replica.lease replica.quorum"
                            + " replica.poll replica.copy replica.entry replica.lead.pipeline replica.lead.read"
                            + " replica.lead.redis replica.lead replica worker.gateway worker worker.health"),
            Map.entry("redis", "command collection stream json expression search transfer rdb delivery key string ."),
            Map.entry("search", "text index query aggregate ."),
            Map.entry("http", "message exchange kv scan search outgoing watch monitor controller worker"),
            Map.entry(
                    "resp", "protocol peers discovery pubsub stats execution function scan client keyspace command ."),
            Map.entry(
                    "node",
                    "jvm logging telemetry peer.frame peer peer.link peer.message metadata metadata.disk metadata.ratis access"
                            + " config acl directory wiring wiring.controller wiring.store wiring.stats wiring.worker snapshot startup"
                            + " member . redisconf cluster training"),
            Map.entry("storage.store", ". cache json rocksdb.layout rocksdb.shared rocksdb"),
            Map.entry("storage.log", "disk block ."),
            Map.entry(
                    "simulation",
                    "history machine cluster check transaction queue limit copy client fault . recording lab"),
            Map.entry("cli.command", ". key transfer backup admin run access migrate"),
            Map.entry(
                    "transfer",
                    "admin redis key rdb cluster index format importer export mirror migrate.translate migrate load"),
            Map.entry("acceptance.torture", "machine cluster client fault ."));

    private static final Map<String, Set<String>> USES = uses();

    /** The dependencies of each top-level production class, by name. */
    private static Map<String, Set<String>> uses() {
        Map<String, Set<String>> uses = new TreeMap<>();
        for (JavaClass each : ArchitectureTest.PRODUCT) {
            if (!each.getSimpleName().equals("package-info")) {
                Set<String> used = uses.computeIfAbsent(topLevel(each), _ -> new TreeSet<>());
                each.getDirectDependenciesFromSelf().stream()
                        .map(Dependency::getTargetClass)
                        .filter(target -> target.getPackageName().startsWith("io.quorate."))
                        .map(PackageStructureTest::topLevel)
                        .forEach(used::add);
            }
        }
        return uses;
    }

    private static String topLevel(JavaClass nested) {
        String name = nested.getBaseComponentType().getName();
        int inner = name.indexOf('$');
        return inner < 0 ? name : name.substring(0, inner);
    }

    private static String packageOf(String name) {
        return name.substring(0, name.lastIndexOf('.'));
    }

    @Test
    void packagesAreSmall() {
        Map<String, Long> files = USES.keySet().stream()
                .filter(name -> !LARGER.contains(packageOf(name)))
                .collect(Collectors.groupingBy(PackageStructureTest::packageOf, TreeMap::new, Collectors.counting()));

        assertThat(files)
                .allSatisfy((layer, count) -> assertThat(count)
                        .as("%s: split it into subpackages", layer)
                        .isLessThanOrEqualTo(MAX_FILES));
    }

    @Test
    void packagesDependOnlyOnLowerLayers() {
        Set<String> packages =
                USES.keySet().stream().map(PackageStructureTest::packageOf).collect(Collectors.toSet());
        LAYERS.forEach((name, order) -> {
            String root = "io.quorate." + name;
            List<String> layers = Arrays.stream(order.split(" "))
                    .map(layer -> layer.equals(".") ? root : root + '.' + layer)
                    .toList();
            assertThat(packages.stream().filter(each -> each.startsWith(root + '.')))
                    .as("packages that are assigned to a layer")
                    .isSubsetOf(layers);
            assertThat(upwardDependencies(layers)).isEmpty();
        });
    }

    private static List<String> upwardDependencies(List<String> layers) {
        List<String> back = new ArrayList<>();
        USES.forEach((user, used) -> used.stream()
                .filter(each -> layers.contains(packageOf(user)))
                .filter(each -> layers.indexOf(packageOf(each)) > layers.indexOf(packageOf(user)))
                .forEach(each -> back.add(user + " uses " + each)));
        return back;
    }

    @Test
    void dependencyCyclesAreShort() {
        assertThat(new Cycles().found)
                .filteredOn(cycle -> cycle.size() > MAX_CYCLE)
                .isEmpty();
    }

    /** The strongly connected components, after Tarjan (1972). */
    private static final class Cycles {
        final List<Set<String>> found = new ArrayList<>();
        private final Map<String, Integer> numbers = new HashMap<>();
        private final Deque<String> path = new ArrayDeque<>();

        Cycles() {
            USES.keySet().forEach(this::lowest);
        }

        /** The number of the first class on the path that can be reached from this one. */
        private int lowest(String name) {
            Integer seen = numbers.get(name);
            if (seen != null) {
                return path.contains(name) ? seen : Integer.MAX_VALUE;
            }
            int number = numbers.size();
            numbers.put(name, number);
            path.push(name);
            int lowest = number;
            for (String used : USES.getOrDefault(name, Set.of())) {
                lowest = Math.min(lowest, lowest(used));
            }
            if (lowest == number) {
                Set<String> cycle = new TreeSet<>();
                while (cycle.add(path.pop()) && !cycle.contains(name)) {}
                found.add(cycle);
            }
            return lowest;
        }
    }
}
