package dev.hedgerow.torture;

import dev.hedgerow.client.HedgerowClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * The clients of one process of a node. They send each request once.
 *
 * @param rest for graphs
 * @param tables for the DynamoDB API
 */
record Endpoint(HedgerowClient rest, DynamoDbClient tables) {}
