package dev.hedgerow.server.rest;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.EventSink;
import dev.hedgerow.server.http.Form;
import dev.hedgerow.server.http.Problems;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.RowUseCases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/** REST route that loads files of a form, or rows of a stream, into a graph. */
final class LoadRoute {
    private static final Set<String> FIELDS =
            Set.of("on", "message", "mode", "preview", "nulls", "node", "edge", "rows");

    private final RestContext restContext;

    LoadRoute(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(Route.post("/v1/graphs/{graph}/load", this::load).asUpload());
    }

    /** The files and options of a load. */
    private interface Inputs extends AutoCloseable {
        /** A field of the form, or a query parameter. */
        Optional<String> field(String name);

        List<RowSource> sources();

        @Override
        void close();
    }

    private Reply load(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters("on", "message", "mode", "preview"),
                        AccessLevel.WRITE,
                        "load rows");
        Inputs inputs = call.sends("multipart/form-data") ? form(call) : stream(call);
        if (!call.accepts("text/event-stream")) {
            try (inputs) {
                return Reply.ok(load(call, principal, inputs, (_, _) -> {}));
            }
        }
        return Reply.events(events -> {
            try (inputs) {
                events.send(
                        "written",
                        load(
                                call,
                                principal,
                                inputs,
                                (rows, bytes) -> progress(events, rows, bytes)));
            } catch (HedgerowException e) {
                events.send("problem", Problems.document(e));
            }
        });
    }

    private WriteResult load(
            Call call, Principal principal, Inputs inputs, LoadRequest.Progress progress) {
        var read = new AtomicLong();
        var load =
                new RowUseCases.Load(
                        RestContext.branch(inputs.field("on")),
                        inputs.sources(),
                        inputs.field("message").orElse(""),
                        call.key(),
                        (rows, bytes) -> {
                            read.set(rows);
                            progress.at(rows, bytes);
                        },
                        inputs.field("mode").map(LoadRoute::mode).orElse(LoadRequest.Mode.MERGE));
        RowUseCases rows = restContext.useCases().rows();
        String graph = RestContext.graph(call);
        boolean preview = inputs.field("preview").map(LoadRoute::bool).orElse(false);
        WriteResult result =
                preview
                        ? RowViews.previewed(rows.previewLoad(principal, graph, load))
                        : RowViews.written(rows.load(principal, graph, load));
        return result.withRead(read.get());
    }

    private static LoadRequest.Mode mode(String word) {
        return switch (word) {
            case "merge" -> LoadRequest.Mode.MERGE;
            case "replace" -> LoadRequest.Mode.REPLACE;
            case "insert" -> LoadRequest.Mode.INSERT;
            case "sync" -> LoadRequest.Mode.SYNC;
            default ->
                    throw Call.invalid(
                            "'%s' is not a mode of a load: expected merge, replace, insert or sync"
                                    .formatted(word));
        };
    }

    private static boolean bool(String word) {
        return switch (word) {
            case "true" -> true;
            case "false" -> false;
            default -> throw Call.invalid("'preview' is '%s', not true or false".formatted(word));
        };
    }

    private static void progress(EventSink events, long rows, long bytes) {
        events.send(
                "progress",
                new Operation.Progress(rows, Optional.of(0L), "rows", bytes + " bytes read"));
    }

    private Inputs stream(Call call) {
        RowSource source = JsonLines.of(call.stream(), "rows", OptionalLong.empty());
        return new Inputs() {
            @Override
            public Optional<String> field(String name) {
                return call.given(name);
            }

            @Override
            public List<RowSource> sources() {
                return List.of(source);
            }

            @Override
            public void close() {
                source.close();
            }
        };
    }

    private Inputs form(Call call) {
        Form form = call.form("file");
        try {
            for (String name : form.names()) {
                if (!FIELDS.contains(name)) {
                    throw Call.invalid(
                            "The form has no field '%s': fields are on, message, mode, preview, nulls, node, edge, rows, file"
                                    .formatted(name));
                }
            }
            return new FormInputs(call, form);
        } catch (RuntimeException | Error e) {
            form.close();
            throw e;
        }
    }

    /** The files of a form, with the mappings in its fields. */
    private static final class FormInputs implements Inputs {
        private final Call call;
        private final Form form;
        private final List<RowSource> sources = new ArrayList<>();

        FormInputs(Call call, Form form) {
            this.call = call;
            this.form = form;
            Optional<Set<String>> nulls = form.field("nulls").map(FormInputs::words);
            for (String text : form.fields("node")) {
                csv(CsvLayout.node(text), nulls);
            }
            for (String text : form.fields("edge")) {
                csv(CsvLayout.edge(text), nulls);
            }
            for (String name : form.fields("rows")) {
                Form.File file = file(name);
                sources.add(JsonLines.of(file.open(), name, OptionalLong.of(file.bytes())));
            }
            if (sources.isEmpty()) {
                throw Call.invalid(
                        "A load needs at least one of 'node', 'edge' and 'rows', and its file");
            }
        }

        private static Set<String> words(String text) {
            var words = new LinkedHashSet<>(Arrays.asList(text.split(",", -1)));
            words.add("");
            return words;
        }

        private void csv(CsvLayout mapping, Optional<Set<String>> nulls) {
            Form.File file = file(mapping.file().toString());
            sources.add(
                    Csv.of(
                            nulls.map(mapping::withNullWords).orElse(mapping),
                            file.open(),
                            OptionalLong.of(file.bytes())));
        }

        private Form.File file(String name) {
            Form.File file = form.files().get(name);
            if (file == null) {
                throw Call.invalid(
                        "The form has no file '%s'; it has %s"
                                .formatted(name, form.files().keySet()));
            }
            return file;
        }

        @Override
        public Optional<String> field(String name) {
            return form.field(name).or(() -> call.given(name));
        }

        @Override
        public List<RowSource> sources() {
            return sources;
        }

        @Override
        public void close() {
            sources.forEach(RowSource::close);
            form.close();
        }
    }
}
