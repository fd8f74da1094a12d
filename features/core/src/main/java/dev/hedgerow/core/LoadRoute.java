package dev.hedgerow.core;

import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.LoadInGraph;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.LoadRequest;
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

    private final RowUseCases rows;

    LoadRoute(RowUseCases rows) {
        this.rows = rows;
    }

    public List<Route> routes() {
        return List.of(
                Route.replying(RowEndpoints.LOAD, this::load)
                        .needs(Privilege.WRITE, "load rows")
                        .onlyCommits());
    }

    /** The files and options of a load. */
    private interface Inputs extends AutoCloseable {
        /** A field of the form, which overrides the query parameter. */
        Optional<String> field(String name);

        List<RowSource> sources();

        @Override
        void close();
    }

    private Reply load(Call call, LoadInGraph request) {
        Inputs inputs = call.sends("multipart/form-data") ? form(call) : stream(call);
        return Progress.reply(
                call,
                "written",
                progress -> {
                    try (inputs) {
                        return load(call, request, inputs, progress);
                    }
                });
    }

    private WriteResult load(Call call, LoadInGraph request, Inputs inputs, Progress progress) {
        Principal principal = call.principal();
        var read = new AtomicLong();
        var load =
                new RowUseCases.Load(
                        Parameters.branch(inputs.field("on").or(request::on)),
                        inputs.sources(),
                        inputs.field("message").or(request::message).orElse(""),
                        call.key(),
                        (count, bytes) -> {
                            read.set(count);
                            progress.report(count, 0, "rows", bytes + " bytes read");
                        },
                        inputs.field("mode")
                                .or(request::mode)
                                .map(LoadRoute::mode)
                                .orElse(LoadRequest.Mode.MERGE));
        String graph = request.graph();
        boolean preview = inputs.field("preview").map(LoadRoute::bool).orElse(request.preview());
        WriteResult result =
                preview
                        ? rows.previewLoad(principal, graph, load)
                        : rows.load(principal, graph, load);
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

    private Inputs stream(Call call) {
        RowSource source = JsonLines.of(call.stream(), "rows", OptionalLong.empty());
        return new Inputs() {
            @Override
            public Optional<String> field(String name) {
                return Optional.empty();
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
            return new FormInputs(form);
        } catch (RuntimeException | Error e) {
            form.close();
            throw e;
        }
    }

    /** The files of a form, with the mappings in its fields. */
    private static final class FormInputs implements Inputs {

        private final Form form;
        private final List<RowSource> sources = new ArrayList<>();

        FormInputs(Form form) {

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
            return form.field(name);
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
