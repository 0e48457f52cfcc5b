package dev.holdfast.platform.store;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A JDBC driver that makes the server end the session instead of running a selected statement. */
public final class SessionEndingDriver extends org.postgresql.Driver {

    /** Selects statements by their SQL text. While it is unbound, all statements run. */
    static final ScopedValue<Predicate<String>> ENDS_SESSION = ScopedValue.newInstance();

    /** Handles a call of a proxy. */
    interface Interceptor {
        @Nullable
        Object call(Method method, @Nullable Object[] arguments) throws Throwable;
    }

    @Override
    public Connection connect(String url, @Nullable Properties properties) throws SQLException {
        Connection connection = requireNonNull(super.connect(url, properties));
        return proxy(Connection.class, (method, arguments) -> {
            if (method.getName().equals("commit")) {
                endSessionIfSelected(connection, "COMMIT");
            }
            Object result = invoke(connection, method, arguments);
            return result instanceof Statement statement
                    ? intercept(connection, statement, method.getReturnType(), sqlOf(arguments, ""))
                    : result;
        });
    }

    private static Object intercept(Connection connection, Statement statement, Class<?> type, String prepared) {
        return proxy(type, (method, arguments) -> {
            if (method.getName().startsWith("execute")) {
                endSessionIfSelected(connection, sqlOf(arguments, prepared));
            }
            return invoke(statement, method, arguments);
        });
    }

    private static String sqlOf(@Nullable Object[] arguments, String otherwise) {
        return arguments.length > 0 && arguments[0] instanceof String sql ? sql : otherwise;
    }

    private static void endSessionIfSelected(Connection connection, String sql) throws SQLException {
        if (ENDS_SESSION.isBound() && ENDS_SESSION.get().test(sql)) {
            try (Statement statement = connection.createStatement()) {
                statement.execute("SELECT pg_terminate_backend(pg_backend_pid())");
            }
            throw new AssertionError("the session has not ended");
        }
    }

    static <T> T proxy(Class<T> type, Interceptor interceptor) {
        return type.cast(Proxy.newProxyInstance(
                SessionEndingDriver.class.getClassLoader(),
                new Class<?>[] {type},
                (_, method, arguments) -> interceptor.call(method, arguments == null ? new Object[0] : arguments)));
    }

    /** Calls a method, and throws what it throws. */
    static @Nullable Object invoke(Object target, Method method, @Nullable Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getTargetException();
        }
    }
}
