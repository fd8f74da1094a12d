package dev.hedgerow.harness.runner;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The arguments of {@code ./hedgerow test}.
 *
 * @param modules directories relative to the root; {@code DIRECTORY:PACKAGE} selects only the
 *     packages whose names end with PACKAGE
 * @param classes simple names of test classes, each with an optional {@code #method}; empty for all
 * @param properties {@code -Dname=value} for the workers
 * @param shuffle the seed of a random order of classes; empty for the order of the modules
 * @param usesCache false if classes run although they have passed with the same inputs
 */
record Selection(
        Tier tier,
        List<String> modules,
        List<String> classes,
        List<String> properties,
        Shard shard,
        OptionalLong shuffle,
        boolean usesCache) {
    /** One of {@code count} disjoint parts of the classes; {@code index} starts at 1. */
    record Shard(int index, int count) {
        private static final Pattern FORM = Pattern.compile("([1-9]\\d{0,3})/(\\d{1,4})");

        static Shard parse(String text) {
            Matcher parts = FORM.matcher(text);
            if (parts.matches()) {
                var shard =
                        new Shard(
                                Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
                if (shard.index <= shard.count) {
                    return shard;
                }
            }
            throw new IllegalArgumentException(
                    "--shard must be I/N with I between 1 and N, got '%s'".formatted(text));
        }

        boolean contains(String className) {
            return Math.floorMod(className.hashCode(), count) == index - 1;
        }
    }

    /**
     * @throws IllegalArgumentException if an option is unknown or malformed
     */
    static Selection parse(List<String> arguments) {
        Tier tier = Tier.FAST;
        var modules = new ArrayList<String>();
        var classes = new ArrayList<String>();
        var properties = new ArrayList<String>();
        var shard = new Shard(1, 1);
        OptionalLong shuffle = OptionalLong.empty();
        boolean usesCache = true;
        for (String argument : arguments) {
            String value = argument.substring(argument.indexOf('=') + 1);
            if (argument.equals("--system")) {
                tier = Tier.SYSTEM;
            } else if (argument.equals("--all")) {
                tier = Tier.ALL;
            } else if (argument.equals("--no-cache")) {
                usesCache = false;
            } else if (argument.equals("--shuffle")) {
                shuffle = OptionalLong.of(new Random().nextInt(1 << 30));
            } else if (argument.matches("--shuffle=\\d{1,18}")) {
                shuffle = OptionalLong.of(Long.parseLong(value));
            } else if (argument.startsWith("--shard=")) {
                shard = Shard.parse(value);
            } else if (argument.startsWith("-D")) {
                properties.add(argument);
            } else if (argument.startsWith("-")) {
                throw new IllegalArgumentException(
                        "an option must be --system, --all, --no-cache, --shuffle[=SEED], --shard=I/N or -Dname=value, got '%s'"
                                .formatted(argument));
            } else if (argument.matches("[A-Z]\\w*(#\\w+)?")) {
                classes.add(argument);
            } else {
                modules.add(argument);
            }
        }
        // a shuffled run tests the order, which is not an input of any single class
        return new Selection(
                tier, modules, classes, properties, shard, shuffle, usesCache && shuffle.isEmpty());
    }

    /** Identifies which tests run and how, regardless of their order and of the cache. */
    String scope() {
        return List.of(tier, modules, classes, properties, shard).toString();
    }

    List<String> directories() {
        return modules.stream().map(each -> each.split(":", -1)[0]).distinct().toList();
    }

    /** Whether a class of a module is in a selected package, and in the shard. */
    boolean includes(Path module, String className) {
        String own = className.substring(0, className.lastIndexOf('.'));
        return shard.contains(className)
                && modules.stream()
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
