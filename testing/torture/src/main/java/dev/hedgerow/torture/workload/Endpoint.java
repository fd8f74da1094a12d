package dev.hedgerow.torture.workload;

import dev.hedgerow.client.HedgerowClient;
import org.neo4j.driver.Driver;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * The clients of one process of a server. They send each request once.
 *
 * @param rest for graphs
 * @param tables for the DynamoDB API
 * @param bolt connects to this server
 * @param routed connects to the servers that routing tables name
 */
public record Endpoint(HedgerowClient rest, DynamoDbClient tables, Driver bolt, Driver routed) {}
