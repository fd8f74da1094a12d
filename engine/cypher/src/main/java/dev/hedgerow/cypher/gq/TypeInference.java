package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.gq.Syntax.Triple;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Gives each variable of a block its type, and each triple its relationship types and direction.
 * Clauses are declarative, so a type can follow from any of them: bindings come first, then the
 * triples with a known end, then the others.
 */
final class TypeInference {
    private final Context context;
    private final Scope scope;

    /**
     * A triple with its types.
     *
     * @param pairs the relationship types, one for each pair of ends
     */
    record Link(
            Triple triple, Entity from, Entity to, List<DeclaredType> pairs, Direction direction) {}

    /** A way to read a relationship type from the left end of a triple to its right end. */
    private record Option(DeclaredType pair, boolean isForward) {
        String left() {
            return pair.ends().get(isForward ? 0 : 1);
        }

        String right() {
            return pair.ends().get(isForward ? 1 : 0);
        }
    }

    TypeInference(Context context, Scope scope) {
        this.context = context;
        this.scope = scope;
    }

    /**
     * Adds the variables of the block to the scope, and returns its triples in the order of the
     * text.
     */
    List<Link> infer(Syntax.Block block) {
        var triples = new ArrayList<Triple>();
        for (Syntax.Element element : block.elements()) {
            if (element instanceof Syntax.Node node) {
                bind(node.variable(), context.node(node.type()));
            } else if (element instanceof Triple triple) {
                triples.add(triple);
            }
        }
        var open = new ArrayList<>(triples);
        while (!open.isEmpty()) {
            context.budget().step(open.size());
            Triple next = open.stream().max(Comparator.comparingInt(this::knownEnds)).orElseThrow();
            bindEnds(next);
            open.remove(next);
        }
        return triples.stream().map(this::link).toList();
    }

    private int knownEnds(Triple triple) {
        return (scope.find(triple.from()) == null ? 0 : 1)
                + (scope.find(triple.to()) == null ? 0 : 1);
    }

    private void requireVariable(Token variable) {
        if (context.parameters().containsKey(variable.text())) {
            throw variable.error(
                    CypherError.VARIABLE_ALREADY_BOUND,
                    "%s is a parameter, so a pattern cannot bind it. Choose another name.",
                    variable);
        }
    }

    private void bind(Token variable, DeclaredType type) {
        requireVariable(variable);
        Entity known = scope.find(variable);
        if (known == null) {
            scope.add(variable, Entity.of(variable, List.of(type)));
        } else if (!known.isNode() || !known.typeName().equals(type.name())) {
            throw variable.error(
                    CypherError.VARIABLE_TYPE_CONFLICT,
                    "%s has the type %s, and cannot also be a node of the type %s.",
                    variable,
                    known.typeName(),
                    type.name());
        }
    }

    private void bindEnds(Triple triple) {
        requireVariable(triple.from());
        requireVariable(triple.to());
        if (knownEnds(triple) == 2) {
            return;
        }
        if (triple.types().isEmpty()) {
            Token unknown = scope.find(triple.from()) == null ? triple.from() : triple.to();
            throw unknown.error(
                    CypherError.UNDEFINED_VARIABLE,
                    "The relationship wildcard '*' needs the types of both ends. Add a clause such as %s: Type",
                    unknown);
        }
        List<Option> options = options(triple, triple.types().getFirst());
        if (options.size() > 1) {
            Token unknown =
                    options.stream().map(Option::left).distinct().count() > 1
                            ? triple.from()
                            : triple.to();
            throw unknown.error(
                    CypherError.UNDEFINED_VARIABLE,
                    "The type of %s is ambiguous. Add a clause such as %s: Type",
                    unknown,
                    unknown);
        }
        bind(triple.from(), context.findNode(options.getFirst().left()).orElseThrow());
        bind(triple.to(), context.findNode(options.getFirst().right()).orElseThrow());
    }

    /** At least one option of a named relationship type. */
    private List<Option> options(Triple triple, Token name) {
        List<DeclaredType> pairs = context.edge(name);
        List<Option> options = options(triple, pairs);
        if (options.isEmpty()) {
            DeclaredType first = pairs.getFirst();
            throw name.error(
                    CypherError.VARIABLE_TYPE_CONFLICT,
                    "%s leads from %s to %s, so it cannot connect %s and %s.",
                    first.name(),
                    first.ends().getFirst(),
                    first.ends().getLast(),
                    described(triple.from()),
                    described(triple.to()));
        }
        return options;
    }

    private String described(Token variable) {
        Entity entity = scope.find(variable);
        return entity == null
                ? variable.toString()
                : "%s (%s)".formatted(variable, entity.typeName());
    }

    /**
     * The options that fit the known ends. A triple is reversed only if it does not fit as written.
     */
    private List<Option> options(Triple triple, List<DeclaredType> pairs) {
        context.budget().step(pairs.size());
        return Stream.of(true, false)
                .map(isForward ->
                        pairs.stream()
                                .map(pair -> new Option(pair, isForward))
                                .filter(option ->
                                        fits(triple.from(), option.left())
                                                && fits(triple.to(), option.right()))
                                .toList())
                .filter(options -> !options.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private boolean fits(Token variable, String type) {
        Entity known = scope.find(variable);
        return known == null || (known.isNode() && known.typeName().equals(type));
    }

    private Link link(Triple triple) {
        Entity from = scope.get(triple.from(), context);
        Entity to = scope.get(triple.to(), context);
        var options = new ArrayList<Option>();
        if (triple.types().isEmpty()) {
            context.allEdges().forEach(pairs -> options.addAll(options(triple, pairs)));
        }
        triple.types().stream().distinct().forEach(name -> options.addAll(options(triple, name)));
        if (options.isEmpty()) {
            throw triple.from()
                    .error(
                            CypherError.UNKNOWN_NAME,
                            "No relationship type connects %s and %s.",
                            described(triple.from()),
                            described(triple.to()));
        }
        if ((triple.undirected() || triple.hops().max() > 1)
                && !from.typeName().equals(to.typeName())) {
            throw triple.from()
                    .error(
                            CypherError.VARIABLE_TYPE_CONFLICT,
                            "%s the same node type at both ends, not %s and %s.",
                            triple.undirected()
                                    ? "An undirected relationship pattern needs"
                                    : "Several hops need",
                            from.typeName(),
                            to.typeName());
        }
        List<DeclaredType> pairs = options.stream().map(Option::pair).toList();
        bindEdge(triple, pairs);
        return new Link(
                triple,
                from,
                to,
                pairs,
                triple.undirected() ? Direction.BOTH : direction(triple, options));
    }

    /**
     * If the members of an alternation differ, the types of the ends select the direction of each.
     */
    private Direction direction(Triple triple, List<Option> options) {
        long forward = options.stream().filter(Option::isForward).count();
        if (forward == 0 || forward == options.size()) {
            return forward == 0 ? Direction.INCOMING : Direction.OUTGOING;
        }
        for (Option option : options) {
            if (context.pairs(option.pair().name()).stream()
                    .anyMatch(other -> other.ends().equals(option.pair().ends().reversed()))) {
                throw triple.from()
                        .error(
                                CypherError.UNSUPPORTED,
                                "%s connects these types in both directions, so it cannot be combined with other relationship types. Match it in a clause of its own.",
                                option.pair().name());
            }
        }
        return Direction.BOTH;
    }

    private void bindEdge(Triple triple, List<DeclaredType> pairs) {
        Token edge = triple.edge();
        if (edge == null) {
            return;
        }
        requireVariable(edge);
        if (scope.find(edge) != null) {
            throw edge.error(
                    CypherError.VARIABLE_ALREADY_BOUND,
                    "%s is already bound. Give the relationship another name.",
                    edge);
        }
        if (triple.hops().max() > 1) {
            throw edge.error(
                    CypherError.INVALID_RELATIONSHIP_PATTERN,
                    "Cannot bind %s to several hops: a relationship variable requires a single hop.",
                    edge);
        }
        scope.add(edge, Entity.of(edge, pairs));
    }
}
