package dev.hedgerow.reviews;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Review;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a review's {@link Timeline}. {@link Review.Event} describes the public fields.
 *
 * @param id its position, from 1; 0 until it is appended
 */
record ReviewEvent(int id, NamedFields fields) {
    enum Kind {
        OPENED,
        COMMITS_ADDED,
        RETITLED,
        COMMENT,
        CHANGES_REQUESTED,
        RESUBMITTED,
        LEFT_OUT,
        CONFLICT_RESOLVED,
        APPROVED,
        REJECTED,
        CLOSED,
        MERGED,
        UNDONE;

        boolean isRefusal() {
            return this == CHANGES_REQUESTED || this == LEFT_OUT || this == REJECTED;
        }

        boolean isEnd() {
            return this == REJECTED || this == CLOSED || this == MERGED;
        }

        String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** The commits of both branches with which a reviewer has read a review. */
    record Version(CommitTimestamp from, CommitTimestamp into) {}

    /** A change as text and as data, with the {@linkplain #scope digest} of its memory scope. */
    record Line(String text, ChangeView.Quote quote, String scope) {}

    /** The scope of whatever all scopes of a memory see, and of everything outside memories. */
    static final String EVERYWHERE = "";

    /** A scope can name a person, so only its digest is stored. */
    static String scope(Optional<String> name) {
        return name.filter(each -> !each.isEmpty()).map(ChangedRow::id).orElse(EVERYWHERE);
    }

    static ReviewEvent of(Kind kind, String actor, Instant at) {
        return new ReviewEvent(
                0,
                NamedFields.NONE
                        .with("kind", kind)
                        .with("actor", actor)
                        .with("at", at)
                        .with("stamp", NamedFields.THIS_COMMIT));
    }

    private ReviewEvent with(String name, @Nullable Object value) {
        return new ReviewEvent(id, fields.with(name, value));
    }

    Kind kind() {
        return Kind.valueOf(fields.string("kind"));
    }

    String actor() {
        return fields.string("actor");
    }

    Instant at() {
        return fields.time("at");
    }

    /** Orders the event among the commits of its graph. */
    CommitTimestamp stamp() {
        return fields.get("stamp", CommitTimestamp.class);
    }

    Optional<String> text() {
        return fields.find("text", String.class);
    }

    ReviewEvent withText(String text) {
        return with("text", text.isBlank() ? null : text.strip());
    }

    ReviewEvent redactedBy(String actor) {
        return withText("").with("redactedBy", actor);
    }

    boolean isByReviewer() {
        return fields.find("byReviewer", Boolean.class).orElse(false);
    }

    ReviewEvent byReviewer(boolean mayDecide) {
        return with("byReviewer", mayDecide);
    }

    /** Whether it tells the author something, and may reach an agent. */
    boolean isFeedback() {
        return isByReviewer() && (kind().isRefusal() || kind() == Kind.COMMENT);
    }

    Optional<CommitTimestamp> commit() {
        return fields.find("commit", CommitTimestamp.class);
    }

    ReviewEvent withCommit(CommitTimestamp commit) {
        return with("commit", commit);
    }

    Optional<Version> seen() {
        return fields.find("intoCommit", CommitTimestamp.class)
                .map(into -> new Version(commit().orElseThrow(), into));
    }

    ReviewEvent withSeen(Version seen) {
        return withCommit(seen.from()).with("intoCommit", seen.into());
    }

    /** The rows that a leave-out has taken out of the commit of a standing branch. */
    Set<EntityKey> skipped() {
        return fields.find("skipped", Tuple.class).map(StoredKeys::decode).orElse(Set.of());
    }

    ReviewEvent withSkipped(Set<EntityKey> keys) {
        return with("skipped", StoredKeys.encode(keys));
    }

    long count() {
        return fields.find("count", Long.class).orElse(0L);
    }

    List<String> lines(Predicate<String> isVisible) {
        List<String> texts = fields.strings("lines");
        List<String> scopes = fields.strings("lineScopes");
        return IntStream.range(0, texts.size())
                .filter(i -> isVisible.test(scopes.get(i)))
                .mapToObj(texts::get)
                .toList();
    }

    ReviewEvent withChanges(long count, List<Line> lines) {
        return with("count", count)
                .with("lines", lines.stream().map(Line::text).toList())
                .with("lineScopes", lines.stream().map(Line::scope).toList())
                .with(
                        "quotes",
                        lines.stream()
                                .map(line ->
                                        ChangeQuotes.encode(line.quote())
                                                .with("scope", line.scope())
                                                .tuple())
                                .toList());
    }

    ReviewEvent about(String change) {
        return with("change", change);
    }

    /** The {@linkplain #scope scopes} that it concerns; empty if it has no facts. */
    List<String> scopes() {
        return fields.strings("scopes");
    }

    ReviewEvent withScopes(List<String> scopes) {
        return with("scopes", scopes);
    }

    /** Tells a repeated leave-out from another one. */
    boolean isOfRequest(String digest) {
        return fields.find("request", String.class).filter(digest::equals).isPresent();
    }

    ReviewEvent ofRequest(String digest) {
        return with("request", digest);
    }

    Optional<String> related() {
        return fields.find("related", String.class);
    }

    ReviewEvent relatedTo(Optional<String> review) {
        return with("related", review.orElse(null));
    }

    /** For the opening: the review in which earlier work of the branch was refused. */
    Optional<String> earlier() {
        return fields.find("earlier", String.class);
    }

    ReviewEvent after(Optional<String> refused) {
        return with("earlier", refused.orElse(null));
    }

    /** Lines quote parts of values, which no search finds, so an erasure removes all of them. */
    static Tuple erased(Tuple row, Predicate<String> isErased) {
        return NamedFields.of(row)
                .erased("text", isErased)
                .with("lines", null)
                .with("lineScopes", null)
                .with("quotes", null)
                .tuple();
    }

    Review.Event view(String review) {
        return view(review, _ -> true);
    }

    /**
     * @param isVisible whether the reader sees the changes of a scope
     */
    Review.Event view(String review, Predicate<String> isVisible) {
        return new Review.Event(
                review,
                id,
                kind().word(),
                actor(),
                at(),
                isByReviewer(),
                text(),
                commit().map(CommitTimestamp::toString),
                fields.find("change", String.class),
                count(),
                lines(isVisible),
                fields.rows("quotes")
                        .filter(row -> isVisible.test(row.string("scope")))
                        .map(ChangeQuotes::decode)
                        .toList(),
                related(),
                fields.find("redactedBy", String.class));
    }
}
