package dev.hedgerow.dynamodb.partiql;

import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.expression.Action;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.partiql.Statement.Order;
import dev.hedgerow.dynamodb.partiql.Statement.ReturnValues;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Parses PartiQL statements. */
public final class StatementParser {
    private final StatementTokens statementTokens;

    private StatementParser(StatementTokens statementTokens) {
        this.statementTokens = statementTokens;
    }

    /**
     * Parses a statement. Its question marks are replaced by the parameters.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if the statement is invalid
     */
    public static Statement parse(String source, List<Value> parameters) {
        var statementTokens = new StatementTokens(source, parameters);
        Statement statement = new StatementParser(statementTokens).statement();
        statementTokens.expectEnd();
        return statement;
    }

    private Statement statement() {
        if (statementTokens.peek().isWord("SELECT")) {
            return select();
        }
        if (statementTokens.takeWord("INSERT")) {
            return insert();
        }
        if (statementTokens.takeWord("UPDATE")) {
            String table = target();
            checkAlias(
                    !statementTokens.peek().isWord("SET")
                            && !statementTokens.peek().isWord("REMOVE"));
            return update(table, Optional.empty());
        }
        if (statementTokens.takeWord("FROM")) {
            String table = target();
            return update(table, where());
        }
        if (statementTokens.takeWord("DELETE")) {
            statementTokens.expectWord("FROM");
            if (!statementTokens.isNameNext()) {
                throw StatementTokens.malformed("Expected identifier for simple path");
            }
            String table = target();
            Optional<Condition> where = where();
            return new Statement.Delete(table, where, returningOld());
        }
        if (statementTokens.takeWord("EXISTS")) {
            statementTokens.expect("(");
            var exists = new Statement.Exists(select());
            statementTokens.expect(")");
            return exists;
        }
        throw BareExpression.refusal(statementTokens);
    }

    /** The names after FROM and INTO: a table, and optionally one of its indexes. */
    private List<String> from() {
        var names = new ArrayList<String>();
        do {
            if (statementTokens.isEmptyName()) {
                throw StatementMessage.PATH_EMPTY.refusal();
            }
            names.add(statementTokens.name());
        } while (statementTokens.take("."));
        if (names.size() > 2) {
            throw StatementMessage.PATH_LONG.refusal();
        }
        return names;
    }

    /** The table that a statement changes. */
    private String target() {
        List<String> names = from();
        if (names.size() > 1) {
            throw StatementMessage.ONE_TABLE.refusal();
        }
        return names.getFirst();
    }

    private void checkAlias(boolean where) {
        if (statementTokens.peek().isWord("AS") || (where && statementTokens.isNameNext())) {
            throw StatementMessage.ALIAS.refusal();
        }
    }

    private Statement.Select select() {
        statementTokens.expectWord("SELECT");
        Optional<List<Path>> paths = Optional.empty();
        if (!statementTokens.take("*")) {
            var some = new ArrayList<Path>();
            do {
                some.add(statementTokens.path());
                if (statementTokens.peek().is("(")) {
                    throw StatementMessage.PATH_COMPONENT.refusal(statementTokens.before().place());
                }
            } while (statementTokens.take(","));
            paths = Optional.of(some);
        }
        statementTokens.expectWord("FROM");
        if (!statementTokens.isNameNext() && !statementTokens.isEmptyName()) {
            throw StatementTokens.malformed("Unexpected term");
        }
        List<String> names = from();
        checkAlias(false);
        Optional<String> index = names.size() > 1 ? Optional.of(names.get(1)) : Optional.empty();
        return new Statement.Select(paths, names.getFirst(), index, where(), order());
    }

    private Optional<Condition> where() {
        return statementTokens.takeWord("WHERE")
                ? Optional.of(ConditionParser.read(statementTokens))
                : Optional.empty();
    }

    private List<Order> order() {
        var order = new ArrayList<Order>();
        if (statementTokens.takeWord("ORDER")) {
            statementTokens.expectWord("BY");
            do {
                Path path = statementTokens.path();
                boolean descending = statementTokens.takeWord("DESC");
                if (!descending) {
                    boolean _ = statementTokens.takeWord("ASC");
                }
                order.add(new Order(path, descending));
            } while (statementTokens.take(","));
        }
        return order;
    }

    private Statement insert() {
        statementTokens.expectWord("INTO");
        String table = target();
        if (statementTokens.isNameNext()) {
            throw StatementTokens.malformed("Unexpected token after expression");
        }
        statementTokens.expectWord("VALUE");
        statementTokens.expect("{");
        return new Statement.Insert(table, LiteralParser.item(statementTokens));
    }

    /**
     * The changes of an update.
     *
     * @param first the condition, if it precedes them
     */
    private Statement update(String table, Optional<Condition> first) {
        var actions = new ArrayList<Action>();
        while (true) {
            if (statementTokens.takeWord("SET")) {
                do {
                    actions.add(set());
                } while (statementTokens.take(","));
            } else if (statementTokens.takeWord("REMOVE")) {
                do {
                    actions.add(new Action.Remove(statementTokens.path()));
                } while (statementTokens.take(","));
            } else {
                break;
            }
        }
        if (actions.isEmpty()) {
            throw StatementTokens.malformed("Expected SET or REMOVE");
        }
        Optional<Condition> where = first.isPresent() ? first : where();
        return new Statement.Update(table, actions, where, returning());
    }

    private Action set() {
        Path path = statementTokens.path();
        statementTokens.expect("=");
        if (statementTokens.peekAfter().is("(")) {
            String function = statementTokens.peek().text().toLowerCase(Locale.ROOT);
            if (function.equals("set_add") || function.equals("set_delete")) {
                return ofSet(path, function);
            }
        }
        Operand left = operand();
        if (statementTokens.peek().is("+") || statementTokens.peek().is("-")) {
            boolean minus = statementTokens.next().is("-");
            return new Action.Set(path, new Operand.Arithmetic(minus, left, operand()));
        }
        return new Action.Set(path, left);
    }

    /** A function that changes a set: {@code SET a = set_add(a, <<'x'>>)}. */
    private Action ofSet(Path path, String function) {
        String name = function.toUpperCase(Locale.ROOT);
        String place = statementTokens.next().place();
        statementTokens.expect("(");
        String firstPlace = statementTokens.peek().place();
        boolean same = statementTokens.isNameNext() && statementTokens.path().equals(path);
        if (!same) {
            throw StatementMessage.SET_FIRST.refusal(name, place);
        }
        if (!statementTokens.take(",")) {
            throw StatementMessage.SET_COUNT.refusal(name, place);
        }
        Value members = LiteralParser.read(statementTokens);
        if (!statementTokens.take(")")) {
            throw StatementMessage.SET_COUNT.refusal(name, place);
        }
        if (!members.type().isSet()) {
            throw StatementMessage.SET_SECOND.refusal(name, firstPlace);
        }
        var literal = new Operand.Literal(members);
        return function.equals("set_add")
                ? new Action.Add(path, literal)
                : new Action.Delete(path, literal);
    }

    private Operand operand() {
        if (LiteralParser.isNext(statementTokens)) {
            return new Operand.Literal(LiteralParser.read(statementTokens));
        }
        if (statementTokens.peek().isWord("list_append") && statementTokens.peekAfter().is("(")) {
            statementTokens.next();
            statementTokens.expect("(");
            statementTokens.enter();
            Operand first = operand();
            statementTokens.expect(",");
            Operand second = operand();
            statementTokens.leave();
            statementTokens.expect(")");
            return new Operand.Call("list_append", List.of(first, second));
        }
        return new Operand.At(statementTokens.path());
    }

    private Optional<ReturnValues> returning() {
        if (!statementTokens.takeWord("RETURNING")) {
            return Optional.empty();
        }
        boolean all = statementTokens.takeWord("ALL");
        if (!all) {
            statementTokens.expectWord("MODIFIED");
        }
        boolean old = statementTokens.takeWord("OLD");
        if (!old) {
            statementTokens.expectWord("NEW");
        }
        statementTokens.expect("*");
        return Optional.of(
                ReturnValues.valueOf((all ? "ALL" : "MODIFIED") + (old ? "_OLD" : "_NEW")));
    }

    /**
     * Checks the returned values. For a deleted item, only the complete old item can be returned.
     */
    private Optional<ReturnValues> returningOld() {
        Optional<ReturnValues> returning = returning();
        if (returning.filter(found -> found != ReturnValues.ALL_OLD).isPresent()) {
            throw StatementMessage.RETURNING_DELETE.refusal(
                    "RETURNING " + returning.get().name().replace('_', ' ') + " *");
        }
        return returning;
    }
}
