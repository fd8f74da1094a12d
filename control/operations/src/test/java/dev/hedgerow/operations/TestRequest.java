package dev.hedgerow.operations;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/** A request whose text names its targets: {@code "x"} exclusive, {@code "~x"} shared. */
record TestRequest(List<String> targets) {
    static TestRequest on(String... targets) {
        return new TestRequest(Arrays.asList(targets));
    }

    static Target target(String name) {
        return name.startsWith("~")
                ? Target.shared("thing", name.substring(1))
                : Target.exclusive("thing", name);
    }

    /** An operation type with a lambda as its body, for {@link TestRequest}. */
    record Type(
            String kind,
            RetryPolicy retry,
            Duration deadline,
            Priority lane,
            BiConsumer<TestRequest, Steps> body)
            implements OperationType<TestRequest> {
        static Type of(String kind, BiConsumer<TestRequest, Steps> body) {
            return new Type(
                    kind, RetryPolicy.STANDARD, Duration.ofHours(24), Priority.NORMAL, body);
        }

        Type with(RetryPolicy policy) {
            return new Type(kind, policy, deadline, lane, body);
        }

        Type within(Duration time) {
            return new Type(kind, retry, time, lane, body);
        }

        Type in(Priority other) {
            return new Type(kind, retry, deadline, other, body);
        }

        @Override
        public Class<TestRequest> request() {
            return TestRequest.class;
        }

        @Override
        public List<Target> targets(TestRequest request) {
            return request.targets().stream().map(TestRequest::target).toList();
        }

        @Override
        public void run(TestRequest request, Steps steps) {
            body.accept(request, steps);
        }
    }
}
