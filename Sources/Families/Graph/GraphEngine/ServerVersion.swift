/// The Neo4j version reported to clients. Libraries choose their queries based on it.
package let cypherServerVersion = "5.24.0"
