package dev.hedgerow.neo4j;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.neo4j.driver.Driver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.annotation.Version;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.Pageable;
import org.springframework.data.neo4j.core.Neo4jClient;
import org.springframework.data.neo4j.core.Neo4jTemplate;
import org.springframework.data.neo4j.core.mapping.Neo4jMappingContext;
import org.springframework.data.neo4j.core.schema.GeneratedValue;
import org.springframework.data.neo4j.core.schema.Id;
import org.springframework.data.neo4j.core.schema.Node;
import org.springframework.data.neo4j.core.schema.Relationship;
import org.springframework.data.neo4j.core.transaction.Neo4jTransactionManager;
import org.springframework.data.neo4j.repository.Neo4jRepository;
import org.springframework.data.neo4j.repository.config.EnableNeo4jRepositories;
import org.springframework.data.neo4j.repository.query.Query;
import org.springframework.transaction.PlatformTransactionManager;

/** An application of Spring Data Neo4j. */
@Configuration(proxyBeanMethods = false)
@EnableNeo4jRepositories(considerNestedRepositories = true)
class Library {
    @Node
    static final class Author {
        @Id final String name;

        Author(String name) {
            this.name = name;
        }
    }

    @Node
    static final class Book {
        @Id @GeneratedValue @Nullable String id;
        @Version @Nullable Long version;
        final String title;
        final int year;

        @Relationship(type = "WROTE", direction = Relationship.Direction.INCOMING)
        final List<Author> authors;

        Book(String title, int year, List<Author> authors) {
            this.title = title;
            this.year = year;
            this.authors = new ArrayList<>(authors);
        }
    }

    interface Books extends Neo4jRepository<Book, String> {
        Optional<Book> findByTitle(String title);

        Page<Book> findByAuthorsName(String name, Pageable page);

        @Query("MATCH ()-[w:WROTE]->() RETURN count(w)")
        long countAuthorships();
    }

    @Bean
    Neo4jMappingContext neo4jMappingContext() {
        return new Neo4jMappingContext();
    }

    @Bean
    PlatformTransactionManager transactionManager(Driver driver) {
        return new Neo4jTransactionManager(driver);
    }

    @Bean
    Neo4jTemplate neo4jTemplate(Driver driver, Neo4jMappingContext mappings) {
        return new Neo4jTemplate(Neo4jClient.create(driver), mappings);
    }
}
