package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.SetItem;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AddPropContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DeleteClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DynamicExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DynamicLabelTypeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression2Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ForeachClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.InsertClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LabelTypeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MergeActionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MergeClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveLabelsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveLabelsIsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemovePropContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetLabelsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetLabelsIsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetPropContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetPropsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicNameStringContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VariableContext;

/** Builds the clauses that change the graph. */
final class UpdateBuilder {
    private final ClauseBuilder clauses;
    private final PatternBuilder patterns;
    private final ExpressionBuilder expressions;

    UpdateBuilder(ClauseBuilder clauses, PatternBuilder patterns, ExpressionBuilder expressions) {
        this.clauses = clauses;
        this.patterns = patterns;
        this.expressions = expressions;
    }

    Clause update(ParserRuleContext clause) {
        return switch (clause) {
            case CreateClauseContext create ->
                    new Clause.Create(
                            create.patternList().pattern().stream()
                                    .map(patterns::created)
                                    .toList());
            case InsertClauseContext insert ->
                    new Clause.Create(
                            insert.insertPatternList().insertPattern().stream()
                                    .map(patterns::inserted)
                                    .toList());
            case MergeClauseContext merge -> merge(merge);
            case SetClauseContext set -> new Clause.SetProperties(changes(set));
            case RemoveClauseContext remove ->
                    new Clause.SetProperties(
                            remove.removeItem().stream().map(this::removal).toList());
            case DeleteClauseContext delete ->
                    new Clause.Delete(
                            delete.DETACH() != null,
                            delete.expression().stream().map(expressions::expression).toList(),
                            SourcePositions.of(delete));
            case ForeachClauseContext each ->
                    new Clause.Foreach(
                            ExpressionBuilder.variable(each.variable()),
                            expressions.expression(each.expression()),
                            clauses.clauses(each.clause()));
            default -> throw SourcePositions.unsupported(clause);
        };
    }

    private Clause merge(MergeClauseContext context) {
        var onCreate = new ArrayList<SetItem>();
        var onMatch = new ArrayList<SetItem>();
        for (MergeActionContext action : context.mergeAction()) {
            (action.CREATE() != null ? onCreate : onMatch).addAll(changes(action.setClause()));
        }
        return new Clause.Merge(patterns.created(context.pattern()), onCreate, onMatch);
    }

    private List<SetItem> changes(SetClauseContext context) {
        var items = new ArrayList<SetItem>();
        var adjacent = new ArrayList<SetItem.Assignment>();
        for (SetItemContext item : context.setItem()) {
            SetItem.Assignment next =
                    item instanceof SetPropContext property
                            ? assignment(
                                    property.expression2(),
                                    expressions.expression(property.expression()))
                            : null;
            if (!adjacent.isEmpty()
                    && (next == null || !next.entity().equals(adjacent.getFirst().entity()))) {
                items.add(new SetItem.Assignments(adjacent));
                adjacent.clear();
            }
            if (next == null) {
                items.add(change(item));
            } else {
                adjacent.add(next);
            }
        }
        if (!adjacent.isEmpty()) {
            items.add(new SetItem.Assignments(adjacent));
        }
        return items;
    }

    private SetItem change(SetItemContext context) {
        return switch (context) {
            case SetPropsContext replace ->
                    new SetItem.AllProperties(
                            ExpressionBuilder.variable(replace.variable()),
                            expressions.expression(replace.expression()),
                            true);
            case AddPropContext add ->
                    new SetItem.AllProperties(
                            ExpressionBuilder.variable(add.variable()),
                            expressions.expression(add.expression()),
                            false);
            case SetLabelsIsContext labels ->
                    labels(labels.variable(), labels.nodeLabelsIs(), true);
            case SetLabelsContext labels -> labels(labels.variable(), labels.nodeLabels(), true);
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private SetItem removal(RemoveItemContext context) {
        return switch (context) {
            case RemovePropContext property ->
                    new SetItem.Assignments(
                            List.of(assignment(property.expression2(), new Literal(null))));
            case RemoveLabelsIsContext labels ->
                    labels(labels.variable(), labels.nodeLabelsIs(), false);
            case RemoveLabelsContext labels ->
                    labels(labels.variable(), labels.nodeLabels(), false);
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private SetItem.Assignment assignment(Expression2Context context, Expression value) {
        Expression target = expressions.expression(context);
        if (target instanceof PropertyAccess || target instanceof Subscript) {
            return new SetItem.Assignment(target, value);
        }
        throw CypherError.UNEXPECTED_SYNTAX.at(
                SourcePositions.of(context), "Expected a property, such as 'person.name'.");
    }

    private SetItem labels(VariableContext target, ParserRuleContext labels, boolean add) {
        return new SetItem.Labels(
                ExpressionBuilder.variable(target),
                labels.getRuleContexts(ParserRuleContext.class).stream().map(this::label).toList(),
                add);
    }

    private Expression label(ParserRuleContext context) {
        return switch (context) {
            case SymbolicNameStringContext name -> new Literal(ExpressionBuilder.name(name));
            case LabelTypeContext label -> label(label.symbolicNameString());
            case DynamicLabelTypeContext label -> label(label.dynamicExpression());
            case DynamicExpressionContext dynamic -> expressions.expression(dynamic.expression());
            default -> throw SourcePositions.unsupported(context);
        };
    }
}
