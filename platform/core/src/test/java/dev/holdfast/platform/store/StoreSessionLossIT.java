package dev.holdfast.platform.store;

import static dev.holdfast.platform.store.SessionEndingDriver.invoke;
import static dev.holdfast.platform.store.SessionEndingDriver.proxy;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresStoreFixture;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Runs the store contract while the server ends the session once at each of its SQL statements. The interrupted call must
 * report that the store is unavailable, and is then repeated, so the contract also shows that it had no effect.
 *
 * <p>Hibernate 7.4.13 returns null from {@code EntityManager.find} when the session ends, and logs HHH90010102.
 */
class StoreSessionLossIT extends PostgresStoreIT {

    /** Each statement is interrupted once in each method of the view that runs it. */
    private final Set<String> interrupted = new HashSet<>();

    private final List<String> violations = new ArrayList<>();

    @Override
    PostgresStoreFixture open(PostgresForTests.Database empty) {
        return PostgresStoreFixture.open(
                empty, "spring.datasource.driver-class-name=" + SessionEndingDriver.class.getName());
    }

    @Override
    protected StoreComponents resetStore() {
        violations.clear();
        StoreComponents real = super.resetStore();
        return new StoreComponents(
                interrupting(ClusterStateStore.class, real.store()),
                interrupting(Leases.class, real.leases()),
                interrupting(ObserverRegistry.class, real.observers()),
                interrupting(NodeHeartbeats.class, real.heartbeats()),
                interrupting(StoreRetention.class, real.retention()));
    }

    @AfterEach
    void noInterruptedCallHadAnotherOutcome() {
        assertThat(interrupted).isNotEmpty();
        assertThat(violations).isEmpty();
    }

    @Test
    void conclusionFromSwallowedFailureDoesNotReachCaller() {
        putTopology();
        ClusterStateStore real = super.resetStore().store();
        Function<StateView, Object> work = view -> {
            try {
                return view.clusters();
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("no such cluster");
            }
        };

        ScopedValue.where(SessionEndingDriver.ENDS_SESSION, sql -> sql.contains("from cluster "))
                .run(() -> assertThatThrownBy(() -> real.read(work)).isInstanceOf(StoreUnavailableException.class));
    }

    /** Calls from other threads belong to tests of concurrency, whose work cannot be repeated. */
    private <T> T interrupting(Class<T> type, T target) {
        Thread test = Thread.currentThread();
        return proxy(type, (method, arguments) -> {
            if (!Thread.currentThread().equals(test) || SessionEndingDriver.ENDS_SESSION.isBound()) {
                return invoke(target, method, arguments);
            }
            while (true) {
                Attempt attempt = new Attempt(method);
                try {
                    Object result = attempt.run(target, arguments);
                    if (!attempt.hasEndedSession) {
                        return result;
                    }
                    violations.add(attempt.position + " returned " + result);
                } catch (RuntimeException e) {
                    if (!attempt.hasEndedSession) {
                        throw e;
                    }
                    if (!(e instanceof StoreUnavailableException)) {
                        violations.add(attempt.position + " threw " + e);
                    }
                }
            }
        });
    }

    /** One call, which is interrupted at the first statement that has not been interrupted before. */
    private final class Attempt implements Predicate<String> {

        private final Method call;
        private String position;
        private boolean hasEndedSession;

        Attempt(Method call) {
            this.call = call;
            this.position = call.getName();
        }

        @Override
        public boolean test(String sql) {
            if (hasEndedSession) {
                return false;
            }
            hasEndedSession = interrupted.add(position + ": " + sql);
            return hasEndedSession;
        }

        @Nullable
        Object run(Object target, @Nullable Object[] arguments) throws Throwable {
            @Nullable Object[] observed = arguments.clone();
            if (observed.length == 1 && observed[0] instanceof Function<?, ?> work) {
                Method apply = Function.class.getMethod("apply", Object.class);
                observed[0] = proxy(Function.class, (_, view) -> invoke(work, apply, new Object[] {observe(view[0])}));
            }
            return ScopedValue.where(SessionEndingDriver.ENDS_SESSION, this)
                    .<@Nullable Object, Throwable>call(() -> invoke(target, call, observed));
        }

        /** Checks that the work itself never receives a result of an interrupted statement. */
        private Object observe(@Nullable Object view) {
            StateView real = (StateView) requireNonNull(view);
            Class<?> type = real instanceof StateChange ? StateChange.class : StateView.class;
            return proxy(type, (method, arguments) -> {
                position = call.getName() + " " + method;
                Object result = invoke(real, method, arguments);
                if (hasEndedSession) {
                    violations.add(position + " returned " + result);
                }
                position = call.getName();
                return result;
            });
        }
    }
}
