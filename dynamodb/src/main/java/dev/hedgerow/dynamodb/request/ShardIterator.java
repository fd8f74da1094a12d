package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.StreamRecords.Position;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Tuple;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * A position in a stream. For clients it is an opaque text.
 *
 * @param label of the stream
 * @param horizon whether it begins at the oldest record at the time of the read
 * @param createdMillis since 1970
 */
public record ShardIterator(
        String table, String label, Position from, boolean horizon, long createdMillis) {
    public static final Duration VALID = Duration.ofMinutes(15);
    private static final String BETWEEN = "|1|";

    /** The number of bits in a sequence number for the position in a commit. */
    private static final int PLACE_BITS = 16;

    private static final int SEQUENCE_DIGITS_MAX = 40;

    /** The sequence number of a record. It has at least as many digits as on AWS. */
    public static String sequence(Position position) {
        BigInteger number =
                BigInteger.valueOf(position.stamp().value())
                        .shiftLeft(PLACE_BITS)
                        .add(BigInteger.valueOf(position.place()));
        return "%021d".formatted(number);
    }

    public static Position position(String sequence) {
        boolean digits = !sequence.isEmpty() && sequence.length() <= SEQUENCE_DIGITS_MAX;
        for (int i = 0; i < sequence.length(); i++) {
            digits &= sequence.charAt(i) >= '0' && sequence.charAt(i) <= '9';
        }
        if (digits) {
            var number = new BigInteger(sequence);
            BigInteger stamp = number.shiftRight(PLACE_BITS);
            if (stamp.bitLength() < Long.SIZE) {
                int place = number.intValue() & ((1 << PLACE_BITS) - 1);
                return new Position(new CommitTimestamp(stamp.longValue()), place);
            }
        }
        throw ErrorMessage.SEQUENCE_INVALID.refusal();
    }

    public String text() {
        byte[] bytes = Tuple.of(from.stamp(), from.place(), horizon, createdMillis).encode();
        return Arns.stream(table, label)
                + BETWEEN
                + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Decodes the iterator that a client sends. */
    public static ShardIterator read(String text, long nowMillis) {
        int at = text.indexOf(BETWEEN);
        Optional<Arns.Part> stream =
                at < 0 ? Optional.empty() : Arns.streamOf(text.substring(0, at));
        if (stream.isEmpty()) {
            throw ErrorMessage.ITERATOR_INVALID.refusal();
        }
        ShardIterator iterator = decode(stream.get(), text.substring(at + BETWEEN.length()));
        if (nowMillis - iterator.createdMillis() > VALID.toMillis()) {
            throw ErrorMessage.ITERATOR_EXPIRED.refusal(
                    Instant.ofEpochMilli(iterator.createdMillis()));
        }
        return iterator;
    }

    private static ShardIterator decode(Arns.Part stream, String text) {
        try {
            Tuple parts = Tuple.decode(Base64.getUrlDecoder().decode(text));
            var position = new Position(parts.stamp(0), Math.toIntExact(parts.number(1)));
            return new ShardIterator(
                    stream.table(), stream.name(), position, parts.bool(2), parts.number(3));
        } catch (IllegalArgumentException
                | ClassCastException
                | ArithmeticException
                | IndexOutOfBoundsException
                | HedgerowException _) {
            throw ErrorMessage.ITERATOR_INVALID.refusal();
        }
    }
}
