package io.quorate.acceptance.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.distributed.ExpirationAfterWriteStrategy;
import io.github.bucket4j.redis.lettuce.Bucket4jLettuce;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.quorate.acceptance.cluster.InParallel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.SyncTaskExecutor;
import org.springframework.data.redis.connection.Message;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.listener.ChannelTopic;
import org.springframework.data.redis.listener.KeyExpirationEventMessageListener;
import org.springframework.data.redis.listener.PatternTopic;
import org.springframework.data.redis.listener.RedisMessageListenerContainer;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.data.redis.config.ConfigureNotifyKeyspaceEventsAction;
import org.springframework.session.events.AbstractSessionEvent;

/** Uses Java libraries as the instances of an application would, each instance through a URL of its own. */
final class JavaLibraries implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final int TOKENS = 50;
    private static final int TURNS = 10;
    private static final int MESSAGES = 50;

    private final List<String> urls;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    JavaLibraries(List<String> urls) {
        this.urls = urls;
    }

    /** Together the instances ask for twice as many tokens as the bucket has. */
    void checkBucket4j() {
        List<Bucket> buckets = urls.stream().map(this::bucket).toList();
        List<List<ConsumptionProbe>> probes = InParallel.map(
                buckets,
                bucket -> Stream.generate(() -> bucket.tryConsumeAndReturnRemaining(1))
                        .limit(2L * TOKENS / buckets.size())
                        .toList());

        assertThat(probes.stream().flatMap(List::stream).filter(ConsumptionProbe::isConsumed))
                .extracting(ConsumptionProbe::getRemainingTokens)
                .containsExactlyInAnyOrderElementsOf(
                        LongStream.range(0, TOKENS).boxed().toList());
        buckets.getFirst().addTokens(1);
        assertThat(buckets.getLast().tryConsume(1)).isTrue();
        assertThat(buckets.getFirst().tryConsume(1)).isFalse();
    }

    private Bucket bucket(String url) {
        RedisClient client = RedisClient.create(url);
        opened.push(client);
        BucketConfiguration configuration = BucketConfiguration.builder()
                .addLimit(limit -> limit.capacity(TOKENS).refillIntervally(TOKENS, Duration.ofHours(1)))
                .build();
        return Bucket4jLettuce.casBasedBuilder(client)
                .expirationAfterWrite(ExpirationAfterWriteStrategy.basedOnTimeForRefillingBucketUpToMax(TIMEOUT))
                .build()
                .getProxy("bucket4j".getBytes(StandardCharsets.UTF_8), () -> configuration);
    }

    /** Increments a counter with GET and SET, which loses updates unless the lock is exclusive. */
    void checkLockRegistry() {
        List<LettuceConnectionFactory> instances =
                urls.stream().map(this::connectionFactory).toList();
        InParallel.map(instances, JavaLibraries::incrementUnderLock);
        StringRedisTemplate redis = new StringRedisTemplate(instances.getFirst());
        assertThat(redis.opsForValue().get("spring:count")).isEqualTo(Integer.toString(TURNS * urls.size()));

        RedisLockRegistry holder = new RedisLockRegistry(instances.getFirst(), "spring");
        Lock held = holder.obtain("lock");
        Lock rival = new RedisLockRegistry(instances.getLast(), "spring").obtain("lock");
        assertThat(held.tryLock()).isTrue();
        assertThat(rival.tryLock()).isFalse();
        holder.renewLock("lock", Duration.ofHours(1));
        assertThat(redis.getExpire("spring:lock")).isGreaterThan(TIMEOUT.toSeconds());
        held.unlock();
        assertThat(rival.tryLock()).isTrue();
    }

    private static RedisLockRegistry incrementUnderLock(LettuceConnectionFactory instance) {
        RedisLockRegistry registry = new RedisLockRegistry(instance, "spring");
        var values = new StringRedisTemplate(instance).opsForValue();
        for (int turn = 0; turn < TURNS; turn++) {
            Lock lock = registry.obtain("lock");
            lock.lock();
            try {
                int count = Integer.parseInt(Objects.requireNonNullElse(values.get("spring:count"), "0"));
                values.set("spring:count", Integer.toString(count + 1));
            } finally {
                lock.unlock();
            }
        }
        return registry;
    }

    /** One instance listens to a channel, a pattern and expirations; another causes the messages. */
    void checkMessageListeners() {
        List<String> byChannel = new CopyOnWriteArrayList<>();
        List<String> byPattern = new CopyOnWriteArrayList<>();
        List<String> expired = new CopyOnWriteArrayList<>();
        RedisMessageListenerContainer container = listenerContainer(urls.getFirst());
        container.addMessageListener((message, _) -> byChannel.add(body(message)), ChannelTopic.of("orders.new"));
        container.addMessageListener((message, _) -> byPattern.add(body(message)), PatternTopic.of("orders.*"));
        KeyExpirationEventMessageListener expirations = new KeyExpirationEventMessageListener(container) {
            @Override
            protected void doHandleMessage(Message message) {
                expired.add(new String(message.getChannel(), StandardCharsets.UTF_8) + " " + body(message));
            }
        };
        expirations.setKeyspaceNotificationsConfigParameter("Ex");
        expirations.init();
        container.start();

        StringRedisTemplate publisher = new StringRedisTemplate(connectionFactory(urls.getLast()));
        List<String> orders =
                IntStream.range(0, MESSAGES).mapToObj(i -> "order " + i).toList();
        publisher.convertAndSend("orders.paid", "payment");
        orders.forEach(order -> publisher.convertAndSend("orders.new", order));
        publisher.opsForValue().set("spring:session", "state", Duration.ofMillis(50));

        int database = RedisURI.create(urls.getLast()).getDatabase();
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(byChannel).isEqualTo(orders);
            assertThat(byPattern)
                    .isEqualTo(
                            Stream.concat(Stream.of("payment"), orders.stream()).toList());
            assertThat(expired).containsOnlyOnce("__keyevent@" + database + "__:expired spring:session");
        });
    }

    /** One instance creates a user's sessions; another finds them, and learns of their deletion and expiry. */
    void checkSpringSession() {
        List<String> events = new CopyOnWriteArrayList<>();
        RedisIndexedSessionRepository writer = sessionRepository(urls.getFirst());
        RedisIndexedSessionRepository reader = sessionRepository(urls.getLast());
        reader.setApplicationEventPublisher(event ->
                events.add(event.getClass().getSimpleName() + " " + ((AbstractSessionEvent) event).getSessionId()));
        RedisMessageListenerContainer container = listenerContainer(urls.getLast());
        container.setTaskExecutor(new SimpleAsyncTaskExecutor());
        container.addMessageListener(reader, ChannelTopic.of(reader.getSessionDeletedChannel()));
        container.addMessageListener(reader, ChannelTopic.of(reader.getSessionExpiredChannel()));
        container.addMessageListener(reader, PatternTopic.of(reader.getSessionCreatedChannelPrefix() + "*"));
        container.start();

        var kept = writer.createSession();
        var deleted = writer.createSession();
        var expiring = writer.createSession();
        for (var session : List.of(kept, deleted, expiring)) {
            session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ada");
            writer.save(session);
        }
        await().atMost(TIMEOUT).until(() -> events.size() == 3);
        assertThat(events).contains("SessionCreatedEvent " + kept.getId());
        assertThat(reader.findByPrincipalName("ada")).containsOnlyKeys(kept.getId(), deleted.getId(), expiring.getId());

        events.clear();
        kept.changeSessionId();
        kept.setAttribute("cart", List.of("book"));
        writer.save(kept);
        writer.deleteById(deleted.getId());
        expiring.setMaxInactiveInterval(Duration.ofSeconds(1));
        writer.save(expiring);
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(events)
                        .containsOnly(
                                "SessionDeletedEvent " + deleted.getId(), "SessionExpiredEvent " + expiring.getId()));
        assertThat(reader.findByPrincipalName("ada")).containsOnlyKeys(kept.getId());
        Session found = Objects.requireNonNull(reader.findById(kept.getId()));
        assertThat(found.<List<String>>getAttribute("cart")).containsExactly("book");
    }

    /** Configured as {@code @EnableRedisIndexedHttpSession} does, which itself needs a servlet container. */
    private RedisIndexedSessionRepository sessionRepository(String url) {
        LettuceConnectionFactory factory = connectionFactory(url);
        try (RedisConnection connection = factory.getConnection()) {
            new ConfigureNotifyKeyspaceEventsAction().configure(connection);
        }
        RedisTemplate<String, Object> template = new RedisTemplate<>();
        template.setConnectionFactory(factory);
        template.setKeySerializer(RedisSerializer.string());
        template.setHashKeySerializer(RedisSerializer.string());
        template.afterPropertiesSet();
        RedisIndexedSessionRepository repository = new RedisIndexedSessionRepository(template);
        repository.setDatabase(factory.getDatabase());
        return repository;
    }

    /** Listeners run on the connection's thread, because the default of one thread per message reorders them. */
    private RedisMessageListenerContainer listenerContainer(String url) {
        RedisMessageListenerContainer container = new RedisMessageListenerContainer();
        container.setConnectionFactory(connectionFactory(url));
        container.setTaskExecutor(new SyncTaskExecutor());
        container.setMaxSubscriptionRegistrationWaitingTime(TIMEOUT.toMillis());
        container.afterPropertiesSet();
        opened.push(container::destroy);
        return container;
    }

    private static String body(Message message) {
        return new String(message.getBody(), StandardCharsets.UTF_8);
    }

    private LettuceConnectionFactory connectionFactory(String url) {
        LettuceConnectionFactory factory =
                new LettuceConnectionFactory(LettuceConnectionFactory.createRedisConfiguration(url));
        factory.start();
        opened.push(factory::destroy);
        return factory;
    }

    @Override
    public void close() {
        for (AutoCloseable each : opened) {
            try {
                each.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
