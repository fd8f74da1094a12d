package dev.hedgerow.harness;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * With {@code --all}, this class runs a second time with {@code -Dstore=replicated}, so that {@code
 * TestStores} opens a follower of the replicated store.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface AlsoReplicated {}
