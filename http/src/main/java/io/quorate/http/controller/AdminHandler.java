package io.quorate.http.controller;

import static io.quorate.http.controller.JsonBody.onSuccess;

import io.quorate.api.Limits;
import io.quorate.api.Problem;
import io.quorate.core.access.Security;
import io.quorate.core.cluster.ClusterMap;
import io.quorate.core.cluster.Durability;
import io.quorate.core.cluster.RedisConfig;
import io.quorate.core.port.AdminRequest;
import io.quorate.core.port.ChangePlan;
import io.quorate.core.port.ChangePlan.Change;
import io.quorate.core.port.ControllerService;
import io.quorate.core.port.ControllerService.SettingChange;
import io.quorate.core.port.ControllerService.SettingsProgress;
import io.quorate.core.port.SalvagePlan;
import io.quorate.http.controller.AdminApi.Plan;
import io.quorate.http.controller.AdminApi.Salvage;
import io.quorate.http.controller.AdminApi.SettingsUpdate;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.message.ProblemException;
import io.quorate.http.message.Query;
import io.quorate.platform.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Handles settings, drains, plans, salvages and the removal of workers. */
final class AdminHandler {
    private static final List<String> PLAN_PARAMETERS = List.of("drain", "replicas", "writeQuorum", "lostZone");
    private static final JsonBody<SettingsUpdate> SETTINGS = new JsonBody<>(
            SettingsUpdate.class,
            JsonBody.SMALL,
            "one or more members of {\"replicas\": 3, \"writeQuorum\": 2, \"security\": \"off\"}, with integers from 1 to "
                    + Limits.MAX_REPLICAS + " and security off, optional or required");
    private static final JsonBody<AdminApi.Drain> DRAIN = new JsonBody<>(
            AdminApi.Drain.class, JsonBody.LARGE, "{\"workers\": [\"w5\"]}, with one or more worker IDs");
    private static final JsonBody<AdminRequest.Forget> FORGET =
            new JsonBody<>(AdminRequest.Forget.class, JsonBody.LARGE, "{\"workers\": [\"w5\"]}");
    private static final JsonBody<AdminRequest.Salvage> SALVAGE = new JsonBody<>(
            AdminRequest.Salvage.class,
            JsonBody.LARGE,
            "{\"gone\": [\"w2\", \"w3\"]}, with the workers that GET /admin/salvage lists");

    private final ControllerService service;

    AdminHandler(ControllerService service) {
        this.service = service;
    }

    void forget(Exchange exchange) {
        FORGET.read(exchange, (request, _) -> {
            exchange.auditDetail(request.workers());
            service.submit(
                    request, onSuccess(exchange, () -> exchange.respond(new AdminApi.Forgotten(request.workers()))));
        });
    }

    void settings(Exchange exchange) {
        ClusterMap map = service.map();
        SettingsProgress rollout = service.settingsProgress();
        AdminApi.Settings settings = new AdminApi.Settings(
                map.partitions(),
                map.replicas(),
                map.writeQuorum(),
                AdminJson.name(service.access().security()),
                map.version(),
                rollout.inForce(),
                rollout.behind(),
                rollout.waitsFor(),
                map.partitioner().toString(),
                Optional.of(service.redisConfig())
                        .filter(config -> !config.equals(RedisConfig.NONE))
                        .map(AdminApi.RedisSettings::of),
                Optional.of(service.redisConfig().durability().byDefault())
                        .filter(Durability.RELAXED::equals)
                        .map(Durability::label));
        exchange.respond(settings);
    }

    /** The security mode is part of the access rules, so it is committed first, in a separate command. */
    void updateSettings(Exchange exchange) {
        SETTINGS.read(exchange, (update, json) -> {
            List<Integer> counts = Stream.concat(update.replicas().stream(), update.writeQuorum().stream())
                    .toList();
            Optional<Security> security = update.security().map(AdminHandler::security);
            SETTINGS.require(counts.stream().allMatch(count -> count >= 1 && count <= Limits.MAX_REPLICAS));
            SETTINGS.require(!counts.isEmpty() || security.isPresent());
            exchange.auditDetail(json);
            AdminRequest request =
                    new AdminRequest.Configure(new SettingChange(update.replicas(), update.writeQuorum()));
            Runnable done = () -> settings(exchange);
            Runnable configure = counts.isEmpty() ? done : () -> service.submit(request, onSuccess(exchange, done));
            security.ifPresentOrElse(
                    mode -> service.access(rules -> rules.with(mode), onSuccess(exchange, configure)), configure);
        });
    }

    private static Security security(String name) {
        return Stream.of(Security.values())
                .filter(mode -> AdminJson.name(mode).equals(name))
                .findFirst()
                .orElseThrow(SETTINGS::invalid);
    }

    void drain(Exchange exchange) {
        DRAIN.read(exchange, (body, json) -> {
            DRAIN.require(!body.workers().isEmpty());
            AdminRequest.Drain drain =
                    new AdminRequest.Drain(body.workers(), body.leave().orElse(true));
            exchange.auditDetail(json);
            service.submit(drain, onSuccess(exchange, () -> exchange.respond(drain)));
        });
    }

    void plan(Exchange exchange) {
        ChangePlan plan = service.plan(change(exchange.query(PLAN_PARAMETERS)));
        if (plan.problem().isPresent()) {
            throw ProblemException.badRequest(Sentence.terminated(plan.problem().get()));
        }
        List<Plan.Step> steps = plan.steps().stream()
                .map(step -> new Plan.Step(
                        step.partition(),
                        step.from(),
                        step.to(),
                        step.bytes(),
                        AdminJson.name(step.writes()),
                        step.missingReplicas()))
                .toList();
        exchange.respond(new Plan(service.map().partitions(), plan.bytes(), plan.millis(), steps));
    }

    private static Change change(Query query) {
        List<Change> changes = new ArrayList<>();
        query.text("drain").ifPresent(ids -> changes.add(new Change.Drain(List.of(ids.split(",", -1)))));
        query.text("lostZone").ifPresent(zone -> changes.add(new Change.LoseZone(zone)));
        SettingChange settings = new SettingChange(count(query, "replicas"), count(query, "writeQuorum"));
        if (settings.replicas().isPresent() || settings.writeQuorum().isPresent()) {
            changes.add(new Change.Configure(settings));
        }
        if (changes.size() != 1) {
            throw ProblemException.badRequest(
                    "Specify exactly one change: ?drain=w2,w3, ?replicas=4&writeQuorum=3 or ?lostZone=rack-1.");
        }
        return changes.getFirst();
    }

    private static Optional<Integer> count(Query query, String name) {
        return query.text(name).map(_ -> query.number(name, 1, Limits.MAX_REPLICAS, 1));
    }

    void salvagePlan(Exchange exchange) {
        exchange.respond(response(service.salvagePlan()));
    }

    void salvage(Exchange exchange) {
        SALVAGE.read(exchange, (request, _) -> {
            // The controller may have been deactivated while the body arrived.
            if (!service.status().active()) {
                throw ProblemException.of(
                        Problem.NOT_READY,
                        ActiveControllerProxy.notActive(service.status().activeController()));
            }
            Salvage plan = response(service.salvagePlan());
            exchange.auditDetail("lost " + plan.lost() + ", removed workers " + request.gone() + ", partitions "
                    + plan.losses().stream().map(Salvage.Loss::partition).toList());
            service.submit(request, onSuccess(exchange, () -> exchange.respond(plan)));
        });
    }

    private static Salvage response(SalvagePlan plan) {
        List<Salvage.Loss> losses =
                plan.losses().stream().map(AdminHandler::loss).toList();
        return new Salvage(AdminJson.name(plan.kind()), plan.problem(), plan.gone(), plan.warnings(), losses);
    }

    private static Salvage.Loss loss(SalvagePlan.Loss loss) {
        List<Salvage.Survivor> survivors = loss.survivors().stream()
                .map(each -> new Salvage.Survivor(
                        each.worker(), each.last().term(), each.last().index(), each.damaged()))
                .toList();
        return new Salvage.Loss(loss.partition(), loss.committedIndex(), survivors);
    }
}
