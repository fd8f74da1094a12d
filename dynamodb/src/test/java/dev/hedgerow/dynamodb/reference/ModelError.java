package dev.hedgerow.dynamodb.reference;

/** An error of the model with one of the messages. */
final class ModelError extends RuntimeException {
    private static final long serialVersionUID = 1;

    ModelError(String sentence) {
        super(sentence);
    }

    String sentence() {
        return String.valueOf(getMessage());
    }
}
