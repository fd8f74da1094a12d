package dev.hedgerow.dynamodb.reference;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Updates of the model. They change a copy of the item in place: removed elements are replaced by a
 * mark, elements after the end are collected, and at the end the marks are removed and the
 * collected elements are appended.
 */
record Updates(List<Action> acts) {
    static final String MISMATCH = "An operand in the update expression has an incorrect data type";

    private static final ModelValue MARK = ModelValue.s("removed");

    /** One action. The operand of SET has one of three forms. */
    record Action(
            String section,
            List<Object> path,
            Optional<Expression> value,
            Optional<ModelValue> literal) {}

    /**
     * The operand of SET.
     *
     * @param form "", "+", "-", "list_append" or "if_not_exists"
     */
    record Expression(String form, Conditions.Side left, Optional<Conditions.Side> right) {}

    static Updates any(SplittableRandom random) {
        List<Action> acts = new ArrayList<>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            List<Object> path = DocumentPaths.any(random);
            acts.add(
                    switch (random.nextInt(6)) {
                        case 0 -> new Action("REMOVE", path, Optional.empty(), Optional.empty());
                        case 1 ->
                                new Action(
                                        "ADD",
                                        path,
                                        Optional.empty(),
                                        Optional.of(ModelValue.any(random, 0)));
                        case 2 ->
                                new Action(
                                        "DELETE",
                                        path,
                                        Optional.empty(),
                                        Optional.of(ModelValue.any(random, 0)));
                        default ->
                                new Action(
                                        "SET",
                                        path,
                                        Optional.of(expression(random)),
                                        Optional.empty());
                    });
        }
        return new Updates(acts);
    }

    private static Expression expression(SplittableRandom random) {
        return switch (random.nextInt(7)) {
            case 0 -> new Expression("+", side(random), Optional.of(side(random)));
            case 1 -> new Expression("-", side(random), Optional.of(side(random)));
            case 2 -> new Expression("list_append", side(random), Optional.of(side(random)));
            case 3 ->
                    new Expression(
                            "if_not_exists",
                            new Conditions.Side.At(DocumentPaths.any(random)),
                            Optional.of(side(random)));
            default -> new Expression("", side(random), Optional.empty());
        };
    }

    private static Conditions.Side side(SplittableRandom random) {
        return random.nextInt(3) == 0
                ? new Conditions.Side.At(DocumentPaths.any(random))
                : new Conditions.Side.Literal(ModelValue.any(random, 1));
    }

    /** The text of the update, with the sections in the order SET, REMOVE, ADD, DELETE. */
    String text(ExpressionWriter expressionWriter) {
        var sections = new ArrayList<String>();
        for (String section : List.of("SET", "REMOVE", "ADD", "DELETE")) {
            var parts = new ArrayList<String>();
            for (Action act : acts) {
                if (act.section.equals(section)) {
                    String path = expressionWriter.path(act.path);
                    String equals =
                            act.value
                                    .map(value -> " = " + written(value, expressionWriter))
                                    .orElse("");
                    String literal =
                            act.literal
                                    .map(value -> " " + expressionWriter.value(value))
                                    .orElse("");
                    parts.add(path + equals + literal);
                }
            }
            if (!parts.isEmpty()) {
                sections.add(section + " " + String.join(", ", parts));
            }
        }
        return String.join(" ", sections);
    }

    private static String written(Expression expression, ExpressionWriter expressionWriter) {
        String left = expression.left.text(expressionWriter);
        String right = expression.right.map(side -> side.text(expressionWriter)).orElse("");
        return switch (expression.form) {
            case "" -> left;
            case "+", "-" -> left + " " + expression.form + " " + right;
            default -> expression.form + "(" + left + ", " + right + ")";
        };
    }

    /** The actions in the order of the text. */
    Updates written() {
        var ordered = new ArrayList<Action>();
        for (String section : List.of("SET", "REMOVE", "ADD", "DELETE")) {
            acts.stream().filter(act -> act.section.equals(section)).forEach(ordered::add);
        }
        return new Updates(ordered);
    }

    void check() {
        DocumentPaths.checkApart("UpdateExpression", acts.stream().map(Action::path).toList());
        for (Action act : acts) {
            if (act.literal.isPresent()) {
                ModelValue literal = act.literal.get();
                boolean fits =
                        literal.isSet() || (act.section.equals("ADD") && literal.tag().equals("N"));
                if (!fits) {
                    throw new ModelError(
                            "Invalid UpdateExpression: Incorrect operand type for operator or function; operator: %s, operand type: %s, typeSet: ALLOWED_FOR_ADD_OPERAND"
                                    .formatted(act.section, word(literal.tag())));
                }
            }
        }
        for (Action act : acts) {
            act.value.ifPresent(Updates::check);
        }
    }

    private static void check(Expression expression) {
        String requested =
                switch (expression.form) {
                    case "+", "-" -> "N";
                    case "list_append" -> "L";
                    default -> "";
                };
        if (requested.isEmpty()) {
            return;
        }
        for (Conditions.Side side : List.of(expression.left, expression.right.orElseThrow())) {
            if (side instanceof Conditions.Side.Literal(ModelValue value)
                    && !value.tag().equals(requested)) {
                throw new ModelError(
                        "Invalid UpdateExpression: Incorrect operand type for operator or function; operator or function: %s, operand type: %s"
                                .formatted(expression.form, value.tag()));
            }
        }
    }

    private static String word(String tag) {
        return switch (tag) {
            case "S" -> "STRING";
            case "N" -> "NUMBER";
            case "B" -> "Binary";
            case "L" -> "LIST";
            case "M" -> "MAP";
            default -> tag;
        };
    }

    boolean onlyRemoves() {
        return acts.stream()
                .allMatch(act -> act.section.equals("REMOVE") || act.section.equals("DELETE"));
    }

    /** The item after the update. */
    Map<String, ModelValue> apply(Map<String, ModelValue> before) {
        var assigned = new ArrayList<Optional<ModelValue>>();
        for (Action act : acts) {
            assigned.add(act.value.map(expression -> value(expression, before)));
        }
        ModelValue item = copy(ModelValue.map(before));
        var waiting = new IdentityHashMap<List<ModelValue>, TreeMap<Integer, ModelValue>>();
        for (int i = 0; i < acts.size(); i++) {
            apply(acts.get(i), assigned.get(i), item, waiting);
        }
        return settled(item, waiting).attributes();
    }

    private static ModelValue operand(Conditions.Side side, Map<String, ModelValue> item) {
        return side.value(item)
                .orElseThrow(() ->
                        new ModelError(
                                "The provided expression refers to an attribute that does not exist in the item"));
    }

    private static ModelValue value(Expression expression, Map<String, ModelValue> item) {
        if (expression.form.equals("if_not_exists")) {
            return expression
                    .left
                    .value(item)
                    .orElseGet(() -> operand(expression.right.orElseThrow(), item));
        }
        ModelValue left = operand(expression.left, item);
        if (expression.form.isEmpty()) {
            return left;
        }
        String requested = expression.form.equals("list_append") ? "L" : "N";
        if (!left.tag().equals(requested)) {
            throw operandType();
        }
        ModelValue right = operand(expression.right.orElseThrow(), item);
        if (!right.tag().equals(requested)) {
            throw operandType();
        }
        if (requested.equals("L")) {
            List<ModelValue> all = new ArrayList<>(left.elements());
            all.addAll(right.elements());
            return new ModelValue("L", all);
        }
        return ModelValue.n(
                expression.form.equals("+")
                        ? left.number().add(right.number())
                        : left.number().subtract(right.number()));
    }

    private static ModelError operandType() {
        return new ModelError(MISMATCH);
    }

    private static void apply(
            Action act,
            Optional<ModelValue> assigned,
            ModelValue item,
            Map<List<ModelValue>, TreeMap<Integer, ModelValue>> waiting) {
        List<Object> above = act.path.subList(0, act.path.size() - 1);
        Object last = act.path.getLast();
        ModelValue parent =
                DocumentPaths.find(item.attributes(), above).orElseThrow(Updates::noPath);
        if (!parent.tag().equals(last instanceof Integer ? "L" : "M")) {
            throw noPath();
        }
        Optional<ModelValue> before = DocumentPaths.find(Map.of("p", parent), List.of("p", last));
        Optional<ModelValue> after =
                switch (act.section) {
                    case "SET" -> assigned;
                    case "REMOVE" -> Optional.empty();
                    case "ADD" -> Optional.of(added(before, act.literal.orElseThrow()));
                    default -> deleted(before, act.literal.orElseThrow());
                };
        if (last instanceof Integer index) {
            List<ModelValue> elements = parent.elements();
            if (index < elements.size()) {
                elements.set(index, after.orElse(MARK));
            } else if (after.isPresent()) {
                waiting.computeIfAbsent(elements, _ -> new TreeMap<>()).put(index, after.get());
            }
        } else if (after.isPresent()) {
            parent.attributes().put(last.toString(), after.get());
        } else {
            parent.attributes().remove(last.toString());
        }
    }

    private static ModelError noPath() {
        return new ModelError(
                "The document path provided in the update expression is invalid for update");
    }

    private static ModelValue added(Optional<ModelValue> before, ModelValue more) {
        if (before.isEmpty()) {
            return more;
        }
        if (!before.get().tag().equals(more.tag())) {
            throw operandType();
        }
        if (more.tag().equals("N")) {
            return ModelValue.n(before.get().number().add(more.number()));
        }
        Set<ModelValue> members = new LinkedHashSet<>(before.get().members());
        members.addAll(more.members());
        return new ModelValue(more.tag(), members);
    }

    private static Optional<ModelValue> deleted(Optional<ModelValue> before, ModelValue less) {
        if (before.isEmpty()) {
            return before;
        }
        if (!before.get().tag().equals(less.tag())) {
            throw operandType();
        }
        Set<ModelValue> members = new LinkedHashSet<>(before.get().members());
        members.removeAll(less.members());
        return members.isEmpty()
                ? Optional.empty()
                : Optional.of(new ModelValue(less.tag(), members));
    }

    private static ModelValue copy(ModelValue value) {
        if (value.tag().equals("L")) {
            return new ModelValue(
                    "L", new ArrayList<>(value.elements().stream().map(Updates::copy).toList()));
        }
        if (value.tag().equals("M")) {
            var attributes = new LinkedHashMap<String, ModelValue>();
            value.attributes().forEach((name, inner) -> attributes.put(name, copy(inner)));
            return ModelValue.map(attributes);
        }
        return value;
    }

    @SuppressWarnings("ReferenceEquality") // a text of a client can equal the mark
    private static ModelValue settled(
            ModelValue value, Map<List<ModelValue>, TreeMap<Integer, ModelValue>> waiting) {
        if (value.tag().equals("L")) {
            List<ModelValue> elements = new ArrayList<>();
            for (ModelValue element : value.elements()) {
                if (element != MARK) {
                    elements.add(settled(element, waiting));
                }
            }
            elements.addAll(waiting.getOrDefault(value.elements(), new TreeMap<>()).values());
            return new ModelValue("L", elements);
        }
        if (value.tag().equals("M")) {
            var attributes = new LinkedHashMap<String, ModelValue>();
            value.attributes()
                    .forEach((name, inner) -> attributes.put(name, settled(inner, waiting)));
            return ModelValue.map(attributes);
        }
        return value;
    }
}
