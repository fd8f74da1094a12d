package dev.hedgerow.server.trace;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Span;
import dev.hedgerow.kernel.Tracer;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.exporter.otlp.http.trace.OtlpHttpSpanExporter;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.IdGenerator;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Sends spans to a collector over OTLP/HTTP.
 *
 * <p>A span that ends enters a bounded queue, or is dropped if that is full. One thread of the SDK
 * sends batches, so no request waits for the collector.
 */
public final class OtlpTracer implements Tracer, AutoCloseable {
    private static final int QUEUED_MAX = 8_192;
    private static final Duration BATCH_DELAY = Duration.ofMillis(250);
    private static final Duration CLOSE_MAX = Duration.ofSeconds(2);

    private static final ThreadLocal<@Nullable OpenSpan> CURRENT = new ThreadLocal<>();
    private static final TextMapGetter<String> PARENT =
            (traceparent, key) -> key.equals(TRACEPARENT) ? traceparent : null;

    private final SdkTracerProvider provider;
    private final io.opentelemetry.api.trace.Tracer tracer;
    private final LongAdder ended = new LongAdder();
    private final LongAdder exported = new LongAdder();

    /**
     * @param collector without {@code /v1/traces}
     * @param sample the percentage of new traces that are recorded; others follow their parent
     */
    public OtlpTracer(URI collector, int sample, String version, Environment environment) {
        var ids = new RandomIds(environment.random());
        SpanExporter exporter =
                OtlpHttpSpanExporter.builder()
                        .setEndpoint(
                                collector.toString().replaceFirst("(/v1/traces)?/?$", "/v1/traces"))
                        .build();
        provider =
                SdkTracerProvider.builder()
                        .addResource(
                                Resource.builder()
                                        .put("service.name", "hedgerow")
                                        .put("service.version", version)
                                        .put("service.instance.id", ids.generateSpanId())
                                        .build())
                        .setIdGenerator(ids)
                        .setSampler(Sampler.parentBased(Sampler.traceIdRatioBased(sample / 100.0)))
                        .addSpanProcessor(
                                BatchSpanProcessor.builder(new CountedExporter(exporter, exported))
                                        .setMaxQueueSize(QUEUED_MAX)
                                        .setScheduleDelay(BATCH_DELAY)
                                        .build())
                        .build();
        tracer = provider.get("dev.hedgerow");
    }

    public void measure(MeterRegistry registry) {
        FunctionCounter.builder("hedgerow.spans.ended", ended, LongAdder::sum)
                .description("Sampled spans that have ended")
                .register(registry);
        FunctionCounter.builder("hedgerow.spans.exported", exported, LongAdder::sum)
                .description("Spans that the collector has accepted")
                .register(registry);
    }

    @Override
    public Span begin(Kind kind, String name, Optional<String> traceparent) {
        OpenSpan outer = CURRENT.get();
        Context local = outer == null ? Context.root() : outer.context();
        return open(
                kind,
                name,
                traceparent
                        .map(text ->
                                W3CTraceContextPropagator.getInstance()
                                        .extract(local, text, PARENT))
                        .orElse(local));
    }

    private Span open(Kind kind, String name, Context parent) {
        SpanKind role =
                switch (kind) {
                    case SERVER -> SpanKind.SERVER;
                    case CLIENT -> SpanKind.CLIENT;
                    case INTERNAL -> SpanKind.INTERNAL;
                };
        var span =
                new OpenSpan(
                        tracer.spanBuilder(name).setSpanKind(role).setParent(parent).startSpan(),
                        CURRENT.get());
        CURRENT.set(span);
        return span;
    }

    @Override
    public Span current() {
        OpenSpan span = CURRENT.get();
        return span == null ? Span.NONE : span;
    }

    /** Sends the queued spans, unless the collector is slow. */
    @Override
    public void close() {
        var _ = provider.shutdown().join(CLOSE_MAX.toMillis(), TimeUnit.MILLISECONDS);
    }

    private final class OpenSpan implements Span {
        private final io.opentelemetry.api.trace.Span span;
        private final @Nullable OpenSpan outer;

        OpenSpan(io.opentelemetry.api.trace.Span span, @Nullable OpenSpan outer) {
            this.span = span;
            this.outer = outer;
        }

        Context context() {
            return Context.root().with(span);
        }

        @Override
        public Span child(Kind kind, String name) {
            return open(kind, name, context());
        }

        @Override
        public void set(String attribute, String value) {
            span.setAttribute(attribute, value);
        }

        @Override
        public void set(String attribute, long value) {
            span.setAttribute(attribute, value);
        }

        @Override
        public void fail(Failure failure) {
            span.setStatus(StatusCode.ERROR).setAttribute("error.type", failure.code());
        }

        @Override
        public boolean isRecorded() {
            return span.isRecording();
        }

        @Override
        public Optional<String> traceparent() {
            var headers = new HashMap<String, String>();
            W3CTraceContextPropagator.getInstance()
                    .inject(context(), headers, (_, name, value) -> headers.put(name, value));
            return Optional.ofNullable(headers.get(TRACEPARENT));
        }

        @Override
        public Optional<String> traceId() {
            return Optional.of(span.getSpanContext().getTraceId());
        }

        @Override
        public void close() {
            if (span.isRecording()) {
                ended.increment();
            }
            span.end();
            CURRENT.set(outer);
        }
    }

    /** An id must not be zero. */
    private record RandomIds(RandomGenerator random) implements IdGenerator {
        @Override
        public String generateSpanId() {
            return SpanId.fromLong(random.nextLong() | 1);
        }

        @Override
        public String generateTraceId() {
            return TraceId.fromLongs(random.nextLong() | 1, random.nextLong());
        }
    }

    private record CountedExporter(SpanExporter exporter, LongAdder accepted)
            implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            int count = spans.size();
            CompletableResultCode result = exporter.export(spans);
            return result.whenComplete(() -> accepted.add(result.isSuccess() ? count : 0));
        }

        @Override
        public CompletableResultCode flush() {
            return exporter.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return exporter.shutdown();
        }
    }
}
