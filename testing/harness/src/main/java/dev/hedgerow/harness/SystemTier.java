package dev.hedgerow.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * A test of processes, browsers or real clients, or a large test of several layers. It runs with
 * {@code --system} and {@code --all}. Make a slow test cheaper instead of moving it here.
 */
@Tag(SystemTier.TAG)
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface SystemTier {
    String TAG = "system";
}
