package dev.hedgerow.bench.ldbc;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * Generator of a social network as JSON lines. People who live near each other are friends more
 * often, and write to each other. A size and a seed always give the same network.
 */
public final class SocialNetwork {
    static final long BEGIN = Instant.parse("2010-01-01T00:00:00Z").getEpochSecond();
    static final long END = Instant.parse("2013-01-01T00:00:00Z").getEpochSecond();

    private static final int CONTINENTS = 6;
    private static final long DAY = 86_400;
    private static final String[] BEGINNINGS =
            "Ma Jo Li Ka Be Ru Sa To Ni Da El Fe Gi Ha".split(" ");
    private static final String[] ENDS = "na ri lo ra ne mi da sa vi ta ke no".split(" ");
    private static final List<String> BROWSERS = List.of("Firefox", "Chrome", "Safari", "Opera");
    private static final List<String> LANGUAGES = List.of("en", "de", "es", "zh", "ar", "hi");

    private final Random random;
    private final Size size;
    private final Appendable out;
    private final Person[] persons;
    private final Message[] messages;
    private final List<Forum> forums = new ArrayList<>();

    /** The numbers of nodes, of friendships and of likes. */
    record Size(
            int persons,
            int friendships,
            int forums,
            int posts,
            int comments,
            int likes,
            int tags,
            int tagClasses,
            int cities,
            int countries,
            int universities,
            int companies) {
        /** About scale factor 0.1: 328,000 nodes and 1.4 million relationships. */
        static final Size TENTH =
                new Size(
                        1_528, 14_073, 13_750, 135_701, 151_043, 109_440, 16_080, 71, 1_343, 111,
                        6_380, 1_575);

        /** Small enough for an interpreter without indexes. */
        static final Size TINY = new Size(12, 16, 8, 50, 70, 50, 8, 4, 6, 4, 4, 5);
    }

    private record Person(int city, long created, List<Integer> friends, List<Integer> interests) {}

    private record Forum(int moderator, long created, List<Integer> members, List<Integer> tags) {}

    private record Message(int creator, long created) {}

    SocialNetwork(Size size, long seed, Appendable out) {
        this.size = size;
        this.random = new Random(seed);
        this.out = out;
        this.persons = new Person[size.persons()];
        this.messages = new Message[size.posts() + size.comments()];
    }

    /** Writes the network of scale factor 0.1 to a file, and returns its schema. */
    public static String writeTenth(Path file, long seed) throws IOException {
        try (var lines = Files.newBufferedWriter(file)) {
            new SocialNetwork(Size.TENTH, seed, lines).write();
        }
        return Workload.schema();
    }

    static String firstName(int person) {
        int name = person * 31 % (BEGINNINGS.length * ENDS.length);
        return BEGINNINGS[name % BEGINNINGS.length] + ENDS[name / BEGINNINGS.length];
    }

    static String country(int number) {
        return "Country " + number;
    }

    static String tag(int number) {
        return "Topic " + number;
    }

    static String tagClass(int number) {
        return "Subject " + number;
    }

    /** Writes all nodes and relationships. */
    void write() {
        writePlaces();
        writeTags();
        writeOrganisations();
        for (int i = 0; i < persons.length; i++) {
            writePerson(i);
        }
        writeFriendships();
        for (int i = 0; i < size.forums(); i++) {
            writeForum(i);
        }
        for (int i = 0; i < size.posts(); i++) {
            writePost(i);
        }
        for (int i = size.posts(); i < messages.length; i++) {
            writeComment(i);
        }
        writeLikes();
    }

    /** A number below a bound; small ones are more frequent. */
    private int frequent(int bound) {
        return (int) (bound * Math.pow(random.nextDouble(), 2.5));
    }

    private Set<Integer> some(int count, IntSupplier choice) {
        var chosen = new LinkedHashSet<Integer>();
        for (int i = 0; i < count; i++) {
            chosen.add(choice.getAsInt());
        }
        return chosen;
    }

    private static int any(List<Integer> list, Random random, int otherwise) {
        return list.isEmpty() ? otherwise : list.get(random.nextInt(list.size()));
    }

    /** A time after another one; soon is more frequent than late. */
    private long after(long time) {
        return time + 1 + (long) ((END - time - 1) * Math.pow(random.nextDouble(), 3));
    }

    static long millis(long seconds) {
        return seconds * 1_000;
    }

    private void writePlaces() {
        for (int i = 0; i < CONTINENTS; i++) {
            node("Continent", i, "name", "Continent " + i);
        }
        for (int i = 0; i < size.countries(); i++) {
            node("Country", i, "name", country(i));
            edge("Country:IS_PART_OF:Continent", i, i % CONTINENTS);
        }
        for (int i = 0; i < size.cities(); i++) {
            node("City", i, "name", "City " + i);
            edge("City:IS_PART_OF:Country", i, countryOf(i));
        }
    }

    private int countryOf(int city) {
        return city % size.countries();
    }

    private void writeTags() {
        for (int i = 0; i < size.tagClasses(); i++) {
            node("TagClass", i, "name", tagClass(i));
            if (i > 0) {
                edge("IS_SUBCLASS_OF", i, (i - 1) / 3);
            }
        }
        for (int i = 0; i < size.tags(); i++) {
            node("Tag", i, "name", tag(i));
            edge("HAS_TYPE", i, random.nextInt(size.tagClasses()));
        }
    }

    private void writeOrganisations() {
        for (int i = 0; i < size.universities(); i++) {
            node("University", i, "name", "University " + i);
            edge("University:IS_LOCATED_IN:City", i, i % size.cities());
        }
        for (int i = 0; i < size.companies(); i++) {
            // no university has the id of a company: the official updates find both by id alone
            node("Company", size.universities() + i, "name", "Company " + i);
            edge("Company:IS_LOCATED_IN:Country", size.universities() + i, i % size.countries());
        }
    }

    private void writePerson(int id) {
        // neighbours in the order of ids live in one city
        int city = frequent(size.cities() * (id + 1) / persons.length + 1) % size.cities();
        long created = BEGIN + (long) ((END - BEGIN) * 0.8 * random.nextDouble());
        var interests = List.copyOf(some(random.nextInt(46), () -> frequent(size.tags())));
        persons[id] = new Person(city, created, new ArrayList<>(), interests);
        LocalDate birthday = LocalDate.of(1980, 1, 1).plusDays(random.nextInt(3_650));
        node(
                "Person",
                id,
                "firstName",
                firstName(id),
                "lastName",
                firstName(id * 7 + 3) + "son",
                "gender",
                random.nextBoolean() ? "male" : "female",
                "birthday",
                millis(birthday.toEpochDay() * DAY),
                "creationDate",
                millis(created),
                "locationIP",
                address(city),
                "browserUsed",
                browser(),
                "speaks",
                List.of("en", LANGUAGES.get(1 + countryOf(city) % (LANGUAGES.size() - 1))),
                "email",
                List.of(firstName(id) + id + "@example.com"));
        edge("Person:IS_LOCATED_IN:City", id, city);
        interests.forEach(tag -> edge("HAS_INTEREST", id, tag));
        if (random.nextInt(5) > 0) {
            edge(
                    "STUDY_AT",
                    id,
                    (city + size.cities() * random.nextInt(4)) % size.universities(),
                    "classYear",
                    birthday.getYear() + 20 + random.nextInt(6));
        }
        for (int company : some(random.nextInt(5), () -> random.nextInt(size.companies()))) {
            edge(
                    "WORK_AT",
                    id,
                    size.universities() + company,
                    "workFrom",
                    birthday.getYear() + 18 + random.nextInt(12));
        }
    }

    private String address(int city) {
        return "10.%d.%d.%d".formatted(city / 256, city % 256, random.nextInt(256));
    }

    private String browser() {
        return BROWSERS.get(frequent(BROWSERS.size()));
    }

    private void writeFriendships() {
        var known = new HashSet<Long>();
        while (known.size() < size.friendships()) {
            // a step that is no divisor spreads popular persons over all cities
            int one = (int) (frequent(persons.length) * 7_919L % persons.length);
            int near = one + frequent(persons.length / 10 + 4) - persons.length / 40;
            int other = random.nextInt(4) == 0 ? random.nextInt(persons.length) : near;
            int from = Math.min(one, other);
            int to = Math.max(one, other);
            if (from < 0 || to >= persons.length || from == to) {
                continue;
            }
            if (known.add((long) from * persons.length + to)) {
                persons[from].friends().add(to);
                persons[to].friends().add(from);
                long created = after(Math.max(persons[from].created(), persons[to].created()));
                edge("KNOWS", from, to, "creationDate", millis(created));
            }
        }
    }

    private void writeForum(int id) {
        int moderator = random.nextInt(persons.length);
        long created = after(persons[moderator].created());
        List<Integer> friends = persons[moderator].friends();
        var members =
                some(
                        1 + frequent(32),
                        () ->
                                random.nextInt(3) == 0
                                        ? random.nextInt(persons.length)
                                        : any(friends, random, moderator));
        var tags = some(1 + random.nextInt(6), () -> frequent(size.tags()));
        forums.add(new Forum(moderator, created, List.copyOf(members), List.copyOf(tags)));
        node("Forum", id, "title", "Forum " + id, "creationDate", millis(created));
        edge("HAS_MODERATOR", id, moderator);
        tags.forEach(tag -> edge("Forum:HAS_TAG:Tag", id, tag));
        for (int member : members) {
            long joined = after(Math.max(created, persons[member].created()));
            edge("HAS_MEMBER", id, member, "joinDate", millis(joined));
        }
    }

    private void writePost(int id) {
        int number = frequent(forums.size());
        Forum forum = forums.get(number);
        int creator = any(forum.members(), random, forum.moderator());
        long created = after(Math.max(forum.created(), persons[creator].created()));
        messages[id] = new Message(creator, created);
        boolean image = random.nextInt(3) == 0;
        writeMessage("Post", id, image ? "imageFile" : "content");
        edge("CONTAINER_OF", number, id);
        some(random.nextInt(3) * random.nextInt(2), () -> any(forum.tags(), random, 0))
                .forEach(tag -> edge("Post:HAS_TAG:Tag", id, tag));
    }

    private void writeComment(int id) {
        int replied = random.nextBoolean() ? random.nextInt(size.posts()) : random.nextInt(id);
        Message message = messages[replied];
        int creator = any(persons[message.creator()].friends(), random, message.creator());
        long reply = message.created() + 60 + (long) (10 * DAY * random.nextDouble());
        messages[id] = new Message(creator, Math.min(reply, END));
        writeMessage("Comment", id, "content");
        edge(
                replied < size.posts() ? "Comment:REPLY_OF:Post" : "Comment:REPLY_OF:Comment",
                id,
                replied);
        some(random.nextInt(4), () -> frequent(size.tags()))
                .forEach(tag -> edge("Comment:HAS_TAG:Tag", id, tag));
    }

    private void writeMessage(String type, int id, String property) {
        Message message = messages[id];
        int length = 20 + frequent(400);
        String content =
                property.equals("content")
                        ? ("About " + tag(frequent(size.tags())) + ", ").repeat(length / 16 + 1)
                        : "photo" + id + ".jpg";
        node(
                type,
                id,
                "creationDate",
                millis(message.created()),
                property,
                content,
                "length",
                content.length(),
                "browserUsed",
                browser(),
                "locationIP",
                address(persons[message.creator()].city()));
        edge(type + ":HAS_CREATOR:Person", id, message.creator());
        boolean travels = random.nextInt(5) == 0;
        int home = countryOf(persons[message.creator()].city());
        edge(type + ":IS_LOCATED_IN:Country", id, travels ? frequent(size.countries()) : home);
    }

    private void writeLikes() {
        var known = new HashSet<Long>();
        for (int i = 0; i < size.likes(); i++) {
            int id = random.nextInt(messages.length);
            Message message = messages[id];
            int liker = any(persons[message.creator()].friends(), random, message.creator());
            if (known.add((long) id * persons.length + liker)) {
                long liked = message.created() + 1 + random.nextLong(7 * DAY);
                String type = id < size.posts() ? "Person:LIKES:Post" : "Person:LIKES:Comment";
                edge(type, liker, id, "creationDate", millis(liked));
            }
        }
    }

    private void node(String type, int id, Object... properties) {
        line("{\"type\":\"" + type + "\",\"data\":{\"id\":" + id, properties, ",");
    }

    private void edge(String type, int from, int to, Object... properties) {
        String ends = "\",\"from\":" + from + ",\"to\":" + to + ",\"data\":{";
        line("{\"edge\":\"" + type + ends, properties, "");
    }

    /**
     * @param properties names and values
     */
    private void line(String begin, Object[] properties, String separator) {
        var line = new StringBuilder(begin);
        for (int i = 0; i < properties.length; i += 2) {
            line.append(i == 0 ? separator : ",").append('"').append(properties[i]).append("\":");
            line.append(json(properties[i + 1]));
        }
        try {
            out.append(line).append("}}\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** No text has a character that JSON escapes. */
    private static String json(Object value) {
        return switch (value) {
            case List<?> list ->
                    "[\""
                            + String.join("\",\"", list.stream().map(String::valueOf).toList())
                            + "\"]";
            case Number number -> number.toString();
            default -> "\"" + value + "\"";
        };
    }
}
