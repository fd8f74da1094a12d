package dev.hedgerow.cli.terminal;

import dev.hedgerow.kernel.ControlCharacters;

/**
 * Text with this program's own escape sequences, which {@link Output} prints as it is. Only this
 * package adds sequences, and every string that becomes a part is escaped.
 */
public final class Styled {
    private final String text;

    Styled(String text) {
        this.text = text;
    }

    public static Styled of(String text) {
        return new Styled(ControlCharacters.escaped(text));
    }

    public Styled then(Styled next) {
        return new Styled(text + next.text);
    }

    public Styled then(String next) {
        return then(of(next));
    }

    @Override
    public String toString() {
        return text;
    }
}
