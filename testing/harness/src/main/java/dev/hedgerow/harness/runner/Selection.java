package dev.hedgerow.harness.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The arguments of {@code ./hedgerow test}.
 *
 * @param modules directories relative to the root; {@code DIRECTORY:PACKAGE} selects only the
 *     packages whose names end with PACKAGE
 * @param classes simple names of test classes, each with an optional {@code #method}; empty for all
 * @param properties {@code -Dname=value} for the workers
 */
record Selection(Tier tier, List<String> modules, List<String> classes, List<String> properties) {
    static Selection parse(List<String> arguments) {
        Tier tier = Tier.FAST;
        var modules = new ArrayList<String>();
        var classes = new ArrayList<String>();
        var properties = new ArrayList<String>();
        for (String argument : arguments) {
            if (argument.equals("--system")) {
                tier = Tier.SYSTEM;
            } else if (argument.equals("--all")) {
                tier = Tier.ALL;
            } else if (argument.startsWith("-D")) {
                properties.add(argument);
            } else if (argument.matches("[A-Z]\\w*(#\\w+)?")) {
                classes.add(argument);
            } else {
                modules.add(argument);
            }
        }
        return new Selection(tier, modules, classes, properties);
    }

    List<String> directories() {
        return modules.stream().map(each -> each.split(":", -1)[0]).distinct().toList();
    }

    /** Whether a class of a module is in a selected package. */
    boolean includes(Path module, String className) {
        String own = className.substring(0, className.lastIndexOf('.'));
        return modules.stream()
                .map(each -> each.split(":", -1))
                .anyMatch(each ->
                        module.endsWith(each[0])
                                && (each.length == 1 || own.endsWith("." + each[1])));
    }

    /** A class that is asked for by name runs whatever its tier. */
    String tags() {
        return (classes.isEmpty() ? tier : Tier.ALL).tags();
    }

    /** What to run of a class: nothing, its qualified name, or that name with methods. */
    List<String> selectors(String className) {
        if (classes.isEmpty()) {
            return List.of(className);
        }
        String prefix = className.substring(0, className.lastIndexOf('.') + 1);
        return classes.stream()
                .map(prefix::concat)
                .filter(name -> name.split("#", -1)[0].equals(className))
                .toList();
    }
}
