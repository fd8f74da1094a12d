package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.cypher.SchemaRule.Kind;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.ast.Statement;
import dev.hedgerow.cypher.value.CypherType;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.search.IndexOptions;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AlterCurrentUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AlterUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandNameExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandNodePatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandOptionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CommandRelPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ConstraintIsUniqueContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ConstraintKeyContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ConstraintTypeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ConstraintTypedContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateCommandContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateConstraintContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateDatabaseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateIndexContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateIndex_Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateLookupIndexContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DropConstraintContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DropDatabaseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DropIndexContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DropUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MapContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MultiLabelNodePatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MultiRelTypeRelPatternContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PropertyContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PropertyListContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowUsersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicAliasNameContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicAliasNameOrParameterContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicNameStringContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TypeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VariableContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WaitClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WithPropertiesContext;

/** Builds the commands for indexes, constraints and databases. */
final class DefinitionBuilder {
    private final ExpressionBuilder expressions;

    private final ClauseBuilder clauses;

    DefinitionBuilder(ClauseBuilder clauses) {
        this.clauses = clauses;
        this.expressions = clauses.expressions();
    }

    Statement definition(CommandContext context) {
        clauses.use(context.useClause());
        CreateCommandContext create = context.createCommand();
        boolean replaces = create != null && create.REPLACE() != null;
        if (create != null
                && replaces
                && (create.createIndex() != null || create.createConstraint() != null)) {
            throw SourcePositions.unsupported(create, "Write IF NOT EXISTS instead of OR REPLACE.");
        }
        ParserRuleContext verb = context.getRuleContexts(ParserRuleContext.class).getLast();
        return switch (verb.getRuleContext(ParserRuleContext.class, 0)) {
            case CreateIndexContext index ->
                    index.LOOKUP() != null ? lookup(index.createLookupIndex()) : index(index);
            case CreateConstraintContext constraint -> constraint(constraint);
            case CreateDatabaseContext database -> database(database, replaces);
            case ShowUsersContext users
                    when users.AUTH() == null && users.WITH() == null && users.AS() == null ->
                    new ShowBuilder(clauses).users(users);
            case CreateUserContext user -> UserBuilder.create(user, replaces);
            case AlterCurrentUserContext user -> UserBuilder.own(user);
            case AlterUserContext user -> UserBuilder.change(Command.ChangeUser.Verb.ALTER, user);
            case DropUserContext user -> UserBuilder.change(Command.ChangeUser.Verb.DROP, user);
            case DropDatabaseContext database -> database(database);
            case DropIndexContext drop ->
                    drop(drop.commandNameExpression(), true, drop.IF() != null);
            case DropConstraintContext drop ->
                    drop(drop.commandNameExpression(), false, drop.IF() != null);
            // the text can have a password, so the message does not quote it
            case null, default ->
                    throw CypherError.UNSUPPORTED_COMMAND.at(
                            SourcePositions.of(context),
                            "This administration command is not supported. Manage graphs and tokens with the command line or REST. The policy replaces roles and privileges: see 'hedgerow auth policy'.");
        };
    }

    private static Definition drop(
            CommandNameExpressionContext name, boolean isIndex, boolean ifExists) {
        return new Definition(new Command.Drop(written(name), isIndex, ifExists), parameter(name));
    }

    private Definition index(CreateIndexContext context) {
        CreateIndex_Context index = context.createIndex_();

        if (context.createFulltextIndex() != null) {
            return search(
                    context.createFulltextIndex(),
                    Kind.FULLTEXT_INDEX,
                    context.createFulltextIndex().enclosedPropertyList());
        }
        if (context.createVectorIndex() != null) {
            return search(
                    context.createVectorIndex(),
                    Kind.VECTOR_INDEX,
                    context.createVectorIndex().propertyList());
        }
        Kind kind =
                context.TEXT() != null
                        ? Kind.TEXT_INDEX
                        : context.POINT() != null ? Kind.POINT_INDEX : Kind.RANGE_INDEX;
        checkOptions(index.commandOptions(), kind);
        SchemaRule rule = rule(index, kind, index.propertyList(), "");
        return new Definition(
                new Command.Create(rule, index.IF() != null),
                parameter(index.commandNameExpression()));
    }

    /** Labels and relationship types are always indexed. */
    private static Query lookup(CreateLookupIndexContext context) {
        Position at = SourcePositions.of(context);
        if (context.commandOptions() != null) {
            throw SourcePositions.unsupported(
                    context.commandOptions(), "Lookup indexes take no options. Remove them.");
        }
        if (context.IF() == null) {
            throw CypherError.EQUIVALENT_SCHEMA_RULE_ALREADY_EXISTS.at(
                    at,
                    "An equivalent index already exists: labels and relationship types are always indexed. Add IF NOT EXISTS.");
        }
        return new Query(
                List.of(
                        new Query.Part(
                                List.of(
                                        new Clause.Return(
                                                QueryBuilder.projection(false, List.of(), at))))),
                false);
    }

    private Definition search(ParserRuleContext context, Kind kind, ParserRuleContext list) {
        ParserRuleContext node = context.getRuleContext(MultiLabelNodePatternContext.class, 0);
        ParserRuleContext pattern =
                node != null
                        ? node
                        : context.getRuleContext(MultiRelTypeRelPatternContext.class, 0);
        String variable = ExpressionBuilder.name(pattern.getRuleContext(VariableContext.class, 0));
        List<String> labels =
                pattern.getRuleContexts(SymbolicNameStringContext.class).stream()
                        .map(ExpressionBuilder::name)
                        .distinct()
                        .toList();
        WithPropertiesContext with = context.getRuleContext(WithPropertiesContext.class, 0);
        var options =
                new IndexOptions(
                        Map.of(),
                        labels.subList(1, labels.size()),
                        with == null
                                ? List.of()
                                : properties(with.enclosedPropertyList(), variable, true));
        CommandNameExpressionContext name =
                context.getRuleContext(CommandNameExpressionContext.class, 0);
        var rule =
                new SchemaRule(
                        written(name),
                        kind,
                        node != null,
                        labels.getFirst(),
                        properties(list, variable, kind == Kind.FULLTEXT_INDEX),
                        "",
                        options);
        CommandOptionsContext clause = context.getRuleContext(CommandOptionsContext.class, 0);
        return new Definition(
                new Command.Create(rule, context.getToken(Cypher25Parser.IF, 0) != null),
                parameter(name),
                clause == null
                        ? null
                        : clause.mapOrParameter().map() != null
                                ? expressions.map(clause.mapOrParameter().map())
                                : ExpressionBuilder.parameter(clause.mapOrParameter().parameter()));
    }

    private Definition constraint(CreateConstraintContext context) {
        ConstraintTypeContext type = context.constraintType();
        Kind kind =
                switch (type) {
                    case ConstraintIsUniqueContext _ -> Kind.UNIQUENESS;
                    case ConstraintKeyContext _ -> Kind.KEY;
                    case ConstraintTypedContext _ -> Kind.PROPERTY_TYPE;
                    default -> Kind.EXISTENCE;
                };
        boolean saysNode = type.getToken(Cypher25Parser.NODE, 0) != null;
        boolean saysRelationship =
                type.getToken(Cypher25Parser.REL, 0) != null
                        || type.getToken(Cypher25Parser.RELATIONSHIP, 0) != null;
        if (context.commandNodePattern() != null ? saysRelationship : saysNode) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(type),
                    "A NODE constraint needs a node pattern, as in FOR (n:Label), and a RELATIONSHIP constraint a relationship pattern, as in FOR ()-[r:TYPE]-().");
        }
        checkOptions(context.commandOptions(), kind);
        SchemaRule rule =
                rule(
                        context,
                        kind,
                        type.getRuleContext(PropertyListContext.class, 0),
                        type instanceof ConstraintTypedContext typed
                                ? propertyType(typed.type())
                                : "");
        return new Definition(
                new Command.Create(rule, context.IF() != null),
                parameter(context.commandNameExpression()));
    }

    private static String propertyType(TypeContext context) {
        CypherType type = TypeBuilder.type(context);
        if (!type.nullable()
                || type.members().isEmpty()
                || !CypherType.PROPERTY_VALUE.contains(type)) {
            throw CypherError.INVALID_ARGUMENT_TYPE.at(
                    SourcePositions.of(context),
                    "%s is not a valid property type. Use a simple type without NOT NULL, or LIST<… NOT NULL>."
                            .formatted(type));
        }
        return type.toString();
    }

    /**
     * @param context has the name and the pattern
     */
    private static SchemaRule rule(
            ParserRuleContext context, Kind kind, PropertyListContext list, String type) {
        CommandNodePatternContext node = context.getRuleContext(CommandNodePatternContext.class, 0);
        CommandRelPatternContext relationship =
                context.getRuleContext(CommandRelPatternContext.class, 0);
        String variable =
                ExpressionBuilder.name(node != null ? node.variable() : relationship.variable());
        List<String> properties =
                properties(
                        list,
                        variable,
                        kind == Kind.RANGE_INDEX || kind == Kind.UNIQUENESS || kind == Kind.KEY);
        return new SchemaRule(
                written(context.getRuleContext(CommandNameExpressionContext.class, 0)),
                kind,
                node != null,
                ExpressionBuilder.name(
                        node != null
                                ? node.labelType().symbolicNameString()
                                : relationship.relType().symbolicNameString()),
                properties,
                type);
    }

    private static List<String> properties(
            ParserRuleContext list, String variable, boolean mayBeComposite) {
        ParserRuleContext accesses =
                list instanceof PropertyListContext outer && outer.enclosedPropertyList() != null
                        ? outer.enclosedPropertyList()
                        : list;
        for (VariableContext each : accesses.getRuleContexts(VariableContext.class)) {
            if (!ExpressionBuilder.name(each).equals(variable)) {
                throw CypherError.UNDEFINED_VARIABLE.at(
                        SourcePositions.of(each),
                        "The variable '%s' is not defined."
                                .formatted(ExpressionBuilder.name(each)));
            }
        }
        List<String> properties =
                accesses.getRuleContexts(PropertyContext.class).stream()
                        .map(each -> ExpressionBuilder.nonEmpty(each.propertyKeyName()))
                        .toList();

        if (mayBeComposite
                ? ValueMap.setOf(properties).size() < properties.size()
                : properties.size() > 1) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(list),
                    mayBeComposite
                            ? "An index or constraint must not list a property twice."
                            : "This kind of index or constraint must have exactly one property.");
        }
        return properties;
    }

    /** Accepts the options that say what holds anyway, as the output of {@code SHOW} has them. */
    private void checkOptions(@Nullable CommandOptionsContext context, Kind kind) {
        if (context == null) {
            return;
        }
        MapContext map = context.mapOrParameter().map();
        Map<String, Expression> defaults =
                Map.of(
                        "indexconfig",
                        new MapLiteral(Map.of()),
                        "indexprovider",
                        new Literal(kind.provider()));
        if (map == null
                || !expressions.map(map).entries().entrySet().stream()
                        .allMatch(each ->
                                each.getValue()
                                        .equals(defaults.get(Keywords.lower(each.getKey()))))) {
            throw SourcePositions.unsupported(
                    context, "Lookup indexes take no options. Remove them.");
        }
    }

    /** The command returns when the database exists, which satisfies both WAIT and NOWAIT. */
    private static Definition database(CreateDatabaseContext context, boolean replaces) {
        if (replaces && context.IF() != null) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    SourcePositions.of(context),
                    "CREATE DATABASE cannot have both OR REPLACE and IF NOT EXISTS.");
        }
        for (ParserRuleContext part : context.getRuleContexts(ParserRuleContext.class)) {
            if (!(part instanceof SymbolicAliasNameOrParameterContext
                    || part instanceof WaitClauseContext)) {
                throw CypherError.UNSUPPORTED_COMMAND.at(
                        SourcePositions.of(part),
                        "CREATE DATABASE supports only a name, IF NOT EXISTS and WAIT.");
            }
        }
        return named(
                context.symbolicAliasNameOrParameter(),
                name ->
                        replaces
                                ? new Command.ReplaceDatabase(name)
                                : new Command.CreateDatabase(name, context.IF() != null));
    }

    private static Definition database(DropDatabaseContext context) {
        if (context.COMPOSITE() != null
                || context.aliasAction() != null
                || context.DUMP() != null) {
            throw CypherError.UNSUPPORTED_COMMAND.at(
                    SourcePositions.of(context),
                    "DROP DATABASE supports only a name, IF EXISTS, DESTROY DATA and WAIT.");
        }
        return named(
                context.symbolicAliasNameOrParameter(),
                name -> new Command.DropDatabase(name, context.IF() != null));
    }

    private static Definition named(
            SymbolicAliasNameOrParameterContext name, Function<String, Command> command) {
        return name.parameter() != null
                ? new Definition(command.apply(""), ExpressionBuilder.parameter(name.parameter()))
                : new Definition(command.apply(name(name.symbolicAliasName())), null);
    }

    static String name(SymbolicAliasNameContext name) {
        return name.symbolicNameString().stream()
                .map(ExpressionBuilder::name)
                .collect(Collectors.joining("."));
    }

    private static String written(@Nullable CommandNameExpressionContext name) {
        if (name == null || name.parameter() != null) {
            return "";
        }
        return ExpressionBuilder.nonEmpty(name.symbolicNameString());
    }

    private static @Nullable Parameter parameter(@Nullable CommandNameExpressionContext name) {
        return name == null || name.parameter() == null
                ? null
                : ExpressionBuilder.parameter(name.parameter());
    }
}
