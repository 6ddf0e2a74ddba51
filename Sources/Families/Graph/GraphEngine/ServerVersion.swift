/// The Neo4j version that clients are told. Libraries choose their queries by it.
package let cypherServerVersion = "5.24.0"
